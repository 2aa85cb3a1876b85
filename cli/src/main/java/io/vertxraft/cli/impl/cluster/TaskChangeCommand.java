package io.vertxraft.cli.impl.cluster;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.cli.impl.http.ConnectionOptions;
import io.vertxraft.cli.impl.http.ConsoleClient;
import io.vertxraft.cli.impl.output.StatusText;
import io.vertxraft.impl.rows.RowIndex;
import io.vertxraft.impl.text.Words;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists and counts some tasks, and then changes those and no others. */
abstract class TaskChangeCommand extends ConsoleCommand {
  private static final int REQUEST_SECONDS_MAX = 60;
  private static final int BATCH = 500;

  @Option(names = "--row", paramLabel = "ID", description = "One task, by its id or TAG:ID.")
  private String id;

  @Option(names = "--tag", paramLabel = "TAG", description = "All tasks with this tag.")
  private String tag;

  @Option(names = "--dry-run", description = "Only count the tasks.")
  private boolean dryRun;

  @Option(
      names = {"-y", "--yes"},
      description = "Do not ask on a terminal before all tasks of a tag are changed.")
  private boolean yes;

  /** Returns {@code retry} or {@code remove}. */
  abstract String verb();

  abstract String container();

  @Override
  ConsoleClient open(ConnectionOptions to) {
    return to.open(REQUEST_SECONDS_MAX);
  }

  @Override
  final int execute(ConsoleClient console, PrintWriter out) throws IOException {
    requireOwnOptions();
    if ((id == null) == (tag == null)) {
      throw new IllegalArgumentException("pass either --row for one task, or --tag for all");
    }
    List<String> keys = list(console);
    String kind = container().equals(RowIndex.TASKS) ? "waiting task" : "failed task";
    if (id != null && keys.isEmpty()) {
      err().println(format("raftctl: there is no such %s: see 'raftctl rows tasks ID'", kind));
      return ExitCodes.REFUSED;
    }
    String count = Words.count(keys.size(), kind, kind + "s");
    err().println(format("%s to %s%s", count, verb(), dryRun ? "; nothing was changed" : ""));
    if (!dryRun && !isConfirmed(keys)) {
      err().println("raftctl: cancelled; nothing was changed");
      return ExitCodes.REFUSED;
    }
    long tasks = dryRun ? keys.size() : change(console, keys);
    out.println(JsonObject.of("container", container(), "tasks", tasks).encode());
    return ExitCodes.OK;
  }

  private boolean isConfirmed(List<String> keys) throws IOException {
    if (tag == null || keys.isEmpty() || yes || !streams().isInteractive()) {
      return true;
    }
    err().print("Continue? [y/N] ");
    err().flush();
    return streams().readYes();
  }

  /** Ends at the count of the first page, although tasks may arrive faster than they are read. */
  private List<String> list(ConsoleClient console) {
    JsonObject request =
        JsonObject.of("container", container(), "key", id, "limit", 1_000)
            .put("prefix", tag == null ? null : tag + ":");
    List<String> keys = new ArrayList<>();
    long total = Long.MAX_VALUE;
    do {
      JsonObject page = console.rows("read", request, false);
      total = Math.min(total, page.getLong("total"));
      if (container().equals(page.getString("container"))) {
        StatusText.objects(page.getJsonArray("rows"))
            .forEach(row -> keys.add(row.getString("key")));
      }
      request.put("after", page.getString("next"));
    } while (request.getString("after") != null && keys.size() < total);
    return keys;
  }

  private long change(ConsoleClient console, List<String> keys) {
    long tasks = 0;
    for (int from = 0; from < keys.size(); from += BATCH) {
      JsonArray some = new JsonArray(keys.subList(from, Math.min(keys.size(), from + BATCH)));
      JsonObject request = JsonObject.of("container", container(), "keys", some);
      do {
        if (tasks > 0) {
          err().println(format("%d tasks so far", tasks));
        }
        JsonObject batch = console.rows(verb() + "-tasks", request, true);
        tasks += batch.getLong("tasks");
        request.put("after", batch.getString("next"));
      } while (request.getString("after") != null);
    }
    return tasks;
  }

  @Command(
      name = "retry-tasks",
      description =
          "Makes failed tasks due again, with all their attempts, and prints their number.",
      mixinStandardHelpOptions = true)
  static final class Retry extends TaskChangeCommand {
    @Override
    String verb() {
      return "retry";
    }

    @Override
    String container() {
      return RowIndex.FAILED_TASKS;
    }
  }

  @Command(
      name = "remove-tasks",
      description = "Removes failed tasks, and prints their number. This cannot be undone.",
      mixinStandardHelpOptions = true)
  static final class Remove extends TaskChangeCommand {
    @Option(
        names = "--waiting",
        description = "Tasks that have not failed instead. Their results are then discarded.")
    private boolean isWaiting;

    @Override
    String verb() {
      return "remove";
    }

    @Override
    String container() {
      return isWaiting ? RowIndex.TASKS : RowIndex.FAILED_TASKS;
    }
  }
}
