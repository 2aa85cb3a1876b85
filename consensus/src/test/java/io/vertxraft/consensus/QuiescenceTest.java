package io.vertxraft.consensus;

import static io.vertxraft.consensus.DrivenCore.HEARTBEAT;
import static io.vertxraft.consensus.DrivenCore.TIMEOUT;
import static io.vertxraft.consensus.DrivenCore.voters;
import static io.vertxraft.protocol.HeartbeatReply.HOSTED;
import static io.vertxraft.protocol.HeartbeatReply.QUIESCENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.consensus.NodeLiveness.State;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.HeartbeatReply;
import io.vertxraft.protocol.PreVoteReply;
import io.vertxraft.protocol.PreVoteRequest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One member of a hosted group; the test plays its peers and its host. */
class QuiescenceTest {
  private final class Nodes implements NodeLiveness {
    final Map<String, State> states = new TreeMap<>();
    final Map<String, Long> epochs = new TreeMap<>();
    final Set<String> draining = new TreeSet<>();
    final Set<String> restarting = new TreeSet<>();
    long silence;

    @Override
    public State state(String nodeId) {
      return states.getOrDefault(nodeId, State.UP);
    }

    @Override
    public long epoch(String nodeId) {
      return epochs.getOrDefault(nodeId, 1L);
    }

    @Override
    public long silence(String nodeId, long now) {
      return silence;
    }

    @Override
    public boolean isDraining(String nodeId) {
      return draining.contains(nodeId);
    }

    @Override
    public boolean isRestarting(String nodeId) {
      return restarting.contains(nodeId);
    }

    void become(State state, String... nodeIds) {
      List.of(nodeIds).forEach(id -> states.put(id, state));
      changed();
    }

    void changed() {
      core.quiescence().livenessChanged(node.now);
      node.endTurn();
    }
  }

  private final DrivenCore node = new DrivenCore().startWith(voters(1, 2, 3));
  private final RaftCore core = node.core;
  private final Nodes nodes = new Nodes();
  private boolean isOwnerIdle = true;

  QuiescenceTest() {
    core.quiescence().enable(nodes, 2 * TIMEOUT, () -> isOwnerIdle);
  }

  private boolean isQuiescent() {
    return core.quiescence().isQuiescent();
  }

  private Heartbeat lastHeartbeat() {
    return node.lastSent("n2", Heartbeat.class);
  }

  private void reply(String follower, Heartbeat to, int features) {
    node.receive(
        follower,
        new HeartbeatReply(core.term(), to.sentAtNanos(), node.now, 0, features, 0, TIMEOUT));
  }

  /** Lets the followers answer rounds, and acknowledge requests, until the leader is quiescent. */
  private void rounds(int rounds, String... followers) {
    for (int i = 0; i < rounds && !isQuiescent(); i++) {
      node.pass(HEARTBEAT);
      Heartbeat round = lastHeartbeat();
      for (String follower : followers) {
        reply(follower, round, HOSTED | (round.quiesceIndex() > 0 ? QUIESCENT : 0));
      }
    }
  }

  private void quiescentLeader() {
    node.leading("n2", "n3");
    rounds(30, "n2", "n3");
    assertThat(isQuiescent()).isTrue();
  }

  /** Leads until a request for quiescence is out, which only n2 has acknowledged. */
  private void leaderThatAwaitsN3() {
    node.leading("n2", "n3");
    for (int i = 0; i < 25; i++) {
      rounds(1, "n2");
      reply("n3", lastHeartbeat(), HOSTED);
    }
    assertThat(lastHeartbeat().quiesceIndex()).isPositive();
  }

  @Test
  void aMemberThatIsFencedWakesForAFault() {
    quiescentLeader();

    core.fence("claimed", node.now);

    assertThat(isQuiescent()).isFalse();
    assertThat(core.quiescence().lastCause()).isEqualTo(WakeCause.FAULT);
  }

