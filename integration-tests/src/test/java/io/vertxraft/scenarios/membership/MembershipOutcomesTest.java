package io.vertxraft.scenarios.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandStream;
import io.vertxraft.Consistency;
import io.vertxraft.Member;
import io.vertxraft.MembershipChange;
import io.vertxraft.MembershipReport;
import io.vertxraft.NodeState;
import io.vertxraft.RaftEvent;
import io.vertxraft.RaftEventType;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Rejected.Reason;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftSession;
import io.vertxraft.SessionOptions;
import io.vertxraft.SnapshotOptions;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.scenarios.BlobStateMachine;
import io.vertxraft.scenarios.FeedReader;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.testkit.impl.run.Internals;
import io.vertxraft.testkit.impl.run.SimCluster;
import io.vertxraft.testkit.impl.run.SimNode;
import io.vertxraft.testkit.impl.sim.SimCommand;
import io.vertxraft.testkit.impl.sim.SimCommand.Operation;
import io.vertxraft.testkit.impl.sim.SimDisk;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Membership changes end in bounded time with their true outcome. n1 leads n2 and n3. */
class MembershipOutcomesTest {
  private static final long T = 200;
  private static final long WRITE_INTERVAL_MS = 10;

  private SimCluster cluster = new SimCluster(5, 6, 3, options());
  private final List<Future<Buffer>> writes = new ArrayList<>();
  private long sequence;

  private static RaftOptions options() {
    return new RaftOptions()
        .setGroupId("sim")
        .setElectionTimeoutMs(T)
        .setHeartbeatIntervalMs(T / 5)
        .setSnapshots(new SnapshotOptions().setEntries(200).setRetainEntries(200));
  }

  @BeforeEach
  void begin() {
    for (int number = 1; number <= 3; number++) {
      cluster.boot(n(number));
    }
    idle(() -> cluster.leader() != null, 100);
    cluster.run(3 * T);
    if (!n(1).isLeader()) {
      Future<Void> transfer = cluster.leader().runtime().transferLeadership("n1");
      idle(() -> transfer.isComplete() && n(1).isLeader(), 10);
    }
    cluster.boot(n(4));
    cluster.run(3 * T);
  }

  @AfterEach
  void checkInvariants() {
    cluster.finish();
  }

  private SimNode n(int number) {
    return cluster.node("n" + number);
  }

  private SimDisk disk(int number) {
    return n(number).machine().disk();
  }

  private static Member member(int number) {
    return new Member("n" + number, "sim", number);
  }

  private static MembershipChange change() {
    return new MembershipChange();
  }

  private static long nanos(long ms) {
    return TimeUnit.MILLISECONDS.toNanos(ms);
  }

  private Future<MembershipReport> ask(int number, MembershipChange change) {
    return n(number).runtime().changeMembership(change);
  }

  private MembershipEntry entry() {
    return Internals.memberships(cluster.leader()).inForce();
  }

  private boolean hasConfiguration(String text) {
    return cluster.leader() != null && entry().configuration().toString().equals(text);
  }

  private Buffer put() {
    return new SimCommand(Operation.PUT, 9, ++sequence, 0, sequence, 0, 0).encode();
  }

  private void moveAway(int number, long roundTripMs) {
    for (SimNode other : cluster.nodes()) {
      if (other != n(number)) {
        String id = n(number).nodeId();
        cluster.network().link(id, other.nodeId()).ordered(true).delay(nanos(roundTripMs / 2));
        cluster.network().link(other.nodeId(), id).ordered(true).delay(nanos(roundTripMs / 2));
      }
    }
  }

  private void loseDisk(int number) {
    n(number).machine().crash();
    disk(number).empty();
    cluster.boot(n(number));
  }

  private void idle(BooleanSupplier condition, int timeoutsMax) {
    assertThat(cluster.runUntil(condition, timeoutsMax * T)).as("reached in time").isTrue();
  }

