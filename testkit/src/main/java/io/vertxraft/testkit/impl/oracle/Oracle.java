package io.vertxraft.testkit.impl.oracle;

import io.vertxraft.protocol.Message;

/**
 * Checks an invariant at every step of a run. Each method is called after its event, and throws a
 * {@link Violation} if the invariant does not hold.
 */
public interface Oracle {
  /** Returns the invariant's short id, such as {@code I1}. */
  String id();

  /** Called after an event of a running node, possibly in the middle of a turn. */
  default void afterStep(NodeProbe node) {}

  /**
   * Called after an event of a running node that is between turns, when its log can be inspected.
   */
  default void afterTurn(NodeProbe node) {}

  /**
   * A node's log has changed. Called before {@link #afterTurn}.
   *
   * @param fromIndex first index that was appended or removed
   */
  default void logChanged(NodeProbe node, long fromIndex) {}

  /** Called when a node sends a message. */
  default void sent(NodeProbe from, String to, Message message) {}

  /**
   * A node's state machine has applied a command.
   *
   * @param payloadHash hash of the command's payload
   * @param stateHash hash of the state after the command
   */
  default void applied(NodeProbe node, long index, long term, long payloadHash, long stateHash) {}

  /**
   * Called when a node's state machine fails on a command. It applies nothing more until a restart.
   */
  default void stuck(NodeProbe node, long index, long term) {}

  /**
   * Called when a command is acknowledged to a client.
   *
   * @param index the log index according to the reply
   * @param payloadHash hash of the command that the client sent
   */
  default void acknowledged(long index, long payloadHash) {}

  /**
   * A node's state machine is about to save its state.
   *
   * @param index index of the last entry that the snapshot claims to hold
   * @param term term of that entry
   * @param stateHash hash of the state that is saved
   */
  default void snapshotSaving(NodeProbe node, long index, long term, long stateHash) {}

  /** A node's state machine has loaded a snapshot; the parameters are as for saving. */
  default void snapshotLoaded(NodeProbe node, long index, long term, long stateHash) {}

  /** The run is over. */
  default void finished() {}
}
