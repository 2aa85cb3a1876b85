package io.vertxraft.cli.impl.cluster;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.cli.impl.http.ConsoleClient;
import io.vertxraft.cli.impl.output.PlainText;
import io.vertxraft.cli.impl.output.StatusText;
import io.vertxraft.cli.impl.output.Table;
import io.vertxraft.cli.impl.output.Timestamps;
import io.vertxraft.impl.text.Words;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Option;

/** Base class of the commands that print a table which the application adds to its console. */
abstract class RowsCommand extends ConsoleCommand {
  @Option(
      names = "--filter",
      paramLabel = "TEXT",
      description = "Only rows that contain this text.")
  private String filter;

  @Option(
      names = "--limit",
      paramLabel = "N",
      defaultValue = "50",
      description = "Maximum number of rows (default: ${DEFAULT-VALUE}).")
  private int limit;

  @Option(
      names = "--offset",
      paramLabel = "N",
      defaultValue = "0",
      description = "Number of rows to skip (default: ${DEFAULT-VALUE}).")
  private int offset;

  /** Prints one page of a table. */
  final int show(String name, ConsoleClient console, PrintWriter out) {
    JsonObject answer = page(name, console);
    if (json()) {
      print(answer, out);
    } else {
      rows(answer).lines().forEach(out::println);
      if (answer.getValue("next") instanceof Number next) {
        out.println("... and more: --offset " + next);
      }
    }
    return ExitCodes.OK;
  }

  private JsonObject page(String name, ConsoleClient console) {
    if (!name.matches("[a-z0-9-]+")) {
      throw usageError(
          format("there is no table '%s': 'raftctl table' lists the tables", PlainText.text(name)));
    }
    Map<String, String> query = new TreeMap<>();
    query.put("limit", Integer.toString(limit));
    query.put("offset", Integer.toString(offset));
    if (filter != null) {
      query.put("filter", filter);
    }
    return console.get("tables/" + name, query);
  }

  private static Table rows(JsonObject page) {
    List<JsonObject> columns = StatusText.objects(page.getJsonArray("columns"));
    Table table =
        new Table(
            columns.stream()
                .map(column -> PlainText.text(column.getString("title")).toUpperCase(Locale.ROOT))
                .toArray(String[]::new));
    for (JsonObject row : StatusText.objects(page.getJsonArray("rows"))) {
      table.row(
          columns.stream().map(column -> cell(column, row.getJsonObject("values"))).toArray());
    }
    return table;
  }

  private static Object cell(JsonObject column, JsonObject values) {
    Object value = values.getValue(column.getString("key"));
    if (!(value instanceof Number number)) {
      return value;
    }
    return switch (column.getString("type", "").toLowerCase(Locale.ROOT)) {
      case "duration" -> PlainText.duration(number);
      case "bytes" -> Words.bytes(number.longValue());
      case "time" -> Timestamps.moment(number.longValue());
      default -> number;
    };
  }
}
