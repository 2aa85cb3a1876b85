package io.vertxraft.coordination.monitoring;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.vertxraft.coordination.ConnectionState;
import io.vertxraft.coordination.Coordination;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** One caller's share in the meters that a registry has for a set of tags. Thread-safe. */
final class NodeMeters {
  /** The shares of each set of meters, oldest first. Guards their registration and removal. */
  private static final Map<MeterRegistry, Map<Tags, List<NodeMeters>>> SHARES = new WeakHashMap<>();

  private final Coordination node;
  private final JobMeters jobs;

  private NodeMeters(Coordination node, JobMeters jobs) {
    this.node = node;
    this.jobs = jobs;
  }

  /** Adds a share, and returns the action that removes it. */
  static Runnable bind(Coordination node, MeterRegistry registry, Tags tags) {
    synchronized (SHARES) {
      Map<Tags, List<NodeMeters>> byTags = SHARES.computeIfAbsent(registry, any -> new HashMap<>());
      List<NodeMeters> shares = byTags.computeIfAbsent(tags, any -> new CopyOnWriteArrayList<>());
      JobMeters jobs = shares.isEmpty() ? new JobMeters(registry, tags) : shares.get(0).jobs;
      Runnable removeJobs = jobs.add(node);
      NodeMeters share = new NodeMeters(node, jobs);
      shares.add(share);
      Gauge connected =
          Gauge.builder(
                  "raft.coordination.connected",
                  () -> shares.stream().allMatch(NodeMeters::isConnected) ? 1 : 0)
              .description("Whether the node's session is alive")
              .tags(tags)
              .register(registry);
      Counter suspensions =
          Counter.builder("raft.coordination.suspensions")
              .description("How often the session has passed its deadline")
              .tags(tags)
              .register(registry);
      Counter losses =
          Counter.builder("raft.coordination.sessions.lost")
              .description("The sessions that have ended")
              .tags(tags)
              .register(registry);
      node.addStateListener(
          state -> {
            if (state == ConnectionState.SUSPENDED && share.isFirstOfItsNode(shares)) {
              suspensions.increment();
            } else if (state == ConnectionState.LOST && share.isFirstOfItsNode(shares)) {
              losses.increment();
            }
          });
      return () -> {
        synchronized (SHARES) {
          removeJobs.run();
          if (shares.remove(share) && shares.isEmpty()) {
            byTags.remove(tags);
            List.of(connected, suspensions, losses).forEach(registry::remove);
          }
        }
      };
    }
  }

  private boolean isConnected() {
    return node.state() == ConnectionState.CONNECTED;
  }

  private boolean isFirstOfItsNode(List<NodeMeters> shares) {
    return shares.stream()
            .filter(each -> each.node.nodeId().equals(node.nodeId()))
            .findFirst()
            .orElse(null)
        == this;
  }
}
