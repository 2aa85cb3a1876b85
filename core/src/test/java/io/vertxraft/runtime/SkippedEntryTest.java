package io.vertxraft.runtime;

import static io.vertxraft.impl.text.Text.format;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.NodeState;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftStatus;
import io.vertxraft.runtime.apply.StuckEntry;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import org.junit.jupiter.api.Test;

/** Stories of a command that the state machine cannot apply, on any member, at any start. */
class SkippedEntryTest {
  private static final String POISON = "poison";

  private final MemberGroup group = new MemberGroup();

  private void fearPoison() {
    group.behaviour =
        id ->
            command -> {
              if (command.payload().toString().equals(POISON)) {
                throw new IllegalStateException("cannot digest it");
              }
              return command.payload();
            };
    group.nodes.keySet().forEach(group::restart);
    group.advance(5_000);
  }

  /** All members have applied "a" and stand before the poison. */
  private RaftStatus poisoned() {
    fearPoison();
    group.apply("n1", "a");
    group.advance(500);
    group.apply("n1", POISON);
    group.advance(5_000);
    for (String id : group.nodes.keySet()) {
      assertThat(group.status(id).getState()).as(id).isEqualTo(NodeState.FAILED);
    }
    return group.status("n1");
  }

  private Future<Void> skip(String at, long index, long term) {
    Future<Void> skipped = group.nodes.get(at).skipEntry(index, term);
    group.advance(5_000);
    return skipped;
  }

  private long poisonIndex() {
    return group.fixtures.get("n1").disk.stream()
        .filter(entry -> entry.payloadBytes() == POISON.length())
        .findFirst()
        .orElseThrow()
        .index();
  }

  private long poisonTerm() {
    return group.fixtures.get("n1").disk.get((int) poisonIndex() - 1).term();
  }

  @Test
  void theErrorNamesTheCommandThatHasStoppedTheStateMachine() {
    RaftStatus status = poisoned();

    assertThat(status.getFailure())
        .contains(
            format("at log index %d (term %d, 6 bytes)", poisonIndex(), poisonTerm()),
            "IllegalStateException",
            "skip");
    assertThat(status.getStuckIndex()).isEqualTo(poisonIndex());
    assertThat(status.getStuckTerm()).isEqualTo(poisonTerm());
    assertThat(status.getStuckBytes()).isEqualTo(POISON.length());
  }

  @Test
  void aGroupThatACommandHasStoppedSkipsItAndContinuesWithEqualStates() {
    poisoned();

    Future<Void> skipped = skip("n2", poisonIndex(), poisonTerm());
    assertThat(skipped.succeeded()).as("%s", skipped.cause()).isTrue();
    assertThat(group.status("n3").getFailure()).contains("restart this member");
    group.nodes.keySet().forEach(group::restart);
    group.advance(5_000);
    Future<Buffer> after = group.apply(group.leader(), "b");
    group.advance(500);

    assertThat(after.succeeded()).as("%s", after.cause()).isTrue();
    assertThat(group.states.values()).allSatisfy(s -> assertThat(s).containsExactly("a", "b"));
  }

  /** The first answer may have been lost; that the group works again changes nothing. */
  @Test
  void aRepeatedRequestReportsThatTheEntryIsSkipped() {
    poisoned();
    skip("n2", poisonIndex(), poisonTerm());
    group.nodes.keySet().forEach(group::restart);
    group.advance(5_000);

    Future<Void> again = skip("n2", poisonIndex(), poisonTerm());

    assertThat(again.succeeded()).as("%s", again.cause()).isTrue();
  }

  @Test
  void aMemberThatStartsHoldsTheEntryBackUntilItIsDecided() {
    poisoned();
    skip("n1", poisonIndex(), poisonTerm());
    group.nodes.keySet().forEach(id -> group.nodes.get(id).close());
    group.advance(3_000);

    group.start("n3");
    group.advance(3_000);

    assertThat(group.status("n3").getState()).isEqualTo(NodeState.RUNNING);
    assertThat(group.states.get("n3")).doesNotContain(POISON);
  }

  @Test
  void onlyTheEntryThatHasStoppedTheStateMachineIsSkipped() {
    poisoned();

    Future<Void> other = skip("n1", poisonIndex() - 1, poisonTerm());

    assertThat(((Rejected) other.cause()).reason()).isEqualTo(Rejected.Reason.SKIP_REFUSED);
    assertThat(other.cause()).hasMessageContaining("did not stop the leader");
  }

  @Test
  void aGroupThatWorksSkipsNothing() {
    group.apply("n1", "a");
    group.advance(500);

    Future<Void> refused = skip("n3", 2, 1);

    assertThat(((Rejected) refused.cause()).reason()).isEqualTo(Rejected.Reason.SKIP_REFUSED);
  }

  @Test
  void aLeaderWhoseStateMachineAloneHasFailedLetsAnotherLead() {
    group.behaviour =
        id ->
            command -> {
              if (id.equals("n1") && command.payload().toString().equals(POISON)) {
                throw new IllegalStateException("out of memory");
              }
              return command.payload();
            };
    group.nodes.keySet().forEach(group::restart);
    group.advance(5_000);
    if (!"n1".equals(group.leader())) {
      group.nodes.get(group.leader()).transferLeadership("n1");
      group.advance(1_000);
    }
    group.apply("n1", POISON);
    group.advance(3_000);

    assertThat(group.leader()).isNotNull().isNotEqualTo("n1");
    Future<Buffer> after = group.apply(group.leader(), "b");
    group.advance(500);
    assertThat(after.succeeded()).isTrue();
  }

