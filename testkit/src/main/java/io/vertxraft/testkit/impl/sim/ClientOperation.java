package io.vertxraft.testkit.impl.sim;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.Consistency;

/** A command that a simulated client sent, and its outcome. */
public final class ClientOperation {
  /** The outcome as the client observed it. */
  public enum Outcome {
    /** No response yet. None will arrive if the node has crashed. */
    PENDING,
    /** It is applied. */
    APPLIED,
    /** It is certainly not in the log. */
    REJECTED,
    /** It may or may not be applied. */
    UNKNOWN,
    /** The node failed. */
    FATAL
  }

  private final SimCommand command;
  private final Consistency consistency;
  private final String nodeId;
  private final long invokedNanos;
  private long completedNanos = -1;
  private Outcome outcome = Outcome.PENDING;
  private String reason = "";
  private SimReply reply;

  ClientOperation(SimCommand command, Consistency consistency, String nodeId, long invokedNanos) {
    this.command = command;
    this.consistency = consistency;
    this.nodeId = nodeId;
    this.invokedNanos = invokedNanos;
  }

  void complete(Outcome outcome, String reason, SimReply reply, long nowNanos) {
    this.outcome = outcome;
    this.reason = reason;
    this.reply = reply;
    this.completedNanos = nowNanos;
  }

  /** Returns the command. */
  public SimCommand command() {
    return command;
  }

  /** Returns the consistency level of a read that bypasses the log, otherwise null. */
  public Consistency consistency() {
    return consistency;
  }

  /** Returns whether the operation must be linearizable, which holds for all but stale reads. */
  boolean isLinearizable() {
    return consistency == null
        || consistency.getLevel() == Consistency.Level.LINEARIZABLE
        || consistency.getLevel() == Consistency.Level.LEASE;
  }

  /** The node it was sent to. */
  public String nodeId() {
    return nodeId;
  }

  /** Virtual time of sending. */
  public long invokedNanos() {
    return invokedNanos;
  }

  /** Virtual time of the answer, -1 while there is none. */
  public long completedNanos() {
    return completedNanos;
  }

  /** The outcome as the client sees it. */
  public Outcome outcome() {
    return outcome;
  }

  /** Machine-readable reason of a rejection or uncertainty; empty otherwise. */
  public String reason() {
    return reason;
  }

  /** Returns the reply of an applied command, else null. */
  public SimReply reply() {
    return reply;
  }

  @Override
  public String toString() {
    return format(
        "%s%s at %s: %s %s %s",
        command,
        consistency == null ? "" : " " + consistency,
        nodeId,
        outcome,
        reason,
        reply == null ? "" : reply);
  }
}
