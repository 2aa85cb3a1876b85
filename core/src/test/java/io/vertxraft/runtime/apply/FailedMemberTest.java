package io.vertxraft.runtime.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.MembershipChange;
import io.vertxraft.MembershipReport;
import io.vertxraft.protocol.StatusReply;
import io.vertxraft.runtime.DirectoryGroup;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A membership change gives no vote to a failed member, and keeps a voter that can lead. */
class FailedMemberTest {
  private static final String FAILURE = "the database is not configured";

  private final DirectoryGroup group = new DirectoryGroup("n1", "n2", "n3").startAll();

  private Future<MembershipReport> replaceN3() {
    group.increment("n1");
    group.start("n4");
    return group
        .node("n1")
        .changeMembership(new MembershipChange().replace("n3", DirectoryGroup.member("n4")));
  }

  private Set<String> voters() {
    return group.node("n1").core().configuration().voters();
  }

  @Test
  void theFailureOfANewMemberAbortsTheChangeAndIsItsCause() {
    group.stateMachines = counter -> counter.failure = FAILURE;

    Throwable cause = group.failureOf(replaceN3());

    assertThat(cause)
        .hasMessageContaining("n4 does not serve")
        .hasMessageContaining("IllegalStateException");
    assertThat(voters()).containsExactly("n1", "n2", "n3");
  }

  @Test
  void theChangeIsAbortedAlsoIfTheCauseCannotBeFetched() {
    group.stateMachines = counter -> counter.failure = FAILURE;
    group.drops = packet -> packet.message() instanceof StatusReply;

    assertThat(group.failureOf(replaceN3()))
        .hasMessageContaining("n4 does not serve (its state machine has failed or diverged)");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aNewMemberGetsNoVoteBeforeItHasAppliedTheEarlierEntries(boolean fails) {
    Promise<Void> batch = Promise.promise();
    group.stateMachines = counter -> counter.delay = batch::future;
    Future<MembershipReport> change = replaceN3();
    group.advance(3_000);
    assertThat(voters()).containsExactly("n1", "n2", "n3");

    batch.handle(fails ? Future.failedFuture(FAILURE) : Future.succeededFuture());

    group.until(change::isComplete);
    assertThat(change.failed()).isEqualTo(fails);
    assertThat(voters()).containsExactly("n1", "n2", fails ? "n3" : "n4");
  }

  @Test
  void aChangeThatLeavesOnlyFailedVotersIsRefused() {
    group.counter("n2").failure = FAILURE;
    group.counter("n3").failure = FAILURE;
    group.increment("n1");
    group.advance(500);

    assertThat(
            group.failureOf(group.node("n1").changeMembership(new MembershipChange().remove("n1"))))
        .hasMessageContaining("none of the working future voters could lead");
    assertThat(voters()).containsExactly("n1", "n2", "n3");
  }
}
