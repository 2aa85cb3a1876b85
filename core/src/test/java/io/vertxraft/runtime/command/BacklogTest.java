package io.vertxraft.runtime.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.ApplyOptions;
import io.vertxraft.Command;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.runtime.NodeFixture;
import io.vertxraft.runtime.node.NodeRuntime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A leader that applies 1,000 commands a second refuses early what it cannot carry. */
class BacklogTest {
  private static final long MS = 1_000_000;

  private final NodeFixture fixture = new NodeFixture();
  private final List<Future<Buffer>> outcomes = new ArrayList<>();
  private NodeRuntime node;

  @BeforeEach
  void lead() {
    fixture.stateMachine =
        batch -> {
          Promise<List<Buffer>> replies = Promise.promise();
          fixture.scheduler.schedule(
              batch.size() * MS,
              () -> replies.complete(batch.stream().map(Command::payload).toList()));
          return replies.future();
        };
    node = fixture.lead(NodeFixture.options(1).setApplyEntriesMax(100));
  }

  @Test
  void ofTwiceTooManyNoneEndsInDoubtAndAsManyAsEverSucceed() {
    offer(2_000, 30);
    offer(0, 10);

    assertThat(outcomes.stream().filter(Future::succeeded).count()).isBetween(30_000L, 32_000L);
    assertThat(
            outcomes.stream()
                .filter(outcome -> !outcome.succeeded())
                .map(BacklogTest::reason)
                .distinct())
        .containsExactly(Rejected.Reason.OVERLOADED);
  }

  @Test
  void anImpatientCallerIsRejectedWithTheReasonAndHindersNoOther() {
    send(6_000);
    offer(0, 2);

    Future<Buffer> hasty = node.apply(Buffer.buffer("c"), new ApplyOptions().setTimeoutMs(2_000));
    assertThat(hasty.cause())
        .hasMessageContaining("wait 4000 ms behind 4,000 pending writes")
        .hasMessageContaining("timeout of 2000 ms");
    assertThat(((Rejected) hasty.cause()).backlogMs()).isEqualTo(4_000);
    offer(1_000, 5);
    offer(0, 10);
    assertThat(outcomes).allMatch(Future::succeeded);
  }

  @Test
  void aLongerTimeoutIsAdmittedBehindALongerBacklog() {
    ApplyOptions patient = new ApplyOptions().setTimeoutMs(60_000);
    for (int i = 0; i < 9_900; i++) {
      outcomes.add(node.apply(Buffer.buffer("c"), patient));
    }
    offer(0, 1);
    fixture.scheduler.advance(100 * MS);

    assertThat(reason(fixture.apply(node, "usual"))).isEqualTo(Rejected.Reason.OVERLOADED);
    outcomes.add(node.apply(Buffer.buffer("c"), patient));
    offer(0, 15);
    assertThat(outcomes).allMatch(Future::succeeded);
  }

  @Test
  void whenTheBacklogIsGoneABurstIsTakenWhole() {
    offer(2_000, 10);
    offer(0, 10);
    outcomes.clear();

    send(9_000);
    offer(0, 10);

    assertThat(outcomes).allMatch(Future::succeeded);
  }

  @Test
  void aPauseCausesNoRejections() {
    send(1_000);
    fixture.scheduler.advance(4_000 * MS);

    offer(500, 5);
    offer(0, 5);

    assertThat(outcomes).allMatch(Future::succeeded);
  }

  private static Rejected.Reason reason(Future<Buffer> outcome) {
    return outcome.cause() instanceof Rejected rejected ? rejected.reason() : null;
  }

  private void offer(int perSecond, int seconds) {
    for (int tenth = 0; tenth < 10 * seconds; tenth++) {
      send(perSecond / 10);
      fixture.scheduler.advance(100 * MS);
    }
  }

  private void send(int commands) {
    for (int i = 0; i < commands; i++) {
      outcomes.add(node.apply(Buffer.buffer("c")));
    }
    fixture.scheduler.run();
  }
}
