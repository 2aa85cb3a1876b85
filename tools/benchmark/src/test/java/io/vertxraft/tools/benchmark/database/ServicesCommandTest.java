package io.vertxraft.tools.benchmark.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

@Tag("long")
@Tag("extended")
class ServicesCommandTest {
  @Test
  void aRunYieldsEveryTable() throws IOException {
    assumeTrue(Postgres.installed().isPresent(), "needs Debian's package postgresql");
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output, true);

    int exitCode =
        new CommandLine(new ServicesCommand())
            .setOut(writer)
            .setErr(writer)
            .execute("--rows=300000", "--clients=4", "--rounds=1", "--seconds=1", "--warm-up=0");

    assertThat(exitCode).as(output::toString).isZero();
    assertThat(output.toString())
        .containsPattern("Tasks/s, 4 clients (\\| \\d[^|]+){3}")
        .containsPattern("Writes/s, 4 clients (\\| \\d[^|]+){3}")
        .contains("all rows were gone after");
  }
}