  /** Writes steadily, without waiting for replies, until the condition holds. */
  private void underLoad(BooleanSupplier condition, int timeoutsMax) {
    for (long ms = 0; ms < timeoutsMax * T && !condition.getAsBoolean(); ms += WRITE_INTERVAL_MS) {
      if (cluster.leader() != null) {
        writes.add(cluster.leader().runtime().apply(put()));
      }
      cluster.run(WRITE_INTERVAL_MS);
    }
    assertThat(condition.getAsBoolean()).as("reached in time under load").isTrue();
  }

  private void load(int count) {
    int total = writes.size() + count;
    underLoad(() -> writes.size() >= total, 100);
  }

  private MembershipReport succeeds(Future<MembershipReport> change) {
    underLoad(change::isComplete, 30);
    assertThat(change.cause()).isNull();
    return change.result();
  }

  private void fails(Future<?> call, Reason reason, String text) {
    underLoad(call::isComplete, 30);
    assertThat(call.cause()).isInstanceOf(Rejected.class).hasMessageContaining(text);
    assertThat(((Rejected) call.cause()).reason()).isEqualTo(reason);
  }

  private void noWriteFailed() {
    idle(() -> writes.stream().allMatch(Future::isComplete), 5);
    assertThat(writes).allMatch(Future::succeeded);
  }

  private void cancel() {
    Future<Void> cancelled = n(1).runtime().cancelMembershipChange();
    idle(cancelled::isComplete, 2);
    assertThat(cancelled.cause()).isNull();
  }

  // --- distant members --------------------------------------------------------------------------

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aDistantMemberJoinsUnderLoad(boolean votes) {
    moveAway(4, T / 2);
    load(50);

    succeeds(ask(1, votes ? change().add(member(4)) : change().addLearner(member(4))));

    assertThat(entry().member("n4").votes()).isEqualTo(votes);
    underLoad(() -> entry().member("n4").incarnation() != 0, 5);
    noWriteFailed();
  }

  @Test
  void aDistantVoterRecoversFromALostDiskUnderLoad() {
    moveAway(3, T / 2);
    loseDisk(3);

    underLoad(() -> hasConfiguration("[n1, n2] learners [n3]"), 20);
    underLoad(() -> hasConfiguration("[n1, n2, n3]"), 20);
  }

  @Test
  void anOlderGroupWithADistantMemberGetsItsIdentityUnderLoad() {
    cluster = new SimCluster(5, 4, 3, options());
    cluster.nodes().forEach(node -> node.machine().disk().incarnations(false));
    begin();
    assertThat(entry().isKnown()).isFalse();
    for (int number = 1; number <= 3; number++) {
      n(number).machine().crash();
      disk(number).incarnations(true);
    }
    cluster.boot(n(1));
    cluster.boot(n(2));
    load(100);
    moveAway(3, T / 2);
    cluster.boot(n(3));

    underLoad(() -> cluster.leader() != null && entry().isKnown(), 30);
  }

  @Test
  void theLeaderIsReplacedByADistantMemberUnderLoad() {
    moveAway(4, 7 * T / 10);

    succeeds(ask(1, change().setMembers(List.of(member(4)))));

    underLoad(() -> hasConfiguration("[n4]"), 10);
    noWriteFailed();
  }

  // --- members that store nothing ---------------------------------------------------------------

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aMemberWithAFullDiskIsReplacedWhicheverNodeIsAsked(int asked) {
    disk(3).runLow();
    load(20);

    succeeds(ask(asked, change().replace("n3", member(4))));

    assertThat(entry().configuration()).hasToString("[n1, n2, n4]");
    underLoad(() -> Internals.state(n(3)) == NodeState.REMOVED, 10);
    noWriteFailed();
  }

  @Test
  void aChangeThatDependsOnAFullDiskIsRefusedInAnIdleGroupToo() {
    disk(3).runLow();
    cluster.run(T);

    fails(
        ask(1, change().remove("n2")),
        Reason.MEMBERSHIP_REFUSED,
        "only n1 would store entries (n3 has a full disk), 2 are needed: repair n3");
    noWriteFailed();
  }

