package io.vertxraft;

import io.vertx.codegen.annotations.VertxGen;

/** The life of a {@link RaftNode}. */
@VertxGen
public enum NodeState {
  /** Created, or opening its storage and transport. */
  STARTING,
  /** Takes part in its group. */
  RUNNING,
  /**
   * Runs, and belongs to no group yet: {@link RaftNode#changeMembership} on a member takes it in.
   */
  WAITING,
  /** Has learned of its removal: refuses commands and reads, and may be closed. */
  REMOVED,
  /** Storage or state machine failed; answers {@code status()} only. */
  FAILED,
  /** Closed. */
  STOPPED
}
