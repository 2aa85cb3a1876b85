package io.vertxraft.tools.benchmark.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.vertxraft.tools.benchmark.database.DatabaseTable.Caller;
import io.vertxraft.tools.benchmark.database.DatabaseTable.Row;
import io.vertxraft.tools.benchmark.database.LedgerCluster.Result;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class DatabaseCommandTest {
  private final StringWriter output = new StringWriter();

  private int run(String... arguments) {
    PrintWriter writer = new PrintWriter(output, true);
    return new CommandLine(new DatabaseCommand()).setOut(writer).setErr(writer).execute(arguments);
  }

  @Test
  void aMissingPostgresIsExplained(@TempDir Path empty) {
    assertThat(run("--postgres", empty.toString())).isEqualTo(2);
    assertThat(output.toString()).contains("are missing in " + empty, "package postgresql");
  }

  @Test
  void postgresCountsWithItsBestNumberOfConnectionsInEachRound() {
    DatabaseTable table = new DatabaseTable();
    Row row = new Row(Work.LEASE, 256, Caller.REMOTE);
    table.add(row, false, new Result(600, 10));
    table.add(row, false, new Result(300, 20));
    table.addPostgres(Work.READ, 16, new Result(200, 20));
    table.addPostgres(Work.READ, 16, new Result(100, 99));
    table.addPostgres(Work.READ, 256, new Result(50, 99));
    table.addPostgres(Work.READ, 256, new Result(300, 80));
    table.addPostgres(Work.READ, 512, new Result(999, 99));
    table.addPostgres(Work.READ, 512, new Result(999, 99));

    assertThat(table.toString())
        .endsWith(
            "| 256 | remote | 450 (300–600) | 15.0 (10.0–20.0) | 250 (200–300) | 50.0 (20.0–80.0)"
                + " | 2.00 (1.00–3.00) | 0.38 (0.25–0.50) |\n");
  }

  @Test
  void theEarlierBuildIsComparedWithinEachRound() {
    DatabaseTable table = new DatabaseTable();
    Row row = new Row(Work.APPEND, 1, Caller.EMBEDDED);
    table.add(row, false, new Result(600, 10));
    table.add(row, true, new Result(200, 40));

    assertThat(table.toString())
        .contains("| Rate to earlier | CPU to earlier |\n|" + "---|".repeat(9) + "\n")
        .endsWith("| 200 (200–200) | 40.0 (40.0–40.0) | 3.00 (3.00–3.00) | 0.25 (0.25–0.25) |\n");
  }

  @Test
  @Tag("long")
  @Tag("extended")
  void aRunYieldsEveryFigure() throws IOException {
    assumeTrue(Postgres.installed().isPresent(), "needs Debian's package postgresql");

    String all = Arrays.stream(Work.values()).map(Work::name).collect(Collectors.joining(","));

    assertThat(
            run(
                "--work=" + all,
                "--scale=1",
                "--clients=4",
                "--rounds=1",
                "--seconds=1",
                "--warm-up=0"))
        .as(output::toString)
        .isZero();
    for (Work work : Work.values()) {
      String figures = "(\\| \\d[^|]+){" + (work.inPostgres().isPresent() ? 6 : 2) + "}";
      assertThat(output.toString())
          .containsPattern(work.title + " \\| [14] \\| remote " + figures)
          .containsPattern(work.title + " \\| [14] \\| embedded " + figures);
    }
  }
}
