package io.vertxraft.consensus;

import static io.vertxraft.consensus.DrivenCore.GROUP;
import static io.vertxraft.consensus.DrivenCore.HEARTBEAT;
import static io.vertxraft.consensus.DrivenCore.TIMEOUT;
import static io.vertxraft.consensus.DrivenCore.originOf;
import static io.vertxraft.consensus.DrivenCore.voters;
import static io.vertxraft.consensus.DrivenCore.withLearner;
import static io.vertxraft.protocol.MembershipEntry.Member.ABSENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.protocol.InstallSnapshot;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.Origin;
import io.vertxraft.protocol.PreVoteRequest;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Only an id and incarnation that is a voter counts, whether it is the local member or another. */
class VotersTest {
  private static final long NEW_DISK = 99;
  private static final Origin WIPED = new Origin(0, NEW_DISK);

  private final DrivenCore n1 = new DrivenCore();

  private void askedByShorterLog() {
    n1.pass(TIMEOUT);
    n1.receive("n2", new PreVoteRequest(2, 0, 0));
  }

  @Test
  void aHalfRefilledVoterDoesNotCampaignWhenAskedByAShorterLog() {
    n1.incarnation = NEW_DISK;
    n1.startWith(voters(1, 2, 3));
    askedByShorterLog();

    assertThat(n1.campaigns()).isFalse();
  }

  @Test
  void aHalfRefilledSoleInitialMemberDoesNotLead() {
    n1.incarnation = NEW_DISK;
    n1.startWith(voters(1));

    assertThat(n1.core.deadline()).as("it waits like any follower").isGreaterThan(n1.now);
    assertThat(n1.campaigns()).isFalse();
  }

  @Test
  void aLearnerCampaignsOnlyWhenAskedByAShorterLog() {
    n1.startWith(withLearner("n1", voters(1, 2, 3)));
    assertThat(n1.campaigns()).isFalse();

    askedByShorterLog();
    assertThat(n1.campaigns()).isTrue();
  }

  @Test
  void aLearnerThatCampaignsNeedsAQuorumWithoutItself() {
    n1.startWith(withLearner("n1", voters(1, 2, 3)));
    askedByShorterLog();
    n1.campaigns();

    n1.preVoteFrom("n2", originOf("n2"));
    assertThat(n1.core.roleKind()).isEqualTo(RoleKind.PRE_CANDIDATE);
    n1.preVoteFrom("n3", originOf("n3"));
    n1.voteFrom("n2", originOf("n2"));
    assertThat(n1.core.roleKind()).isEqualTo(RoleKind.CANDIDATE);
    n1.voteFrom("n3", originOf("n3"));
    assertThat(n1.core.isLeader()).isTrue();
  }

  @Test
  void aVoterThatAnUncommittedEntryReplacesCampaignsWithoutCountingItself() {
    n1.start(2, 1, Map.of(1L, voters(1, 2, 3), 2L, voters(NEW_DISK, 2, 3)));
    n1.electedBy("n2");
    assertThat(n1.core.roleKind()).isEqualTo(RoleKind.PRE_CANDIDATE);

    n1.electedBy("n2", "n3");
    n1.acknowledgeFrom("n2", originOf("n2"));
    assertThat(n1.core.commitIndex()).as("its own log does not count").isEqualTo(1);
    n1.acknowledgeFrom("n3", originOf("n3"));
    assertThat(n1.core.commitIndex()).isEqualTo(3);
  }

