package io.vertxraft.tools.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class ModelsCommandTest {
  private final StringWriter output = new StringWriter();

  private int run(String... arguments) {
    PrintWriter writer = new PrintWriter(output, true);
    return new CommandLine(new ModelsCommand()).setOut(writer).setErr(writer).execute(arguments);
  }

  @Test
  void aWrongOptionIsExplained() {
    assertThat(run("--rounds", "0")).isEqualTo(2);
    assertThat(output.toString()).contains("--rounds and --millis must be positive, not 0");
  }

  @Test
  @Tag("long")
  @Tag("extended")
  void aRunYieldsEveryFigure() {
    assertThat(run("--rounds", "1", "--millis", "300", "--warm-up", "0", "--kills", "1")).isZero();
    for (String row :
        List.of("Deposits per", "Slow deposits per", "One in", "Log bytes", "Failover")) {
      assertThat(output.toString()).containsPattern("\\| " + row + "[^|]+\\| \\d");
    }
  }
}
