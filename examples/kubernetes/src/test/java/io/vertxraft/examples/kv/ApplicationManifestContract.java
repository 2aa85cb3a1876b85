package io.vertxraft.examples.kv;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.RaftOptions;
import io.vertxraft.app.AppConsoleOptions;
import io.vertxraft.grpc.GrpcTransportOptions;
import io.vertxraft.tools.harness.FreePorts;
import io.vertxraft.tools.harness.Launcher;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manifest of an application, which takes all settings from variables. */
abstract class ApplicationManifestContract extends ManifestContract {
  private final Class<?> entry;

  /** The options that the library has read for its member. */
  record Embedded(
      RaftOptions raft, String data, GrpcTransportOptions transport, AppConsoleOptions console) {}

  ApplicationManifestContract(String name, Class<?> entry) {
    super(name);
    this.entry = entry;
  }

  abstract Embedded load(Map<String, String> variables);

  @Override
  final Settings read(Manifest.Start start) {
    Map<String, String> variables = start.variables();
    Embedded member = load(variables);
    return new Settings(
        member.raft(),
        Path.of(member.data()),
        member.console().getPort(),
        Integer.parseInt(variables.get("HTTP_PORT")),
        Long.parseLong(variables.get("STOP_DELAY_MS"))
            + 2 * Long.parseLong(variables.get("STOP_TIMEOUT_MS")));
  }

  @Override
  final void assertProtected(Manifest.Start start) {
    Embedded member = load(start.variables());

    assertThat(member.transport().isTls()).isTrue();
    assertThat(Path.of(member.console().getTlsCert())).exists();
    assertThat(Path.of(member.console().getCredentials())).exists();
  }

  @Test
  void the_jvm_is_the_first_process_and_runs_the_entry_class() {
    assertThat(manifest.container().getJsonArray("command"))
        .startsWith("java")
        .endsWith("-cp", "/opt/application.jar");
    assertThat(start(manifest, 0).arguments()).containsExactly(entry.getName());
    assertThat(Path.of("Dockerfile.application")).content().contains(" /opt/application.jar");
  }

  @Test
  @Tag("long")
  void the_training_run_archives_the_classes_and_leaves_no_data(@TempDir Path directory)
      throws Exception {
    Path temporary = Files.createDirectory(directory.resolve("tmp"));
    String archive = directory.resolve("application.jsa").toString();
    String jar = manifest.jar().toAbsolutePath().toString();
    Matcher prefix =
        Pattern.compile("main=" + entry.getName() + " prefix=(\\w+)")
            .matcher(manifest.instructions());
    assertThat(prefix.find()).isTrue();

    Launcher.of("./record-classes.sh", jar, entry.getName(), prefix.group(1), archive)
        .environment(
            Map.of(
                "PATH",
                    Path.of(System.getProperty("java.home"), "bin") + ":" + System.getenv("PATH"),
                "TMPDIR", temporary.toString(),
                "RAFTCTL_JAR", Path.of("../../cli/target/raftctl.jar").toAbsolutePath().toString(),
                "TRAINING_PORTS",
                    Stream.generate(() -> "" + FreePorts.next()).limit(4).collect(joining(" "))))
        .runChecked();

    assertThat(temporary).isEmptyDirectory();
    // Without its variables the application ends at once, which suffices to see its source.
    assertThat(
            Launcher.jdkTool("java")
                .arguments("-XX:SharedArchiveFile=" + archive, "-Xlog:class+load", "-cp", jar)
                .arguments(entry.getName())
                .run(Duration.ofMinutes(1))
                .output())
        .contains(entry.getName() + " source: shared objects file");
    assertThat(manifest.container().getJsonArray("command"))
        .contains("-XX:SharedArchiveFile=/opt/application.jsa");
  }
}
