package io.vertxraft.consensus;

import static io.vertxraft.consensus.DrivenCore.TIMEOUT;
import static io.vertxraft.consensus.DrivenCore.originOf;
import static io.vertxraft.consensus.DrivenCore.voters;
import static io.vertxraft.consensus.DrivenCore.withLearner;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.consensus.MembershipRequest.Answer;
import io.vertxraft.consensus.MembershipRequest.Verdict;
import io.vertxraft.protocol.AppendEntriesReply;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.HeartbeatReply;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.MembershipEntry.Member;
import io.vertxraft.protocol.MembershipEntry.Outcome;
import io.vertxraft.protocol.Origin;
import io.vertxraft.protocol.TimeoutNow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** When a leader appends a configuration, and what it answers to requests for a change. */
class MembershipDriverTest {
  private static final long REQUEST = 5;
  private static final Origin WIPED = new Origin(0, 99);

  private final DrivenCore n1 = new DrivenCore();

  private static MembershipRequest add(long id, String member, long expectedVersion) {
    MembershipRequest.Member voter =
        new MembershipRequest.Member(member, "host", port(member), 1, true);
    return new MembershipRequest(id, expectedVersion, 0, false, List.of(voter), Set.of());
  }

  private static int port(String member) {
    return Integer.parseInt(member.substring(1));
  }

  private static MembershipRequest add(String member) {
    return add(REQUEST, member, -1);
  }

  private static MembershipRequest remove(String member) {
    return new MembershipRequest(REQUEST, -1, 0, false, List.of(), Set.of(member));
  }

  private Answer ask(MembershipRequest request) {
    Answer answer = n1.core.leadership().changeMembers(request, false, n1.now);
    n1.endTurn();
    return answer;
  }

  private Answer cancel() {
    Answer answer = n1.core.leadership().cancelChange(n1.now);
    n1.endTurn();
    return answer;
  }

  private void acknowledge(String... followers) {
    List.of(followers).forEach(follower -> n1.acknowledgeFrom(follower, originOf(follower)));
  }

  /** These followers acknowledge everything and answer every heartbeat for some rounds. */
  private void run(int rounds, String... followers) {
    for (int i = 0; i < rounds; i++) {
      acknowledge(followers);
      n1.heartbeats(1, followers);
    }
  }

  private void lead() {
    n1.startWith(voters(1, 2, 3)).leading("n2", "n3").heartbeats(1, "n2", "n3");
  }

  private MembershipEntry inForce() {
    return n1.core.log().memberships().inForce();
  }

  private long lastIndex() {
    return n1.core.log().lastIndex();
  }

  private void reportFrom(String follower, long damagedTerm, int features) {
    long round = n1.lastSent(follower, Heartbeat.class).sentAtNanos();
    n1.receive(follower, new HeartbeatReply(n1.core.term(), round, n1.now, damagedTerm, features));
  }

  @Test
  void noChangeBeginsBeforeAnEntryOfTheLeadersTermIsCommitted() {
    n1.startWith(voters(1, 2, 3));
    assertThat(ask(add("n4"))).as("a follower").isNull();
    assertThat(cancel()).as("a follower").isNull();

    n1.electedBy("n2").heartbeats(1, "n2", "n3");
    assertThat(ask(add("n4")).verdict()).isEqualTo(Verdict.NOT_YET);

    acknowledge("n2");
    assertThat(ask(add("n4"))).isEqualTo(new Answer(Verdict.BEGUN, 3, "", inForce()));
    assertThat(n1.core.log().memberships().index()).isEqualTo(3);
  }

  @Test
  void eachConfigurationWaitsUntilThePreviousOneIsCommitted() {
    lead();
    ask(add("n4"));
    run(3, "n4");
    assertThat(n1.core.configuration()).hasToString("[n1, n2, n3] learners [n4]");

    run(2, "n2", "n4");
    assertThat(n1.core.configuration()).hasToString("[n1, n2, n3, n4]+[n1, n2, n3]");
    run(3, "n2");
    assertThat(n1.core.configuration().isJoint()).as("two of four have it").isTrue();

    run(1, "n2", "n4");
    assertThat(n1.core.configuration()).hasToString("[n1, n2, n3, n4]");
    assertThat(inForce().member("n4").incarnation()).isEqualTo(4);
  }