  @Test
  void aChangeThatDependsOnAStalledDiskIsAbortedAndThenRefused() {
    disk(3).stall(nanos(1_000 * T));

    fails(ask(1, change().remove("n2")), Reason.MEMBERSHIP_ENDED, "no working quorum");
    fails(ask(1, change().remove("n2")), Reason.MEMBERSHIP_REFUSED, "n3 is more than");

    assertThat(entry().configuration()).hasToString("[n1, n2, n3]");
    noWriteFailed();
  }

  @Test
  void aQuorumThatIsLostWhileALearnerCatchesUpAbortsTheChange() {
    Future<MembershipReport> change =
        ask(1, change().remove("n2").addLearner(member(5)).setSilenceLimitMs(15 * T));
    cluster.run(T);
    n(3).machine().crash();
    cluster.run(2 * T);
    cluster.boot(n(5));

    fails(change, Reason.MEMBERSHIP_ENDED, "(n3 does not answer");
    assertThat(entry().configuration()).hasToString("[n1, n2, n3]");
    noWriteFailed();
  }

  @Test
  void aNewMemberWithAFullDiskAbortsTheChange() {
    disk(4).runLow();

    fails(
        ask(2, change().add(member(4)).setSilenceLimitMs(10 * T)),
        Reason.MEMBERSHIP_ENDED,
        "no progress for 2 s (n4 has a full disk)");
    assertThat(entry().configuration()).hasToString("[n1, n2, n3]");
  }

  @Test
  void aLearnerThatHasStalledSinceItCaughtUpIsNotPromoted() {
    succeeds(ask(1, change().addLearner(member(4))));
    load(20);
    disk(4).stall(nanos(1_000 * T));

    fails(
        ask(1, change().add(member(4)).setSilenceLimitMs(10 * T)),
        Reason.MEMBERSHIP_ENDED,
        "no progress");
    assertThat(entry().configuration()).hasToString("[n1, n2, n3] learners [n4]");
  }

  @Test
  void aMemberThatNeverFinishesARoundInTimeAbortsTheChange() {
    disk(4).latency(nanos(3 * T / 2), 0);
    Future<MembershipReport> change = ask(1, change().add(member(4)).setSilenceLimitMs(10 * T));

    underLoad(change::isComplete, 100);
    fails(change, Reason.MEMBERSHIP_ENDED, "no progress");
  }

  @Test
  void aSnapshotTransferThatMakesProgressMayTakeLongerThanTheLimit() {
    SnapshotOptions slow =
        new SnapshotOptions()
            .setEntries(100)
            .setRetainEntries(0)
            .setChunkBytes(64)
            .setChunksInFlightMax(1);
    cluster = new SimCluster(5, 4, 3, options().setSnapshots(slow));
    cluster.stateMachines(id -> new BlobStateMachine());
    begin();
    load(250);
    moveAway(4, T / 4);
    Future<MembershipReport> change = ask(1, change().add(member(4)).setSilenceLimitMs(10 * T));
    cluster.run(20 * T);
    assertThat(change.isComplete()).isFalse();

    idle(change::isComplete, 100);
    assertThat(change.cause()).isNull();
  }

  @Test
  void aLeavingLeaderDoesNotChooseASuccessorWithAFullDisk() {
    Member preferred = member(4).withPriority(5);
    succeeds(ask(1, change().add(preferred)));
    disk(4).runLow();
    load(5);

    succeeds(ask(2, change().remove("n1")));

    assertThat(cluster.leader()).isIn(n(2), n(3));
    noWriteFailed();
  }

  // --- lost disks -------------------------------------------------------------------------------

  @Test
  void aLostDiskIsRecoveredWhileAChangeIsPending() {
    Future<MembershipReport> change = ask(1, change().add(member(5)).setSilenceLimitMs(0));
    cluster.run(T);
    loseDisk(3);

    underLoad(() -> hasConfiguration("[n1, n2] learners [n3, n5]"), 20);
    underLoad(() -> hasConfiguration("[n1, n2, n3] learners [n5]"), 20);
    cluster.boot(n(5));
    succeeds(change);
    assertThat(entry().configuration()).hasToString("[n1, n2, n3, n5]");
  }

