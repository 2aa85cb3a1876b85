package io.vertxraft.scenarios.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Member;
import io.vertxraft.Membership;
import io.vertxraft.MembershipChange;
import io.vertxraft.MembershipPhase;
import io.vertxraft.MembershipReport;
import io.vertxraft.NodeState;
import io.vertxraft.RaftException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftStatus;
import io.vertxraft.SnapshotOptions;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.PreVoteRequest;
import io.vertxraft.testkit.impl.run.Internals;
import io.vertxraft.testkit.impl.run.SimCluster;
import io.vertxraft.testkit.impl.run.SimNode;
import io.vertxraft.testkit.impl.sim.MessageRule;
import io.vertxraft.testkit.impl.sim.SimCommand;
import io.vertxraft.testkit.impl.sim.SimCommand.Operation;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Membership changes under load and faults. */
class MembershipStoriesTest {
  private static final long T = 300;
  private static final long PATIENCE_MS = 100 * T;
  private static final int NODES = 6;

  private SimCluster cluster = new SimCluster(11, NODES, 3, options());
  private long sequence;
  private int failedWrites;

  private static RaftOptions options() {
    return new RaftOptions()
        .setGroupId("sim")
        .setElectionTimeoutMs(T)
        .setHeartbeatIntervalMs(50)
        .setSnapshots(new SnapshotOptions().setEntries(50).setRetainEntries(0));
  }

  private SimNode n(int number) {
    return cluster.node("n" + number);
  }

  private static Member member(int number) {
    return new Member("n" + number, "sim", number);
  }

  private void until(BooleanSupplier condition, String what) {
    assertThat(cluster.runUntil(condition, PATIENCE_MS)).as(what).isTrue();
  }

  private void begin(int... up) {
    for (int number : up) {
      cluster.boot(n(number));
    }
    write(3);
    if (!n(1).isLeader()) {
      Future<Void> handed = cluster.leader().runtime().transferLeadership("n1");
      until(() -> handed.isComplete() && n(1).isLeader(), "n1 leads");
    }
    write(1);
    cluster.run(2 * T);
    failedWrites = 0;
  }

  private Future<Buffer> put() {
    // A transfer leaves the group leaderless for a round trip, which fails no command.
    cluster.runUntil(() -> cluster.leader() != null, T / 2);
    SimNode leader = cluster.leader();
    return leader == null
        ? Future.failedFuture("nobody leads")
        : leader
            .runtime()
            .apply(new SimCommand(Operation.PUT, 9, ++sequence, 0, sequence, 0, 0).encode());
  }

  /** Writes until so many have succeeded, as clients do. */
  private void write(int count) {
    int written = 0;
    for (int attempt = 0; written < count && attempt < 100 + count; attempt++) {
      Future<Buffer> put = put();
      cluster.runUntil(put::isComplete, PATIENCE_MS);
      if (put.succeeded()) {
        written++;
      } else {
        failedWrites++;
        cluster.run(T / 3);
      }
    }
    assertThat(written).as("writes that succeed").isEqualTo(count);
  }

  private RaftStatus status(SimNode node) {
    Future<RaftStatus> status = node.runtime().status();
    cluster.run(1);
    return status.result();
  }

  private Membership membership(SimNode node) {
    Future<Membership> membership = node.runtime().membership();
    until(membership::isComplete, "there is an answer");
    return membership.result();
  }

  private static List<String> ids(List<Member> members) {
    return members.stream().map(Member::getNodeId).toList();
  }

  private List<String> voters() {
    return ids(membership(cluster.leader()).getVoters());
  }

  /** Writes until the change is over. */
  private MembershipReport done(Future<MembershipReport> change) {
    for (int i = 0; i < 1_000 && !change.isComplete(); i++) {
      write(1);
      cluster.run(5);
    }
    assertThat(change.cause()).isNull();
    return change.result();
  }

  private static Rejected.Reason reason(Future<?> refused) {
    assertThat(refused.cause()).isInstanceOf(Rejected.class);
    return ((Rejected) refused.cause()).reason();
  }

  private boolean isJoint(int number) {
    return Internals.memberships(n(number)).inForce().configuration().isJoint();
  }

