package io.vertxraft.impl.rows;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.json.JsonLists;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The content of {@link #FILE}, which says what the row files of a row state hold.
 *
 * @param containers in the order of their rows
 * @param types the kind of value at each path, such as {@code .accounts[*].balance}
 */
public record RowIndex(List<Container> containers, Map<String, String> types) {
  /** The name of the index in a snapshot. */
  public static final String FILE = "raft-app-rows.json";

  /** The name of the container that holds the pending timers; no component can have it. */
  public static final String TIMERS = "raft.timers";

  /** The containers of the idempotency keys. No types are declared for them. */
  public static final String KEYS = "raft.keys";

  public static final String KEY_EXPIRIES = "raft.keys.due";

  /** The containers of the tasks. No types are declared for them either. */
  public static final String TASKS = "raft.tasks";

  public static final String TASK_QUEUE = "raft.tasks.due";

  public static final String TASK_KEYS = "raft.tasks.keys";

  public static final String FAILED_TASKS = "raft.tasks.failed";

  /** The containers that operators list. A state has them only while they have rows. */
  public static final Set<String> WITH_TASKS = Set.of(TASKS, FAILED_TASKS);

  /** The library's containers whose keys are texts. */
  public static final Set<String> WITH_TEXT_KEYS =
      Set.of(KEYS, KEY_EXPIRIES, TASKS, TASK_QUEUE, TASK_KEYS, FAILED_TASKS);

  private static final int FORMAT = 1;

  /**
   * A map, or a value, whose only row has an empty key.
   *
   * @param keyParts the name of each part of a key that is a record, such as {@code bin.sku};
   *     otherwise empty
   */
  public record Container(String name, long rows, List<String> keyParts) {}

  /** Returns the content of the file. */
  public Buffer toBuffer() {
    return new JsonObject()
        .put("format", FORMAT)
        .put(
            "containers",
            JsonLists.array(
                containers,
                each ->
                    new JsonObject()
                        .put("name", each.name())
                        .put("rows", each.rows())
                        .put("keyParts", each.keyParts())))
        .put("types", JsonLists.object(new TreeMap<>(types)))
        .toBuffer();
  }

  /**
   * Parses the file.
   *
   * @throws IllegalArgumentException if a newer release has written it
   */
  public static RowIndex parse(Buffer file) {
    JsonObject json = file.toJsonObject();
    if (json.getInteger("format") != FORMAT) {
      throw new IllegalArgumentException(
          format(
              "%s has format %d, but this release reads only format %d: upgrade vertx-raft",
              FILE, json.getInteger("format"), FORMAT));
    }
    return new RowIndex(
        JsonLists.objects(
            json.getJsonArray("containers"),
            each ->
                new Container(
                    each.getString("name"),
                    each.getLong("rows"),
                    JsonLists.strings(each.getJsonArray("keyParts")))),
        JsonLists.texts(json.getJsonObject("types")));
  }
}
