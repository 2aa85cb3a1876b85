package io.vertxraft.tools.benchmark.database;

import io.vertxraft.tools.benchmark.database.LedgerCluster.Result;
import io.vertxraft.tools.benchmark.report.Numbers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.DoubleFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** The figures of all rounds, as medians with ranges. Ratios pair the figures of one round. */
final class DatabaseTable {
  /** Where the calls to a cluster come from. */
  enum Caller {
    REMOTE,
    EMBEDDED
  }

  /** One load of a cluster. */
  record Row(Work work, int clients, Caller caller) {}

  private record PostgresLoad(Work work, int clients) {}

  private final Map<Row, List<Result>> ours = new LinkedHashMap<>();
  private final Map<Row, List<Result>> earlier = new HashMap<>();
  private final Map<PostgresLoad, List<Result>> postgres = new HashMap<>();

  void add(Row row, boolean isEarlier, Result result) {
    (isEarlier ? earlier : ours).computeIfAbsent(row, first -> new ArrayList<>()).add(result);
  }

  void addPostgres(Work work, int clients, Result result) {
    postgres
        .computeIfAbsent(new PostgresLoad(work, clients), first -> new ArrayList<>())
        .add(result);
  }

  /** A connection pool could serve the clients with the best number of connections, or fewer. */
  private List<Result> bestOfPostgres(Row row) {
    Work work = row.work().inPostgres().orElse(row.work());
    List<Result> best =
        new ArrayList<>(postgres.getOrDefault(new PostgresLoad(work, row.clients()), List.of()));
    postgres.forEach(
        (load, rounds) -> {
          if (load.work() == work && load.clients() < row.clients()) {
            for (int round = 0; round < best.size(); round++) {
              if (rounds.get(round).perSecond() > best.get(round).perSecond()) {
                best.set(round, rounds.get(round));
              }
            }
          }
        });
    return best;
  }

  @Override
  public String toString() {
    String head =
        "| Work | Clients | Caller | Calls/s | CPU µs/call |"
            + (postgres.isEmpty() ? "" : headBeside("PostgreSQL"))
            + (earlier.isEmpty() ? "" : headBeside("earlier"));
    StringBuilder table = new StringBuilder(head + "\n" + head.replaceAll("[^|]+", "---") + "\n");
    ours.forEach(
        (row, rounds) ->
            table
                .append("| " + row.work().title + " | " + row.clients() + " |")
                .append(" " + row.caller().name().toLowerCase(Locale.ROOT) + " |")
                .append(figures(rounds))
                .append(postgres.isEmpty() ? "" : beside(rounds, bestOfPostgres(row)))
                .append(earlier.isEmpty() ? "" : beside(rounds, earlier.get(row)))
                .append('\n'));
    return table.toString();
  }

  private static String headBeside(String other) {
    return " Calls/s of X | CPU of X | Rate to X | CPU to X |".replace("X", other);
  }

  private static String beside(List<Result> rounds, List<Result> other) {
    return figures(other)
        + ratio(rounds, other, Result::perSecond)
        + ratio(rounds, other, Result::cpuMicros);
  }

  private static String figures(List<Result> rounds) {
    return cell(rounds.stream().mapToDouble(Result::perSecond), Numbers::grouped)
        + cell(rounds.stream().mapToDouble(Result::cpuMicros), Numbers::brief);
  }

  private static String ratio(
      List<Result> rounds, List<Result> other, ToDoubleFunction<Result> figure) {
    return cell(
        IntStream.range(0, other.size())
            .mapToDouble(
                i -> figure.applyAsDouble(rounds.get(i)) / figure.applyAsDouble(other.get(i))),
        Numbers::brief);
  }

  private static String cell(DoubleStream values, DoubleFunction<String> format) {
    double[] sorted = values.filter(Double::isFinite).sorted().toArray();
    return sorted.length == 0
        ? " - |"
        : String.format(
            Locale.ROOT,
            " %s (%s–%s) |",
            format.apply(Numbers.median(Arrays.stream(sorted))),
            format.apply(sorted[0]),
            format.apply(sorted[sorted.length - 1]));
  }
}
