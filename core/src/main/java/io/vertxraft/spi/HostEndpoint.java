package io.vertxraft.spi;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import java.util.List;

/**
 * A host's handle for sending to other hosts. A host runs many groups on one node; see {@link
 * Transport#joinHost}. Called on the host's context.
 */
public interface HostEndpoint {
  /** The size limit of a message between hosts. */
  int PAYLOAD_BYTES_MAX = 256 * 1024;

  /**
   * Sends a message to another host, best effort. Never blocks. The message must not queue behind
   * bulk data. It is dropped on a network error, and if the node does not run a host. A node that
   * is not listed can be reached while it is connected to this one.
   *
   * @param payload must not be modified afterwards
   * @throws IllegalArgumentException if the payload exceeds {@link #PAYLOAD_BYTES_MAX}
   */
  void send(String node, byte[] payload);

  /**
   * Sends a message like {@link #send}, but on the stream for bulk data, so that it delays no votes
   * or heartbeats. It may overtake, or be overtaken by, messages from {@link #send}.
   *
   * @param payload must not be modified afterwards; dropped if it exceeds {@link #bulkBytesMax}
   */
  default void sendBulk(String node, byte[] payload) {
    if (payload.length <= PAYLOAD_BYTES_MAX) {
      send(node, payload);
    }
  }

  /**
   * Returns the size limit of {@link #sendBulk}. A transport that overrides that method leaves room
   * for the largest log entry and 1 KiB more. Thread-safe.
   */
  default int bulkBytesMax(String node) {
    return PAYLOAD_BYTES_MAX;
  }

  /**
   * Returns whether a node is connected and known not to run a host, because it runs only plain
   * members. Thread-safe.
   */
  boolean isOlder(String node);

  /**
   * Returns whether a node may be running even if it does not answer. It is not if the last attempt
   * to connect was refused, or its name does not exist. Thread-safe.
   *
   * @return false by default, for a transport that cannot tell
   */
  default boolean mayBePartitioned(String node) {
    return false;
  }

  /**
   * Replaces the nodes that this host stays connected to. Their addresses take precedence over
   * those that groups list. A node may be listed with several addresses, the most likely first.
   */
  void nodes(List<PeerAddress> nodes);

  /** Closes the connections to and from a node, so that both ends repeat their handshake. */
  default void reconnect(String node) {}

  /**
   * Returns why a node is unreachable, as {@link Transport.Endpoint#trouble} does. Thread-safe.
   *
   * @return null if the node is reachable or the cause is unknown
   */
  String trouble(String node);

  /**
   * Describes a process that calls under a node's id, but does not answer at its address.
   * Thread-safe.
   *
   * @return a sentence, or null if there is no such process
   */
  default String ignoredCaller(String node) {
    return null;
  }

  /** Returns what {@link Transport.Endpoint#duplicateTrouble} does. Thread-safe. */
  default String duplicateTrouble() {
    return null;
  }

  /** Returns what {@link Transport.Endpoint#certificateTrouble} does. Thread-safe. */
  default String certificateTrouble() {
    return null;
  }

  /** Returns what {@link Transport.Endpoint#trustTrouble} does. Thread-safe. */
  default String trustTrouble() {
    return null;
  }

  /** Returns what {@link Transport.Endpoint#plainTextWarning} does. Thread-safe. */
  default String plainTextWarning() {
    return null;
  }

  /**
   * Unregisters the host, but not its groups. No message is delivered after the future completes.
   * Idempotent.
   */
  Future<Void> close();

  /**
   * Checks the size of a payload.
   *
   * @throws IllegalArgumentException if it exceeds {@link #PAYLOAD_BYTES_MAX}
   */
  static void checkSize(byte[] payload) {
    if (payload.length > PAYLOAD_BYTES_MAX) {
      throw new IllegalArgumentException(
          format(
              "a message between hosts has %d bytes, more than the limit of %d: send it in pages",
              payload.length, PAYLOAD_BYTES_MAX));
    }
  }
}
