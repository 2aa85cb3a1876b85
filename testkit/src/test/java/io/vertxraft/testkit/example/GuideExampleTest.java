package io.vertxraft.testkit.example;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The guide's simulator example equals the test that runs here. */
class GuideExampleTest {
  @Test
  void showsTheTestThatRunsHere() throws IOException {
    Path source =
        Path.of("src/test/java")
            .resolve(CounterSimulationTest.class.getName().replace('.', '/') + ".java");
    String code = Files.readString(source);

    assertThat(Files.readString(Path.of("../docs/guide/simulation.md")))
        .contains(
            "```java\n" + code.substring(code.indexOf("class CounterSimulationTest")) + "```");
  }
}
