package io.vertxraft.consensus;

import static io.vertxraft.consensus.DrivenCore.GROUP;
import static io.vertxraft.consensus.DrivenCore.TIMEOUT;
import static io.vertxraft.consensus.DrivenCore.command;
import static io.vertxraft.consensus.DrivenCore.entry;
import static io.vertxraft.consensus.DrivenCore.originOf;
import static io.vertxraft.consensus.DrivenCore.voters;
import static io.vertxraft.protocol.MembershipEntry.Member.ABSENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.AppendEntriesReply;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.InstallSnapshot;
import io.vertxraft.protocol.IntroductionReply;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.MembershipEntry.Member;
import io.vertxraft.protocol.Origin;
import io.vertxraft.protocol.PreVoteRequest;
import io.vertxraft.protocol.RaftMessage;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When an empty node helps to create a group, and how the logs of two groups are kept apart. */
class BootstrapGuardTest {
  private static final long OTHER_GROUP = 88;
  private static final Origin EMPTY_N2 = new Origin(0, 2);
  private static final Origin EMPTY_N3 = new Origin(0, 3);

  private final DrivenCore n1 = new DrivenCore();

  private void introduction(String from, Origin origin, boolean founded) {
    IntroductionReply reply = new IntroductionReply(1, founded, 0, 0, 0, false);
    n1.core.handshake().answered(from, origin, reply, n1.now);
    n1.endTurn();
  }

  private void bootstrapWithSecond() {
    n1.campaigns();
    n1.preVoteFrom("n2", EMPTY_N2);
    n1.voteFrom("n2", EMPTY_N2);
  }

  private List<Long> boundIncarnations() {
    return n1.core.log().memberships().inForce().members().stream()
        .map(Member::incarnation)
        .toList();
  }

  private void assertNeverBootstraps() {
    n1.pass(100 * TIMEOUT);
    assertThat(n1.campaigns()).isFalse();
    assertThat(n1.votesFor("n2", EMPTY_N2, 0)).isFalse();
  }

  private void permit(long term, long first, long second) {
    Map<String, Long> directories = Map.of("n1", first, "n2", second, "n3", 3L);
    n1.core.bootstrap().permit(new BootstrapGuard.Permit(directories, term), n1.now);
    n1.endTurn();
  }

  @Test
  void aPermitForAnotherDirectoryIsIgnored() {
    n1.mayBootstrap = false;
    n1.startEmpty();

    permit(0, 7, 2);

    assertNeverBootstraps();
  }

  @Test
  void aNewPermitEndsTheCampaignAndLeavesTheTermsOfLostDirectoriesBehind() {
    n1.mayBootstrap = false;
    n1.startEmpty();
    permit(0, 1, 9);
    n1.campaigns();
    n1.preVoteFrom("n3", EMPTY_N3);

    permit(1, 1, 2);
    n1.voteFrom("n2", EMPTY_N2);
    assertThat(n1.core.isLeader()).isFalse();

    permit(5, 1, 8);
    assertThat(n1.core.term()).isEqualTo(5);
  }

  @Test
  void theFirstEntryBindsEveryDirectoryOfThePermit() {
    n1.startEmpty();
    bootstrapWithSecond();

    assertThat(boundIncarnations()).containsExactly(1L, 2L, 3L);
  }

  @Test
  void aNodeThatMayNotBootstrapStillVotesInAnExistingGroup() {
    n1.mayBootstrap = false;
    n1.startEmpty();

    assertNeverBootstraps();
    assertThat(n1.votesFor("n2", originOf("n2"), 5)).isTrue();
  }

  @Test
  void aSoleInitialMemberThatMayNotBootstrapDoesNotLead() {
    n1.mayBootstrap = false;
    n1.initialMembers = Set.of("n1");

    assertThat(n1.startEmpty().campaigns()).isFalse();
  }

  @Test
  void aNodeOutsideTheInitialMembersDoesNotCampaign() {
    n1.initialMembers = Set.of("n2", "n3");

    assertThat(n1.startEmpty().campaigns()).isFalse();
  }

  static Stream<RaftMessage> proofsOfAGroupWithoutIdentity() {
    return Stream.of(
        new AppendEntries(1, 5, 1, 1, List.of()),
        new Heartbeat(1, 1, 1, 0, 0, false),
        new InstallSnapshot(1, 5, 1, 5, MembershipEntry.UNKNOWN));
  }

