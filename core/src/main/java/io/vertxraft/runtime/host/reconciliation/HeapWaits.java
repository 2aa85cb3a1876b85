package io.vertxraft.runtime.host.reconciliation;

import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.wire.HostProtocol;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Asks the nodes for whose heap steps wait to collect their garbage. A full collection pauses a
 * node, so the node first gets time to collect by itself, and the intervals grow. Confined to the
 * host's context.
 */
final class HeapWaits {
  /** Election timeouts before the first request. */
  private static final int FIRST_TIMEOUTS = 5;

  private static final int BACKOFF = 3;

  private record Wait(long since, long nextRequestNanos) {}

  private final HostParts parts;
  private final Map<String, Wait> waits = new TreeMap<>();

  HeapWaits(HostParts parts) {
    this.parts = parts;
  }

  /** Takes the nodes for which the steps of the latest plan wait. */
  void update(Set<String> nodes) {
    long now = parts.scheduler().nanoTime();
    waits.keySet().retainAll(nodes);
    for (String id : nodes) {
      Wait wait =
          waits.computeIfAbsent(
              id, key -> new Wait(now, FIRST_TIMEOUTS * parts.electionTimeoutNanos()));
      long waited = now - wait.since();
      if (waited >= wait.nextRequestNanos()) {
        waits.put(id, new Wait(wait.since(), BACKOFF * waited));
        parts.calls().tell(id, HostProtocol.COLLECT_GARBAGE, null);
      }
    }
  }
}
