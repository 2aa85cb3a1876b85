package io.vertxraft.consensus;

import static io.vertxraft.consensus.DrivenCore.originOf;
import static io.vertxraft.consensus.DrivenCore.voters;
import static io.vertxraft.consensus.DrivenCore.withLearner;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.HeartbeatReply;
import io.vertxraft.protocol.TimeoutNow;
import io.vertxraft.protocol.VoteRequest;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The campaigns that skip the pre-vote and override promises, and who may start them. */
class LeadershipTransferTest {
  private final DrivenCore n1 = new DrivenCore();

  private String transferTo(String target) {
    String refusal = n1.core.leadership().transfer(target, n1.now);
    n1.endTurn();
    return refusal;
  }

  private boolean takesOverFrom(String sender) {
    n1.receive("n2", new Heartbeat(1, 0, 0, 0, 0));
    n1.receive(sender, new TimeoutNow(1));
    return n1.core.roleKind() == RoleKind.CANDIDATE;
  }

  @Test
  void theTargetIsAskedOnceWhenItHasTheWholeLogAndThatIsCommitted() {
    n1.startWith(voters(1, 2, 3, 4, 5)).leading("n2", "n3").heartbeats(1, "n2");
    n1.propose();
    assertThat(transferTo("n2")).isNull();
    assertThat(n1.core.leadership().holdsProposals()).isFalse();

    n1.acknowledgeFrom("n2", originOf("n2"));
    assertThat(n1.core.leadership().holdsProposals()).isTrue();
    assertThat(n1.lastSent("n2", TimeoutNow.class)).isNull();

    n1.acknowledgeFrom("n3", originOf("n3"));
    n1.endTurn();
    assertThat(n1.sent).filteredOn(sent -> sent.message() instanceof TimeoutNow).hasSize(1);
  }

  private void replays(String follower) {
    long round = n1.lastSent(follower, Heartbeat.class).sentAtNanos();
    int features = HeartbeatReply.RECOVERING;
    n1.receive(follower, new HeartbeatReply(n1.core.term(), round, n1.now, 0, features, 0, 0));
  }

  @ParameterizedTest
  @CsvSource({"n2, , n3", "n3, , n2", "n2 n3, , n2", "n2, n2, n2"})
  void aReplayingMemberIsChosenLastButMayBeNamed(String replaying, String named, String target) {
    n1.startWith(voters(1, 2, 3)).leading("n2", "n3").heartbeats(1, "n2", "n3");
    List.of(replaying.split(" ")).forEach(this::replays);

    assertThat(transferTo(named)).isNull();

    assertThat(n1.core.leadership().transferTarget()).isEqualTo(target);
  }

  @Test
  void aLearnerAndACorruptMemberAreNoTargets() {
    n1.startWith(withLearner("n3", voters(1, 2, 3))).leading("n2").heartbeats(1, "n2", "n3");
    long round = n1.lastSent("n2", Heartbeat.class).sentAtNanos();
    n1.receive("n2", new HeartbeatReply(2, round, n1.now, 1));

    assertThat(transferTo("n3")).contains("does not vote");
    assertThat(transferTo("n2")).contains("has a corrupt log");
    assertThat(transferTo(null)).contains("no other member");
  }

  @Test
  void aTransferEndsWhenItsTargetIsDroppedFromTheConfiguration() {
    n1.startWith(voters(1, 2, 3)).leading("n2", "n3").heartbeats(1, "n2", "n3");
    MembershipRequest removal = new MembershipRequest(5, -1, 0, false, List.of(), Set.of("n3"));
    n1.core.leadership().changeMembers(removal, false, n1.now);
    assertThat(transferTo("n3")).isNull();

    for (int i = 0; i < 30; i++) {
      n1.acknowledgeFrom("n2", originOf("n2"));
      n1.heartbeats(1, "n2");
    }

    assertThat(n1.core.configuration()).hasToString("[n1, n2]");
    assertThat(n1.core.leadership().transferTarget()).isNull();
  }

  @Test
  void onlyTheLeaderCanAskForACampaign() {
    n1.startWith(voters(1, 2, 3));

    assertThat(takesOverFrom("n3")).isFalse();
    assertThat(takesOverFrom("n2")).isTrue();
    assertThat(n1.lastSent("n3", VoteRequest.class).transfer()).isTrue();
  }

  @Test
  void aLearnerDoesNotTakeOver() {
    n1.startWith(withLearner("n1", voters(1, 2, 3)));

    assertThat(takesOverFrom("n2")).isFalse();
  }

  @Test
  void aCorruptMemberDoesNotTakeOver() {
    n1.damaged = true;
    n1.startWith(voters(1, 2, 3));

    assertThat(takesOverFrom("n2")).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"n2, FOLLOWER", "n3, CANDIDATE"})
  void aLeaderCampaignsAtOnceOnlyIfTheTermOfALearnerDeposedIt(String sender, RoleKind role) {
    n1.startWith(withLearner("n3", voters(1, 2, 3))).leading("n2");

    n1.receive(sender, new HeartbeatReply(5, 0, 0, 0));
    n1.pass(0);

    assertThat(n1.core.roleKind()).isEqualTo(role);
  }

  private void decide() {
    n1.core.leadership().beginTermWith(EntryCodec.allocate(1, EntryType.COMMAND), n1.now);
    n1.endTurn();
  }

  private EntryType lastEntryType() {
    return n1.core.log().entryIfCached(n1.core.log().lastIndex()).type();
  }

  @Test
  void aLeaderOpensANewTermWithItsDecision() {
    n1.startWith(voters(1, 2, 3)).leading("n2");

    decide();
    n1.pass(0);
    n1.voteFrom("n2", originOf("n2"));

    assertThat(n1.core.log().lastTerm()).isEqualTo(3);
    assertThat(lastEntryType()).isEqualTo(EntryType.COMMAND);
  }

  @Test
  void aFollowerOpensNoTerm() {
    n1.startWith(voters(1, 2, 3));

    decide();
    n1.pass(0);

    assertThat(n1.core.term()).isEqualTo(1);
  }

  @ParameterizedTest(name = "the other leader has term {0}")
  @ValueSource(longs = {3, 4})
  void aDecisionIsForgottenWhenAnotherMemberLeadsFirst(long term) {
    n1.startWith(voters(1, 2, 3)).leading("n2");
    decide();
    n1.pass(0);

    n1.receive("n3", new Heartbeat(term, 0, 0, 0, 0));
    n1.electedBy("n2");

    assertThat(lastEntryType()).isEqualTo(EntryType.NO_OP);
  }
}
