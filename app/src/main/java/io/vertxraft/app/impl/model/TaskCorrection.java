package io.vertxraft.app.impl.model;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.impl.browse.RowCorrection;
import io.vertxraft.app.impl.model.StateSize.Room;
import io.vertxraft.app.impl.rows.Bounds;
import io.vertxraft.app.impl.rows.RowTree;
import io.vertxraft.app.impl.service.StoredTask;
import io.vertxraft.app.impl.service.Tasks;
import io.vertxraft.app.impl.state.ManagedState;
import io.vertxraft.impl.rows.KeyForm;
import io.vertxraft.impl.rows.KeyRange;
import io.vertxraft.impl.rows.RowFilter;
import io.vertxraft.impl.rows.RowIndex;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Retries or removes one task, or one batch of those in a list or with a tag, for an operator. The
 * caller passes the position of a batch to the next, so a task that fails again meanwhile is not
 * retried twice.
 */
final class TaskCorrection {
  /** Bounds the pause of other writes. */
  static final int BATCH_TASKS_MAX = 500;

  /** Exceeds the keys and container names in the effects for one task. */
  private static final int EFFECTS_BYTES = 512;

  private TaskCorrection() {}

  /**
   * Returns the number of changed {@code tasks}, and the position {@code next} if more follow.
   *
   * @throws IllegalArgumentException for an invalid request
   */
  static JsonObject apply(ManagedState<?> state, JsonObject request, HandlerCall call) {
    String name = request.getString("container");
    boolean isRetry = request.getBoolean("retry");
    if (!RowIndex.FAILED_TASKS.equals(name) && (isRetry || !RowIndex.TASKS.equals(name))) {
      throw new IllegalArgumentException(
          format(
              "the container must be %s, or for a removal %s",
              RowIndex.FAILED_TASKS, RowIndex.TASKS));
    }
    Tasks tasks = call.fork().tasks();
    int count = 0;
    int bytes = 0;
    byte[] last = null;
    // The tree is immutable, so the changes do not disturb the iteration.
    for (Map.Entry<byte[], byte[]> row : selected(state, name, request)) {
      bytes += row.getValue().length + EFFECTS_BYTES;
      boolean isFull = isRetry && !hasRoom(call, count == 0);
      if (isFull || count == BATCH_TASKS_MAX || (count > 0 && bytes > call.entryBytesMax() / 2)) {
        return JsonObject.of("tasks", count, "next", HexFormat.of().formatHex(last));
      }
      last = row.getKey();
      count++;
      StoredTask task = tasks.at(call.moment()).find(Tasks.nameIn(last)).orElseThrow();
      if (isRetry) {
        tasks.retry(task, call.moment(), call.effects());
      } else {
        tasks.end(task, call.moment(), call.effects());
      }
    }
    if (count == 0 && request.containsKey("key")) {
      throw RowCorrection.changed(name, "does not exist");
    }
    return JsonObject.of("tasks", count, "next", null);
  }

  /** A retry adds a row to the queue. A batch ends when that does not fit, and the next fails. */
  private static boolean hasRoom(HandlerCall call, boolean isRequired) {
    CommandRefusedException full = call.fork().size().refusal(Room.HALF_RESERVE, EFFECTS_BYTES);
    if (full != null && isRequired) {
      throw full;
    }
    return full == null;
  }

  private static Iterable<Map.Entry<byte[], byte[]>> selected(
      ManagedState<?> state, String name, JsonObject request) {
    if (Stream.of("key", "keys", "tag").filter(field -> request.getValue(field) != null).count()
        != 1) {
      throw new IllegalArgumentException(
          "set either the key of one task, the keys of several, or a tag for all");
    }
    RowTree<byte[]> rows = state.table(name).rows();
    JsonArray keys = request.getJsonArray("keys");
    return boundsOf(name, request).of(keys == null ? rows : only(rows, name, keys));
  }

  /** Omits the listed tasks that have left the container. */
  private static RowTree<byte[]> only(RowTree<byte[]> rows, String name, JsonArray keys) {
    Map<byte[], byte[]> listed = new TreeMap<>(Arrays::compareUnsigned);
    for (Object key : keys) {
      byte[] bytes = formOf(name).encode(String.valueOf(key), false, UnaryOperator.identity());
      listed.computeIfAbsent(bytes, rows::get);
    }
    return RowTree.ofSorted(List.copyOf(listed.entrySet()));
  }

  private static KeyForm formOf(String name) {
    return KeyForm.of(name, List.of(), Map.of());
  }

  private static Bounds boundsOf(String name, JsonObject request) {
    String tag = request.getString("tag");
    RowFilter filter = RowFilter.of(request.copy().put("prefix", tag == null ? null : tag + ":"));
    KeyRange range = filter.range(formOf(name), UnaryOperator.identity());
    Bounds all = Bounds.ALL.from(range.low()).until(range.high());
    return filter.cursor() == null ? all : all.from(Bounds.after(filter.cursor()));
  }
}
