package io.vertxraft.consensus;

import static io.vertxraft.consensus.DrivenCore.command;
import static io.vertxraft.consensus.DrivenCore.originOf;
import static io.vertxraft.consensus.DrivenCore.voters;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.AppendEntriesReply;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.HardState;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.InstallSnapshotReply;
import io.vertxraft.protocol.IntroductionReply;
import io.vertxraft.protocol.VoteReply;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A member stops as soon as its state, or a message, contradicts a safety rule. */
class InvariantsTest {
  private final DrivenCore n1 = new DrivenCore();

  private static void assertViolates(String rule, ThrowingCallable event) {
    assertThatThrownBy(event).isInstanceOf(InvariantViolation.class).hasMessageContaining(rule);
  }

  /** Starts with five entries of term 1, of which three are committed. */
  private void start() {
    n1.start(5, 3, Map.of(1L, voters(1, 2, 3)));
  }

  private Progress firstFollower() {
    return n1.core.followers().iterator().next();
  }

  @Test
  void nothingIsAppliedBeyondTheCommitIndex() {
    start();
    n1.core.applied(3);

    assertViolates("applied beyond the commit index", () -> n1.core.applied(4));
  }

  static Stream<Consumer<DrivenCore>> events() {
    return Stream.of(
        node -> node.core.tick(node.now),
        node -> node.core.receive("n2", originOf("n2"), new VoteReply(1, false), node.now),
        node -> node.core.persisted(0, node.now),
        node -> node.core.gone("n2", node.now),
        node -> node.core.fence("a second group", node.now),
        node -> node.core.loaded(new Effects.Load("n2", 1, 1, 1, 1), List.of(), node.now),
        node ->
            node.core
                .handshake()
                .answered(
                    "n2",
                    originOf("n2"),
                    new IntroductionReply(1, true, 1, 0, 0, false),
                    node.now));
  }

  @ParameterizedTest
  @MethodSource("events")
  void everyEventFindsACommitIndexBeyondTheLog(Consumer<DrivenCore> event) {
    n1.start(5, 6, Map.of(1L, voters(1, 2, 3)));

    assertViolates("committed beyond the last index", () -> event.accept(n1));
  }

  @Test
  void onlyCommittedEntriesAreGoneFromTheFrontOfTheLog() {
    start();
    n1.core.log().compactTo(4);
    n1.core.tick(n1.now);

    n1.core.log().compactTo(5);
    assertViolates("uncommitted entries were compacted", () -> n1.core.tick(n1.now));
  }

  @Test
  void theLogHoldsNoEntryOfALaterTerm() {
    start();

    assertViolates("entry of a later term", () -> n1.receive("n2", n1.append(0, command(6, 2))));
  }

  @Test
  void aLeaderHasVotedForItself() {
    start();
    Recovery recovery = Recovery.of(new HardState(2, "n2"), n1.core.log());
    MemberState state = new MemberState(n1.core, n1.settings(), recovery, bound -> 0, n1.now);
    state.becomeLeader(n1.now);

    assertViolates("did not vote for itself", () -> Invariants.check(state));
  }

  @Test
  void aLeaderNeverLosesTheEntriesOfItsTerm() {
    start();
    n1.electedBy("n2");
    n1.core.log().truncateFrom(6);

    assertViolates("does not end with an entry of its term", () -> n1.core.tick(n1.now));
  }

  static Stream<Consumer<DrivenCore>> eventsOfALeader() {
    MembershipRequest removal = new MembershipRequest(5, -1, 0, false, List.of(), Set.of("n3"));
    return Stream.of(
        node -> node.core.propose(List.of(EntryCodec.allocate(1, EntryType.COMMAND))),
        node -> node.core.snapshots().compact(2),
        node -> node.core.leadership().changeMembers(removal, false, node.now));
  }

  @ParameterizedTest
  @MethodSource("eventsOfALeader")
  void everyEventOfALeaderFindsANextIndexBeyondTheLog(Consumer<DrivenCore> event) {
    start();
    n1.leading("n2");
    firstFollower().becomeProbe(9);

    assertViolates("next index of n2 out of range", () -> event.accept(n1));
  }

  @Test
  void aCancellationAndANewTermAreCheckedLikeOtherEvents() {
    start();
    MembershipRequest removal = new MembershipRequest(5, -1, 0, false, List.of(), Set.of("n3"));
    n1.leading("n2").core.leadership().changeMembers(removal, false, n1.now);
    n1.endTurn();
    n1.acknowledgeFrom("n2", originOf("n2"));
    firstFollower().becomeProbe(99);
    assertViolates("out of range", () -> n1.core.leadership().cancelChange(n1.now));

    n1.core.log().append(command(9, 3));
    byte[] opening = EntryCodec.allocate(1, EntryType.COMMAND);
    assertViolates("a later term", () -> n1.core.leadership().beginTermWith(opening, n1.now));
  }

  @Test
  void theInstallationOfASnapshotIsCheckedLikeOtherEvents() {
    start();
    n1.core.log().append(command(6, 2));

    assertViolates("entry of a later term", () -> n1.core.snapshots().installed(4, 1, 1, n1.now));
  }

  @Test
  void aNextIndexLiesBeyondTheMatchIndex() {
    start();
    n1.leading("n2");
    firstFollower().sent(5, 1, n1.now);

    assertViolates("next index of n2 out of range", () -> n1.core.tick(n1.now));
  }

  @Test
  void aTermHasOneLeader() {
    start();
    n1.receive("n2", new Heartbeat(1, 0, 0, 0, 0));

    assertViolates("two leaders", () -> n1.receive("n3", new Heartbeat(1, 0, 0, 0, 0)));
  }

  @Test
  void aLeaderDoesNotReplaceAnEntryThatWasAcknowledgedToIt() {
    start();
    n1.receive("n2", new AppendEntries(2, 5, 1, 0, List.of()));

    assertViolates(
        "replaces a committed or acknowledged entry",
        () -> n1.receive("n2", new AppendEntries(2, 4, 1, 0, List.of(command(5, 2)))));
  }

  @Test
  void aFollowerAcknowledgesNoMoreThanItsLeaderHas() {
    start();
    n1.electedBy("n2");

    assertViolates(
        "acknowledges an entry that this leader does not have",
        () -> n1.receive("n2", AppendEntriesReply.accepted(2, 7)));
  }

  @Test
  void aFollowerInstallsNoMoreThanItsLeaderHas() {
    start();
    n1.leading("n2").core.snapshots().compact(7);

    assertViolates(
        "installed a snapshot beyond this leader's log",
        () -> n1.receive("n3", InstallSnapshotReply.installed(2, 7)));
  }

  @Test
  void aSnapshotEndsWithNoEntryOfALaterTermThanItWasTakenIn() {
    start();

    assertViolates(
        "a snapshot of a later term", () -> n1.core.snapshots().installed(9, 3, 2, n1.now));
  }

  @Test
  void anEntryIsCompactedOnlyWhenItIsDurableHere() {
    start();
    n1.slowDisk = true;
    n1.receive("n2", n1.append(6, command(6, 1)));
    n1.core.snapshots().compact(6);

    assertViolates("not applied and durable", () -> n1.core.snapshots().compact(7));
  }
}