  @Test
  void aLearnerThatLosesItsDiskDuringItsPromotionVotesWhenTheChangeIsDone() {
    succeeds(ask(1, change().addLearner(member(4))));
    underLoad(() -> entry().member("n4").incarnation() != 0, 5);
    load(10);
    loseDisk(4);

    succeeds(ask(1, change().add(member(4))));

    assertThat(entry().configuration()).hasToString("[n1, n2, n3, n4]");
  }

  @Test
  void cancellingRestoresALearnerAndAVoterThatLostTheirDisks() {
    succeeds(ask(1, change().addLearner(member(4))));
    load(20);
    Future<MembershipReport> change =
        ask(1, change().remove("n4").addLearner(member(3)).add(member(5)));
    cluster.run(T);
    loseDisk(3);
    loseDisk(4);
    underLoad(() -> hasConfiguration("[n1, n2] learners [n3, n4, n5]"), 20);
    load(40);

    cancel();

    fails(change, Reason.MEMBERSHIP_ENDED, "the membership is unchanged");
    underLoad(() -> hasConfiguration("[n1, n2, n3] learners [n4]"), 20);
    load(40);
    assertThat(entry().configuration()).hasToString("[n1, n2, n3] learners [n4]");
  }

  @Test
  void aVoterThatIsBeingRefilledIsNotReportedAsVoting() {
    loseDisk(3);
    underLoad(() -> hasConfiguration("[n1, n2] learners [n3]"), 20);
    disk(3).runLow();
    load(10);

    fails(ask(1, change().add(member(3))), Reason.MEMBERSHIP_BUSY, "n3 is recovering");
    succeeds(ask(1, change().replace("n3", member(4))));
  }

