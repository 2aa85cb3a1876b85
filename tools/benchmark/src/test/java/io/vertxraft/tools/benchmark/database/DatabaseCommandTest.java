package io.vertxraft.tools.benchmark.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.vertxraft.tools.benchmark.database.DatabaseTable.Side;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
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
    DatabaseTable table = new DatabaseTable(List.of(Work.LEASE), List.of(16, 256));
    add(table, Side.REMOTE, Work.LEASE, 256, 600, 300);
    add(table, Side.POSTGRES, Work.READ, 16, 200, 100);
    add(table, Side.POSTGRES, Work.READ, 256, 50, 300);

    assertThat(table.besidePostgres())
        .contains("| 16 | - | - | 150 (100–200) | - |")
        .contains("| 256 | 450 (300–600) | - | 250 (200–300) | 2.00 (1.00–3.00) |");
  }

  private static void add(DatabaseTable table, Side side, Work work, int clients, int... rates) {
    for (int rate : rates) {
      table.add(side, work, clients, new LedgerCluster.Result(rate, 1));
    }
  }

  @Test
  @Tag("long")
  @Tag("extended")
  void aRunYieldsEveryFigure() throws IOException {
    assumeTrue(Postgres.installed().isPresent(), "needs Debian's package postgresql");

    assertThat(run("--scale=1", "--clients=4", "--rounds=1", "--seconds=1", "--warm-up=0"))
        .as(output::toString)
        .isZero();
    for (Work work : Work.values()) {
      assertThat(output.toString()).containsPattern(work.title + " \\| 4 (\\| \\d[^|]+){4}");
    }
  }
}
