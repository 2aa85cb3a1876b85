package io.vertxraft.scenarios.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.GroupFilter;
import io.vertxraft.GroupOptions;
import io.vertxraft.GroupState;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.protocol.IntroductionRequest;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.PreVoteRequest;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.tools.verification.host.HostTraffic;
import io.vertxraft.tools.verification.host.SimHost;
import io.vertxraft.tools.verification.host.SimHosts;
import io.vertxraft.tools.verification.host.Tally;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The work that a host starts by itself stays bounded, however many groups it has. */
class HostPacingTest {
  private final RaftHostOptions options =
      new RaftHostOptions().setBalanceLeaders(false).setEventLoops(1);
  private final List<HostTraffic.Sent> sent = new ArrayList<>();
  private List<String> groups;
  private SimHosts hosts;

  private void start(int groupCount) {
    hosts = new SimHosts(1, 3, options).withoutOracles().startAll();
    hosts.run(500);
    groups = IntStream.range(0, groupCount).mapToObj(i -> "g" + i).toList();
    GroupOptions replicas = new GroupOptions().setReplicas("n1", "n2", "n3");
    hosts.await(
        Future.all(groups.stream().map(id -> hosts.api("n1").createGroup(id, replicas)).toList()));
    hosts.run(5_000);
    hosts
        .traffic()
        .drop(message -> !Roster.REGISTRY.equals(message.groupId()) && !sent.add(message));
  }

  private long count(Class<? extends Message> type) {
    return sent.stream().filter(each -> type.isInstance(each.message())).count();
  }

  private long awake(String nodeId) {
    return hosts.host(nodeId).replicas().stream().filter(each -> !each.isQuiescent()).count();
  }

  private void awaitConvergence(long limitMs) {
    hosts.require(() -> groups.stream().allMatch(hosts::hasConverged), limitMs, "all are led");
  }

  @Test
  void aGroupHoldsItsSlotUntilItIsQuiescentAgain() {
    options.setCampaignsMax(2);
    start(30);
    hosts.host("n1").kill();

    long most = 0;
    for (int ms = 0; ms < 4_000; ms += 20) {
      hosts.run(20);
      most = Math.max(most, awake("n2"));
    }
    // Each of the two survivors wakes two groups.
    assertThat(most).isBetween(2L, 4L);
    assertThat(groups).allMatch(id -> hosts.leader(id) != null);
  }

  @Test
  void aHostThatWasLateWakesFewerGroupsAtOnce() {
    options.setCampaignsMax(32);
    start(60);
    hosts.host("n2").pause(700);
    hosts.host("n3").pause(700);
    hosts.run(750);
    hosts.host("n1").kill();

    hosts.run(100);
    assertThat(awake("n2")).isBetween(1L, 10L);
    hosts.require(
        () -> groups.stream().allMatch(id -> hosts.leader(id) != null), 2_000, "all are led");
  }

  @Test
  void aHostThatStartsAloneFallsSilentAndResumesWithItsPeers() {
    start(20);
    hosts.hosts().forEach(SimHost::kill);
    hosts.await(hosts.host("n1").start());
    hosts.run(20_000);
    // A peer that becomes reachable late in the handshake could still reveal a restored directory.
    assertThat(count(IntroductionRequest.class)).isBetween(2L * 20 * 9, 2L * 20 * 10);

    hosts.startAll();
    awaitConvergence(2_000);
  }

  @Test
  void aPeerThatHasAnsweredIsQueriedUntilTheHandshakeIsOver() {
    start(1);
    hosts.host("n3").kill();
    hosts.host("n1").kill();
    hosts.await(hosts.host("n1").start());
    hosts.run(3_000);

    // It may learn of a commit meanwhile, which a restored directory must not contradict.
    assertThat(sent)
        .filteredOn(each -> each.message() instanceof IntroductionRequest && each.to().equals("n2"))
        .hasSizeBetween(9, 12);
  }