  // --- true outcomes ----------------------------------------------------------------------------

  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  void aLearnerStaysIfItsReplacementNeverStarts(int asked) {
    succeeds(ask(1, change().addLearner(member(4))));
    Future<MembershipReport> change =
        ask(asked, change().remove("n4").addLearner(member(5)).setSilenceLimitMs(5 * T));
    cluster.run(2 * T);
    assertThat(Internals.state(n(4))).isEqualTo(NodeState.RUNNING);

    fails(change, Reason.MEMBERSHIP_ENDED, "n5 did not answer");
    assertThat(entry().configuration()).hasToString("[n1, n2, n3] learners [n4]");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aRepeatedRequestGetsTheOutcomeOfTheAbortedChange(int asked) {
    MembershipChange change = change().add(member(5)).setSilenceLimitMs(2 * T);
    fails(ask(1, change), Reason.MEMBERSHIP_ENDED, "n5 did not answer");

    fails(ask(asked, change), Reason.MEMBERSHIP_ENDED, "n5 did not answer");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aModifiedRequestIsNotTakenForARepetition(int asked) {
    MembershipChange change = change().add(member(4));
    succeeds(ask(1, change));
    load(10);

    fails(ask(asked, change.remove("n3")), Reason.MEMBERSHIP_REFUSED, "used for another change");
  }

  @Test
  void aMistypedIdIsRefusedAndARepeatedReplacementChangesNothing() {
    fails(
        ask(2, change().replace("n33", member(4))),
        Reason.MEMBERSHIP_REFUSED,
        "cannot remove n33: not among the members n1, n2, n3");
    assertThat(succeeds(ask(2, change().remove("n33"))).isChanged()).isFalse();

    MembershipChange replace = change().replace("n3", member(4));
    assertThat(succeeds(ask(2, replace)).isChanged()).isTrue();
    succeeds(ask(2, replace));
    assertThat(succeeds(ask(2, change().replace("n3", member(4)))).isChanged()).isFalse();
    assertThat(succeeds(ask(1, change().replace("n3", member(4)))).isChanged())
        .as("the leader answers itself")
        .isFalse();
    assertThat(entry().configuration()).hasToString("[n1, n2, n4]");
  }

  @Test
  void aCancellationThatIsLostWithItsLeaderIsNotReportedAsDone() {
    Future<MembershipReport> unused = ask(2, change().add(member(5)));
    cluster.run(T);
    cluster.network().partition(Set.of("n1"));
    Future<Void> cancelled = n(1).runtime().cancelMembershipChange();
    cluster.run(5 * T);
    cluster.boot(n(5));
    cluster.network().healAll();

    fails(cancelled, Reason.MEMBERSHIP_REFUSED, "completed before it could be cancelled");
  }

  @Test
  void aCallerThatIsPartitionedFromTheGroupGetsAnUnknownOutcome() {
    Future<MembershipReport> change = ask(3, change().add(member(5)).setSilenceLimitMs(0));
    cluster.run(2 * T);
    cluster.network().partition(Set.of("n3"));

    assertThat(cluster.runUntil(change::isComplete, new RaftOptions().getApplyTimeoutMs() + 5 * T))
        .isTrue();
    assertThat(change.cause()).isInstanceOf(Unknown.class);
  }

  /** The leader adds n4 for n3, which hears nothing from then on. */
  private Future<MembershipReport> addN4WithoutAReply() {
    cluster.network().deafen("n3");
    Future<MembershipReport> change = ask(3, change().addLearner(member(4)));
    idle(() -> hasConfiguration("[n1, n2, n3] learners [n4]") && !entry().isChanging(), 5);
    cluster.network().isolate("n3");
    cluster.run(3 * T);
    return change;
  }

  private void endsUnknownAfterHealing(Future<MembershipReport> change) {
    cluster.network().healAll();
    idle(change::isComplete, 10);
    assertThat(change.cause())
        .isInstanceOf(Unknown.class)
        .hasMessageContaining("check the current members");
  }

  @Test
  void aChangeWhoseReplyWasLostSucceeds() {
    Future<MembershipReport> change = addN4WithoutAReply();

    cluster.network().healAll();

    succeeds(change);
  }

  @Test
  void aChangeWhoseReplyWasLostDoesNotUndoALaterChange() {
    Future<MembershipReport> change = addN4WithoutAReply();
    succeeds(ask(1, change().remove("n4")));

    endsUnknownAfterHealing(change);

    cluster.run(5 * T);
    assertThat(entry().configuration()).hasToString("[n1, n2, n3]");
  }

  @Test
  void aChangeWhoseReplyWasLostIsNotRejectedAsBusy() {
    Future<MembershipReport> change = addN4WithoutAReply();
    succeeds(ask(1, change().remove("n4")));
    Future<MembershipReport> unused = ask(1, change().add(member(5)));

    endsUnknownAfterHealing(change);
  }

  /** The leader never gets the first request of n3. */
  private Future<MembershipReport> askInVain(MembershipChange change) {
    cluster.network().isolate("n3");
    Future<MembershipReport> outcome = ask(3, change);
    cluster.run(3 * T);
    return outcome;
  }

  @Test
  void aLostRequestIsRetried() {
    Future<MembershipReport> change = askInVain(change().add(member(4)));

    cluster.network().healAll();

    assertThat(succeeds(change).isChanged()).isTrue();
  }

  @Test
  void aLostRequestIsRejectedIfNoChangeHasBegunSince() {
    Future<MembershipReport> change = askInVain(change().replace("n33", member(4)));

    cluster.network().healAll();

    fails(change, Reason.MEMBERSHIP_REFUSED, "cannot remove n33");
  }

  @Test
  void aLostDryRunIsRetriedAfterAnotherChange() {
    Future<MembershipReport> dryRun = askInVain(change().remove("n4").setDryRun(true));
    succeeds(ask(1, change().addLearner(member(4))));

    cluster.network().healAll();

    assertThat(succeeds(dryRun).isChanged()).isTrue();
  }

  @Test
  void aRemovedNodeRefusesEverythingAtOnce() {
    Future<RaftSession> session = n(3).runtime().session(new SessionOptions());
    idle(session::isComplete, 5);
    succeeds(ask(3, change().remove("n3")));
    Buffer get = get();

    List<Future<?>> calls =
        List.of(
            n(3).runtime().apply(put()),
            n(3).runtime().read(Consistency.LINEARIZABLE, get),
            n(3).runtime().read(Consistency.LOCAL, get),
            session.result().apply(put()),
            n(3).runtime().session(new SessionOptions()),
            ask(3, change().add(member(4))),
            n(3).runtime().cancelMembershipChange());
    Future<ClientReply> remote = n(3).runtime().serve(ClientRequest.openSession(10_000, 1_000));
    cluster.run(5);

    for (Future<?> call : calls) {
      assertThat(call.cause()).isInstanceOf(Rejected.class).hasMessageContaining("n3 was removed");
    }
    assertThat(remote.result().message()).contains("n3 was removed");
    assertThat(remote.result().leaderId()).isEqualTo("n1");
  }

  private static Buffer get() {
    return new SimCommand(Operation.GET, 9, 0, 0, 0, 0, 0).encode();
  }

  private void failAsRemoved(String nodeId, int timeoutsMax, FeedReader... feeds) {
    idle(() -> Arrays.stream(feeds).allMatch(FeedReader::hasFailed), timeoutsMax);
    cluster.run(5);
    for (FeedReader feed : feeds) {
      assertThat(feed.failure)
          .isInstanceOf(Rejected.class)
          .hasMessageContaining(nodeId + " was removed");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void theStreamsOfARemovedLeaderOrFollowerFail(int number) {
    RaftNode node = n(number).runtime();
    load(5);
    FeedReader committed = new FeedReader(node.committed(1));
    FeedReader followed = new FeedReader(node.follow(get()));
    FeedReader paused = FeedReader.pausing(node.follow(get()));
    CommandStream commands = node.commandStream();
    FeedReader replies = new FeedReader(commands);
    List<RaftEvent> events = new ArrayList<>();
    node.events().handler(events::add);

    succeeds(ask(2, change().remove(node.nodeId())));
    Future<Void> ready = node.whenReady();
    FeedReader late = new FeedReader(node.follow(get()));

    failAsRemoved(node.nodeId(), 10, committed, followed, late);
    assertThat(ready.cause()).hasMessageContaining("was removed");
    assertThat(paused.items).isEqualTo(1);
    paused.stream.resume();
    commands.write(put());
    failAsRemoved(node.nodeId(), 1, paused, new FeedReader(node.committed(1)));
    idle(replies::hasFailed, 1);
    assertThat(replies.failure).hasMessageContaining("was removed");
    idle(
        () ->
            events.stream()
                .anyMatch(
                    event ->
                        event.getType() == RaftEventType.MEMBER_REMOVED
                            && node.nodeId().equals(event.getPeerId())),
        6);
  }

  @Test
  void aFeedFailsWhenItsMemberWasRemovedDuringAPartition() {
    FeedReader feed = new FeedReader(n(3).runtime().committed(1));
    cluster.network().isolate("n3");
    succeeds(ask(1, change().remove("n3")));
    cluster.run(30 * T);
    Future<Void> ready = n(3).runtime().whenReady();
    cluster.run(T);
    assertThat(ready.isComplete()).isFalse();

    cluster.network().healAll();

    failAsRemoved("n3", 10, feed);
    assertThat(ready.cause()).hasMessageContaining("was removed");
  }

  @Test
  void aMemberThatIsAddedAgainIsReadyAndServesNewFeeds() {
    succeeds(ask(1, change().remove("n3")));
    failAsRemoved("n3", 10, new FeedReader(n(3).runtime().follow(get())));
    Future<Void> waiting = n(4).runtime().whenReady();

    succeeds(ask(1, change().add(member(3)).add(member(4))));
    Future<Void> ready = n(3).runtime().whenReady();
    FeedReader feed = new FeedReader(n(3).runtime().follow(get()));

    underLoad(() -> feed.items > 3 && ready.succeeded() && waiting.succeeded(), 5);
    assertThat(feed.failure).isNull();
  }
}
