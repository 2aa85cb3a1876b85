package io.vertxraft.examples.guide;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import io.vertxraft.app.RaftAppOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles the main class of the production page, and validates its configuration. */
class ProductionGuideTest {
  @TempDir private Path directory;

  private static String firstBlock(String page, String language) throws IOException {
    return Pattern.compile("(?s)```" + language + "\n(.*?)```")
        .matcher(Files.readString(Path.of("../../docs/guide", page)))
        .results()
        .findFirst()
        .orElseThrow()
        .group(1);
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

  @Test
  void theConfigurationIsValidAndProtectsBothPorts() throws IOException {
    JsonObject shown = new JsonObject(firstBlock("production.md", "json"));

    RaftAppOptions options = new RaftAppOptions(shown.put("nodeId", "n1"));
    options.validate();

    assertThat(options.getTransport().isTls()).isTrue();
    assertThat(options.getConsole().getTlsCert()).isNotNull();
    assertThat(options.getConsole().getCredentials()).isNotNull();
  }
}
