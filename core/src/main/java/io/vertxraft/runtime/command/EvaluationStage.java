package io.vertxraft.runtime.command;

import io.vertxraft.RaftException.Rejected;
import io.vertxraft.protocol.Envelope;
import java.util.List;

/**
 * The stage of a write between the leader's checks and its log. {@link Evaluations} runs the
 * handlers here, and appends their effects. With {@link #NONE}, whose behaviour the default methods
 * give, each command is appended at once. Confined to the node's context.
 */
public interface EvaluationStage {
  /** The stage of a state machine that evaluates nothing. */
  EvaluationStage NONE = new EvaluationStage() {};

  /** Learns of commands that are meant for this leader's log, before they start to wait. */
  default void offered(List<Proposal> batch) {}

  /** Returns whether an entry of this kind must wait before the leader's checks. */
  default boolean holds(Envelope.Kind kind) {
    return false;
  }

  /** Returns whether an entry goes through this stage if the log ends with the given version. */
  default boolean takes(byte[] entry, int version) {
    return false;
  }

  /** Returns why an entry that this stage {@link #takes} must be rejected, or null. */
  default Rejected refusal(byte[] entry) {
    return null;
  }

  /** Queues an entry that this stage {@link #takes}, and that has passed all checks. */
  default void add(Proposal proposal, byte[] entry) {
    throw new IllegalStateException("this stage takes no entries");
  }

  /** Appends what is evaluated, and evaluates more. The leader must be able to append. */
  default void advance() {}

  /** Follows this member's leadership. */
  default void turnEnded() {}

  /** Learns that the entries up to an index are applied; call between batches. */
  default void applied(long index) {}

  /** Learns that a snapshot has replaced the state. */
  default void restored() {}

  /** Rejects the command that is being evaluated for a lack of memory; false if there is none. */
  default boolean rejectEvaluating() {
    return false;
  }

  /** Rejects the queued entries, because this member's term or its state machine has ended. */
  default void abandon() {}

  /** Returns whether nothing waits for its evaluation. */
  default boolean isIdle() {
    return true;
  }
}
