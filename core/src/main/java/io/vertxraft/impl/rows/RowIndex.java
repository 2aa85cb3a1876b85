package io.vertxraft.impl.rows;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.json.JsonLists;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The content of {@link #FILE}, which says what the row files and layers of a row state hold.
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

  /** The format if a container has layers, so that an earlier release refuses the snapshot. */
  private static final int FORMAT_WITH_LAYERS = 2;

  /**
   * A map, or a value, whose only row has an empty key.
   *
   * @param keyParts the name of each part of a key that is a record, such as {@code bin.sku};
   *     otherwise empty
   * @param layers present if the rows are in layers instead of row files
   */
  public record Container(
      String name, long rows, List<String> keyParts, Optional<StoredTable> layers) {
    /** Describes a container in the row files. */
    public Container(String name, long rows, List<String> keyParts) {
      this(name, rows, keyParts, Optional.empty());
    }

    private JsonObject toJson() {
      JsonObject json = JsonObject.of("name", name, "rows", rows, "keyParts", keyParts);
      layers.ifPresent(table -> json.put("layers", table.toJson()));
      return json;
    }

    private static Container of(JsonObject json) {
      return new Container(
          json.getString("name"),
          json.getLong("rows"),
          JsonLists.strings(json.getJsonArray("keyParts")),
          Optional.ofNullable(json.getJsonObject("layers")).map(StoredTable::of));
    }
  }

  /** Returns the containers whose rows are in layers. */
  public List<Container> layered() {
    return containers.stream().filter(each -> each.layers().isPresent()).toList();
  }

  /** Returns the content of the file. */
  public Buffer toBuffer() {
    return new JsonObject()
        .put("format", layered().isEmpty() ? FORMAT : FORMAT_WITH_LAYERS)
        .put("containers", JsonLists.array(containers, Container::toJson))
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
    int version = json.getInteger("format");
    if (version != FORMAT && version != FORMAT_WITH_LAYERS) {
      throw new IllegalArgumentException(
          format(
              "%s has format %d, but this release reads only formats up to %d: upgrade vertx-raft",
              FILE, version, FORMAT_WITH_LAYERS));
    }
    return new RowIndex(
        JsonLists.objects(json.getJsonArray("containers"), Container::of),
        JsonLists.texts(json.getJsonObject("types")));
  }
}
