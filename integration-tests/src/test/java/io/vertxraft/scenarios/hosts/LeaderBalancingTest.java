package io.vertxraft.scenarios.hosts;

import static io.vertxraft.scenarios.hosts.OperatedHosts.createGroups;
import static io.vertxraft.scenarios.hosts.OperatedHosts.id;
import static io.vertxraft.scenarios.hosts.OperatedHosts.leadAll;
import static io.vertxraft.scenarios.hosts.OperatedHosts.leaders;
import static io.vertxraft.scenarios.hosts.OperatedHosts.started;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.DelegatingStateMachine;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.SnapshotReader;
import io.vertxraft.tools.verification.host.SimHost;
import io.vertxraft.tools.verification.host.SimHosts;
import io.vertxraft.tools.verification.host.Tally;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Hosts even out their leaders. */
class LeaderBalancingTest {
  private static final int GROUPS = Integer.getInteger("balance.groups", 120);

  private static long terms(SimHosts hosts) {
    return hosts.host("n1").replicas().stream().mapToLong(replica -> replica.core().term()).sum();
  }

  @Test
  void leadersAreEvenWithinAMinuteAndThenStayWhereTheyAre() {
    SimHosts hosts = started(new SimHosts(1, 3, new RaftHostOptions()).withoutOracles());
    createGroups(hosts, GROUPS, "n1", "n2", "n3");
    leadAll(hosts, "n2");
    long before = terms(hosts);

    hosts.run(60_000);
    long settled = terms(hosts);
    assertThat(leaders(hosts)).allMatch(count -> Math.abs(count - GROUPS / 3.0) <= 1);
    assertThat(settled - before).as("transfers").isLessThanOrEqualTo(GROUPS * 7L / 10);
    hosts.run(130_000);

    assertThat(terms(hosts)).isEqualTo(settled);
  }

  @Test
  void aRestartedNodeReceivesItsShareOnlyAfterTenTimeoutsAndNoMore() {
    SimHosts hosts = started(new SimHosts(2, 5, new RaftHostOptions()).withoutOracles());
    createGroups(hosts, 40, "n1", "n2", "n3", "n4", "n5");
    hosts.host("n5").kill();
    hosts.run(90_000);
    assertThat(leaders(hosts)).containsExactly(10, 10, 10, 10, 0);

    hosts.startAll();
    assertThat(hosts.runUntil(() -> leaders(hosts).get(4) > 0, 9_500)).isFalse();
    assertThat(hosts.runUntil(() -> leaders(hosts).get(4) > 9, 50_000)).isFalse();

    assertThat(leaders(hosts)).containsOnly(8);
  }

  @Test
  void aGroupMovesAtMostOnceAMinute() {
    SimHosts hosts = started(new SimHosts(3, 3, new RaftHostOptions()));
    createGroups(hosts, 2, "n1", "n2", "n3");
    leadAll(hosts, "n1");
    hosts.require(() -> leaders(hosts).get(0) == 1, 20_000, "one group moves");
    hosts.run(500);
    String moved = hosts.leader(id(0)).nodeId().equals("n1") ? id(1) : id(0);
    String target = hosts.leader(moved).nodeId();
    long term = hosts.leader(moved).core().term();

    // The other group follows by hand, and is the only one that may leave again.
    leadAll(hosts, target);
    hosts.require(() -> Collections.max(leaders(hosts)) == 1, 20_000, "the other group moves");
    hosts.run(500);
    leadAll(hosts, target);
    hosts.run(35_000);

    assertThat(hosts.leader(moved).core().term()).isEqualTo(term);
    assertThat(Collections.max(leaders(hosts))).isEqualTo(2);
    hosts.require(() -> Collections.max(leaders(hosts)) == 1, 40_000, "the minute has passed");
  }

  @Test
  void nodesOfLowerPriorityReceiveNothing() {
    SimHosts hosts = new SimHosts(4, 3, new RaftHostOptions());
    for (SimHost host : hosts.hosts()) {
      host.options()
          .getNodes()
          .replaceAll(node -> node.withPriority(node.getNodeId().equals("n3") ? 1 : 2));
    }
    createGroups(started(hosts), 12, "n1", "n2", "n3");
    leadAll(hosts, "n1");

    hosts.run(40_000);

    assertThat(leaders(hosts)).containsExactly(6, 6, 0);
  }

  @Test
  void aReplicaThatIsStillLoadingReceivesNothing() {
    Promise<Void> loaded = Promise.promise();
    SimHosts hosts = new SimHosts(5, 3, new RaftHostOptions()).withoutOracles();
    hosts.stateMachines(
        (node, group) ->
            new DelegatingStateMachine(new Tally(() -> 1)) {
              @Override
              public Future<Void> loadSnapshot(SnapshotReader reader) {
                return super.loadSnapshot(reader).compose(done -> loaded.future());
              }
            });
    createGroups(started(hosts), 6, "n1", "n2", "n3");
    for (int i = 0; i < 6; i++) {
      hosts.write("n3", id(i));
      hosts.run(200);
      hosts.await(hosts.api("n3").replica(id(i)).snapshot());
    }
    leadAll(hosts, "n1");
    hosts.host("n3").kill();
    hosts.host("n3").start();

    assertThat(hosts.runUntil(() -> leaders(hosts).get(2) > 0, 30_000)).isFalse();
    loaded.complete();
    hosts.require(() -> leaders(hosts).equals(List.of(2, 2, 2)), 90_000, "n3 receives its share");
  }
}
