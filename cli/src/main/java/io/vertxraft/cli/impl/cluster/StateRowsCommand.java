package io.vertxraft.cli.impl.cluster;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.cli.impl.RowFilterOptions;
import io.vertxraft.cli.impl.http.ConnectionOptions;
import io.vertxraft.cli.impl.http.ConsoleClient;
import io.vertxraft.cli.impl.output.PlainText;
import io.vertxraft.cli.impl.output.StatusText;
import io.vertxraft.cli.impl.output.Table;
import io.vertxraft.impl.json.JsonLists;
import io.vertxraft.impl.rows.RowJson;
import io.vertxraft.impl.text.Words;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists the containers of a running RaftApp. Its subcommands read and change their rows. */
@Command(
    name = "rows",
    description = {
      "Lists, reads and corrects the rows of a RaftApp that has console.rows.",
      "Without a subcommand, lists its containers, indexes and calls, with a template of each"
          + " value. In place of any JSON, @FILE reads it from a file in UTF-8."
    },
    subcommands = {
      StateRowsCommand.Get.class,
      StateRowsCommand.Put.class,
      StateRowsCommand.Remove.class,
      TasksCommand.class,
      TaskChangeCommand.Retry.class,
      TaskChangeCommand.Remove.class,
      StateRowsCommand.Call.class
    },
    mixinStandardHelpOptions = true)
public final class StateRowsCommand extends ConsoleCommand {
  StateRowsCommand() {}

  @Override
  int execute(ConsoleClient console, PrintWriter out) {
    JsonObject answer = console.rows("read", new JsonObject(), false);
    if (json()) {
      print(answer, out);
      return ExitCodes.OK;
    }
    Table table = new Table("NAME", "INDEX OF", ">ROWS", ">BYTES", "KEY");
    List<JsonObject> containers = StatusText.objects(answer.getJsonArray("containers"));
    for (JsonObject each : containers) {
      String bytes = Words.bytes(each.getLong("bytes"));
      table.row(
          each.getString("name"),
          describeIndex(each),
          each.getLong("rows"),
          bytes,
          each.getString("key"));
    }
    table.lines().forEach(out::println);
    out.println();
    for (JsonObject each : containers) {
      if (each.getString("indexOf") == null && each.getString("valueTemplate") != null) {
        printTemplate("value " + each.getString("name"), each.getString("valueTemplate"), out);
      }
    }
    for (JsonObject call : StatusText.objects(answer.getJsonArray("calls"))) {
      String name = call.getString("kind") + " " + call.getString("tag");
      printTemplate(name, call.getString("template"), out);
    }
    return ExitCodes.OK;
  }

  /** Returns a text such as {@code users by email (unique)}; null if the container is no index. */
  private static String describeIndex(JsonObject index) {
    if (index.getString("indexOf") == null) {
      return null;
    }
    return format(
        "%s by %s%s",
        index.getString("of"),
        String.join(", ", JsonLists.strings(index.getJsonArray("by"))),
        index.getBoolean("unique") ? " (unique)" : "");
  }

  private static void printTemplate(String name, String template, PrintWriter out) {
    out.println(PlainText.text(name) + (template == null ? "" : " " + RowJson.printable(template)));
  }

  /** Sends one request, and prints JSON lines in UTF-8, whatever the locale. */
  abstract static class Request extends ConsoleCommand {
    /** Room for a call's own timeout, which reports the cause. */
    private static final int SECONDS = 60;

    abstract JsonObject send(ConsoleClient console) throws IOException;

    abstract List<byte[]> lines(JsonObject answer);

    @Override
    ConsoleClient open(ConnectionOptions to) {
      return to.open(SECONDS);
    }

    @Override
    final int execute(ConsoleClient console, PrintWriter out) throws IOException {
      requireOwnOptions();
      JsonObject answer = send(console);
      OutputStream bytes = streams().out();
      for (byte[] line : json() ? List.of(line(answer.encode())) : lines(answer)) {
        bytes.write(line);
      }
      return ExitCodes.OK;
    }

    static byte[] line(String json) {
      return (RowJson.printable(json) + "\n").getBytes(StandardCharsets.UTF_8);
    }

    static byte[] line(String container, JsonObject row) {
      return RowJson.line(container, row.getString("key"), row.getString("value"));
    }
  }

