package io.vertxraft.scenarios.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.RaftEvent;
import io.vertxraft.RaftEventType;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftRole;
import io.vertxraft.testkit.impl.run.SimCluster;
import io.vertxraft.testkit.impl.run.SimNode;
import io.vertxraft.testkit.impl.sim.SimMachine;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("members that come up")
class ComingUpTest {
  private static final long T = 1_000;
  private static final long SOON = T / 4;

  private final SimCluster cluster =
      new SimCluster(
          5,
          3,
          new RaftOptions()
              .setGroupId("sim")
              .setElectionTimeoutMs(T)
              .setHeartbeatIntervalMs(T / 10));

  private List<SimMachine> machines() {
    return cluster.nodes().stream().map(SimNode::machine).toList();
  }

  private void led(long withinMs) {
    assertThat(cluster.runUntil(() -> cluster.leader() != null, withinMs)).isTrue();
  }

  /** All members have heard the leader, whose lease is in use. */
  private void rely() {
    cluster.bootAll();
    led(SOON);
    SimNode leader = cluster.leader();
    assertThat(cluster.runUntil(() -> leader.runtime().leaderLease().valid(), 4 * T)).isTrue();
  }

  @Test
  void new_members_elect_a_leader_as_soon_as_they_have_met() {
    cluster.boot(cluster.node("n1"));
    cluster.boot(cluster.node("n2"));
    assertThat(cluster.runUntil(() -> cluster.leader() != null, T / 2))
        .as("n3 may know that there is a group already")
        .isFalse();

    cluster.boot(cluster.node("n3"));
    led(SOON);
    cluster.finish();
  }

  @Test
  void a_group_that_was_down_for_long_elects_at_once() {
    rely();
    machines().forEach(SimMachine::crash);
    cluster.run(T);

    cluster.bootAll();
    led(2 * SOON);
    cluster.finish();
  }

  @Test
  void a_group_that_restarts_immediately_keeps_its_lease_promises() {
    rely();
    machines().forEach(SimMachine::crash);

    cluster.bootAll();
    assertThat(cluster.runUntil(() -> cluster.leader() != null, T - SOON)).isFalse();
    led(2 * SOON);
    cluster.finish();
  }

  @Test
  void two_of_three_elect_a_leader_soon_after_the_second_starts() {
    rely();
    machines().forEach(SimMachine::crash);
    cluster.boot(cluster.node("n1"));
    cluster.run(5 * T);

    cluster.boot(cluster.node("n2"));
    led(T + SOON);
    cluster.finish();
  }

  @Test
  void a_restarted_member_that_finds_a_leader_does_not_campaign() {
    rely();
    SimNode leader = cluster.leader();
    SimNode other = cluster.nodes().stream().filter(node -> node != leader).findFirst().get();
    other.machine().crash();
    cluster.run(2 * T);

    cluster.boot(other);
    cluster.run(4 * T);

    Future<List<RaftEvent>> history = other.runtime().history();
    cluster.run(10);
    assertThat(history.result())
        .anyMatch(event -> event.getType() == RaftEventType.STARTED)
        .noneMatch(event -> event.getRole() == RaftRole.PRE_CANDIDATE);
    assertThat(leader.isLeader()).isTrue();
    cluster.finish();
  }
}
