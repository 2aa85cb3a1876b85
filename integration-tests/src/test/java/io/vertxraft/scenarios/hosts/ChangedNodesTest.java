package io.vertxraft.scenarios.hosts;

import static io.vertxraft.scenarios.hosts.LifecycleFixture.requireOn;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import io.vertxraft.DrainOptions;
import io.vertxraft.DrainReport;
import io.vertxraft.GroupFilter;
import io.vertxraft.GroupInfo;
import io.vertxraft.GroupOptions;
import io.vertxraft.Member;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.impl.backup.HostDirectory;
import io.vertxraft.impl.quorum.QuorumSummary;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.tools.verification.host.SimHost;
import io.vertxraft.tools.verification.host.SimHosts;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Nodes whose priorities or addresses have changed since their groups were created. */
class ChangedNodesTest {
  private final SimHosts hosts = new SimHosts(1, 4, new RaftHostOptions().setBalanceLeaders(false));

  private static List<Member> nodes(int... priorities) {
    return IntStream.range(0, priorities.length)
        .mapToObj(i -> new Member("n" + (i + 1), "sim", i + 1, priorities[i]))
        .toList();
  }

  private void restart() {
    hosts.hosts().stream().filter(SimHost::isUp).forEach(SimHost::kill);
    hosts.startAll().run(8_000);
  }

  private void restartWithPriorities(int... priorities) {
    hosts.hosts().forEach(host -> host.options().setNodes(nodes(priorities)));
    restart();
  }

  /** Each node lists only itself and n1, and learns the others. */
  private void restartOnPorts(int... ports) {
    for (int i = 0; i < ports.length; i++) {
      List<Member> listed =
          Stream.of(0, i).distinct().map(n -> new Member("n" + (n + 1), "sim", ports[n])).toList();
      hosts.hosts().get(i).options().setNodes(listed);
    }
    restart();
  }

  @Test
  void aReplicaStartsAlthoughNoneOfItsFirstContactsMayLeadAnyMore() {
    restartWithPriorities(1, 0, 0, 1);
    hosts.create("g", "n1", "n2", "n3");
    hosts.await(hosts.api("n1").moveReplica("g", "n1", "n4"));

    restartWithPriorities(0, 0, 0, 1);

    requireOn(hosts, "g", "n2", "n3", "n4");
    assertThat(hosts.leader("g").nodeId()).isEqualTo("n4");
  }

  @Test
  void aNodeThatListsNoPossibleLeaderCreatesGroups() {
    hosts.hosts().forEach(host -> host.options().setNodes(nodes(1, 1, 0, 0)));
    hosts.host("n4").options().setNodes(nodes(1, 1, 0, 0).subList(2, 4));
    restart();

    hosts.await(hosts.api("n4").createGroup("g", new GroupOptions()));

    assertThat(hosts.write("n4", "g").count()).isEqualTo(1);
  }

  @Test
  void aMovedReplicaLeadsOnceItsNodesPriorityIsRaised() {
    restartWithPriorities(1, 0, 0, 0);
    hosts.create("g", "n1", "n2", "n3");
    hosts.await(hosts.api("n1").moveReplica("g", "n3", "n4"));
    restartWithPriorities(1, 0, 0, 1);

    hosts.host("n1").kill();
    hosts.run(5_000);

    assertThat(hosts.write("n2", "g").count()).isEqualTo(1);
  }

  @Test
  void aMovedReplicaStopsLeadingOnceItsNodesPriorityIsZero() {
    restartWithPriorities(1, 1, 1, 2);
    hosts.create("g", "n1", "n2", "n3");
    hosts.await(hosts.api("n1").moveReplica("g", "n3", "n4"));

    restartWithPriorities(1, 1, 1, 0);

    assertThat(hosts.leader("g").nodeId()).isNotEqualTo("n4");
  }

  @Test
  void aMoveCountsOnAMemberWhosePriorityWasRaised() {
    restartWithPriorities(1, 0, 0, 0);
    hosts.create("g", "n1", "n2", "n3");
    restartWithPriorities(1, 1, 0, 0);

    hosts.await(hosts.api("n1").moveReplica("g", "n1", "n4"));

    requireOn(hosts, "g", "n2", "n3", "n4");
  }

  @Test
  void aRebalanceKeepsAMemberThatMayLead() {
    restartWithPriorities(1, 0, 0, 0);
    IntStream.range(0, 6).forEach(i -> hosts.create("g" + i, "n1", "n2", "n3"));

    hosts.await(hosts.api("n1").rebalance(new DrainOptions()));

    assertThat(OperatedHosts.replicas(hosts)).containsExactly(6, 4, 4, 4);
  }

  @Test
  void aDecommissionMovesTheLastMemberThatMayLeadToANodeThatMay() {
    restartWithPriorities(1, 0, 0, 1);
    hosts.create("g", "n1");
    hosts.create("h", "n4");

    DrainReport plan =
        hosts.await(hosts.api("n1").decommission(new DrainOptions().setDryRun(true)));

    assertThat(plan.steps()).extracting(DrainReport.Step::to).containsExactly("n4");
  }

  @Test
  void aDrainUsesAMemberWhosePriorityWasRaised() {
    restartWithPriorities(1, 0, 0, 1);
    hosts.create("g", "n1", "n2", "n3");
    restartWithPriorities(2, 1, 0, 1);

    hosts.await(hosts.api("n1").drain());

    assertThat(hosts.leader("g").nodeId()).isEqualTo("n2");
  }

  @Test
  void theLastMemberThatMayLeadIsNotSafeToStop() {
    restartWithPriorities(1, 1, 1, 1);
    hosts.create("g", "n1", "n2", "n3");
    restartWithPriorities(1, 0, 0, 1);

    GroupInfo group = hosts.await(hosts.api("n4").listGroups(new GroupFilter())).groups().get(0);

    assertThat(QuorumSummary.of(group).without(List.of("n1")).risk().name())
        .isEqualTo("NO_SUCCESSOR");
  }

  @Test
  void restoredReplicasStartAfterTheirNodesHaveSwappedAddresses() {
    // The invariants cannot follow a replica whose record is replaced.
    hosts.withoutOracles();
    restartOnPorts(1, 2, 3, 4);
    hosts.create("g", "n1", "n2", "n3");
    List<String> voters = List.of("n1", "n2", "n3");
    byte[] record = HostDirectory.restoredReplica(voters, new JsonObject()).toBuffer().getBytes();
    for (String id : voters) {
      HostParts parts = hosts.host(id).api().parts();
      parts.scheduler().execute(() -> parts.catalog().update("g", record));
    }
    hosts.run(500);

    restartOnPorts(1, 3, 2, 4);

    requireOn(hosts, "g", "n1", "n2", "n3");
  }
}