  @Test
  void aReplicaRarelyCampaignsUntilItsRestartingPeerHasOpenedIt() {
    start(2);
    hosts.hosts().forEach(SimHost::kill);
    hosts.await(hosts.host("n1").start());
    hosts.stateMachines((node, id) -> id.equals("g0") ? new Hanging() : new Tally(() -> 0));
    assertThat(hosts.host("n2").start().isComplete()).isFalse();
    hosts.require(() -> hosts.leader("g1") != null, 3_000, "g1 has a leader");
    sent.clear();

    hosts.run(20_000);
    // One attempt every five election timeouts, with a request to both peers.
    assertThat(count(PreVoteRequest.class)).isBetween(2L, 2L * 4);
  }

  @Test
  void groupsWithoutAQuorumAreListedAtOnceAndRaiseOneAlarm() {
    options.setCampaignsMax(5);
    start(20);
    hosts.host("n2").kill();
    hosts.host("n3").kill();
    hosts.run(200);
    assertThat(hosts.await(hosts.api("n1").listGroups(new GroupFilter())).groups())
        .hasSize(20)
        .allMatch(group -> group.state() == GroupState.NO_LEADER);
    hosts.run(16_000);

    assertThat(hosts.await(hosts.api("n1").status()).alarms())
        .filteredOn(alarm -> !alarm.getCode().equals(RaftAlarm.REGISTRY_UNAVAILABLE))
        .singleElement()
        .matches(alarm -> alarm.getCode().equals(RaftAlarm.NO_LEADER))
        .matches(alarm -> alarm.getText().contains("20 groups, such as 'g0'"));
    assertThat(hosts.await(hosts.host("n1").node("g7").status()).getAlarms())
        .anyMatch(alarm -> alarm.getCode().equals(RaftAlarm.NO_LEADER));
  }

  @Test
  void calledGroupsThatCannotWinDoNotStarveTheOthers() {
    options.setCampaignsMax(1);
    start(16);
    for (String id : groups) {
      hosts.await(hosts.api("n2").stopReplica(id));
      hosts.await(hosts.api("n3").stopReplica(id));
    }
    hosts.run(20_000);
    List<String> called = groups.subList(1, groups.size());
    called.forEach(id -> hosts.host("n1").node(id).apply(hosts.nextCommand()));
    hosts.run(5_000);
    sent.clear();

    hosts.run(10_000);
    assertThat(sent)
        .anyMatch(each -> each.message() instanceof PreVoteRequest && "g0".equals(each.groupId()));
  }

  @Test
  void hangingStateMachinesBlockNeitherOtherReplicasNorTheirFailover() {
    start(6);
    hosts.stateMachines((node, id) -> id.compareTo("g2") < 0 ? new Hanging() : new Tally(() -> 0));
    for (String node : List.of("n2", "n3")) {
      hosts.host(node).kill();
      assertThat(hosts.host(node).start().isComplete()).isFalse();
    }
    hosts.require(
        () -> hosts.hasConverged("g5") && hosts.replicas("g5").size() == 3, 8_000, "g5 runs");
    hosts.await(hosts.host("n1").node("g5").triggerElection());
    hosts.require(() -> hosts.isQuiescent("g5"), 8_000, "g5 quiesces");

    hosts.traffic().drop(each -> each.from().equals("n1") && "g5".equals(each.groupId()));
    hosts.await(hosts.api("n1").stopReplica("g5"));
    hosts.require(() -> hosts.leader("g5") != null, 15_000, "the followers elect a leader");
  }

  /** A state machine that never finishes opening. */
  private static final class Hanging implements StateMachine {
    @Override
    public Future<List<Buffer>> apply(List<Command> batch) {
      throw new AssertionError("it has not opened");
    }

    @Override
    public Future<Long> durableAppliedIndex() {
      return Promise.<Long>promise().future();
    }
  }
}
