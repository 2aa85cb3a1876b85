package io.vertxraft.compatibility;

import static io.vertxraft.compatibility.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.Launcher;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.Assertions;

/** Runs classes of these tests with the library of {@link JsonMigration#BRIDGE}. */
final class BridgeRelease {
  private static final Duration BUILD_TIMEOUT = Await.scaled(Duration.ofMinutes(10));
  private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

  private BridgeRelease() {}

  /**
   * Returns a JVM that has that library instead of this build's.
   *
   * @param scratch a temporary directory for its build
   */
  static Launcher java(Class<?> main, Path scratch) throws Exception {
    List<String> entries = new ArrayList<>(List.of(jar(scratch).toString()));
    for (Class<?> each : List.of(main, Await.class, Assertions.class)) {
      entries.add(
          Path.of(each.getProtectionDomain().getCodeSource().getLocation().toURI()).toString());
    }
    return Launcher.jdkTool("java")
        .arguments(Launcher.LIGHT_JVM)
        .arguments("-cp", String.join(File.pathSeparator, entries), main.getName());
  }

  /**
   * Builds the jar of an example that has the whole library, once. Fails if Git lacks the commit.
   */
  private static synchronized Path jar(Path scratch) throws IOException, InterruptedException {
    String commit = JsonMigration.BRIDGE.commit();
    Path sources = scratch.resolve(commit);
    Path jar =
        Files.createDirectories(ROOT.resolve("target/releases"))
            .resolve("raft-seats-" + commit + ".jar");
    if (Files.notExists(jar)) {
      String tar = Files.createDirectories(sources).resolve("sources.tar").toString();
      run(ROOT, "git", "archive", "-o", tar, commit);
      run(sources, "tar", "-xf", tar);
      run(
          sources,
          "mvn",
          "-q",
          "-B",
          "-ntp",
          "-DnoTests",
          "-Dmaven.source.skip",
          "-pl",
          "examples/seats",
          "-am",
          "package");
      Files.move(sources.resolve("examples/seats/target/raft-seats.jar"), jar);
    }
    return jar;
  }

  private static void run(Path directory, String... command)
      throws IOException, InterruptedException {
    Launcher.Result result = Launcher.of(command).directory(directory).run(BUILD_TIMEOUT);
    assertThat(result.exitCode())
        .as("%s, to build the bridge release: %s", List.of(command), result.output())
        .isZero();
  }
}
