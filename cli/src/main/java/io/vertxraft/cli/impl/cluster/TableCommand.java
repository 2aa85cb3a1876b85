package io.vertxraft.cli.impl.cluster;

import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.cli.impl.http.ConsoleClient;
import io.vertxraft.cli.impl.output.StatusText;
import io.vertxraft.cli.impl.output.Table;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows the tables that an application adds to its console. */
@Command(
    name = "table",
    description = "Shows a table that the application adds to its console, such as its locks.",
    mixinStandardHelpOptions = true)
public final class TableCommand extends RowsCommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "NAME",
      description = "The table (default: list the tables).")
  private String name;

  TableCommand() {}

  @Override
  int execute(ConsoleClient console, PrintWriter out) {
    if (name != null) {
      return show(name, console, out);
    }
    JsonObject answer = console.get("tables", Map.of());
    if (json()) {
      print(answer, out);
    } else {
      Table table = new Table("TABLE", "DESCRIPTION");
      StatusText.objects(answer.getJsonArray("tables"))
          .forEach(one -> table.row(one.getString("name"), one.getString("description")));
      (table.isEmpty() ? List.of("The application has added no tables.") : table.lines())
          .forEach(out::println);
    }
    return ExitCodes.OK;
  }
}
