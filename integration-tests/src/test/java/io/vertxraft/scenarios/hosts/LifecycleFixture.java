package io.vertxraft.scenarios.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.GroupOptions;
import io.vertxraft.Member;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.spi.GroupCatalog;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.Survivor;
import io.vertxraft.testkit.impl.sim.NodeClock;
import io.vertxraft.testkit.impl.sim.SimMachine;
import io.vertxraft.tools.verification.host.HostTraffic;
import io.vertxraft.tools.verification.host.SimHost;
import io.vertxraft.tools.verification.host.SimHosts;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Shorthands for the tests of creating, moving and destroying groups. */
final class LifecycleFixture {
  static final long SETTLE_MS = 40_000;

  private LifecycleFixture() {}

  /** Starts hosts, and waits until they have found each other. */
  static SimHosts started(long seed, int size) {
    return start(new SimHosts(seed, size, new RaftHostOptions()));
  }

  /** Starts one node for each letter, which is its zone; a hyphen stands for none. */
  static SimHosts inZones(String zones, RaftHostOptions options) {
    SimHosts hosts = new SimHosts(1, zones.length(), options);
    for (int i = 0; i < zones.length(); i++) {
      hosts
          .hosts()
          .get(i)
          .options()
          .setZone(zones.charAt(i) == '-' ? null : zones.substring(i, i + 1));
    }
    return start(hosts);
  }

  static SimHosts start(SimHosts hosts) {
    hosts.startAll().run(300);
    return hosts;
  }

  static GroupOptions on(String... founders) {
    return new GroupOptions().setReplicas(founders);
  }

  /** Returns the nodes whose disks hold a replica of the group. */
  static List<String> holders(SimHosts hosts, String groupId) {
    return hosts.hosts().stream()
        .filter(host -> host.stores(groupId))
        .map(SimHost::nodeId)
        .toList();
  }

  /** Waits until exactly the given nodes hold the group, and all are voters with equal logs. */
  static void requireOn(SimHosts hosts, String groupId, String... nodeIds) {
    hosts.require(
        () ->
            holders(hosts, groupId).equals(List.of(nodeIds))
                && hosts.replicas(groupId).size() == nodeIds.length
                && hosts.hasConverged(groupId)
                && hasVoters(hosts, groupId, nodeIds),
        SETTLE_MS,
        groupId + " settles on " + List.of(nodeIds));
  }

  private static boolean hasVoters(SimHosts hosts, String groupId, String... nodeIds) {
    MembershipEntry members =
        hosts.host(nodeIds[0]).node(groupId).core().log().memberships().inForce();
    return !members.isChanging()
        && members.members().size() == nodeIds.length
        && Stream.of(nodeIds).allMatch(id -> members.counts(id, incarnation(hosts, id, groupId)));
  }

  /** Waits until no disk holds the group or any of its data. */
  static void requireGone(SimHosts hosts, String groupId) {
    hosts.require(
        () ->
            holders(hosts, groupId).isEmpty()
                && hosts.hosts().stream()
                    .flatMap(host -> host.machine().disk().tombstones().stream())
                    .allMatch(GroupCatalog.Tombstone::deleted),
        SETTLE_MS,
        groupId + " is deleted everywhere");
  }

  static long incarnation(SimHosts hosts, String nodeId, String groupId) {
    return hosts.host(nodeId).machine().disk().replica(groupId).incarnation();
  }

  static void assertRejected(
      SimHosts hosts, Future<?> call, Rejected.Reason reason, String... words) {
    Throwable failure = hosts.failureOf(call);
    assertThat(failure).isInstanceOf(Rejected.class);
    assertThat(((Rejected) failure).reason()).as(failure.getMessage()).isEqualTo(reason);
    assertThat(failure.getMessage()).contains(words);
  }

  /** Records the messages between hosts that contain a text. */
  static List<HostTraffic.Sent> record(SimHosts hosts, String text) {
    List<HostTraffic.Sent> recorded = new ArrayList<>();
    hosts
        .traffic()
        .drop(
            sent -> {
              if (sent.mentions(text)) {
                recorded.add(sent);
              }
              return false;
            });
    return recorded;
  }

  /** Delivers recorded messages again, as a network that duplicates and delays them would. */
  static void replay(SimHosts hosts, List<HostTraffic.Sent> recorded) {
    for (HostTraffic.Sent sent : List.copyOf(recorded)) {
      HostParts sender = hosts.host(sent.from()).api().parts();
      sender.scheduler().execute(() -> sender.endpoint().send(sent.to(), sent.payload()));
      hosts.run(20);
    }
  }

  /**
   * Runs until the nodes have sent a number of messages other than pings, or a call has ended.
   *
   * @return whether the call is still in progress
   */
  static boolean runMessages(SimHosts hosts, int count, Future<?> call) {
    int[] sent = {0};
    Runnable stop =
        hosts
            .traffic()
            .drop(
                each -> {
                  sent[0] += each.payload() == null || each.mentions("\"body\"") ? 1 : 0;
                  return false;
                });
    hosts.require(() -> sent[0] >= count || call.isComplete(), SETTLE_MS, "the call proceeds");
    stop.run();
    return !call.isComplete();
  }

  /** Stops a node, and makes its replica of "g" the only voter of a new group. */
  static void forceRecovery(SimHosts hosts, String nodeId) {
    SimHost host = hosts.host(nodeId);
    long former = host.api().parts().replicas().get("g").identity();
    long identity = 77 + hosts.nowMs();
    host.kill();
    SimMachine.Life life = host.machine().boot();
    GroupIdentity owner = new GroupIdentity(host.options().getClusterId(), "g", nodeId);
    GroupStorage group = hosts.await(life.storage().open(owner, life.scheduler()));
    Survivor survivor = new Survivor(owner, group.recovered(), null);
    Member node =
        host.options().getNodes().stream()
            .filter(each -> each.getNodeId().equals(nodeId))
            .findFirst()
            .orElseThrow();
    PeerAddress address = new PeerAddress(nodeId, node.getHost(), node.getPort());
    hosts.await(
        group.write(
            survivor.write(
                survivor.alone(group.incarnation(), former, identity, address),
                NodeClock.WALL_START_MS)));
    hosts.await(group.rememberGroup(identity));
    host.machine().crash();
  }
}
