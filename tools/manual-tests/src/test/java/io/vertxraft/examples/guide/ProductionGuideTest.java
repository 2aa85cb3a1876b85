package io.vertxraft.examples.guide;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.tools.harness.FreePorts;
import io.vertxraft.tools.harness.Launcher;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles the main class of the production page, and validates its configuration. */
class ProductionGuideTest {
  @TempDir private Path directory;

  private static String firstBlock(String page, String language) throws IOException {
    return block(page, language, "");
  }

  private static String block(String page, String language, String part) throws IOException {
    return Pattern.compile("(?s)```" + language + "\n(.*?)```")
        .matcher(Files.readString(Path.of("../../docs/guide", page)))
        .results()
        .map(found -> found.group(1))
        .filter(code -> code.contains(part))
        .findFirst()
        .orElseThrow();
  }

  private String source(String name, String page) throws IOException {
    return Files.writeString(directory.resolve(name), firstBlock(page, "java")).toString();
  }

  @Test
  void theMainClassCompilesWithTheModelOfTheTutorial() throws IOException {
    String[] line = {
      "-proc:none",
      "-cp",
      System.getProperty("java.class.path"),
      source("Leases.java", "tutorial.md"),
      source("Main.java", "production.md")
    };

    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, line)).isZero();
  }

  private void jar(Path classes, Path target) {
    String[] line = {"-cf", target.toString(), "-C", classes.toString(), "."};
    assertThat(
            java.util.spi.ToolProvider.findFirst("jar")
                .orElseThrow()
                .run(System.out, System.err, line))
        .isZero();
  }

  /** Builds the files of the page's first start; an archive takes classes only from jars. */
  private void buildProject() throws IOException {
    String classPath = System.getProperty("java.class.path");
    Path classes = Files.createDirectory(directory.resolve("classes"));
    String server = block("tutorial.md", "java", "public class Server");
    String[] line = {
      "-proc:none",
      "-cp",
      classPath,
      "-d",
      classes.toString(),
      source("Leases.java", "tutorial.md"),
      Files.writeString(directory.resolve("Server.java"), server).toString()
    };
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, line)).isZero();
    jar(classes, directory.resolve("leases-1.0.jar"));
    Path lib = Files.createDirectory(directory.resolve("lib"));
    int number = 100;
    for (String entry : classPath.split(File.pathSeparator, -1)) {
      Path target = lib.resolve(number++ + ".jar");
      if (entry.endsWith(".jar")) {
        Files.createSymbolicLink(target, Path.of(entry));
      } else if (entry.endsWith("/classes") && Files.isDirectory(Path.of(entry))) {
        jar(Path.of(entry), target);
      }
    }
  }

  @Test
  @Tag("long")
  void theTrainingRunArchivesTheLibraryAndLeavesNoData() throws Exception {
    buildProject();
    String training =
        Pattern.compile("[789]199")
            .matcher(block("production.md", "sh", "ArchiveClassesAtExit"))
            .replaceAll(port -> Integer.toString(FreePorts.next()));
    String path = Path.of(System.getProperty("java.home"), "bin") + ":" + System.getenv("PATH");

    Launcher.of("sh", "-c", training)
        .environment(Map.of("PATH", path))
        .directory(directory)
        .runChecked();

    assertThat(directory.resolve("training")).doesNotExist();
    assertThat(
            Launcher.jdkTool("java")
                .arguments(
                    "-XX:SharedArchiveFile=app.jsa", "-XX:+PrintSharedArchiveAndExit", "@classpath")
                .directory(directory)
                .runChecked())
        .contains(
            "io.vertxraft.app.RaftApp", "io.vertxraft.leveldb.LevelDbStorage", "archive is valid");
  }

  @Test
  void theConfigurationIsValidAndProtectsBothPorts() throws IOException {
    JsonObject shown = new JsonObject(firstBlock("production.md", "json"));

    RaftAppOptions options = new RaftAppOptions(shown.put("nodeId", "n1"));
    options.validate();

    assertThat(options.getTransport().isTls()).isTrue();
    assertThat(options.getTransport().getCerts()).isNotNull();
    assertThat(options.getConsole().getCredentials()).isNotNull();
  }
}
