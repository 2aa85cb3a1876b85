package io.vertxraft.coordination.impl.host;

import io.vertx.core.Vertx;

/** Gives tests the Vert.x instance that runs all coordination clients of this process. */
public final class ClientVertx {
  private ClientVertx() {}

  /** Returns the instance, and keeps it open until {@link #release}. */
  public static Vertx acquire() {
    return PrivateVertx.acquire();
  }

  public static void release() {
    PrivateVertx.release();
  }
}
