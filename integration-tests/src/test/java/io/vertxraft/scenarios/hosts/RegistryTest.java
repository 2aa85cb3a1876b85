package io.vertxraft.scenarios.hosts;

import static io.vertxraft.scenarios.hosts.LifecycleFixture.assertRejected;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.holders;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.on;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.record;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.replay;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.requireGone;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.requireOn;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.start;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.started;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertxraft.DrainOptions;
import io.vertxraft.GroupFilter;
import io.vertxraft.Member;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftException.Rejected.Reason;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.tools.verification.host.HostTraffic;
import io.vertxraft.tools.verification.host.SimHost;
import io.vertxraft.tools.verification.host.SimHosts;
import io.vertxraft.tools.verification.host.Tally;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** One id never has two live groups, and existing groups never need the registry. */
class RegistryTest {
  private static final String REGISTRY = Roster.REGISTRY;

  static Roster roster(SimHosts hosts, String nodeId) {
    return hosts.host(nodeId).api().parts().roster();
  }

  static List<String> alarms(SimHosts hosts, String nodeId) {
    return hosts.await(hosts.api(nodeId).status()).alarms().stream()
        .map(RaftAlarm::getCode)
        .toList();
  }

  static void kill(SimHosts hosts, String... nodeIds) {
    Stream.of(nodeIds).map(hosts::host).forEach(SimHost::kill);
  }

  static void boot(SimHosts hosts, String... nodeIds) {
    Stream.of(nodeIds).forEach(id -> hosts.await(hosts.host(id).start()));
  }

  /** Returns hosts with a group "g" that holds one write. */
  private static SimHosts withGroup(int size, String... founders) {
    SimHosts hosts = started(size, size);
    hosts.create("g", founders);
    hosts.write(founders[0], "g");
    return hosts;
  }

  @Test
  void theReplicasOfANewGroupNeedNoReport() {
    SimHosts hosts = withGroup(3, "n1", "n2", "n3");
    hosts.run(5_000);
    List<HostTraffic.Sent> reports = new ArrayList<>();
    hosts.traffic().drop(sent -> sent.mentions("ADVANCE") && !reports.add(sent));

    hosts.create("h", "n1", "n2", "n3");
    hosts.run(5_000);

    assertThat(reports).isEmpty();
    kill(hosts, "n1", "n2");
    boot(hosts, "n1", "n2");
    hosts.require(() -> !reports.isEmpty(), 20_000, "a restarted host reports its replicas");
  }

  @Test
  void theRegistryIsHiddenFromTheApplicationAndBecomesQuiescent() {
    SimHosts hosts = started(1, 6);
    requireOn(hosts, REGISTRY, "n1", "n2", "n3", "n4", "n5");
    hosts.require(() -> hosts.isQuiescent(REGISTRY), 10_000, "the registry quiesces");
    RaftHost api = hosts.leader(REGISTRY).host().api();

    assertThat(hosts.await(api.listGroups(new GroupFilter())).groups()).isEmpty();
    assertThat(hosts.await(api.status()).leaders()).isZero();
    assertThat(api.replica(REGISTRY)).isNull();
    assertThatThrownBy(() -> api.group(REGISTRY)).hasMessageContaining("reserved");
    assertThat(
            Stream.of(
                    api.createGroup(REGISTRY, on()),
                    api.destroyGroup(REGISTRY),
                    api.forceDestroyGroup(REGISTRY),
                    api.stopReplica(REGISTRY),
                    api.moveReplica(REGISTRY, "n1", "n6"))
                .map(hosts::failureOf))
        .allMatch(IllegalArgumentException.class::isInstance);
  }

  @Test
  void aWipedNodeDoesNotRecreateAGroupWhoseOtherNodesAreDown() {
    SimHosts hosts = withGroup(7, "n5", "n6", "n7");
    kill(hosts, "n6", "n7");
    hosts.host("n5").wipe();
    boot(hosts, "n5");

    assertRejected(
        hosts, hosts.api("n5").createGroup("g", on()), Reason.NODE_UNAVAILABLE, "exists", "n6, n7");
    assertRejected(hosts, hosts.api("n5").createGroup("g", on("n1")), Reason.GROUP_EXISTS, "n6");
    assertThat(hosts.startAll().write("n6", "g").count()).isEqualTo(2);
  }

