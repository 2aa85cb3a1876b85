package io.vertxraft.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertxraft.GroupFilter;
import io.vertxraft.GroupState;
import io.vertxraft.HostStatus;
import io.vertxraft.NodeState;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftStatus;
import io.vertxraft.impl.context.CloseHook;
import io.vertxraft.impl.context.Contexts;
import io.vertxraft.impl.state.ObservedState;
import io.vertxraft.metrics.impl.CallMeters;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Publishes a host's status through Micrometer: replicas by state, leaders, wake-ups, budgets and
 * nodes. Create it with {@link RaftMetrics#bind(Vertx, RaftHost)}.
 *
 * <p>The number of series does not depend on the number of groups. Only the groups in {@link
 * RaftMetricsOptions#getGroups()} also have the metrics of {@link RaftMetrics}. Sampling wakes no
 * group.
 *
 * <p>The metrics are removed at the first sample after the host is closed, or when the verticle
 * that bound them is undeployed or fails to start. All methods may be called from any thread.
 */
public final class RaftHostMetrics {
  private static final long NO_TIMER = -1;
  private static final long STATES_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Vertx vertx;
  private final RaftHost host;
  private final MeterRegistry registry;
  private final RaftMetricsOptions options;
  private final HostMeters meters;
  private final CallMeters calls;
  private final LedGroupsWatch ledGroups;
  private final MissingGroups missing;
  private final Map<String, Bound> groups = new HashMap<>();
  private final long timer;
  private final Promise<Void> closed = Promise.promise();
  private Future<Void> periodic = Future.succeededFuture();
  private volatile long statesTakenAt = System.nanoTime();

  /** The group whose replica reports on the process and the disk, which all replicas share. */
  private volatile String sampledGroup;

  private record Bound(RaftNode node, Future<RaftMetrics> metrics) {}

  RaftHostMetrics(
      Vertx vertx,
      RaftHost host,
      HostStatus first,
      MeterRegistry registry,
      RaftMetricsOptions options) {
    this.vertx = vertx;
    this.host = host;
    this.ledGroups = new LedGroupsWatch(host);
    this.missing = new MissingGroups(host);
    this.registry = registry;
    this.options = options;
    this.meters = new HostMeters(registry, host.options().getClusterId(), first, missing);
    meters.register();
    this.calls = CallMeters.bind(registry, meters.tags(), host);
    long intervalMs = options.getSampleIntervalMs();
    this.timer = intervalMs == 0 ? NO_TIMER : vertx.setPeriodic(intervalMs, id -> tick());
    CloseHook.addToCallingVerticle(this::close, closed.future());
  }

  private void tick() {
    // Bounds the requests that wait for a blocked host.
    if (periodic.isComplete()) {
      boolean areStatesDue = System.nanoTime() - statesTakenAt >= STATES_INTERVAL_NANOS;
      periodic = areStatesDue ? sampleHost().compose(v -> sampleStates()) : sampleHost();
    }
  }

  /** Visits every replica, so it runs less often than other samples, and off the event loop. */
  private Future<Void> sampleStates() {
    statesTakenAt = System.nanoTime();
    return host instanceof ObservedState.Source source && !closed.future().isComplete()
        ? Contexts.compute(
            vertx,
            () -> {
              meters.takeStates(source.observedStates());
              return null;
            })
        : Future.succeededFuture();
  }

  /**
   * Takes a sample immediately, for a scrape that cannot accept values up to {@link
   * RaftMetricsOptions#getSampleIntervalMs()} old.
   *
   * @return a future that completes when the metrics reflect the sample
   */
  public Future<Void> refresh() {
    return sampleHost()
        .compose(
            v -> {
              List<Future<?>> all = new ArrayList<>(List.of(sampleStates().otherwiseEmpty()));
              bound()
                  .forEach(
                      group ->
                          all.add(group.metrics().compose(RaftMetrics::refresh).otherwiseEmpty()));
              return Future.all(all).mapEmpty();
            });
  }

  private Future<Void> sampleHost() {
    return host.status()
        .compose(
            status -> {
              if (status.state() == NodeState.STOPPED) {
                // Free the meter names for a new host with the same id.
                close();
                return Future.succeededFuture();
              }
              meters.take(status);
              missing.poll(status);
              followGroups();
              return ledGroups
                  .judge(status)
                  .otherwise(LedGroups.NONE)
                  .onSuccess(meters::takeLed)
                  .compose(led -> sampleProcess());
            });
  }

  private Future<Void> sampleProcess() {
    RaftNode known = sampledGroup == null ? null : host.replica(sampledGroup);
    return (known == null ? anyReplica() : Future.succeededFuture(known))
        .compose(node -> node == null ? Future.<RaftStatus>succeededFuture() : node.status())
        .timeout(1, TimeUnit.SECONDS)
        .otherwiseEmpty()
        .map(
            status -> {
              if (status == null || status.getState() != NodeState.RUNNING) {
                sampledGroup = null;
              }
              meters.takeProcess(status);
              return null;
            });
  }

  private Future<RaftNode> anyReplica() {
    List<GroupState> running =
        Arrays.stream(GroupState.values())
            .filter(state -> state != GroupState.FAILED && state != GroupState.STOPPED)
            .toList();
    return host.listGroups(new GroupFilter().setLocal(true).setStates(running).setLimit(1))
        .map(
            page -> {
              String groupId = page.groups().isEmpty() ? null : page.groups().get(0).groupId();
              sampledGroup = groupId;
              return groupId == null ? null : host.replica(groupId);
            });
  }

  private synchronized List<Bound> bound() {
    return List.copyOf(groups.values());
  }

  /** Binds the listed groups' replicas as they start, and unbinds them as they stop. */
  private synchronized void followGroups() {
    if (closed.future().isComplete()) {
      return;
    }
    for (String groupId : options.getGroups()) {
      RaftNode node = host.replica(groupId);
      Bound present = groups.get(groupId);
      if (present != null && (present.node() != node || present.metrics().failed())) {
        groups.remove(groupId).metrics().onSuccess(RaftMetrics::close);
      }
      if (node != null) {
        groups.computeIfAbsent(
            groupId, id -> new Bound(node, RaftMetrics.bind(vertx, node, registry, options)));
      }
    }
  }

  /** Removes the metrics from the registry and stops sampling. Idempotent. */
  public synchronized void close() {
    if (timer != NO_TIMER) {
      vertx.cancelTimer(timer);
    }
    meters.remove();
    calls.remove();
    groups.values().forEach(group -> group.metrics().onSuccess(RaftMetrics::close));
    groups.clear();
    closed.tryComplete();
  }
}
