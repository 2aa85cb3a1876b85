package io.vertxraft.tools.benchmark.database;

import io.vertxraft.tools.benchmark.report.Numbers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleFunction;
import java.util.stream.IntStream;

/** The figures of all rounds, as medians with ranges. Ratios pair the figures of one round. */
final class DatabaseTable {
  /** A way to make calls. */
  enum Side {
    REMOTE,
    EMBEDDED,
    EARLIER_REMOTE,
    EARLIER_EMBEDDED,
    POSTGRES
  }

  private record Cell(Side side, Work work, int clients) {}

  private final List<Work> works;
  private final List<Integer> clients;
  private final Map<Cell, List<LedgerCluster.Result>> rounds = new HashMap<>();

  DatabaseTable(List<Work> works, List<Integer> clients) {
    this.works = works;
    this.clients = clients;
  }

  void add(Side side, Work work, int count, LedgerCluster.Result result) {
    rounds.computeIfAbsent(new Cell(side, work, count), cell -> new ArrayList<>()).add(result);
  }

  private List<LedgerCluster.Result> results(Side side, Work work, int count) {
    return rounds.getOrDefault(new Cell(side, work, count), List.of());
  }

  private double[] rates(Side side, Work work, int count) {
    return results(side, work, count).stream()
        .mapToDouble(LedgerCluster.Result::perSecond)
        .toArray();
  }

  private double[] cpu(Side side, Work work, int count) {
    return results(side, work, count).stream()
        .mapToDouble(LedgerCluster.Result::cpuMicros)
        .toArray();
  }

  /** A connection pool could serve the clients with the best number of connections, or fewer. */
  private double[] postgres(Work work, int count) {
    double[] best = rates(Side.POSTGRES, work.inPostgres(), count);
    for (int fewer : clients) {
      double[] other = rates(Side.POSTGRES, work.inPostgres(), Math.min(fewer, count));
      Arrays.setAll(best, round -> Math.max(best[round], other[round]));
    }
    return best;
  }

  /** Returns the calls per second beside PostgreSQL's. */
  String besidePostgres() {
    StringBuilder table =
        header("`RaftApp.connect`", "Embedded", "PostgreSQL", "Remote to PostgreSQL");
    for (Work work : works) {
      for (int count : clients) {
        double[] remote = rates(Side.REMOTE, work, count);
        double[] postgres = postgres(work, count);
        row(
            table,
            work,
            count,
            range(remote, Numbers::grouped),
            range(rates(Side.EMBEDDED, work, count), Numbers::grouped),
            range(postgres, Numbers::grouped),
            ratio(remote, postgres));
      }
    }
    return table.toString();
  }

  /** Returns the ratios to the earlier build. */
  String besideEarlier() {
    StringBuilder table =
        header("Remote calls/s", "Remote CPU/call", "Embedded calls/s", "Embedded CPU/call");
    for (Work work : works) {
      for (int count : clients) {
        row(
            table,
            work,
            count,
            ratio(rates(Side.REMOTE, work, count), rates(Side.EARLIER_REMOTE, work, count)),
            ratio(cpu(Side.REMOTE, work, count), cpu(Side.EARLIER_REMOTE, work, count)),
            ratio(rates(Side.EMBEDDED, work, count), rates(Side.EARLIER_EMBEDDED, work, count)),
            ratio(cpu(Side.EMBEDDED, work, count), cpu(Side.EARLIER_EMBEDDED, work, count)));
      }
    }
    return table.toString();
  }

  private static StringBuilder header(String... columns) {
    return new StringBuilder("| Work | Clients | " + String.join(" | ", columns) + " |\n|")
        .append("---|".repeat(2 + columns.length))
        .append('\n');
  }

  private static void row(StringBuilder table, Work work, int count, String... cells) {
    table.append("| " + work.title + " | " + count + " | " + String.join(" | ", cells) + " |\n");
  }

  private static String ratio(double[] ours, double[] theirs) {
    return range(
        IntStream.range(0, Math.min(ours.length, theirs.length))
            .mapToDouble(round -> ours[round] / theirs[round])
            .toArray(),
        Numbers::brief);
  }

  private static String range(double[] values, DoubleFunction<String> format) {
    double[] sorted = Arrays.stream(values).sorted().toArray();
    return sorted.length == 0
        ? "-"
        : format.apply(Numbers.median(Arrays.stream(sorted)))
            + " ("
            + format.apply(sorted[0])
            + "–"
            + format.apply(sorted[sorted.length - 1])
            + ")";
  }
}
