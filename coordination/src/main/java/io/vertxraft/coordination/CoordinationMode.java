package io.vertxraft.coordination;

import io.vertx.codegen.annotations.VertxGen;

/** Selects where the state of {@link Coordination} and of the cluster manager is kept. */
@VertxGen
public enum CoordinationMode {
  /** The voters in {@link CoordinationOptions#getMembers()} keep it. They must be named. */
  PRODUCTION,

  /**
   * This process keeps it in memory, so locks exclude no other process. It excludes {@code
   * members}, {@code voterId} and {@code directory}, and ignores the other options of the voter and
   * of TLS.
   */
  DEVELOPMENT
}