  @Test
  void aRepeatedRequestAppendsNothingAndIsDoneOnlyWhenTheLastEntryIsCommitted() {
    lead();
    ask(add("n4"));
    assertThat(ask(add("n4"))).isEqualTo(new Answer(Verdict.BEGUN, 3, "", inForce()));
    assertThat(lastIndex()).isEqualTo(3);

    n1.heartbeats(1, "n4");
    run(3, "n2", "n4");
    assertThat(inForce().isChanging()).isFalse();
    assertThat(ask(add("n4")).verdict()).isEqualTo(Verdict.NOT_YET);
    assertThat(cancel().verdict()).isEqualTo(Verdict.NOT_YET);

    acknowledge("n2", "n4");
    assertThat(ask(add("n4"))).isEqualTo(new Answer(Verdict.DONE, 3, "", null));
    assertThat(cancel().verdict()).isEqualTo(Verdict.DONE);
    assertThat(ask(add("n5")).verdict()).as("its id for another change").isEqualTo(Verdict.REFUSED);
    assertThat(lastIndex()).isEqualTo(5);
  }

  @Test
  void aDryRunAndARequestThatChangesNothingAppendNothing() {
    lead();

    Answer dryRun = n1.core.leadership().changeMembers(add("n4"), true, n1.now);

    assertThat(dryRun.next().member("n4")).isNotNull();
    assertThat(dryRun.version()).isZero();
    assertThat(ask(add("n2")).verdict()).isEqualTo(Verdict.DONE);
    assertThat(lastIndex()).isEqualTo(2);
  }

  @Test
  void aSecondChangeWaitsForTheFirst() {
    lead();
    ask(add("n4"));
    acknowledge("n2");

    assertThat(ask(add(6, "n5", -1)).verdict()).isEqualTo(Verdict.BUSY);
    assertThat(lastIndex()).isEqualTo(3);
  }

  @Test
  void aRequestThatBuildsOnAnOlderVersionIsRefused() {
    lead();
    assertThat(ask(add(REQUEST, "n4", 0)).verdict()).isEqualTo(Verdict.BEGUN);
    n1.heartbeats(1, "n4");
    run(6, "n2", "n3", "n4");

    assertThat(ask(add(6, "n5", 0)).verdict()).isEqualTo(Verdict.REFUSED);
    assertThat(ask(add(6, "n5", 3)).verdict()).isEqualTo(Verdict.BEGUN);
  }

  @Test
  void aCancelledChangeRestoresTheMembersAndIsReportedAsEnded() {
    lead();
    ask(add("n4"));
    assertThat(cancel().verdict()).as("its entry is not committed").isEqualTo(Verdict.NOT_YET);
    acknowledge("n2");

    assertThat(cancel().verdict()).isEqualTo(Verdict.BEGUN);
    acknowledge("n2");

    assertThat(inForce().members()).isEqualTo(voters(1, 2, 3).members());
    assertThat(n1.core.followers()).extracting(Progress::nodeId).containsExactly("n2", "n3");
    assertThat(ask(add("n4")).verdict()).isEqualTo(Verdict.ENDED);
  }

  @Test
  void aJointConfigurationCannotBeCancelled() {
    lead();
    ask(remove("n3"));
    run(1, "n2");
    acknowledge("n2");

    assertThat(cancel().verdict()).isEqualTo(Verdict.REFUSED);
    assertThat(n1.core.configuration()).hasToString("[n1, n2]+[n1, n2, n3]");
  }

  @Test
  void aRemovedMemberStaysListedUntilItHasAnsweredAHeartbeatThatCommitsItsRemoval() {
    lead();
    ask(remove("n3"));
    run(2, "n2", "n3");
    assertThat(n1.core.configuration()).hasToString("[n1, n2] learners [n3]");
    long earlier = n1.lastSent("n3", Heartbeat.class).sentAtNanos();
    acknowledge("n2", "n3");
    n1.heartbeats(1, "n2");
    n1.receive("n3", new HeartbeatReply(2, earlier, n1.now, 0));
    n1.heartbeats(1, "n2", "n3");
    assertThat(inForce().member("n3")).isNotNull();

    n1.heartbeats(1, "n2");
    assertThat(inForce().member("n3")).isNull();
  }

