package io.vertxraft.app.impl.browse;

import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.impl.service.StoredTask;
import io.vertxraft.app.impl.service.TaskRow;
import io.vertxraft.app.impl.service.TaskState;
import io.vertxraft.app.impl.service.TaskView;
import io.vertxraft.app.impl.service.Tasks;
import io.vertxraft.impl.rows.RowFilter;
import io.vertxraft.impl.rows.RowIndex;
import io.vertxraft.impl.rows.RowJson;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/** Shows an operator the rows of tasks, each with a description of its task. */
public record TaskBrowser(RowBrowser rows) {
  private static final Pattern ID =
      Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

  /** Returns a page of a container of tasks. An id finds its task in either container. */
  public JsonObject page(String container, RowFilter filter) {
    TaskView tasks = TaskView.of(rows.state(), 0);
    String text =
        Objects.toString(filter.key() == null ? filter.prefix() : filter.key(), "").strip();
    Optional<StoredTask> byId =
        ID.matcher(text).matches() ? tasks.find(UUID.fromString(text)) : Optional.empty();
    JsonObject page =
        byId.isEmpty()
            ? rows.page(container, filter)
            : rows.page(
                byId.get().isFailed() ? RowIndex.FAILED_TASKS : RowIndex.TASKS,
                RowFilter.of(JsonObject.of("key", byId.get().name())));
    for (Object each : page.getJsonArray("rows")) {
      JsonObject row = (JsonObject) each;
      String name = (String) Json.decodeValue(row.getString("key"));
      row.put("task", describe(tasks.find(name).orElseThrow()));
    }
    return page;
  }

  /** A time that is not recorded is null. */
  private static JsonObject describe(StoredTask task) {
    TaskRow row = task.row();
    long enqueuedAtMs = Tasks.enqueuedAtMs(task.id());
    Long failedAtMs = row.failedAtMs() == 0 ? null : row.failedAtMs();
    Long waitsSinceMs = row.error() == null ? Long.valueOf(enqueuedAtMs) : failedAtMs;
    boolean hasBegun = task.state() == TaskState.RUNNING || task.state() == TaskState.APPLYING;
    boolean isQueued = task.place() != null && task.state() != TaskState.RUNNING;
    Long dueAtMs = row.dueAtMs() != 0 ? Long.valueOf(row.dueAtMs()) : waitsSinceMs;
    // A result that waits for room keeps the time of its attempt.
    isQueued &= !hasBegun || (dueAtMs != null && dueAtMs > task.mark().sinceMs());
    return JsonObject.of("id", task.id().toString(), "tag", task.tag(), "key", row.key())
        .put("state", task.state().name())
        .put("sinceMs", hasBegun ? Long.valueOf(task.mark().sinceMs()) : waitsSinceMs)
        .put("attempts", row.attempts() + (hasBegun ? 1 : 0))
        .put("enqueuedAtMs", enqueuedAtMs)
        .put("failedAtMs", failedAtMs)
        .put("dueAtMs", isQueued ? dueAtMs : null)
        .put("waitsForKey", !task.isFailed() && task.place() == null)
        .put("error", row.error())
        .put(
            "value",
            row.json() == null ? null : RowJson.printable(row.json().replace("\r", "").strip()));
  }
}