  private boolean acknowledges(long round, long quiesceIndex) {
    node.receive("n2", new Heartbeat(1, 1, 1, round, 0, false, quiesceIndex));
    return (node.lastSent("n2", HeartbeatReply.class).features() & QUIESCENT) != 0;
  }

  private void quiescentFollower() {
    assertThat(acknowledges(1, 1)).isTrue();
    node.pass(100 * TIMEOUT);
    assertThat(isQuiescent()).isTrue();
  }

  private void wake() {
    core.quiescence().wake(WakeCause.COMMAND, node.now);
    node.endTurn();
  }

  // --- leader -----------------------------------------------------------------------------------

  @Test
  void aLeaderQuiescesOnlyAfterTheIdlePeriodAndThenIgnoresTicks() {
    quiescentLeader();
    node.propose();
    node.acknowledgeFrom("n2", DrivenCore.originOf("n2"));
    node.acknowledgeFrom("n3", DrivenCore.originOf("n3"));
    rounds(19, "n2", "n3");
    assertThat(lastHeartbeat().quiesceIndex()).isZero();
    rounds(3, "n2", "n3");
    node.sent.clear();

    core.tick(node.now + 100 * TIMEOUT);
    node.endTurn();

    assertThat(isQuiescent()).isTrue();
    assertThat(node.sent).isEmpty();
  }

  @Test
  void anElectionOrAStrayMessageKeepsALeaderAwakeOnlyBriefly() {
    node.leading("n2", "n3");
    rounds(2, "n2", "n3");
    assertThat(isQuiescent()).isTrue();

    node.receive("n3", new PreVoteRequest(9, 1, 1));
    assertThat(isQuiescent()).isFalse();
    rounds(2, "n2", "n3");
    assertThat(isQuiescent()).isTrue();
  }

  @Test
  void aRestartingNodeWakesALeaderOnlyOnceItHasOpenedAllReplicas() {
    quiescentLeader();
    nodes.restarting.add("n3");
    nodes.epochs.put("n3", 2L);
    nodes.changed();
    assertThat(isQuiescent()).isTrue();

    nodes.restarting.clear();
    nodes.changed();
    assertThat(isQuiescent()).isFalse();
  }

  @Test
  void aLiveFollowerThatDoesNotAcknowledgeKeepsTheLeaderAwake() {
    node.leading("n2", "n3");
    rounds(50, "n2");

    assertThat(isQuiescent()).isFalse();
  }

  @ParameterizedTest
  @EnumSource(State.class)
  void onlyASilentFollowerOnADeadNodeIsNotWaitedFor(State state) {
    nodes.states.put("n3", state);
    node.leading("n2");
    rounds(50, "n2");

    assertThat(isQuiescent()).isEqualTo(state == State.DOWN);
  }

  @Test
  void aFollowerWithoutTheFeatureIsNeverAsked() {
    node.leading("n2", "n3");
    node.heartbeats(50, "n2", "n3");

    assertThat(lastHeartbeat().quiesceIndex()).isZero();
  }

  @Test
  void workOutsideTheCoreKeepsTheLeaderAwake() {
    isOwnerIdle = false;
    node.leading("n2", "n3");
    rounds(50, "n2", "n3");

    assertThat(isQuiescent()).isFalse();
  }

  @Test
  void anAcknowledgementOfAnEarlierRequestDoesNotCount() {
    quiescentLeader();
    Heartbeat earlier = lastHeartbeat();
    wake();
    rounds(25, "n2");
    assertThat(lastHeartbeat().quiesceIndex()).isPositive();

    reply("n3", earlier, HOSTED | QUIESCENT);

    assertThat(isQuiescent()).isFalse();
  }

  @Test
  void aFollowerThatWakesAfterItsAcknowledgementWithdrawsIt() {
    leaderThatAwaitsN3();
    Heartbeat request = lastHeartbeat();

    node.receive("n2", new PreVoteReply(core.term(), core.term(), false));
    reply("n3", request, HOSTED | QUIESCENT);

    assertThat(isQuiescent()).isFalse();
  }

