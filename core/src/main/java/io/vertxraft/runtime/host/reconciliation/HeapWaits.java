package io.vertxraft.runtime.host.reconciliation;

import io.vertxraft.DrainReport.Step;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.wire.GroupRef;
import io.vertxraft.runtime.host.wire.HostProtocol;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Corrects the two measurements for which a step may wait needlessly. It asks the target to collect
 * its garbage, and the replicas of a large group to save a snapshot, because their size includes
 * the log. Both are costly, so the nodes first get time to do it by themselves, and the intervals
 * grow. Confined to the host's context.
 */
final class HeapWaits {
  /** Election timeouts before the first request. */
  private static final int FIRST_TIMEOUTS = 5;

  private static final int BACKOFF = 3;

  /** A request for a snapshot of a group, or with a null id for a collection. */
  private record Request(String nodeId, String groupId) {}

  private record Wait(long since, long nextRequestNanos) {}

  private final HostParts parts;
  private final Map<Request, Wait> waits = new HashMap<>();

  HeapWaits(HostParts parts) {
    this.parts = parts;
  }

  /** Takes the steps of the latest plan that wait for the heap of their targets. */
  void update(List<Step> steps, Capacity capacity) {
    Set<Request> requests = new LinkedHashSet<>();
    steps.stream().map(Step::to).sorted().forEach(id -> requests.add(new Request(id, null)));
    for (Step step : steps) {
      capacity
          .holdersIfLarge(step.to(), step.groupId())
          .forEach(holder -> requests.add(new Request(holder, step.groupId())));
    }
    long now = parts.scheduler().nanoTime();
    waits.keySet().retainAll(requests);
    for (Request request : requests) {
      Wait wait =
          waits.computeIfAbsent(
              request, key -> new Wait(now, FIRST_TIMEOUTS * parts.electionTimeoutNanos()));
      long waited = now - wait.since();
      if (waited >= wait.nextRequestNanos()) {
        waits.put(request, new Wait(wait.since(), BACKOFF * waited));
        send(request);
      }
    }
  }

  private void send(Request request) {
    if (request.groupId() == null) {
      parts.calls().tell(request.nodeId(), HostProtocol.COLLECT_GARBAGE, null);
    } else {
      parts
          .calls()
          .tell(request.nodeId(), HostProtocol.SAVE_SNAPSHOT, GroupRef.any(request.groupId()));
    }
  }
}