  @ParameterizedTest
  @MethodSource("proofsOfAGroupWithoutIdentity")
  void aLeaderWithCommittedEntriesProvesThatTheGroupExists(RaftMessage proof) {
    n1.startEmpty().receive("n3", Origin.NONE, proof);

    assertThat(n1.discovered).containsExactly(BootstrapGuard.UNIDENTIFIED);
    assertNeverBootstraps();
  }

  @Test
  void aLeaderThatHasCommittedNothingProvesNothing() {
    n1.startEmpty().receive("n3", EMPTY_N3, new AppendEntries(1, 0, 0, 0, List.of()));
    n1.receive("n3", EMPTY_N3, new Heartbeat(1, 0, 0, 0, 0, false));

    assertThat(n1.discovered).isEmpty();
    assertThat(n1.campaigns()).isTrue();
  }

  @Test
  void anyMessageWithAnIdentityProvesThatTheGroupExists() {
    n1.startEmpty().receive("n9", originOf("n9"), new PreVoteRequest(2, 5, 1));

    assertThat(n1.discovered).containsExactly(GROUP);
    assertThat(n1.core.isFounded()).as("it tells other empty nodes").isTrue();
    assertNeverBootstraps();
  }

  @Test
  void aLateAnswerEndsABootstrapThatHasBegun() {
    n1.startEmpty().campaigns();
    n1.preVoteFrom("n2", EMPTY_N2);

    introduction("n3", EMPTY_N3, true);
    n1.voteFrom("n2", EMPTY_N2);

    assertThat(n1.core.isLeader()).isFalse();
    assertNeverBootstraps();
  }

  @Test
  void theFirstIdentityThatIsHeardIsRecordedOnce() {
    n1.startEmpty();
    introduction("n2", EMPTY_N2, true);
    introduction("n2", EMPTY_N2, true);
    introduction("n3", originOf("n3"), true);
    introduction("n2", new Origin(OTHER_GROUP, 2), true);

    assertThat(n1.discovered).containsExactly(BootstrapGuard.UNIDENTIFIED, GROUP);
  }