  @Test
  void aWipedMajorityFoundsNoSecondClusterAndRebuildsTheRegistryWithAllNodes() {
    SimHosts hosts = withGroup(5, "n3", "n4", "n5");
    Roster before = roster(hosts, "n4");
    hosts.network().partition(Set.of("n4", "n5"));
    Stream.of("n1", "n2", "n3").map(hosts::host).forEach(SimHost::wipe);
    hosts.startAll().run(30_000);

    assertRejected(
        hosts, hosts.api("n1").createGroup("g", on()), Reason.NODE_UNAVAILABLE, "n4, n5");

    hosts.network().healAll();
    hosts.run(30_000);
    hosts.create("h", "n1", "n2");
    assertRejected(hosts, hosts.api("n1").createGroup("g", on("n1")), Reason.GROUP_EXISTS, "n5");
    assertThat(roster(hosts, "n1").cluster()).isEqualTo(before.cluster());
    assertThat(roster(hosts, "n1").generation()).isEqualTo(before.generation() + 1);
  }

  @Test
  void aNewNodeLearnsOfNodesThatAreDownAndOfTheirGroups() {
    SimHosts hosts = new SimHosts(2, 5, new RaftHostOptions());
    List<Member> nodes = hosts.host("n1").options().getNodes();
    hosts.hosts().forEach(host -> host.options().setNodes(nodes.subList(0, 4)));
    hosts.host("n5").options().setNodes(List.of(nodes.get(0), nodes.get(4)));
    boot(hosts, "n1", "n2", "n3", "n4");
    hosts.create("g", "n4");
    kill(hosts, "n4");
    boot(hosts, "n5");

    assertRejected(hosts, hosts.api("n5").createGroup("g", on()), Reason.NODE_UNAVAILABLE, "n4");
    assertThat(roster(hosts, "n5").nodes()).hasSize(5);
  }

  @Test
  void aMajorityOfTheInitialMembersSuffices() {
    SimHosts hosts = started(3, 3);
    kill(hosts, "n1");

    hosts.await(hosts.api("n2").createGroup("g", on()));
    assertThat(hosts.write("n2", "g").count()).isOne();
    assertRejected(
        hosts, hosts.api("n2").createGroup("h", on("n1", "n2")), Reason.NODE_UNAVAILABLE, "n1");

    requireOn(hosts.startAll(), "g", "n1", "n2", "n3");
    assertThat(holders(hosts, "h")).isEmpty();
  }

  @Test
  void concurrentCreationsShareLogEntries() {
    SimHosts hosts = start(new SimHosts(4, 3, new RaftHostOptions()).withoutOracles());

    hosts.await(
        Future.all(
            IntStream.range(0, 300)
                .mapToObj(i -> hosts.api("n1").createGroup("g" + i, on()))
                .toList()));

    // Each creation has two operations.
    assertThat(hosts.leader(REGISTRY).core().log().lastIndex()).isLessThan(2 * 300 / 4);
  }

  @Test
  void existingGroupsWorkRestartAndMoveWithoutTheRegistry() {
    SimHosts hosts = withGroup(7, "n4", "n5", "n6");
    hosts.run(2_000);
    hosts.hosts().forEach(SimHost::crash);
    boot(hosts, "n4", "n5", "n6", "n7");
    RaftHost api = hosts.api("n6");

    hosts.await(api.createGroup("g", on()));
    hosts.await(api.moveReplica("g", "n4", "n7"));
    requireOn(hosts, "g", "n5", "n6", "n7");
    hosts.await(api.drain());
    hosts.await(api.undrain());

    assertRejected(
        hosts, api.createGroup("h", on()), Reason.NODE_UNAVAILABLE, "registry", "n1, n2, n3");
    assertRejected(hosts, api.destroyGroup("g"), Reason.NODE_UNAVAILABLE, "registry");
    assertRejected(hosts, api.decommission(), Reason.NODE_UNAVAILABLE, "registry");
    assertThat(hosts.write("n6", "g").count()).isEqualTo(2);
    assertThat(alarms(hosts, "n6")).contains(RaftAlarm.REGISTRY_UNAVAILABLE);
    hosts.startAll().run(15_000);
    assertThat(alarms(hosts, "n6")).isEmpty();
    assertThat(roster(hosts, "n6").generation()).isOne();
  }

  @Test
  void votersThatStayDownOrAreDecommissionedAreReplaced() {
    SimHosts hosts = started(5, 6);
    hosts.host("n2").wipe();
    requireOn(hosts, REGISTRY, "n1", "n3", "n4", "n5", "n6");

    for (String id : List.of("n1", "n3", "n4", "n5")) {
      hosts.await(hosts.api("n6").decommission(new DrainOptions().setNodeId(id)));
      kill(hosts, id);
    }

    hosts.create("g", "n6");
    assertThat(roster(hosts, "n6").generation()).isOne();
  }

  @Test
  void aNodeThatWasDecommissionedWhileDownTakesNoReplicasUntilItIsUndrained() {
    SimHosts hosts = withGroup(4, "n2", "n3", "n4");
    kill(hosts, "n4");
    hosts.run(2_000);
    hosts.await(hosts.api("n1").decommission(new DrainOptions().setNodeId("n4")));
    hosts.startAll().run(300);

    hosts.await(hosts.api("n4").createGroup("h", on()));
    assertThat(holders(hosts, "h")).containsExactly("n1", "n2", "n3");
    assertRejected(
        hosts, hosts.api("n1").createGroup("i", on("n4")), Reason.MEMBERSHIP_REFUSED, "undrain");

    hosts.await(hosts.api("n1").undrain("n4"));
    hosts.create("i", "n4");
  }

