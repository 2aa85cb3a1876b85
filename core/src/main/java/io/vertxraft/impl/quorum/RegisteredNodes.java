package io.vertxraft.impl.quorum;

import io.vertxraft.RaftHost;
import java.util.Set;

/** Tells the library's own programs whether a host's cluster exists, and which nodes it has. */
public interface RegisteredNodes {
  /**
   * Returns the ids of the registry's nodes; none while the host knows no registry. Thread-safe.
   */
  Set<String> registeredNodes();

  /** Returns the registered nodes of a host; none if another library implements it. */
  static Set<String> of(RaftHost host) {
    return host instanceof RegisteredNodes source ? source.registeredNodes() : Set.of();
  }
}