  @Test
  void aCommandWakesTheLeaderWhichSendsARoundAtOnce() {
    quiescentLeader();
    node.pass(100 * TIMEOUT);
    node.propose();

    assertThat(core.quiescence().lastCause()).isEqualTo(WakeCause.COMMAND);
    assertThat(lastHeartbeat().sentAtNanos()).isEqualTo(node.now);
    assertThat(lastHeartbeat().quiesceIndex()).isZero();
  }

  @Test
  void aWokenLeaderHasOneTimeoutToHearItsQuorum() {
    quiescentLeader();
    node.pass(100 * TIMEOUT);
    wake();

    node.pass(TIMEOUT - 1);
    assertThat(core.isLeader()).isTrue();
    node.pass(HEARTBEAT);
    assertThat(core.isLeader()).isFalse();
  }

  @Test
  void pingsConfirmNeitherAReadNorTheLease() {
    core.leadership().useLease(node.now);
    quiescentLeader();
    assertThat(core.leadership().lease(node.now).kind()).isEqualTo(LeaseState.Kind.VALID);
    node.pass(100 * TIMEOUT);
    core.quiescence().refreshContacts(node.now);

    core.leadership().read(7, true, node.now);
    node.endTurn();
    assertThat(node.reads).isEmpty();
    assertThat(core.leadership().quorumContactAge(node.now)).isEqualTo(100 * TIMEOUT);

    reply("n2", lastHeartbeat(), HOSTED);
    assertThat(node.reads).hasSize(1);
    // The followers' clocks must be measured again first.
    assertThat(core.leadership().lease(node.now).kind()).isEqualTo(LeaseState.Kind.NOT_READY);
    rounds(11, "n2", "n3");
    assertThat(core.leadership().lease(node.now).kind()).isEqualTo(LeaseState.Kind.VALID);
  }

  @Test
  void aLeaderThatLosesItsQuorumStepsDownButDoesNotVoteWithinItsLease() {
    core.leadership().useLease(node.now);
    quiescentLeader();
    nodes.become(State.DOWN, "n2");
    assertThat(isQuiescent()).isTrue();

    nodes.become(State.DOWN, "n3");

    assertThat(core.isLeader()).isFalse();
    assertThat(node.votesFor("n2", DrivenCore.originOf("n2"), 9)).isFalse();
  }

  @Test
  void aLeaderDoesNotVoteWithinALeaseThatALateReplyHasRenewed() {
    core.leadership().useLease(node.now);
    leaderThatAwaitsN3();
    node.pass(HEARTBEAT);
    Heartbeat earlier = lastHeartbeat();
    node.pass(5 * HEARTBEAT);
    reply("n2", earlier, HOSTED | QUIESCENT);
    reply("n3", earlier, HOSTED | QUIESCENT);
    reply("n2", lastHeartbeat(), HOSTED | QUIESCENT);
    assertThat(isQuiescent()).isTrue();
    LeaseState lease = core.leadership().lease(node.now);
    assertThat(lease.kind()).isEqualTo(LeaseState.Kind.VALID);

    nodes.become(State.DOWN, "n2", "n3");
    node.now = lease.untilNanos() - 1;

    assertThat(node.votesFor("n2", DrivenCore.originOf("n2"), 9)).isFalse();
  }

  @Test
  void aFollowerWithOtherTimingDoesNotCountForTheLease() {
    nodes.states.put("n2", State.OTHER_TIMING);
    core.leadership().useLease(node.now);
    node.leading("n2");
    rounds(30, "n2");

    assertThat(core.leadership().lease(node.now).kind()).isEqualTo(LeaseState.Kind.NOT_READY);
  }

