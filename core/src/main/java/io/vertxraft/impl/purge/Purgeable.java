package io.vertxraft.impl.purge;

import io.vertx.core.Future;
import java.util.Map;

/** A member, which purges its group, or a host, which purges its cluster. */
public interface Purgeable {
  /**
   * Removes from every node's directory the log, the snapshots and the cached replies that precede
   * this call. Every member must run this release. Thread-safe.
   *
   * @return the nodes that have not reported the end of their purge, each with the reason
   */
  Future<Map<String, String>> purge();
}
