package io.vertxraft.impl.state;

import io.vertx.core.json.JsonObject;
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
   */
  record Container(String name, long rows, long bytes, String indexOf) {
    /** Describes a container that is no index. */
    public Container(String name, long rows, long bytes) {
      this(name, rows, bytes, null);
    }

    /** Returns an element of {@code RaftStatus.getContainers()}. */
    public JsonObject toJson() {
      JsonObject json = JsonObject.of("name", name, "rows", rows, "bytes", bytes);
      return indexOf == null ? json : json.put("indexOf", indexOf);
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

  /** Returns advice that the status shows and no health check reads, or null. */
  default String notice() {
    return null;
  }

  /** Returns the containers and indexes of a row state; otherwise none. */
  default List<Container> containers() {
    return List.of();
  }
}
