package io.vertxraft.coordination.impl.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.coordination.impl.codec.Condition;
import io.vertxraft.coordination.impl.codec.LockKind;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Protocol;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Reply;
import io.vertxraft.coordination.impl.codec.Views;
import io.vertxraft.spi.ClientReply;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Locks under faults, in virtual time. The session timeout is 10 s. */
class LocksTest {
  private final SimGroup group = new SimGroup();
  private final SimGroup.Node a = group.join("a");
  private final SimGroup.Node b = group.join("b");
  private final Grant held = group.await(a.lock("l", 0));

  /** Queues b behind a, and checks from then on that they never both trust the lock. */
  private Future<Grant> waiter() {
    Future<Grant> next = b.lock("l", LockRequest.FOREVER);
    group.always("one holder", () -> !(next.succeeded() && held.isValid()));
    group.until(() -> !b.commands.isEmpty());
    group.run(100);
    return next;
  }

  private List<Views.Holder> holders() {
    return group.read(new Query.Holders(null, null));
  }

  @Test
  void anUncontendedLockIsOneCommandAndNeedsNoFeed() {
    b.feedLost = true;
    b.commands.clear();

    List<Future<Grant>> grants =
        b.on(
            client ->
                List.of("x", "y", "z").stream()
                    .map(name -> client.lock(LockKind.LOCK, name, 5_000, 0).result())
                    .toList());

    group.await(Future.all(grants));
    assertThat(b.commands).hasSize(1);
  }

  @Test
  void aDeadHoldersLockPassesOnWithinTheSessionTimeout() {
    Future<Grant> next = waiter();

    a.machine.crash();

    assertThat(group.until(next::isComplete)).isBetween(8_000L, 10_500L);
    assertThat(next.result().token()).isGreaterThan(held.token());
  }

  @Test
  void aPausedHolderFindsItsLockInvalidAndRejoins() {
    Future<Grant> next = waiter();
    Future<Void> lost = a.on(client -> held.lost());

    a.pause(30_000);

    assertThat(group.until(next::isComplete)).isLessThan(10_500);
    group.until(lost::isComplete);
    assertThat(group.until(a.submit(new Op.Add("c", 1))::succeeded)).isLessThan(1_000);
    assertThat(held.hasEnded()).isTrue();
    group.await(a.on(client -> held.release()));
    assertThat(holders()).extracting(Views.Holder::nodeId).containsExactly("b");
  }

  @Test
  void aPartitionedHolderIsNotifiedBeforeTheLockIsGrantedAgain() {
    Future<Grant> next = waiter();
    Future<Void> lost = a.on(client -> held.lost());

    a.requestsLost = true;

    group.until(next::isComplete);
    assertThat(lost.isComplete()).isTrue();
  }

  @Test
  void aChangeOfLeaderGoesUnnoticed() {
    Future<Grant> next = waiter();
    group.always("valid", held::isValid);

    group.crash(group.leader().nodeId());
    group.run(30_000);

    assertThat(next.isComplete()).isFalse();
  }

  @Test
  void withoutAQuorumTheLockIsSuspendedAndThenValidAgain() {
    Future<Grant> next = waiter();
    Future<Void> lost = a.on(client -> held.lost());

    group.crash("n1");
    group.crash("n2");
    group.run(60_000);
    assertThat(held.isValid()).isFalse();
    assertThat(lost.isComplete()).isTrue();
    group.start("n1");

    group.until(held::isValid);
    assertThat(a.on(client -> held.lost()).isComplete()).isFalse();
    group.run(20_000);
    assertThat(next.isComplete()).isFalse();
  }

  @Test
  void pausedVotersEndNoSession() {
    group.pauseVoters(30_000);
    group.run(45_000);

    assertThat(held.isValid()).isTrue();
  }

  @Test
  void aGrantThatPrecedesTheCancellationReachesTheCaller() {
    b.feedLost = true;
    Future<Grant> next = b.lock("l", 2_000);
    group.run(100);

    group.await(a.on(client -> held.release()));

    assertThat(group.await(next).isValid()).isTrue();
  }