  @Test
  void aNodeWithEntriesRecordsNothing() {
    n1.startWith(voters(1, 2, 3)).receive("n2", n1.append(1));

    assertThat(n1.discovered).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"77, 0", "-1, 0", "0, 77"})
  void aRecordedGroupPreventsABootstrapAfterARestart(long existingGroup, long identity) {
    n1.facts = new DurableFacts(existingGroup, 0, false);
    n1.groupId = identity;
    n1.startEmpty();

    assertNeverBootstraps();
  }

  @Test
  void theLeaderOfABootstrapReportsAGroupOnlyOnceItHasCommitted() {
    n1.startEmpty();
    bootstrapWithSecond();
    n1.core.propose(List.of(EntryCodec.allocate(1, EntryType.COMMAND)));
    n1.endTurn();
    assertThat(n1.core.isFounded()).isFalse();

    n1.acknowledgeFrom("n2", EMPTY_N2);
    assertThat(n1.core.isFounded()).isTrue();
  }

  @Test
  void aFollowerReportsAGroupAsSoonAsItHoldsACommand() {
    n1.startEmpty().receive("n2", EMPTY_N2, n1.append(0, entry(1, 1, voters(1, 2, 3))));
    assertThat(n1.core.isFounded()).isFalse();

    n1.receive("n2", EMPTY_N2, n1.append(0, command(2, 1)));
    assertThat(n1.core.isFounded()).as("the leader may have acknowledged it").isTrue();
  }

  @Test
  void anUncommittedBootstrapDoesNotMixWithAnotherGroupOfTheSameTerm() {
    n1.start(1, 0, Map.of(1L, voters(1, 2, ABSENT)));

    n1.receive("n3", new Origin(OTHER_GROUP, 3), n1.append(2, command(2, 1)));

    assertThat(n1.core.log().lastIndex()).isEqualTo(1);
    assertThat(n1.core.leaderId()).isNull();
    assertThat(n1.core.isForeign("n3", originOf("n3"))).isFalse();
  }

  @Test
  void theLoserOfABootstrapFollowsTheGroupThatItsOwnVoterHasJoined() {
    n1.start(1, 0, Map.of(1L, voters(1, 2, ABSENT)));
    MembershipEntry winner = new MembershipEntry(OTHER_GROUP, voters(ABSENT, 2, 3).members());

    assertThat(n1.core.isForeign("n2", new Origin(OTHER_GROUP, 2))).isFalse();
    assertThat(n1.core.isForeign("n3", new Origin(OTHER_GROUP, 3))).isTrue();
    n1.core.bootstrap().heard("n2", new Origin(OTHER_GROUP, 2), true, n1.now);
    n1.receive(
        "n3",
        new Origin(OTHER_GROUP, 3),
        new AppendEntries(2, 0, 0, 1, List.of(entry(1, 2, winner))));

    assertThat(n1.core.groupId()).isEqualTo(OTHER_GROUP);
  }

  @Test
  void aRefillOfAForcedGroupContinuesFromTheFirstEntryOfItsFormerIdentity() {
    n1.facts = new DurableFacts(OTHER_GROUP, 0, false);
    n1.start(1, 0, Map.of(1L, voters(9, 2, 3)));

    assertThat(n1.core.isForeign("n4", new Origin(OTHER_GROUP, 4))).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"n3", "n9"})
  void theLeaderOfAnotherBootstrapDoesNotDisturbAMember(String stranger) {
    n1.startWith(voters(1, 2, 3)).receive("n2", n1.append(1));

    n1.receive(stranger, new Origin(0, 99), new Heartbeat(1, 0, 0, 0, 0, false));
    n1.receive(stranger, new Origin(0, 99), new Heartbeat(5, 0, 0, 0, 0, false));

    assertThat(n1.core.leaderId()).isEqualTo("n2");
    assertThat(n1.core.term()).isEqualTo(1);
  }

  @Test
  void aForeignLeaderOfAVersionWithoutIncarnationsDoesNotDisturbAMember() {
    n1.startWith(voters(1, 2, 3));

    n1.receive("n9", Origin.NONE, new Heartbeat(5, 0, 0, 0, 0, false));

    assertThat(n1.core.term()).isEqualTo(1);
  }

  @Test
  void aMemberThatDoesNotKnowTheIdentityYetMayLead() {
    n1.startWith(voters(1, 2, 3));

    n1.receive("n3", EMPTY_N3, new Heartbeat(2, 0, 0, 0, 0, false));

    assertThat(n1.core.leaderId()).isEqualTo("n3");
  }

  @Test
  void aFencedLeaderStepsDownAndTakesNoPart() {
    n1.startWith(voters(1, 2, 3)).electedBy("n2");

    n1.core.fence("claimed", n1.now);

    assertThat(n1.campaigns()).isFalse();
    assertThat(n1.votesFor("n2", originOf("n2"), 5)).isFalse();
    n1.receive("n2", n1.append(0, command(3, 2)));
    assertThat(n1.lastSent("n2", AppendEntriesReply.class)).isNull();
  }

  @Test
  void aFencedSoleVoterDoesNotLeadAfterARestart() {
    n1.facts = new DurableFacts(0, 0, true);

    assertThat(n1.startWith(voters(1)).campaigns()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 41})
  void theIdentityOfANewGroupIsRandomAndNeverZero(long random) {
    n1.random = random;
    n1.startEmpty();
    bootstrapWithSecond();
    assertThat(n1.core.groupId()).as("its first entry is not committed").isZero();

    n1.acknowledgeFrom("n2", EMPTY_N2);
    assertThat(n1.core.groupId()).isEqualTo(random + 1);
  }

  @ParameterizedTest(name = "storage says {0}: {1}")
  @CsvSource({"0, 88", "77, 88", "99, 99"})
  void aForcedGroupHasItsNewIdentityAtOnceUnlessStorageKnowsALaterOne(long stored, long identity) {
    MembershipEntry before = voters(1, 2, 3);
    n1.groupId = stored;

    n1.start(
        2,
        1,
        Map.of(1L, before, 2L, before.beginningAnew(GROUP, OTHER_GROUP, before.member("n1"))));

    assertThat(n1.core.groupId()).isEqualTo(identity);
  }
}