  @Test
  void aLeaderThatIsRemovedTransfersLeadershipInsteadOfEndingTheChange() {
    lead();
    ask(remove("n1"));
    run(4, "n2", "n3");

    assertThat(n1.core.configuration()).hasToString("[n2, n3]+[n1, n2, n3]");
    assertThat(n1.lastSent("n2", TimeoutNow.class)).isNotNull();
  }

  @Test
  void aNewMemberDoesNotVoteBeforeItHasTheLog() {
    lead();
    ask(add("n4"));
    acknowledge("n2", "n3");
    n1.heartbeats(1);
    n1.receive("n4", AppendEntriesReply.accepted(2, 2));

    n1.heartbeats(3, "n2", "n3", "n4");

    assertThat(n1.core.configuration()).hasToString("[n1, n2, n3] learners [n4]");
  }

  @Test
  void aChangeIsAbortedWhenItsQuorumMakesNoProgress() {
    lead();
    ask(remove("n3"));
    acknowledge("n3");

    n1.heartbeats(100, "n2", "n3");
    assertThat(inForce().isPending()).isTrue();
    n1.heartbeats(3, "n2", "n3");
    assertThat(inForce().ended().outcome()).isEqualTo(Outcome.GIVEN_UP);
    assertThat(inForce().members()).isEqualTo(voters(1, 2, 3).members());
  }

  @Test
  void aChangeIsNotAbortedWhileTheLagOfANeededVoterShrinks() {
    n1.start(50, 50, Map.of(1L, voters(1, 2, 3))).leading("n3").heartbeats(1, "n2", "n3");
    ask(remove("n3"));
    acknowledge("n3");

    for (int match = 1; match <= 3; match++) {
      n1.receive("n2", AppendEntriesReply.accepted(2, match));
      n1.heartbeats(60, "n2", "n3");
    }

    assertThat(inForce().isPending()).isTrue();
  }

  @Test
  void aRemovedMemberThatNeverLearnsOfItIsDroppedAfterFiveTimeouts() {
    lead();
    ask(remove("n3"));
    run(2, "n2");
    acknowledge("n2");

    n1.heartbeats(50, "n2", "n3");
    assertThat(inForce().member("n3")).isNotNull();
    n1.heartbeats(1, "n2", "n3");
    assertThat(inForce().member("n3")).isNull();
  }

  @Test
  void aChangeIsRefusedIfNoWorkingVoterCouldLead() {
    MembershipEntry four = voters(1, 2, 3, 4);
    n1.startWith(
        four.with(Member.voter("n2", 2, "host", 2, 0)).with(Member.voter("n3", 3, "host", 3, 0)));
    n1.leading("n2", "n3").heartbeats(1, "n2", "n3");

    assertThat(ask(remove("n1")).why()).contains("n2 has priority 0 and never leads, n3 has");
    n1.heartbeats(1, "n4");
    assertThat(ask(remove("n1")).verdict()).isEqualTo(Verdict.BEGUN);
  }

  @Test
  void aNewAddressIsWrittenOnlyWhenNoChangeIsInProgress() {
    lead();
    ask(add("n4"));
    n1.core.leadership().found("n2", "elsewhere", 2);
    run(2, "n2");
    assertThat(inForce().member("n2").host()).isEqualTo("host");

    cancel();
    run(1, "n2");
    assertThat(inForce().member("n2").host()).isEqualTo("elsewhere");
  }

  @Test
  void aMemberBelievesInItsRemovalOnlyUntilItsLogHasAConfigurationAsNew() {
    MembershipLog memberships = new MembershipLog(Map.of(4L, voters(1, 2, 3)));

    memberships.toldToBeGone(4);
    assertThat(memberships.isToldToBeGone()).isFalse();
    memberships.toldToBeGone(5);
    assertThat(memberships.isToldToBeGone()).isTrue();
  }

  static Stream<long[]> hindrances() {
    return Stream.of(new long[] {1, 0}, new long[] {0, HeartbeatReply.DISK_FULL});
  }

