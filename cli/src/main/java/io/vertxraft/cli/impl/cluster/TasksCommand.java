package io.vertxraft.cli.impl.cluster;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.cli.impl.http.ConsoleClient;
import io.vertxraft.cli.impl.output.PlainText;
import io.vertxraft.cli.impl.output.StatusText;
import io.vertxraft.cli.impl.output.Table;
import io.vertxraft.cli.impl.output.Timestamps;
import io.vertxraft.impl.rows.RowIndex;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists the tasks of a running RaftApp. */
@Command(
    name = "tasks",
    description = {
      "Lists the tasks that have not failed, by tag and age, with their state and their last error.",
      "With an id, shows that task and its value in any state, and exits with 1 if there is none."
    },
    mixinStandardHelpOptions = true)
final class TasksCommand extends ConsoleCommand {
  @Parameters(arity = "0..1", paramLabel = "ID", description = "The id of one task.")
  private String id;

  @Option(names = "--tag", paramLabel = "TAG", description = "Only the tasks with this tag.")
  private String tag;

  @Option(names = "--failed", description = "The tasks that have failed for good instead.")
  private boolean isFailed;

  @Option(names = "--limit", paramLabel = "N", description = "Up to 1000 tasks (default: 100).")
  private Integer limit;

  @Option(names = "--after", paramLabel = "POSITION", description = "Continues a listing.")
  private String after;

  @Override
  int execute(ConsoleClient console, PrintWriter out) {
    requireOwnOptions();
    JsonObject request =
        JsonObject.of("container", isFailed ? RowIndex.FAILED_TASKS : RowIndex.TASKS)
            .put("key", id)
            .put("prefix", tag == null || id != null ? null : tag + ":")
            .put("limit", limit)
            .put("after", after);
    JsonObject page = console.rows("read", request, false);
    List<JsonObject> tasks =
        StatusText.objects(page.getJsonArray("rows")).stream().map(TasksCommand::taskOf).toList();
    if (json()) {
      print(page, out);
    } else if (id == null) {
      printTable(tasks, out);
      String next = page.getString("next");
      err()
          .println(
              format(
                  "%d of %d tasks%s",
                  tasks.size(),
                  page.getLong("total"),
                  next == null ? "" : "; continue with --after " + PlainText.text(next)));
    } else if (tasks.isEmpty()) {
      err().println("raftctl: there is no task with that id: it has ended, or is in another group");
    } else {
      printTable(tasks, out);
      out.println();
      out.println(PlainText.text(tasks.get(0).getString("value", "")));
    }
    return id != null && tasks.isEmpty() ? ExitCodes.UNHEALTHY : ExitCodes.OK;
  }

  private static JsonObject taskOf(JsonObject row) {
    if (row.getJsonObject("task") == null) {
      throw new IllegalArgumentException(
          "the member that has answered is too old to describe tasks: use 'rows get raft.tasks'");
    }
    return row.getJsonObject("task");
  }

  private static void printTable(List<JsonObject> tasks, PrintWriter out) {
    Table table =
        new Table(
            "ID", "TAG", "KEY", "STATE", "SINCE", ">ATTEMPTS", "NEXT RUN", "LAST FAILURE", "ERROR");
    for (JsonObject task : tasks) {
      table.row(
          task.getString("id"),
          task.getString("tag"),
          task.getString("key"),
          PlainText.name(task.getString("state")),
          time(task.getLong("sinceMs")),
          task.getInteger("attempts"),
          task.getBoolean("waitsForKey") ? "after its key" : time(task.getLong("dueAtMs")),
          time(task.getLong("failedAtMs")),
          task.getString("error"));
    }
    table.lines().forEach(out::println);
  }

  private static String time(Long ms) {
    return ms == null ? null : Timestamps.moment(ms);
  }
}
