package io.vertxraft.coordination;

import io.vertx.codegen.annotations.VertxGen;
import io.vertx.core.Future;

/** This node's offer to run a singleton verticle. */
@VertxGen
public interface Singleton {
  /** Returns whether the verticle is deployed on this node and its term is valid. */
  boolean isActive();

  /** Undeploys the verticle, if it runs here, and withdraws the offer. Idempotent. */
  Future<Void> close();
}
