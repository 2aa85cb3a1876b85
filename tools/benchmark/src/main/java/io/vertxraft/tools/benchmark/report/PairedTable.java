package io.vertxraft.tools.benchmark.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** A Markdown table of figures that were measured in pairs, with medians, ratios and ranges. */
public final class PairedTable {
  private record Pair(double baseline, double other) {}

  private final String head;
  private final Map<String, List<Pair>> rows = new LinkedHashMap<>();

  /** Creates a table with the names of its two columns. */
  public PairedTable(String baseline, String other) {
    head = "| | " + baseline + " | " + other + " | Ratio |\n|---|---|---|---|\n";
  }

  /** Adds one round's figures to a row. */
  public void add(String row, double baseline, double other) {
    rows.computeIfAbsent(row, ignored -> new ArrayList<>()).add(new Pair(baseline, other));
  }

  private static String cell(List<Pair> pairs, ToDoubleFunction<Pair> figure) {
    double[] sorted = pairs.stream().mapToDouble(figure).sorted().toArray();
    return String.format(
        Locale.ROOT,
        "%s (%s to %s)",
        Numbers.brief(Numbers.median(pairs.stream().mapToDouble(figure))),
        Numbers.brief(sorted[0]),
        Numbers.brief(sorted[sorted.length - 1]));
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(head);
    rows.forEach(
        (row, pairs) ->
            text.append(
                String.format(
                    Locale.ROOT,
                    "| %s | %s | %s | %s |%n",
                    row,
                    cell(pairs, Pair::baseline),
                    cell(pairs, Pair::other),
                    cell(pairs, pair -> pair.other() / pair.baseline()))));
    return text.toString();
  }
}