  @Test
  void aLeaderRemovedByAnUnreplicatedEntryCompletesTheChangeAfterARestart() {
    begin(1, 2, 3, 4);
    Future<MembershipReport> unused =
        n(1).runtime().changeMembership(new MembershipChange().replace("n3", member(4)));
    until(() -> isJoint(1) && isJoint(2), "old and new members decide together");
    cluster.network().cutOneWay("n1", "n2");
    cluster.network().cutOneWay("n1", "n4");
    until(() -> !isJoint(1) && !isJoint(3), "n3 has the entry that removes it");
    n(1).machine().crash();
    n(3).machine().kill();
    cluster.network().healAll();
    cluster.boot(n(3));

    write(3);
    until(() -> cluster.leader() != null && cluster.leader() != n(3), "n3 hands over");
  }

  @Test
  void aLearnerLeadsTheGroupOutIfOnlyItHasTheNewestLog() {
    begin(1, 2, 3, 4);
    Future<MembershipReport> unused =
        n(1).runtime().changeMembership(new MembershipChange().add(member(4)));
    until(() -> isJoint(1), "n4 votes, by an entry of n1");
    cluster.network().isolate("n1");
    until(() -> n(2).isLeader() || n(3).isLeader(), "the others have a leader");
    SimNode leader = cluster.leader();
    SimNode follower = leader == n(2) ? n(3) : n(2);
    cluster.network().cutOneWay(leader.nodeId(), follower.nodeId());
    until(() -> n(4).lastTerm() == leader.term(), "n4 has what the leader wrote first");
    assertThat(isJoint(4) || isJoint(2) || isJoint(3)).as("only n1 counts on n4").isFalse();

    leader.machine().crash();
    cluster.network().healAll();

    write(3);
    until(() -> cluster.leader() != null && cluster.leader() != n(4), "n4 hands over");
  }

  @Test
  void aNewMemberGetsASnapshotAndThenVotes() {
    begin(1, 2, 3, 4);
    write(200);
    long term = n(1).term();
    assertThat(status(n(4)).getState()).isEqualTo(NodeState.WAITING);
    assertThat(status(n(1)).getFirstIndex()).isGreaterThan(100);

    MembershipReport report =
        done(n(2).runtime().changeMembership(new MembershipChange().add(member(4))));

    assertThat(report.isChanged()).isTrue();
    assertThat(report.getPhases())
        .extracting(MembershipPhase::getName)
        .containsExactly("now", "between", "after");
    assertThat(voters()).containsExactly("n1", "n2", "n3", "n4");
    assertThat(n(1).term()).isEqualTo(term);
    assertThat(status(n(4)).getState()).isEqualTo(NodeState.RUNNING);
    n(1).machine().crash();
    n(2).machine().crash();
    cluster.run(3 * T);
    assertThat(cluster.leader()).as("two of four are no majority").isNull();
    cluster.boot(n(2));
    write(1);
    cluster.finish();
  }

  @Test
  void theLeaderIsReplacedAndNoCommandFails() {
    begin(1, 2, 3, 4);

    done(n(1).runtime().changeMembership(new MembershipChange().replace("n1", member(4))));

    assertThat(failedWrites).isZero();
    assertThat(voters()).containsExactly("n2", "n3", "n4");
    until(() -> status(n(1)).getState() == NodeState.REMOVED, "n1 knows that it has left");
    n(1).machine().crash();
    write(5);
    cluster.finish();
  }

