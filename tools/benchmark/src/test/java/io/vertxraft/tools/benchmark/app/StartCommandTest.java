package io.vertxraft.tools.benchmark.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class StartCommandTest {
  private final StringWriter output = new StringWriter();

  private int run(String... arguments) {
    PrintWriter writer = new PrintWriter(output, true);
    return new CommandLine(new StartCommand()).setOut(writer).setErr(writer).execute(arguments);
  }

  @Test
  void aWrongOptionIsExplained() {
    assertThat(run("--rounds", "0")).isEqualTo(2);
    assertThat(output.toString()).contains("--rounds must be positive, not 0");
  }

  @Test
  @Tag("long")
  @Tag("extended")
  void aRestartYieldsEveryFigure() {
    assertThat(run("--rounds", "1", "--state", "MANAGED")).isZero();
    assertThat(output.toString()).containsPattern("\\| ours( \\| \\d+){3} \\| \\d+\\.\\d\\d \\|");
  }

  @Test
  @Tag("long")
  @Tag("extended")
  void aRestartWithIndexesAndALogYieldsItsFigures() {
    assertThat(run("--rounds", "1", "--users", "1500", "--moves", "300")).isZero();
    assertThat(output.toString()).contains("| ours |");
  }
}
