package io.vertxraft.coordination.impl.client;

import io.vertx.core.Future;

/** What a stop needs to know about the code that has requested a lock. */
public interface LockHolder {
  /** A holder of which nothing is known. */
  LockHolder UNKNOWN = new LockHolder() {};

  /** Returns whether an action works under the lock, and releases it when it ends. */
  default boolean isAction() {
    return false;
  }

  /** Returns whether it is part of an action that has begun during the stop, and has not ended. */
  default boolean isNested() {
    return false;
  }

  /** Completes on the client's context when the caller has handled the outcome of the action. */
  default Future<?> delivered() {
    return Future.succeededFuture();
  }

  /** Returns the id of its verticle's deployment, or null. */
  default String deploymentId() {
    return null;
  }

  /** Returns whether it belongs to a verticle that has not begun to stop. */
  default boolean isDeployed() {
    return false;
  }
}
