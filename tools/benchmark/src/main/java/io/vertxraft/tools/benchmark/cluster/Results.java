package io.vertxraft.tools.benchmark.cluster;

import static io.vertxraft.tools.benchmark.report.Numbers.brief;

import io.vertxraft.tools.benchmark.cluster.node.Manager;
import io.vertxraft.tools.benchmark.report.Numbers;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;

/** The values of all rounds, and their table. */
final class Results {
  /** Which values are better. */
  enum Better {
    HIGHER,
    LOWER
  }

  private record Row(String title, Better better) {}

  private final List<Manager> managers;
  private final PrintWriter progress;
  private final Map<Row, Map<Manager, List<Double>>> rows = new LinkedHashMap<>();
  private final List<String> failures = new ArrayList<>();

  Results(List<Manager> managers, PrintWriter progress) {
    this.managers = managers;
    this.progress = progress;
  }

  void add(String title, Better better, Manager manager, double value) {
    rows.computeIfAbsent(new Row(title, better), row -> new EnumMap<>(Manager.class))
        .computeIfAbsent(manager, same -> new ArrayList<>())
        .add(value);
    progress.println(title + ", " + manager.key() + ": " + brief(value));
  }

  void fail(String measure, Manager manager, RuntimeException failure) {
    Throwable cause = failure.getCause() == null ? failure : failure.getCause();
    String line = measure + ", " + manager.key() + ": " + cause;
    failures.add(line);
    progress.println(line);
  }

  boolean hasFailures() {
    return !failures.isEmpty();
  }

  /** Returns medians and ranges, and our medians divided by the better median of the others. */
  String toMarkdown() {
    List<Manager> ours = managers.stream().filter(Manager::isOurs).toList();
    StringBuilder text = new StringBuilder("| Median (range) |");
    managers.forEach(manager -> text.append(' ').append(manager.key()).append(" |"));
    ours.forEach(manager -> text.append(' ').append(manager.key()).append(" / better peer |"));
    text.append("\n|").append("---|".repeat(1 + managers.size() + ours.size())).append('\n');
    rows.forEach(
        (row, values) -> {
          text.append("| ").append(row.title()).append(" |");
          managers.forEach(each -> text.append(' ').append(cell(values.get(each))).append(" |"));
          double peer = betterPeer(row.better(), values);
          for (Manager manager : ours) {
            double ratio = peer == 0 ? Double.NaN : median(values.get(manager)) / peer;
            text.append(' ').append(brief(ratio)).append(" |");
          }
          text.append('\n');
        });
    failures.forEach(failure -> text.append("\nFailed: ").append(failure).append('\n'));
    return text.toString();
  }

  private static double betterPeer(Better better, Map<Manager, List<Double>> values) {
    DoubleStream peers =
        values.keySet().stream()
            .filter(manager -> !manager.isOurs())
            .mapToDouble(manager -> median(values.get(manager)));
    return (better == Better.HIGHER ? peers.max() : peers.min()).orElse(Double.NaN);
  }

  private static String cell(List<Double> values) {
    if (values == null || values.size() == 1) {
      return brief(median(values));
    }
    var range = values.stream().mapToDouble(Double::doubleValue).summaryStatistics();
    return brief(median(values))
        + " ("
        + brief(range.getMin())
        + " to "
        + brief(range.getMax())
        + ")";
  }

  private static double median(List<Double> values) {
    return values == null
        ? Double.NaN
        : Numbers.median(values.stream().mapToDouble(Double::doubleValue));
  }
}