  @Test
  void aVoterThatACommittedEntryReplacesDoesNotCampaign() {
    n1.startWith(voters(1, 2, 3), voters(NEW_DISK, 2, 3));

    assertThat(n1.campaigns()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(longs = {3, ABSENT})
  void votesOfAnotherDirectoryDoNotCount(long bound) {
    n1.startWith(voters(1, 2, bound)).campaigns();

    n1.preVoteFrom("n3", WIPED);
    assertThat(n1.core.roleKind()).isEqualTo(RoleKind.PRE_CANDIDATE);
    n1.preVoteFrom("n2", originOf("n2"));
    n1.voteFrom("n3", WIPED);
    assertThat(n1.core.roleKind()).isEqualTo(RoleKind.CANDIDATE);
    n1.voteFrom("n2", originOf("n2"));
    assertThat(n1.core.isLeader()).isTrue();
  }

  @Test
  void aVoteStopsCountingWhenASnapshotBindsItsVoterSlotToAnotherDirectory() {
    n1.startWith(voters(1, 2, 3, 4, 5)).campaigns();
    n1.preVoteFrom("n2", originOf("n2"));
    n1.preVoteFrom("n3", originOf("n3"));
    n1.voteFrom("n2", originOf("n2"));

    n1.core.snapshots().installed(9, 1, 1, voters(1, NEW_DISK, 3, 4, 5), n1.now);
    n1.voteFrom("n3", originOf("n3"));

    assertThat(n1.core.roleKind()).isEqualTo(RoleKind.CANDIDATE);
  }

  @ParameterizedTest
  @ValueSource(longs = {3, ABSENT})
  void acknowledgementsOfAnotherDirectoryDoNotCommit(long bound) {
    n1.startWith(voters(1, 2, bound)).electedBy("n2");

    n1.acknowledgeFrom("n3", WIPED);
    assertThat(n1.core.commitIndex()).isEqualTo(1);
    n1.acknowledgeFrom("n2", originOf("n2"));
    assertThat(n1.core.commitIndex()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(longs = {3, ABSENT})
  void heartbeatRepliesOfAnotherDirectoryDoNotKeepALeaderInOffice(long bound) {
    n1.startWith(voters(1, 2, bound)).electedBy("n2");

    for (int i = 0; i < 12 && n1.core.isLeader(); i++) {
      n1.heartbeatReplyFrom("n3", WIPED, TIMEOUT);
      n1.pass(HEARTBEAT);
    }

    assertThat(n1.core.isLeader()).isFalse();
  }

  @Test
  void anAbsentInitialMemberIsBoundWhenItAnswersAndCountsFromThenOn() {
    n1.startWith(voters(1, 2, ABSENT)).electedBy("n2");
    n1.acknowledgeFrom("n2", originOf("n2"));
    n1.pass(HEARTBEAT);
    assertThat(n1.core.log().lastIndex()).isEqualTo(2);

    n1.heartbeatReplyFrom("n3", WIPED, TIMEOUT);
    n1.pass(HEARTBEAT);
    n1.acknowledgeFrom("n3", WIPED);

    assertThat(n1.core.log().memberships().inForce()).isEqualTo(voters(1, 2, NEW_DISK));
    assertThat(n1.core.commitIndex()).isEqualTo(3);
  }

  @Test
  void aDirectoryWhoseRepliesAreIgnoredIsOfferedNoSnapshot() {
    n1.startWith(voters(1, 2, 3)).electedBy("n2");
    n1.acknowledgeFrom("n2", originOf("n2"));
    n1.core.snapshots().available(2, 2);
    n1.pass(HEARTBEAT / 2);
    n1.heartbeatReplyFrom("n3", WIPED, TIMEOUT);

    n1.core.snapshots().compact(3);
    n1.pass(2 * HEARTBEAT);
    assertThat(n1.lastSent("n3", InstallSnapshot.class)).isNull();

    n1.heartbeatReplyFrom("n3", originOf("n3"), TIMEOUT);
    assertThat(n1.lastSent("n3", InstallSnapshot.class))
        .as("the old directory is back")
        .isNotNull();
  }

  @Test
  void anAbsentVoterSlotDoesNotMatchAStorageWithoutIncarnations() {
    assertThat(voters(1, 2, ABSENT).counts("n3", 0)).isFalse();
    assertThat(voters(1, 2, 3).counts("n3", 0)).isTrue();
    assertThat(voters(1, 2, 0).counts("n3", NEW_DISK)).isTrue();
  }

  static Stream<Map<Long, MembershipEntry>> logsOfEarlierVersions() {
    return Stream.of(Map.of(), Map.of(1L, voters(0, 2, 0)));
  }

  @ParameterizedTest
  @MethodSource("logsOfEarlierVersions")
  void aRefilledNodeTakesNoPartWhileItsLogEndsAtAnUnboundVoterSlot(Map<Long, MembershipEntry> log) {
    n1.facts = new DurableFacts(GROUP, 0, false);
    n1.start(5, 0, log);

    assertThat(n1.campaigns()).isFalse();
    assertThat(n1.votesFor("n2", originOf("n2"), 5)).isFalse();
  }

  @ParameterizedTest
  @MethodSource("logsOfEarlierVersions")
  void anOriginalMemberTakesPartFromAnUnboundVoterSlot(Map<Long, MembershipEntry> log) {
    n1.start(5, 0, log);

    assertThat(n1.campaigns()).isTrue();
    assertThat(n1.votesFor("n2", originOf("n2"), 5)).isTrue();
  }

  @Test
  void aLateMemberOfAGroupWithoutIdentityTakesPart() {
    n1.facts = new DurableFacts(BootstrapGuard.UNIDENTIFIED, 0, false);
    n1.start(5, 0, Map.of());

    assertThat(n1.campaigns()).isTrue();
  }

  @Test
  void aRefilledNodeTakesPartOnceItsLogBindsIt() {
    n1.facts = new DurableFacts(GROUP, 0, false);
    n1.startWith(voters(0, 2, 0), voters(1, 2, 0));

    assertThat(n1.campaigns()).isTrue();
    assertThat(n1.votesFor("n2", originOf("n2"), 5)).isTrue();
  }

  @Test
  void aLearnerThatIsNotBoundYetVotesForACandidateThatHasPromotedIt() {
    n1.facts = new DurableFacts(GROUP, 0, false);
    n1.startWith(withLearner("n1", voters(0, 2, 3))).pass(TIMEOUT);

    assertThat(n1.votesFor("n2", originOf("n2"), 5)).isTrue();
  }

  @Test
  void onlyMembersOfThisGroupMayForwardCommands() {
    n1.startWith(voters(1, 2, 3)).electedBy("n2");

    assertThat(n1.core.takesCommandsOf("n2", originOf("n2"))).isTrue();
    assertThat(n1.core.takesCommandsOf("n4", originOf("n4"))).isFalse();
    assertThat(n1.core.takesCommandsOf("n3", WIPED)).isFalse();
    n1.heartbeatReplyFrom("n3", WIPED, TIMEOUT);
    assertThat(n1.core.takesCommandsOf("n3", WIPED)).as("it is being refilled").isTrue();
    assertThat(n1.core.takesCommandsOf("n2", WIPED)).isFalse();
    assertThat(n1.core.takesCommandsOf("n3", new Origin(0, NEW_DISK + 1))).isFalse();
  }
}
