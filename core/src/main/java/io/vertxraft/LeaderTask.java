package io.vertxraft;

import io.vertx.codegen.annotations.VertxGen;
import io.vertx.core.Future;

/** A verticle that runs only while a member leads; see {@link RaftNode#whileLeader}. */
@VertxGen
public interface LeaderTask {
  /**
   * Undeploys the verticle if it is running, and deploys no further one. Idempotent and
   * thread-safe.
   *
   * @return completes when the verticle has stopped, or after waiting 10 seconds for it
   */
  Future<Void> close();
}
