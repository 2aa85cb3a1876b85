package io.vertxraft.scenarios.membership;

import static io.vertxraft.impl.text.Text.format;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Member;
import io.vertxraft.MembershipChange;
import io.vertxraft.NodeState;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Rejected.Reason;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftStatus;
import io.vertxraft.testkit.impl.run.Internals;
import io.vertxraft.testkit.impl.run.SimCluster;
import io.vertxraft.testkit.impl.run.SimNode;
import io.vertxraft.testkit.impl.sim.SimCommand;
import io.vertxraft.testkit.impl.sim.SimCommand.Operation;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The refusal of an impossible membership change names the cause, then the remedy. */
class MembershipRefusalsTest {
  private static final long T = 300;
  private static final long PATIENCE_MS = 100 * T;

  private final SimCluster cluster =
      new SimCluster(
          3,
          5,
          3,
          new RaftOptions().setGroupId("sim").setElectionTimeoutMs(T).setHeartbeatIntervalMs(50));
  private final SimNode n1 = cluster.node("n1");
  private final SimNode n2 = cluster.node("n2");
  private final SimNode n3 = cluster.node("n3");
  private final SimNode n4 = cluster.node("n4");
  private SimNode leader;

  @BeforeEach
  void begin() {
    for (SimNode node : List.of(n1, n2, n3)) {
      cluster.boot(node);
    }
    until(() -> cluster.leader() != null, "somebody leads");
    leader = cluster.leader();
    until(() -> Internals.memberships(leader).inForce().isKnown(), "the members are known");
    cluster.run(3 * T);
  }

  private void until(BooleanSupplier condition, String what) {
    assertThat(cluster.runUntil(condition, PATIENCE_MS)).as(what).isTrue();
  }

  private static Member member(int number) {
    return new Member("n" + number, "sim", number);
  }

  private Future<?> ask(MembershipChange change) {
    return leader.runtime().changeMembership(change);
  }

  /** Waits until it fails, for that reason and with that text. */
  private void refused(Future<?> asked, Reason reason, String text) {
    until(asked::isComplete, "there is an answer");
    assertThat(asked.cause()).isInstanceOf(Rejected.class).hasMessageContaining(text);
    assertThat(((Rejected) asked.cause()).reason()).isEqualTo(reason);
  }

  private void done(Future<?> asked) {
    until(asked::isComplete, "it is done");
    assertThat(asked.cause()).isNull();
  }

  private RaftStatus status(SimNode node) {
    Future<RaftStatus> status = node.runtime().status();
    cluster.run(1);
    return status.result();
  }

  private static Future<Buffer> put(SimNode node) {
    return node.runtime().apply(new SimCommand(Operation.PUT, 9, 1, 0, 1, 0, 0).encode());
  }

  @Test
  void oneChangeAtATime() {
    cluster.boot(n4);
    cluster.run(T);
    n4.machine().disk().latency(TimeUnit.MILLISECONDS.toNanos(5 * T), 0);
    Future<?> first = ask(new MembershipChange().add(member(4)));
    // It answers, and has written nothing of the log yet.
    cluster.run(2 * T);
    refused(
        ask(new MembershipChange().remove("n3")),
        Reason.MEMBERSHIP_BUSY,
        "another membership change is in progress (n4 is catching up, 0 %): wait for it,"
            + " or cancel it");
    n4.machine().disk().latency(0, 0);
    done(first);
  }

  @Test
  void aChangeIsRefusedIfAnotherCameFirst() {
    cluster.boot(n4);
    done(ask(new MembershipChange().add(member(4))));
    long version = Internals.memberships(leader).inForce().change().version();
    refused(
        ask(new MembershipChange().remove("n4").setExpectedVersion(0)),
        Reason.MEMBERSHIP_REFUSED,
        format(
            "the membership has changed since version 0 (now %d): check the members and retry",
            version));
  }

  @Test
  void aNewMemberMayTakeOnlyTheAddressOfOneThatIsGone() {
    SimNode old = follower();
    Member heir = new Member("n4", "sim", Integer.parseInt(old.nodeId().substring(1)));
    MembershipChange add = new MembershipChange().add(heir).setDryRun(true);
    MembershipChange replace =
        new MembershipChange().add(heir).remove(old.nodeId()).setDryRun(true);
    String taken = "is the address of " + old.nodeId() + ": choose another for n4";
    refused(ask(add), Reason.MEMBERSHIP_REFUSED, taken);
    refused(ask(replace), Reason.MEMBERSHIP_REFUSED, taken);

    refused(
        ask(
            new MembershipChange()
                .add(new Member("n4", "sim", Integer.parseInt(leader.nodeId().substring(1))))),
        Reason.MEMBERSHIP_REFUSED,
        "is the address of " + leader.nodeId());

    old.machine().crash();
    cluster.run(2 * T);

    done(ask(add));
    done(ask(replace));
  }