  @Test
  void aReturningFollowerWakesTheLeaderOnlyIfItHasRestarted() {
    quiescentLeader();
    nodes.become(State.DOWN, "n3");
    nodes.become(State.UP, "n3");
    assertThat(isQuiescent()).isTrue();

    nodes.epochs.put("n3", 2L);
    nodes.changed();

    assertThat(core.quiescence().lastCause()).isEqualTo(WakeCause.FOLLOWER_RETURNED);
  }

  @Test
  void aTransferStartsAtOnceAfterALongIdlePeriodAndAvoidsADrainingNode() {
    quiescentLeader();
    node.pass(100 * TIMEOUT);
    nodes.draining.add("n2");

    assertThat(core.leadership().transfer(null, node.now)).isNull();
    assertThat(core.leadership().transferTarget()).isEqualTo("n3");
  }

  @Test
  void aPausedLeaderDefersCheckQuorum() {
    node.leading("n2", "n3");
    node.now += 5 * TIMEOUT;
    core.quiescence().resumed(2 * HEARTBEAT, node.now);

    node.pass(HEARTBEAT);
    assertThat(core.isLeader()).isTrue();
    node.pass(HEARTBEAT);
    assertThat(core.isLeader()).isFalse();
  }

  // --- follower ---------------------------------------------------------------------------------

  @Test
  void aFollowerAcknowledgesOnlyItsOwnLastIndex() {
    assertThat(acknowledges(1, 2)).isFalse();
    assertThat(acknowledges(2, 1)).isTrue();
  }

  @Test
  void aFollowerDoesNotAcknowledgeALeaderWhoseNodeSeemsDown() {
    nodes.states.put("n2", State.DOWN);

    assertThat(acknowledges(1, 1)).isFalse();
  }

  @Test
  void aDelayedOrDuplicatedRequestDoesNotStopAFollowersTimer() {
    quiescentFollower();
    wake();
    assertThat(acknowledges(1, 1)).isFalse();

    acknowledges(3, 0);
    assertThat(acknowledges(2, 1)).isFalse();
    assertThat(node.campaigns()).isTrue();
  }

  @Test
  void aRefusedPreVoteWakesAFollowerWhichThenCountsFromTheLastPing() {
    quiescentFollower();
    nodes.silence = TIMEOUT / 2;

    node.receive("n3", new PreVoteRequest(2, 1, 1));
    assertThat(node.lastSent("n3", PreVoteReply.class).granted()).isFalse();
    node.pass(TIMEOUT / 2);

    assertThat(core.roleKind()).isEqualTo(RoleKind.PRE_CANDIDATE);
  }

  @Test
  void wakingPromisesNothingThatOutlastsACrashOfTheLeader() {
    quiescentFollower();
    wake();
    core.gone("n2", node.now);

    assertThat(node.votesFor("n3", DrivenCore.originOf("n3"), 1)).isTrue();
  }

  @Test
  void aFollowerCampaignsPromptlyWhenItsLeadersNodeRestarts() {
    quiescentFollower();
    nodes.epochs.put("n2", 2L);
    nodes.changed();
    node.pass(HEARTBEAT);

    assertThat(core.roleKind()).isEqualTo(RoleKind.PRE_CANDIDATE);
  }

  @Test
  void aLeasePromiseOutlastsTheLossOfTheLeadersNode() {
    node.receive("n2", new Heartbeat(1, 1, 1, 1, 0, true, 1));
    nodes.become(State.DOWN, "n2");
    node.pass(TIMEOUT - 1);

    assertThat(core.roleKind()).isEqualTo(RoleKind.FOLLOWER);
    assertThat(node.votesFor("n3", DrivenCore.originOf("n3"), 1)).isFalse();
  }

  @Test
  void aDrainedMemberCampaignsLastButCampaigns() {
    nodes.draining.add("n1");

    node.pass(TIMEOUT);
    assertThat(core.roleKind()).isEqualTo(RoleKind.FOLLOWER);
    assertThat(node.campaigns()).isTrue();
  }
}
