package io.vertxraft.tools.verification.host;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.GroupOptions;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.testkit.impl.sim.MessageKind;
import io.vertxraft.testkit.impl.sim.NetworkStatistics;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Measures the idle traffic of a cluster and its recovery from the loss of a node, with default
 * options and three replicas per group. Virtual time charges for the network and the disk, but not
 * for the processor.
 */
public final class HostSizing {
  private static final int REPLICAS = 3;

  /** A whole period of the node list, which accompanies every fiftieth ping. */
  private static final long IDLE_MS = 5_000;

  private static final long LIMIT_MS = 600_000;

  /**
   * The figures of one cluster size.
   *
   * @param messages the messages that an idle node sends per second
   * @param bytes their payload per second
   * @param groupMessages the part of {@code messages} that belongs to groups
   */
  public record Figures(
      int nodes,
      int groups,
      double messages,
      double bytes,
      double groupMessages,
      Loss killed,
      Loss silent) {
    @Override
    public String toString() {
      return format(
          "%d nodes, %d groups: an idle node sends %.0f messages/s (%.0f of groups), %.0f bytes/s%n"
              + "  killed node: %s%n  silent node: %s",
          nodes, groups, messages, groupMessages, bytes, killed, silent);
    }
  }

  /**
   * The recovery from the loss of a node.
   *
   * @param led the number of groups that the node led
   * @param ms the time until all of them had a leader that serves
   * @param messages the messages of all groups during that time
   */
  public record Loss(int led, long ms, long messages) {
    @Override
    public String toString() {
      return format("its %d groups are led again after %d ms and %d messages", led, ms, messages);
    }
  }

  private final SimHosts hosts;
  private final List<String> groupIds = new ArrayList<>();

  private HostSizing(long seed, int nodes) {
    hosts = new SimHosts(seed, nodes, new RaftHostOptions()).withoutOracles();
    hosts.loop().eventsPerSecondMax(Long.MAX_VALUE);
    hosts.network().eachLink(link -> link.ordered(true));
    hosts.hosts().forEach(host -> host.machine().disk().latency(2_000_000, 500_000));
  }

  /** Measures a cluster of at least three nodes. */
  public static Figures measure(long seed, int nodes, int groups) {
    HostSizing sizing = new HostSizing(seed, nodes);
    SimHosts hosts = sizing.hosts.startAll();
    sizing.create(groups);
    sizing.settle();
    HostTraffic traffic = hosts.traffic();
    long hostMessages = traffic.hostMessages();
    long groupMessages = traffic.groupMessages();
    long bytes = sizing.bytes();
    hosts.run(IDLE_MS);
    double nodeSeconds = nodes * IDLE_MS / 1_000.0;
    double ofGroups = (traffic.groupMessages() - groupMessages) / nodeSeconds;
    double ofHosts = (traffic.hostMessages() - hostMessages) / nodeSeconds;
    double bytesPerSecond = (sizing.bytes() - bytes) / nodeSeconds;
    Loss killed = sizing.lose(hosts.host("n1"), SimHost::kill);
    hosts.startAll();
    sizing.settle();
    Loss silent = sizing.lose(hosts.host("n2"), SimHost::crash);
    return new Figures(nodes, groups, ofHosts + ofGroups, bytesPerSecond, ofGroups, killed, silent);
  }

  private long bytes() {
    NetworkStatistics statistics = hosts.network().statistics();
    return hosts.traffic().hostBytes()
        + Arrays.stream(MessageKind.values()).mapToLong(statistics::sentBytes).sum();
  }

  /** Creates groups on random nodes, a hundred per node at a time. */
  private void create(int groups) {
    SimRandom random = hosts.loop().random("placement");
    List<SimHost> all = hosts.hosts();
    hosts.run(500);
    List<Future<Void>> creations = new ArrayList<>();
    for (int i = 0; i < groups; i++) {
      Set<String> founders = new TreeSet<>();
      while (founders.size() < REPLICAS) {
        founders.add(HostRun.pick(random, all).nodeId());
      }
      groupIds.add("g" + i);
      GroupOptions options = new GroupOptions().setReplicas(List.copyOf(founders));
      creations.add(all.get(i % all.size()).api().createGroup("g" + i, options));
      if (creations.size() == 100 * all.size() || i == groups - 1) {
        hosts.await(Future.all(new ArrayList<>(creations)));
        creations.clear();
      }
    }
  }

  /** Runs until no group has sent a message for longer than a round of leader balancing. */
  private void settle() {
    long deadline = hosts.nowMs() + LIMIT_MS;
    // Nodes receive leaderships only after ten election timeouts.
    hosts.run(10_000);
    for (int quietSeconds = 0; quietSeconds < 6; ) {
      long before = hosts.traffic().groupMessages();
      hosts.run(1_000);
      quietSeconds = hosts.traffic().groupMessages() == before ? quietSeconds + 1 : 0;
      if (hosts.nowMs() > deadline) {
        throw hosts.violation(HostRecovery.QUIESCENCE, "idle groups keep sending messages");
      }
    }
    for (String groupId : groupIds) {
      if (!hosts.isQuiescent(groupId)) {
        throw hosts.violation(HostRecovery.QUIESCENCE, groupId + " is silent, but not quiescent");
      }
    }
  }

  private Loss lose(SimHost victim, Consumer<SimHost> fault) {
    List<List<SimReplica>> orphans = new ArrayList<>();
    for (SimReplica replica : victim.replicas()) {
      if (replica.core().isLeader()) {
        orphans.add(hosts.replicas(replica.groupId()));
      }
    }
    int led = orphans.size();
    long start = hosts.nowMs();
    long messages = hosts.traffic().groupMessages();
    fault.accept(victim);
    while (!orphans.isEmpty()) {
      if (hosts.nowMs() - start > LIMIT_MS) {
        throw hosts.violation(SimHosts.PROGRESS, orphans.size() + " groups have no leader");
      }
      hosts.run(5);
      orphans.removeIf(replicas -> replicas.stream().anyMatch(HostSizing::serves));
    }
    return new Loss(led, hosts.nowMs() - start, hosts.traffic().groupMessages() - messages);
  }

  private static boolean serves(SimReplica replica) {
    return replica.isRunning() && replica.core().isLeader() && replica.core().isReady();
  }
}