  @Command(
      name = "get",
      description = {
        "Prints up to 100 rows of a container or index as JSON lines; --limit allows 1000.",
        "For an index, --row, --prefix, --from and --to are its values. The container raft.timers"
            + " has the pending timers. The revision goes to standard error."
      },
      mixinStandardHelpOptions = true)
  static final class Get extends Request {
    @Parameters(paramLabel = "NAME", description = "The container or index.")
    private String name;

    @Mixin private RowFilterOptions options;

    @Option(
        names = "--duplicates",
        description = "Only the rows of an index that share their values with another.")
    private boolean onlyDuplicates;

    @Override
    JsonObject send(ConsoleClient console) {
      return console.rows(
          "read", options.filter(onlyDuplicates).toJson().put("container", name), false);
    }

    @Override
    List<byte[]> lines(JsonObject page) {
      List<JsonObject> rows = StatusText.objects(page.getJsonArray("rows"));
      String next = page.getString("next");
      err()
          .println(
              format(
                  "%d of %d rows at revision %d%s",
                  rows.size(),
                  page.getLong("total"),
                  page.getLong("revision"),
                  next == null ? "" : "; continue with --after " + PlainText.text(next)));
      return rows.stream().map(row -> line(page.getString("container"), row)).toList();
    }
  }

  /** Changes a row if it has the expected value. */
  abstract static class Correction extends Request {
    @Parameters(paramLabel = "NAME", description = "The container.")
    private String name;

    @Option(names = "--row", paramLabel = "KEY", description = RowFilterOptions.ROW)
    private String key;

    final JsonObject row(ConsoleClient console, String expected) throws IOException {
      JsonObject row = JsonObject.of("container", name, "key", RowFilterOptions.intact(key));
      RowInput.Row seen = RowInput.row(name, expected);
      if (seen.key() != null && key != null) {
        // A key has several spellings, so the member prints it.
        JsonObject page = console.rows("read", row.copy().put("limit", 1), false);
        for (JsonObject found : StatusText.objects(page.getJsonArray("rows"))) {
          if (!Objects.equals(
              Json.decodeValue(found.getString("key")), Json.decodeValue(seen.key()))) {
            throw new IllegalArgumentException(
                "--expect is the line of another row than --row, so nothing was changed: correct one of them");
          }
        }
      }
      return row.put("expected", seen.value());
    }

    final String valueOf(String argument) throws IOException {
      return RowInput.row(name, argument).value();
    }

    @Override
    final List<byte[]> lines(JsonObject row) {
      return List.of(line(name, row));
    }
  }

  @Command(
      name = "put",
      description = "Stores a row if it still has the expected value, and prints it as stored.",
      mixinStandardHelpOptions = true)
  static final class Put extends Correction {
    @Option(
        names = "--value",
        paramLabel = "JSON",
        required = true,
        description =
            "The new value, or a line like those of 'rows get'. It must name each component that is set in the row.")
    private String value;

    @Option(
        names = "--expect",
        paramLabel = "JSON",
        description =
            "The line or value that 'rows get' has printed (default: the row must not exist).")
    private String expected;

    @Override
    JsonObject send(ConsoleClient console) throws IOException {
      return console.rows("put", row(console, expected).put("value", valueOf(value)), true);
    }
  }

  @Command(
      name = "remove",
      description = "Removes a row, or cancels a timer, if it still has the expected value.",
      mixinStandardHelpOptions = true)
  static final class Remove extends Correction {
    @Option(
        names = "--expect",
        paramLabel = "JSON",
        required = true,
        description = "The line or value that 'rows get' has printed.")
    private String expected;

    @Override
    JsonObject send(ConsoleClient console) throws IOException {
      return console.rows("remove", row(console, expected), true);
    }
  }

  @Command(
      name = "call",
      description = "Runs a query or a write of the application, and prints its reply.",
      mixinStandardHelpOptions = true)
  static final class Call extends Request {
    @Parameters(index = "0", paramLabel = "TAG", description = "Its tag in the model.")
    private String tag;

    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "JSON",
        description = "Its components; a write needs all that 'rows' lists (default: {}).")
    private String json;

    @Override
    JsonObject send(ConsoleClient console) throws IOException {
      return console.rows("call", JsonObject.of("tag", tag, "json", RowInput.json(json)), true);
    }

    @Override
    List<byte[]> lines(JsonObject answer) {
      return List.of(line(answer.getString("reply")));
    }
  }
}