  @ParameterizedTest
  @MethodSource("hindrances")
  void aChangeIsRefusedIfItsQuorumNeedsACorruptOrFullMember(long[] report) {
    lead();
    reportFrom("n2", report[0], (int) report[1]);

    assertThat(ask(remove("n3")).verdict()).isEqualTo(Verdict.REFUSED);
    assertThat(ask(remove("n2")).verdict()).isEqualTo(Verdict.BEGUN);
  }

  @ParameterizedTest
  @MethodSource("hindrances")
  void theJointPhaseWaitsWhileItsQuorumNeedsACorruptOrFullMember(long[] report) {
    lead();
    ask(remove("n3"));
    acknowledge("n2", "n3");
    reportFrom("n2", report[0], (int) report[1]);

    n1.heartbeats(1, "n2", "n3");
    assertThat(n1.core.configuration().isJoint()).isFalse();
    n1.heartbeats(1);
    assertThat(n1.core.configuration().isJoint()).isTrue();
  }

  @Test
  void aChangeIsRefusedIfItsQuorumNeedsAMemberThatIsSilentOrFarBehind() {
    lead();
    n1.heartbeats(10, "n3");
    assertThat(ask(remove("n3")).why()).contains("start n2");

    n1.propose();
    acknowledge("n3");
    n1.heartbeats(12, "n2", "n3");
    assertThat(ask(remove("n3")).why()).contains("n2 is more than an election timeout behind");

    acknowledge("n2");
    assertThat(ask(remove("n3")).verdict()).isEqualTo(Verdict.BEGUN);
  }

  @Test
  void aStorageWithoutIncarnationsNeverChangesTheMembers() {
    n1.incarnation = 0;
    n1.start(1, 1, Map.of()).leading("n2", "n3");
    run(3, "n2", "n3");

    assertThat(ask(add("n4")).why()).contains("does not support incarnations");
    assertThat(inForce().isKnown()).isFalse();
  }

  @Test
  void aGroupWithoutIdentityGetsOneWhenAllMembersHaveTheLog() {
    n1.start(1, 1, Map.of()).electedBy("n2");
    assertThat(ask(add("n4")).verdict()).isEqualTo(Verdict.NOT_YET);
    run(2, "n2");
    assertThat(ask(add("n4")).why()).contains("n3 must be reachable");

    n1.heartbeats(2, "n2", "n3");
    assertThat(inForce().isKnown()).as("n3 lacks the log").isFalse();
    acknowledge("n3");
    n1.heartbeats(1);
    assertThat(inForce().members()).extracting(Member::incarnation).containsExactly(1L, 2L, 3L);
    assertThat(inForce().groupId()).isPositive();
  }

  /** The directory of n3 is gone, and a new one answers in its name. */
  private void wipedAnswers(int rounds) {
    for (int i = 0; i < rounds; i++) {
      n1.heartbeats(1, "n2");
      n1.heartbeatReplyFrom("n3", WIPED, TIMEOUT);
    }
  }

  @Test
  void aNewDirectoryInheritsNeitherTheVoteNorTheAcknowledgementsOfTheLostOne() {
    lead();
    wipedAnswers(99);
    assertThat(inForce()).isEqualTo(voters(1, 2, 3));

    wipedAnswers(1);
    assertThat(n1.core.configuration()).hasToString("[n1, n2] learners [n3]");
    assertThat(inForce().member("n3").incarnation()).isEqualTo(99);
    assertThat(n1.core.followers()).extracting(Progress::matchIndex).containsExactly(2L, 0L);

    acknowledge("n2", "n3");
    wipedAnswers(2);
    assertThat(n1.core.configuration()).hasToString("[n1, n2] learners [n3]");
    assertThat(ask(add("n3")).verdict()).as("it is a voter to be").isEqualTo(Verdict.BUSY);

    n1.acknowledgeFrom("n3", WIPED);
    wipedAnswers(1);
    acknowledge("n2");
    assertThat(n1.core.configuration()).hasToString("[n1, n2, n3]+[n1, n2]");
    assertThat(ask(add("n4")).verdict()).isEqualTo(Verdict.NOT_YET);
  }

  @Test
  void aDirectoryThatHasStoppedAnsweringReplacesNoOther() {
    lead();
    wipedAnswers(90);

    n1.heartbeats(20, "n2");

    assertThat(inForce()).isEqualTo(voters(1, 2, 3));
  }

