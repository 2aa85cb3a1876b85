package io.vertxraft.impl.state;

import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.json.JsonLists;
import java.util.List;

/**
 * Implemented by a state machine that reports on its state. The member polls it from the node's
 * context, so the methods must be thread-safe and return at once.
 */
public interface ObservedState {
  /** Reports nothing. */
  ObservedState NONE = new ObservedState() {};

  /** A host. */
  interface Source {
    /** Returns the states of its replicas; may be called on any thread. */
    List<ObservedState> observedStates();
  }

  /** An exception that a handler has thrown, with the text of its alarm. */
  record Failure(String text, Throwable cause) {}

  /**
   * The size of a part of the state; the bytes are those of its encoded keys and values.
   *
   * @param indexOf the map of an index; otherwise null
   * @param tags null unless the rows are the waiting or the failed tasks
   */
  record Container(String name, long rows, long bytes, String indexOf, List<Tasks> tags) {
    /** Describes a container that holds no tasks. */
    public Container(String name, long rows, long bytes, String indexOf) {
      this(name, rows, bytes, indexOf, null);
    }

    /** Describes a container that is no index. */
    public Container(String name, long rows, long bytes) {
      this(name, rows, bytes, null);
    }

    /** Returns an element of {@code RaftStatus.getContainers()}. */
    public JsonObject toJson() {
      JsonObject json = JsonObject.of("name", name, "rows", rows, "bytes", bytes);
      if (tags != null) {
        json.put("tags", JsonLists.array(tags, Tasks::toJson));
      }
      return indexOf == null ? json : json.put("indexOf", indexOf);
    }
  }

  /**
   * The waiting or the failed tasks with one tag.
   *
   * @param oldestAtMs the wall-clock time at which the oldest was enqueued; 0 without any
   */
  record Tasks(String tag, long rows, long oldestAtMs) {
    JsonObject toJson() {
      return JsonObject.of("tag", tag, "rows", rows, "oldestAtMs", oldestAtMs);
    }
  }

  /** Returns the text of the alarm {@code DATA_NOT_SAVED}, or null if there is no reason for it. */
  default String loss() {
    return null;
  }

  /** Returns the latest reason for the alarm {@code HANDLER_FAILED}, or null. */
  default Failure handlerFailure() {
    return null;
  }

  /** Returns whether the message of a failed save or load is the library's, and quotes no data. */
  default boolean explains(Throwable failure) {
    return false;
  }

  /** Returns the text of the alarm {@code COMPONENT_DROPPED}, new for each reason; or null. */
  default String droppedComponents() {
    return null;
  }

  /** Returns the text of the alarm {@code INDEX_DUPLICATES}, or null if there are none. */
  default String duplicates() {
    return null;
  }

  /** Returns the text of the alarm {@code EXPIRY_UNCONFIRMED}, or null if no expiry waits. */
  default String unconfirmedExpiry() {
    return null;
  }

  /** Returns advice that the status shows and no health check reads, or null. */
  default String notice() {
    return null;
  }

  /** Returns the containers and indexes of a row state; otherwise none. */
  default List<Container> containers() {
    return List.of();
  }
}
