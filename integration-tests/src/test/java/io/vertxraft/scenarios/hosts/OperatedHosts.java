package io.vertxraft.scenarios.hosts;

import static io.vertxraft.impl.text.Text.format;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.GroupFilter;
import io.vertxraft.GroupOptions;
import io.vertxraft.GroupPage;
import io.vertxraft.HostStatus;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.tools.verification.host.SimHosts;
import io.vertxraft.tools.verification.host.SimReplica;
import java.util.ArrayList;
import java.util.List;

/** Sets up and counts the groups of the tests of a host's operations. */
final class OperatedHosts {
  private OperatedHosts() {}

  /** Starts hosts, and waits until they know of each other. */
  static SimHosts started(SimHosts hosts) {
    hosts.startAll().run(500);
    return hosts;
  }

  /** Returns options with which leaders stay where they are. */
  static RaftHostOptions unbalanced() {
    return new RaftHostOptions().setBalanceLeaders(false);
  }

  static String id(int group) {
    return format("g%04d", group);
  }

  /** Creates the groups g0000, g0001, …, and waits until all have a leader. */
  static void createGroups(SimHosts hosts, int count, GroupOptions options) {
    for (int from = 0; from < count; from += 50) {
      List<Future<Void>> created = new ArrayList<>();
      for (int i = from; i < Math.min(count, from + 50); i++) {
        created.add(hosts.api("n1").createGroup(id(i), options));
      }
      hosts.await(Future.all(created));
    }
    hosts.require(
        () -> leaders(hosts).stream().mapToInt(n -> n).sum() == count,
        60_000,
        "every group has a leader");
    hosts.run(1_000);
  }

  static void createGroups(SimHosts hosts, int count, String... founders) {
    createGroups(hosts, count, new GroupOptions().setReplicas(founders));
  }

  /** Transfers every leadership to one node. */
  static void leadAll(SimHosts hosts, String nodeId) {
    List<Future<Void>> transfers = new ArrayList<>();
    for (SimReplica replica : hosts.host(nodeId).replicas()) {
      if (!replica.core().isLeader()) {
        transfers.add(
            hosts
                .leader(replica.groupId())
                .host()
                .node(replica.groupId())
                .transferLeadership(nodeId));
      }
    }
    hosts.await(Future.all(transfers));
    hosts.run(500);
  }

  /** Returns the number of leaders on each node. */
  static List<Integer> leaders(SimHosts hosts) {
    return hosts.hosts().stream()
        .map(host -> host.isHost() ? host.api().parts().liveness().leaders() : 0)
        .toList();
  }

  /** Returns the number of replicas on each node. */
  static List<Integer> replicas(SimHosts hosts) {
    return hosts.hosts().stream()
        .map(host -> host.isHost() ? host.api().parts().replicas().size() : 0)
        .toList();
  }

  static HostStatus status(SimHosts hosts, String nodeId) {
    return hosts.await(hosts.api(nodeId).status());
  }

  static GroupPage list(SimHosts hosts, String nodeId, GroupFilter filter) {
    return hosts.await(hosts.api(nodeId).listGroups(filter));
  }

  static void assertRejected(Throwable failure, Rejected.Reason reason, String text) {
    assertThat(failure).isInstanceOf(Rejected.class).hasMessageContaining(text);
    assertThat(((Rejected) failure).reason()).isEqualTo(reason);
  }
}
