package io.vertxraft.tools.benchmark.groups;

import io.vertxraft.tools.benchmark.peer.Library;
import io.vertxraft.tools.benchmark.report.Numbers;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleBinaryOperator;

/** The results of a run: a column for each library and number of groups. */
final class GroupsTable {
  private final List<Column> columns = new ArrayList<>();

  /** The figures of one cluster. */
  static final class Column {
    private final Library library;
    private final int groups;
    private final Map<Row, List<Double>> numbers = new EnumMap<>(Row.class);
    private final Map<Row, String> texts = new EnumMap<>(Row.class);

    private Column(Library library, int groups) {
      this.library = library;
      this.groups = groups;
    }

    /** Adds the figure of a round. The table shows the median of the rounds. */
    void put(Row row, double ofRound) {
      numbers.computeIfAbsent(row, first -> new ArrayList<>()).add(ofRound);
      double number = Numbers.median(numbers.get(row).stream().mapToDouble(Double::doubleValue));
      boolean isWhole = number == Math.rint(number) || Math.abs(number) >= 1_000;
      texts.put(row, isWhole ? Numbers.grouped(number) : Numbers.brief(number));
    }

    void put(Row row, String text) {
      texts.put(row, text);
    }

    Library library() {
      return library;
    }

    int groups() {
      return groups;
    }

    String title() {
      return library.title() + ", " + Numbers.grouped(groups);
    }
  }

  Column add(Library library, int groups) {
    Column column = new Column(library, groups);
    columns.add(column);
    return column;
  }

  /** Returns a Markdown table of the rows that have a figure. */
  String markdown() {
    for (Column column : columns) {
      if (column.numbers.containsKey(Row.COLD) && column.numbers.containsKey(Row.THROUGHPUT)) {
        double cold = column.numbers.get(Row.COLD).get(0);
        column
            .numbers
            .get(Row.THROUGHPUT)
            .forEach(warm -> column.put(Row.COLD_OF_WARM, cold / warm));
      }
      if (column.groups > 1) {
        Column one = find(column.library, 1);
        derive(column, Row.START_ABOVE, Row.START, one, (own, base) -> own - base);
        derive(column, Row.IDLE_ABOVE, Row.IDLE, one, (own, base) -> own - base);
        derive(column, Row.OF_ONE_GROUP, Row.THROUGHPUT, one, (own, base) -> own / base);
      }
      if (column.library == Library.OURS) {
        Column earlier = find(Library.EARLIER, column.groups);
        derive(column, Row.OF_EARLIER, Row.THROUGHPUT, earlier, (own, base) -> own / base);
        derive(column, Row.CREATION_OF_EARLIER, Row.CREATION, earlier, (own, base) -> own / base);
      }
      if (column.library != Library.JRAFT) {
        Column peer = find(Library.JRAFT, column.groups);
        derive(column, Row.OF_PEER, Row.THROUGHPUT, peer, (own, base) -> own / base);
      }
    }
    StringBuilder text = new StringBuilder("| Library, groups |");
    columns.forEach(column -> text.append(' ').append(column.title()).append(" |"));
    text.append("\n|---|").append("---|".repeat(columns.size())).append('\n');
    for (Row row : Row.values()) {
      if (columns.stream().anyMatch(column -> column.texts.containsKey(row))) {
        text.append("| ").append(row.title()).append(" |");
        columns.forEach(c -> text.append(' ').append(c.texts.getOrDefault(row, "")).append(" |"));
        text.append('\n');
      }
    }
    return text.toString();
  }

  private Column find(Library library, int groups) {
    return columns.stream()
        .filter(column -> column.library == library && column.groups == groups)
        .findFirst()
        .orElse(null);
  }

  private static void derive(
      Column column, Row derived, Row from, Column base, DoubleBinaryOperator compare) {
    if (base != null && column.numbers.containsKey(from) && base.numbers.containsKey(from)) {
      List<Double> own = column.numbers.get(from);
      List<Double> other = base.numbers.get(from);
      for (int round = 0; round < Math.min(own.size(), other.size()); round++) {
        column.put(derived, compare.applyAsDouble(own.get(round), other.get(round)));
      }
    }
  }
}