  @Test
  void aCallerThatTimedOutNeverKeepsTheLock() {
    Future<Grant> next = b.lock("l", 1_000);
    group.run(100);
    b.requestsLost = true;
    b.repliesLost = true;
    group.await(a.on(client -> held.release()));

    assertThat(group.until(next::isComplete)).isLessThanOrEqualTo(2_000);
    assertThat(group.failure(next, Reason.LOCK_TIMEOUT)).contains("has not answered");
    assertThat(holders()).hasSize(1);
    long session = b.client.sessionId();
    b.requestsLost = false;
    b.repliesLost = false;
    group.run(4_000);

    assertThat(holders()).isEmpty();
    assertThat(b.client.sessionId()).isEqualTo(session);
  }

  @Test
  void aSingleAttemptWaitsForTheConnection() {
    group.pauseVoters(3_000);

    assertThat(group.await(group.launch("c").lock("free", 0)).isValid()).isTrue();
  }

  @Test
  void silenceIsNotReportedAsATakenLock() {
    b.requestsLost = true;

    group.failure(b.lock("free", 0), Reason.UNAVAILABLE);
    group.failure(b.lock("free", 500), Reason.UNAVAILABLE);
  }

  @Test
  void aWaiterThatLosesItsSessionQueuesAgain() {
    Future<Grant> next = waiter();
    long session = b.client.sessionId();

    b.pause(20_000);
    group.run(22_000);
    a.on(client -> held.release());

    assertThat(group.await(next).isValid()).isTrue();
    assertThat(b.client.sessionId()).isGreaterThan(session);
  }

  @Test
  void aGrantThatArrivesAfterItsSessionHasEndedIsNotDelivered() {
    Future<Grant> next = waiter();
    SimGroup.Node c = group.join("c");
    Future<Grant> third = c.lock("l", LockRequest.FOREVER);
    group.run(100);

    b.pause(20_000);
    a.on(client -> held.release());
    group.run(25_000);

    assertThat(third.result().isValid()).isTrue();
    assertThat(next.isComplete()).isFalse();
  }

  @Test
  void aGrantInAGapOfTheFeedIsFound() {
    Future<Grant> next = waiter();
    b.feedLost = true;
    group.await(a.on(client -> held.release()));
    Bytes large = Bytes.of("x".repeat(Protocol.VALUE_BYTES_MAX));
    for (int i = 0; i < 9; i++) {
      group.await(a.submit(new Op.Put("m", Bytes.EMPTY, large, 0, Condition.ALWAYS, false)));
    }
    assertThat(next.isComplete()).isFalse();

    b.feedLost = false;

    assertThat(group.await(next).isValid()).isTrue();
  }

  @Test
  void anOperatorsReleaseWaitsForTheHolder() {
    Future<Grant> next = waiter();
    a.feedLost = true;
    assertThat(group.await(group.admin().release("default", LockKind.LOCK, "l", true)).holder())
        .extracting(Views.Holder::nodeName, Views.Holder::waiting)
        .containsExactly("a", 1L);
    assertThat(holders().get(0).revoking()).isFalse();

    assertThat(group.await(group.admin().release("default", LockKind.LOCK, "l", false)).status())
        .isEqualTo(Reply.Status.REVOKING);
    group.run(20_000);
    assertThat(next.isComplete()).isFalse();
    a.feedLost = false;

    group.await(next);
    assertThat(held.hasEnded()).isTrue();
  }

  @Test
  void aBrokenStreamEndsTheSessionBeforeItsLocksPassOn() {
    Future<Grant> next = waiter();
    a.nextReply =
        new ClientReply(
            ClientReply.Outcome.REJECTED, "TOO_LARGE", "too large", null, 0, 0, Buffer.buffer());

    group.failure(a.submit(new Op.Add("c", 1)), Reason.OUTCOME_UNKNOWN);

    assertThat(group.until(next::isComplete)).isBetween(3_000L, 4_000L);
    assertThat(group.await(a.submit(new Op.Add("c", 1))).value()).isEqualTo(1);
  }

  @Test
  void readOnlyModeDelaysWritesAndCostsNoLock() {
    group.run(2_000);
    group.await(group.leader().setReadOnly(true));
    group.always("valid", held::isValid);

    assertThat(group.failure(a.submit(new Op.Add("c", 1)), Reason.OUTCOME_UNKNOWN))
        .contains("no answer within 30000 ms");
    group.await(group.leader().setReadOnly(false));

    group.await(a.submit(new Op.Add("c", 1)));
  }

  @Test
  void aNewGroupAtTheSameAddressesMeansANewSession() {
    group.recreate();

    group.until(held::hasEnded);

    assertThat(group.await(b.lock("l", 60_000)).isValid()).isTrue();
    assertThat(held.isValid()).isFalse();
  }
}