  @Test
  void anAddressIsChangedOnlyByAMove() {
    refused(
        ask(new MembershipChange().add(new Member("n2", "elsewhere", 7100))),
        Reason.MEMBERSHIP_REFUSED,
        "n2 is already a member, at sim:2: to change its address, run `raftctl members move n2 elsewhere:7100`");
  }

  @Test
  void thereAreNotTooManyVotersAndOneOfThemCanLead() {
    MembershipChange many = new MembershipChange();
    for (int i = 4; i <= 10; i++) {
      many.add(member(i));
    }
    refused(
        ask(many),
        Reason.MEMBERSHIP_REFUSED,
        "10 voters exceed the maximum of 9: make one a learner");
    refused(
        ask(new MembershipChange().setMembers(List.of(new Member("n4", "sim", 4, 0)))),
        Reason.MEMBERSHIP_REFUSED,
        "every voter would have priority 0, so none could lead: give one a higher priority");
  }

  @Test
  void aMajorityOfTheFutureVotersHasToAnswer() {
    SimNode dead = leader == n3 ? n2 : n3;
    SimNode other = leader == n1 ? n2 == dead ? n3 : n2 : n1;
    dead.machine().crash();
    cluster.run(3 * T);
    refused(
        ask(new MembershipChange().remove(other.nodeId())),
        Reason.MEMBERSHIP_REFUSED,
        format(
            "only %s would answer, 2 are needed: start %s, or remove them too",
            leader.nodeId(), dead.nodeId()));
  }

  @Test
  void aNewMemberThatIsSilentEndsTheChange() {
    refused(
        ask(new MembershipChange().add(member(4)).setSilenceLimitMs(10 * T)),
        Reason.MEMBERSHIP_ENDED,
        "n4 did not answer at sim:4 for 3 s: start it, or correct its address; the"
            + " membership is unchanged");
  }

  @Test
  void aChangeIsNotCancelledWhenANewMemberVotes() {
    cluster.boot(n4);
    Future<?> change = ask(new MembershipChange().add(member(4)));
    until(() -> Internals.memberships(leader).inForce().isJoint(), "n4 votes");
    refused(
        leader.runtime().cancelMembershipChange(),
        Reason.MEMBERSHIP_REFUSED,
        "n4 is already a voter, and the change will complete: request the opposite"
            + " change afterwards");
    done(change);
  }

  @Test
  void aNonMemberRefusesChangesWithTheReason() {
    cluster.boot(n4);
    cluster.run(T);
    refused(
        put(n4),
        Reason.NOT_LEADER,
        "n4 belongs to no group yet: run `raftctl members add n4=sim:4`");

    SimNode leaves = leader == n3 ? n2 : n3;
    done(ask(new MembershipChange().remove(leaves.nodeId())));
    long version = Internals.memberships(leader).inForce().change().version();
    until(() -> status(leaves).getState() == NodeState.REMOVED, "it knows");
    cluster.run(10 * T);
    refused(
        put(leaves),
        Reason.NOT_LEADER,
        format("%s was removed (version %d): close it, or add it again", leaves.nodeId(), version));
  }

  private SimNode follower() {
    return leader == n3 ? n2 : n3;
  }

  @Test
  void aMoveNeedsAFollowerAndAFreeAddressAndNoOtherChange() {
    String id = follower().nodeId();
    refused(
        ask(new MembershipChange().move("n9", "new:1")),
        Reason.MEMBERSHIP_REFUSED,
        "cannot move n9: not among the members n1, n2, n3; correct the id, or add it");
    refused(
        ask(new MembershipChange().move(id, "sim:1")),
        Reason.MEMBERSHIP_REFUSED,
        "sim:1 is the address of n1: choose another for " + id);
    refused(
        ask(new MembershipChange().move(leader.nodeId(), "new:1")),
        Reason.MEMBERSHIP_REFUSED,
        "while it is the leader: transfer the leadership, or stop it first");
    for (MembershipChange other :
        List.of(
            new MembershipChange().add(member(4)),
            new MembershipChange().remove("n1"),
            new MembershipChange().setComplete(true),
            new MembershipChange().move("n1", "new:2"))) {
      refused(
          ask(other.move(id, "new:1")),
          Reason.MEMBERSHIP_REFUSED,
          "is combined with another change: request it alone");
    }
  }

  @Test
  void aVoterThatTheQuorumDependsOnIsNotMovedButASilentOneIs() {
    SimNode dead = follower();
    SimNode needed = leader == n1 ? n2 : n1;
    dead.machine().crash();
    cluster.run(3 * T);
    refused(
        ask(new MembershipChange().move(needed.nodeId(), "new:1")),
        Reason.MEMBERSHIP_REFUSED,
        format("no quorum of 2 without it: repair them (%s does not answer) first", dead.nodeId()));

    done(needed.runtime().changeMembership(new MembershipChange().move(dead.nodeId(), "[::1]:7")));
    assertThat(Internals.memberships(needed).inForce().member(dead.nodeId()).address())
        .isEqualTo("[::1]:7");
  }
}