  @Test
  void aSnapshotCarriesGroupsAndNodes() {
    SimHosts hosts = start(new SimHosts(6, 2, new RaftHostOptions()).withoutOracles());
    hosts.await(
        Future.all(
            IntStream.range(0, 400)
                .mapToObj(i -> hosts.api("n2").createGroup("g" + i, on("n2")))
                .toList()));
    hosts.await(hosts.api("n1").destroyGroup("g0"));
    hosts.await(hosts.host("n1").node(REGISTRY).snapshot());
    kill(hosts, "n1", "n2");
    boot(hosts, "n1");

    assertRejected(hosts, hosts.api("n1").createGroup("g99", on("n1")), Reason.GROUP_EXISTS, "n2");
    hosts.create("g0", "n1");
  }

  @Test
  void aCreationThatAFactoryRefusesLeavesNothingBehind() {
    List<String> made = new ArrayList<>();
    SimHosts hosts =
        new SimHosts(7, 3, new RaftHostOptions())
            .stateMachines(
                (nodeId, groupId) -> {
                  made.add(groupId);
                  if (groupId.equals("typo") && nodeId.equals("n3")) {
                    throw new IllegalArgumentException("no such tenant");
                  }
                  return new Tally(() -> 0);
                });
    start(hosts).create("g", "n1", "n2", "n3");
    assertThat(made).containsExactly("g", "g", "g");

    assertThat(hosts.failureOf(hosts.api("n1").createGroup("typo", on())))
        .hasMessageContainingAll("n3", "no such tenant");

    assertThat(holders(hosts, "typo")).isEmpty();
    assertRejected(hosts, hosts.api("n1").destroyGroup("typo"), Reason.GROUP_NOT_FOUND, "typo");
  }

  @Test
  void aDecidedDestructionIsFinishedWithoutItsCaller() {
    SimHosts hosts = withGroup(4, "n1", "n2", "n3");
    List<HostTraffic.Sent> requests = record(hosts, "group.destroy");
    hosts.traffic().drop(sent -> sent.from().equals("n4") && sent.mentions("group.destroy"));
    hosts.api("n4").destroyGroup("g");
    hosts.require(() -> !requests.isEmpty(), 5_000, "the destruction is decided");
    kill(hosts, "n4");

    requireGone(hosts, "g");
    hosts.create("g", "n1");
  }

  @Test
  void aForcedDestructionFreesTheIdAndReachesAQuorumThatReturns() {
    SimHosts hosts = start(new SimHosts(8, 4, new RaftHostOptions()).withoutOracles());
    hosts.create("g", "n4");
    hosts.run(3_000);
    hosts.network().isolate("n4");
    hosts.run(3_000);
    assertRejected(hosts, hosts.api("n1").destroyGroup("g"), Reason.NODE_UNAVAILABLE, "n4");

    hosts.await(hosts.api("n1").forceDestroyGroup("g"));
    hosts.await(hosts.api("n1").createGroup("g", on("n1")));
    hosts.network().healAll();

    requireOn(hosts, "g", "n1");
  }

  @Test
  void aGroupThatHasLostAllItsDisksIsRecreatedOnlyAfterAForcedDestruction() {
    SimHosts hosts = start(new SimHosts(9, 4, new RaftHostOptions()).withoutOracles());
    hosts.create("g", "n4");
    hosts.host("n4").wipe();
    RaftHost api = hosts.startAll().api("n4");

    assertRejected(
        hosts, api.createGroup("g", on("n4")), Reason.GROUP_EXISTS, "forced destruction");
    assertRejected(hosts, api.destroyGroup("g"), Reason.GROUP_EXISTS, "forced destruction");
    hosts.await(api.forceDestroyGroup("g"));
    hosts.create("g", "n4");
  }

  @Test
  void aDelayedCommitDoesNotRegisterAnAbortedCreation() {
    SimHosts hosts = started(10, 4);
    List<HostTraffic.Sent> requests = record(hosts, "registry.apply");
    Runnable heal = hosts.traffic().drop(sent -> sent.mentions("CREATE"));
    assertThat(hosts.failureOf(hosts.api("n4").createGroup("g", on()))).isInstanceOf(Unknown.class);
    requireGone(hosts, "g");
    heal.run();
    requests.removeIf(sent -> sent.mentions("RELEASE"));

    replay(hosts, requests);

    hosts.create("g", "n2");
    assertThat(holders(hosts, "g")).containsExactly("n2");
  }
}