  @Test
  void threeMembersMoveToThreeOthersInOneChange() {
    begin(1, 2, 3, 4, 5, 6);
    write(100);

    done(
        n(3).runtime()
            .changeMembership(
                new MembershipChange().setMembers(List.of(member(4), member(5), member(6)))));

    assertThat(failedWrites).isZero();
    assertThat(voters()).containsExactly("n4", "n5", "n6");
    for (int old = 1; old <= 3; old++) {
      n(old).machine().crash();
    }
    write(5);
    cluster.finish();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
  void theChangeCompletesWhicheverMemberCrashes(int step) {
    begin(1, 2, 3, 4);
    Future<MembershipReport> change =
        n(2).runtime().changeMembership(new MembershipChange().replace("n3", member(4)));
    // Even steps end with the commit of an entry about members, odd ones with its append.
    List<Long> seen = new ArrayList<>();
    cluster.runUntil(
        () -> {
          SimNode leader = cluster.leader();
          if (leader == null) {
            return false;
          }
          long index = Internals.memberships(leader).index();
          long mark = leader.commitIndex() >= index ? 2 * index + 1 : 2 * index;
          if (!seen.contains(mark)) {
            seen.add(mark);
          }
          return seen.size() > step;
        },
        20 * T);
    SimNode leader = cluster.leader();
    if (leader != null) {
      leader.machine().crash();
      cluster.run(3 * T);
      cluster.boot(leader);
    }
    write(1);
    until(
        () -> cluster.leader() != null && voters().equals(List.of("n1", "n2", "n4")),
        "the change is carried out");
    if (leader != n(2)) {
      until(change::isComplete, "who has asked learns of it");
      assertThat(change.cause()).isNull();
    }
    cluster.finish();
  }

  @Test
  void aMemberThatNeverAnswersIsAbandonedAndCostsNoWrite() {
    begin(1, 2, 3);
    Future<MembershipReport> change =
        n(1).runtime()
            .changeMembership(new MembershipChange().add(member(4)).setSilenceLimitMs(20 * T));
    write(20);
    cluster.run(T);
    assertThat(membership(n(2)).getWaitsFor()).contains("n4");
    assertThat(membership(n(2)).isChanging()).isTrue();

    until(change::isComplete, "it is given up");
    assertThat(reason(change)).isEqualTo(Rejected.Reason.MEMBERSHIP_ENDED);
    assertThat(change.cause()).hasMessageContaining("n4 did not answer at sim:4");
    assertThat(voters()).containsExactly("n1", "n2", "n3");
    assertThat(membership(n(2)).getLastChange()).contains("was aborted");
    cluster.finish();
  }

  @Test
  void oneChangeAtATimeAndTheSameOneTwiceIsOne() {
    begin(1, 2, 3);
    MembershipChange first = new MembershipChange().add(member(4));
    Future<MembershipReport> one = n(1).runtime().changeMembership(first);
    cluster.run(T);
    Future<MembershipReport> other =
        n(2).runtime().changeMembership(new MembershipChange().remove("n3"));
    Future<MembershipReport> again = n(3).runtime().changeMembership(first);
    until(other::isComplete, "the other one is refused");
    assertThat(reason(other)).isEqualTo(Rejected.Reason.MEMBERSHIP_BUSY);
    assertThat(other.cause()).hasMessageContaining("n4").hasMessageContaining("cancel");

    cluster.boot(n(4));
    done(one);
    until(again::isComplete, "and so is the repetition");
    assertThat(again.cause()).isNull();
    long version = membership(n(1)).getVersion();
    done(n(2).runtime().changeMembership(first));
    assertThat(membership(n(1)).getVersion()).isEqualTo(version);
    Future<MembershipReport> late =
        n(2).runtime()
            .changeMembership(new MembershipChange().remove("n4").setExpectedVersion(version - 1));
    until(late::isComplete, "somebody was faster");
    assertThat(reason(late)).isEqualTo(Rejected.Reason.MEMBERSHIP_REFUSED);
    assertThat(late.cause()).hasMessageContaining("has changed since version");
    cluster.finish();
  }

  @Test
  void aChangeIsCancelled() {
    begin(1, 2, 3);
    Future<MembershipReport> change =
        n(1).runtime().changeMembership(new MembershipChange().add(member(4)));
    cluster.run(T);
    Future<Void> cancelled = n(3).runtime().cancelMembershipChange();
    until(() -> cancelled.isComplete() && change.isComplete(), "it is called off");

    assertThat(cancelled.cause()).isNull();
    assertThat(reason(change)).isEqualTo(Rejected.Reason.MEMBERSHIP_ENDED);
    assertThat(voters()).containsExactly("n1", "n2", "n3");
  }

  @Test
  void aDryRunReportsWhatTheGroupSurvivesAndChangesNothing() {
    begin(1, 2, 3);
    n(3).machine().crash();
    cluster.run(2 * T);
    Future<MembershipReport> dry =
        n(2).runtime()
            .changeMembership(new MembershipChange().replace("n3", member(4)).setDryRun(true));
    until(dry::isComplete, "there is a report");

    assertThat(dry.result().getPhases())
        .extracting(MembershipPhase::getMayFail)
        .containsExactly(0, 0, 1);
    assertThat(dry.result().getPhases().get(0).getSilent()).containsExactly("n3");
    assertThat(membership(n(1)).isChanging()).isFalse();
  }

  @Test
  void aLearnerGetsTheStateAndDoesNotVote() {
    begin(1, 2, 3, 4);
    done(n(1).runtime().changeMembership(new MembershipChange().addLearner(member(4))));

    assertThat(ids(membership(n(4)).getLearners())).containsExactly("n4");
    until(() -> n(4).appliedIndex() == n(1).lastIndex(), "it has the state");
    n(2).machine().crash();
    n(3).machine().crash();
    cluster.run(10 * T);
    assertThat(cluster.leader()).as("a learner makes no majority").isNull();
    cluster.boot(n(2));
    write(1);
    done(cluster.leader().runtime().changeMembership(new MembershipChange().add(member(4))));
    assertThat(voters()).containsExactly("n1", "n2", "n3", "n4");
    cluster.finish();
  }

  @Test
  void aMemberRemovedWhileDownLearnsOfItAndDoesNotDisturbTheGroup() {
    begin(1, 2, 3);
    n(3).machine().crash();
    cluster.run(3 * T);
    done(n(1).runtime().changeMembership(new MembershipChange().remove("n3")));
    write(100);
    long term = cluster.leader().term();

    cluster.boot(n(3));
    until(() -> status(n(3)).getState() == NodeState.REMOVED, "it is told");
    assertThat(n(1).isLeader()).isTrue();
    assertThat(n(1).term()).isEqualTo(term);

    done(n(1).runtime().changeMembership(new MembershipChange().add(member(3))));
    assertThat(status(n(3)).getState()).isEqualTo(NodeState.RUNNING);
    assertThat(voters()).containsExactly("n1", "n2", "n3");
    cluster.finish();
  }

  @Test
  void aMemberThatSleptFollowsALeaderThatItHasNeverHeardOf() {
    begin(1, 2, 3, 4, 5);
    n(3).machine().crash();
    cluster.run(3 * T);
    done(
        n(1).runtime()
            .changeMembership(
                new MembershipChange().setMembers(List.of(member(3), member(4), member(5)))));
    n(1).machine().crash();
    n(2).machine().crash();
    write(10);

    cluster.boot(n(3));
    n(cluster.leader() == n(4) ? 5 : 4).machine().crash();
    write(10);
    assertThat(status(n(3)).getLeaderId()).isIn("n4", "n5");
    cluster.finish();
  }

  @Test
  void anInitialMemberWithAnEmptyLogVotesForAMemberThatItsOptionsDoNotList() {
    MessageRule noEntries = cluster.network().drop(AppendEntries.class).to("n2");
    cluster.network().drop(PreVoteRequest.class).from("n2");
    begin(1, 2, 3, 4);
    assertThat(n(2).lastIndex()).isZero();
    n(2).machine().crash();
    noEntries.stop();
    done(n(1).runtime().changeMembership(new MembershipChange().add(member(4))));
    cluster.run(2 * T);
    cluster.network().cutOneWay("n1", "n3");
    Future<Buffer> unused = put();
    until(() -> n(4).durableIndex() > n(3).lastIndex(), "n4 alone has the last entry");
    n(1).machine().crash();
    cluster.network().healAll();

    cluster.boot(n(2));
    write(1);
    assertThat(n(4).isLeader()).as("nobody else can lead").isTrue();
    cluster.finish();
  }

  @Test
  void aNewMemberGetsASnapshotFromMembersThatItsOptionsDoNotList() {
    begin(1, 2, 3, 4, 5);
    done(
        n(1).runtime()
            .changeMembership(new MembershipChange().setMembers(List.of(member(4), member(5)))));
    List.of(1, 2, 3).forEach(founder -> n(founder).machine().crash());
    write(200);
    cluster.run(3 * T);
    assertThat(cluster.leader().log().firstIndex()).isGreaterThan(100);

    cluster.boot(n(6));
    done(cluster.leader().runtime().changeMembership(new MembershipChange().add(member(6))));
    assertThat(voters()).containsExactly("n4", "n5", "n6");
    cluster.finish();
  }

  @Test
  void aChangeWaitsUntilANewDirectoryIsTakenIn() {
    begin(1, 2, 3, 4);
    n(3).machine().crash();
    n(3).machine().disk().empty();
    cluster.boot(n(3));
    until(
        () ->
            cluster.leader() != null
                && Internals.memberships(cluster.leader()).inForce().isJoint()
                && cluster.leader().commitIndex()
                    >= Internals.memberships(cluster.leader()).index(),
        "n3 is about to vote again");

    done(
        cluster
            .leader()
            .runtime()
            .changeMembership(new MembershipChange().replace("n2", member(4))));

    assertThat(voters()).containsExactly("n1", "n3", "n4");
    cluster.finish();
  }

  @Test
  void aMemberAddedToASoleVoterIsRefilledAfterADiskLoss() {
    begin(1, 2, 3);
    done(n(1).runtime().changeMembership(new MembershipChange().setMembers(List.of(member(1)))));
    write(3);
    long written = n(1).lastIndex();
    done(n(1).runtime().changeMembership(new MembershipChange().addLearner(member(3))));
    until(() -> n(3).durableIndex() > written, "n3 has everything");
    n(3).machine().crash();
    n(3).machine().disk().opensDamaged(true);
    n(3).machine().disk().flipBit("sim", written, new SimRandom(1, "damage"));

    cluster.boot(n(3));
    write(1);
    until(() -> cluster.hasConverged(List.of(n(1), n(3))), "n3 has everything again");
    cluster.finish();
  }

  @Test
  void aLearnerThatKnowsALaterTermDeposesNoLeader() {
    begin(1, 2, 3);
    n(1).runtime().transferLeadership("n3");
    until(() -> n(3).term() > n(1).term(), "n3 campaigns");
    cluster.network().partition(Set.of("n3"));
    cluster.run(50 * T);
    write(1);
    SimNode leader = cluster.leader();
    assertThat(leader).isNotSameAs(n(3));
    done(leader.runtime().changeMembership(new MembershipChange().remove("n3")));
    assertThat(leader.term()).isLessThan(n(3).term());
    Future<MembershipReport> back =
        leader.runtime().changeMembership(new MembershipChange().addLearner(member(3)));
    cluster.network().healAll();

    done(back);
    assertThat(cluster.leader()).isSameAs(leader);
    assertThat(ids(membership(leader).getLearners())).containsExactly("n3");
    cluster.finish();
  }

  @Test
  void aLeaderThatIsPartitionedWithAChangeLeavesItBehind() {
    begin(1, 2, 3, 4);
    cluster.network().partition(Set.of("n1"));
    Future<MembershipReport> change =
        n(1).runtime().changeMembership(new MembershipChange().add(member(4)));
    cluster.run(5 * T);
    write(5);
    assertThat(voters()).containsExactly("n1", "n2", "n3");

    cluster.network().healAll();
    // The new leader completes the request.
    done(change);
    assertThat(voters()).containsExactly("n1", "n2", "n3", "n4");
    cluster.finish();
  }

  @Test
  void theFinalEntryIsNotLostWithTheMemberThatItRemoves() {
    begin(1, 2, 3, 4);
    Future<MembershipReport> change =
        n(2).runtime().changeMembership(new MembershipChange().replace("n3", member(4)));
    until(() -> Internals.memberships(n(1)).inForce().isJoint(), "both halves decide");
    // From here on only n3 hears the leader.
    cluster.network().cutOneWay("n1", "n2");
    cluster.network().cutOneWay("n1", "n4");
    cluster.run(T / 2);
    n(1).machine().crash();
    cluster.network().healAll();
    write(3);
    until(() -> voters().equals(List.of("n1", "n2", "n4")), "the change is carried out");
    until(change::isComplete, "who has asked learns of it");
    assertThat(change.cause()).isNull();
    cluster.finish();
  }

  @Test
  void aRefusalNamesTheMemberAndTheRemedy() {
    begin(1, 2, 3);
    Future<MembershipReport> all =
        n(1).runtime()
            .changeMembership(new MembershipChange().remove("n1").remove("n2").remove("n3"));
    until(all::isComplete, "it is refused");
    assertThat(reason(all)).isEqualTo(Rejected.Reason.MEMBERSHIP_REFUSED);
    assertThat(all.cause()).hasMessageContaining("no voter would remain");

    n(2).machine().crash();
    n(3).machine().crash();
    cluster.run(5 * T);
    Future<MembershipReport> nobody =
        n(1).runtime().changeMembership(new MembershipChange().remove("n3"));
    until(nobody::isComplete, "nobody can decide it");
    assertThat(nobody.cause()).isInstanceOf(RaftException.Unknown.class);
  }
}
