package io.vertxraft.impl.net;

import io.vertx.core.Future;

/** A transport that can refuse its address in advance, while the storage is still untouched. */
public interface PortGuard {
  /** Returns why the transport will not listen for a node at this host, or null. Thread-safe. */
  String refusalToListen(String ownHost);

  /** Returns a future that has failed if the transport will not listen at this host. */
  static Future<Void> check(Object transport, String ownHost) {
    String refusal = transport instanceof PortGuard guard ? guard.refusalToListen(ownHost) : null;
    return refusal == null
        ? Future.succeededFuture()
        : Future.failedFuture(new IllegalStateException(refusal));
  }
}