  @Test
  void aNewDirectoryAtAnUnboundVoterSlotStartsWithoutAcknowledgements() {
    n1.start(1, 1, Map.of()).leading("n2", "n3");

    wipedAnswers(101);

    assertThat(n1.core.followers()).extracting(Progress::matchIndex).containsExactly(2L, 0L);
    assertThat(n1.core.followers()).extracting(Progress::incarnation).containsExactly(2L, 99L);
  }

  @Test
  void aVoterSlotThatNamesNoDirectoryIsFollowedAgainWithoutAnEntry() {
    n1.startWith(voters(1, 2, 0)).leading("n2").heartbeats(1, "n2", "n3");

    wipedAnswers(101);

    assertThat(inForce()).isEqualTo(voters(1, 2, 0));
    assertThat(n1.core.followers()).extracting(Progress::incarnation).containsExactly(2L, 99L);
  }

  @ParameterizedTest(name = "voters {0}, learners {1}, removed {2}, complete {3}: {4}")
  @CsvSource({
    "n1, n3, '', false, true",
    "n3, '', '', false, false",
    "'', n1, '', false, false",
    "n4, '', '', false, false",
    "n3, n3, '', false, true",
    "'', '', n2, false, false",
    "n2, '', n2, false, true",
    "'', '', n4, false, true",
    "n1 n2, n3, '', true, true",
    "n1 n2, '', '', true, false"
  })
  void aRequestIsFulfilledOnlyByTheSeatsThatItAsksFor(
      String voterIds, String learnerIds, String removed, boolean complete, boolean fulfilled) {
    MembershipEntry three = voters(1, 2, 3);
    MembershipEntry entry = withLearner("n3", three);
    List<MembershipRequest.Member> wanted = new ArrayList<>();
    ids(voterIds).forEach(id -> wanted.add(new MembershipRequest.Member(id, "host", 1, 1, true)));
    ids(learnerIds)
        .forEach(id -> wanted.add(new MembershipRequest.Member(id, "host", 1, 1, false)));

    MembershipRequest request =
        new MembershipRequest(REQUEST, -1, 0, complete, wanted, Set.copyOf(ids(removed)));

    assertThat(request.isFulfilledBy(entry)).isEqualTo(fulfilled);
  }

  private static List<String> ids(String text) {
    return text.isEmpty() ? List.of() : List.of(text.split(" "));
  }

  private static MembershipRequest move(long id, String member, String host) {
    List<MembershipRequest.Move> moved = List.of(new MembershipRequest.Move(member, host, 7));
    return new MembershipRequest(id, -1, 0, false, List.of(), Set.of(), moved);
  }

  @Test
  void aMoveIsOneEntryThatChangesOnlyTheAddress() {
    lead();
    MembershipEntry before = inForce();
    long index = lastIndex() + 1;

    assertThat(ask(move(REQUEST, "n3", "new")).verdict()).isEqualTo(Verdict.BEGUN);
    assertThat(ask(move(REQUEST, "n3", "new")).verdict()).isEqualTo(Verdict.NOT_YET);
    run(3, "n2");

    assertThat(inForce().members())
        .isEqualTo(before.with(before.member("n3").at("new", 7)).members());
    assertThat(inForce().isChanging()).isFalse();
    assertThat(ask(move(REQUEST, "n3", "new")).verdict()).isEqualTo(Verdict.DONE);
    assertThat(ask(move(REQUEST + 1, "n3", "new")).verdict()).isEqualTo(Verdict.DONE);
    assertThat(ask(move(REQUEST, "n3", "other")).why()).contains("was used for another change");
    assertThat(lastIndex()).isEqualTo(index);
  }

  @Test
  void anAddressThatWasReportedBeforeDoesNotReplaceAStatedOne() {
    lead();
    n1.core.leadership().found("n3", "old", 3);
    n1.core.leadership().foundDirectory("n3", inForce().member("n3").incarnation(), "old", 3);
    ask(move(REQUEST, "n3", "new"));
    n1.core.leadership().found("n2", "elsewhere", 2);
    run(3, "n2");

    assertThat(inForce().members())
        .extracting(Member::host)
        .containsExactly("host", "elsewhere", "new");
  }
}