  @Test
  void aMemberThatHasAppliedWhatTheOthersSkipDoesNotContinueWithItsOtherState() {
    group.behaviour =
        id ->
            command -> {
              if (!id.equals("n3") && command.payload().toString().equals(POISON)) {
                throw new IllegalStateException("cannot digest it");
              }
              return command.payload();
            };
    group.nodes.keySet().forEach(group::restart);
    group.advance(5_000);
    group.apply(group.leader(), POISON);
    group.advance(300);
    assertThat(group.states.get("n3")).containsExactly(POISON);
    group.cutOff = "n3";
    group.advance(5_000);

    Future<Void> skipped = skip("n1", poisonIndex(), poisonTerm());
    assertThat(skipped.succeeded()).as("%s", skipped.cause()).isTrue();
    group.cutOff = null;
    group.advance(5_000);

    assertThat(group.status("n3").getState()).isEqualTo(NodeState.FAILED);
    assertThat(group.status("n3").getFailure()).contains("has skipped entry " + poisonIndex());
    group.restart("n3");
    group.advance(3_000);
    assertThat(group.status("n3").getState()).isEqualTo(NodeState.RUNNING);
    assertThat(group.states.get("n3")).isEmpty();
  }

  /** All have a database with "a", and in their logs the poison and a command behind it. */
  private void poisonedWithDatabases() {
    group.keepStates();
    fearPoison();
    group.keepStates();
    group.nodes.keySet().forEach(group::restart);
    group.advance(5_000);
    String leader = group.leader();
    group.apply(leader, "a");
    group.advance(500);
    group.nodes.get(leader).apply(Buffer.buffer(POISON));
    group.nodes.get(leader).apply(Buffer.buffer("behind"));
    group.advance(5_000);
  }

  @Test
  void aDatabaseGoesPastASkippedCommandWhenTheDecisionIsOnItsOwnDisk() {
    poisonedWithDatabases();
    group.cutOff = "n3";
    skip("n1", poisonIndex(), poisonTerm());
    group.restart("n1");
    group.restart("n2");
    group.restart("n3");
    group.advance(5_000);

    group.fixtures.get("n3").diskSticksAtEntries = true;
    group.cutOff = null;
    group.advance(5_000);

    assertThat(group.states.get("n1")).containsExactly("a", "behind");
    assertThat(group.states.get("n3")).containsExactly("a");
  }

  @Test
  void aDatabaseBetweenASkippedCommandAndTheDecisionIsAccepted() {
    poisonedWithDatabases();
    Future<Void> skipped = skip("n1", poisonIndex(), poisonTerm());
    assertThat(skipped.succeeded()).as("%s", skipped.cause()).isTrue();

    for (int start = 0; start < 3; start++) {
      group.nodes.keySet().forEach(group::restart);
      group.advance(5_000);
    }

    for (String id : group.nodes.keySet()) {
      assertThat(group.status(id).getFailure()).as(id).isNull();
      assertThat(group.states.get(id)).as(id).containsExactly("a", "behind");
    }
  }

  @Test
  void aDatabaseThatHasWhatTheOthersSkipIsRefusedUntilItIsEmptied() {
    group.behaviour =
        id ->
            command -> {
              if (!id.equals("n3") && command.payload().toString().equals(POISON)) {
                throw new IllegalStateException("cannot digest it");
              }
              return command.payload();
            };
    group.keepStates();
    group.nodes.keySet().forEach(group::restart);
    group.advance(5_000);
    group.apply(group.leader(), POISON);
    group.advance(300);
    group.apply("n3", "behind");
    group.advance(300);
    group.cutOff = "n3";
    group.advance(5_000);
    skip("n1", poisonIndex(), poisonTerm());
    group.cutOff = null;

    for (int start = 0; start < 3; start++) {
      group.restart("n3");
      group.advance(5_000);
      assertThat(group.status("n3").getFailure())
          .contains("has skipped entry " + poisonIndex(), "empty that first");
    }
    group.emptyDatabase("n3");
    group.restart("n3");
    group.advance(5_000);

    assertThat(group.status("n3").getState()).isEqualTo(NodeState.RUNNING);
    assertThat(group.states.get("n3")).doesNotContain(POISON);
  }

  @Test
  void everyRetryOfASkippedSessionCommandIsRejectedAsSkipped() {
    fearPoison();
    ClientReply opened = serve(ClientRequest.openSession(3_600_000, 0));
    ClientRequest command =
        ClientRequest.commands(false, opened.body().getLong(0), 1, 1, 0, Buffer.buffer(POISON));
    serve(command);
    StuckEntry stuck = group.nodes.get("n1").stuckEntry();
    Future<Void> skipped = skip("n1", stuck.index(), stuck.term());
    assertThat(skipped.succeeded()).as("%s", skipped.cause()).isTrue();
    group.nodes.keySet().forEach(group::restart);
    group.advance(5_000);

    assertThat(serve(command).reason()).isEqualTo(Rejected.Reason.SKIPPED.name());
    assertThat(serve(command).outcome()).isEqualTo(ClientReply.Outcome.REJECTED);
    assertThat(group.status("n1").getState()).isEqualTo(NodeState.RUNNING);
  }

  private ClientReply serve(ClientRequest request) {
    Future<ClientReply> reply = group.nodes.get(group.leader()).serve(request);
    group.advance(2_000);
    return reply.result();
  }
}
