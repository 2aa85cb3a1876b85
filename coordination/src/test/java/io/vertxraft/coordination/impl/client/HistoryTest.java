package io.vertxraft.coordination.impl.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.coordination.impl.codec.Condition;
import io.vertxraft.coordination.impl.codec.LockKind;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Protocol;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Voters that lose their data or change their format, in virtual time. */
@Tag("integration")
class HistoryTest {
  private final SimGroup group = new SimGroup();

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Long.getLong("history.seeds", 25));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void nodesNoticeALossAndOnlyALoss(long seed) {
    new LostHistoryWorkload(seed).run();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aNodeAcceptsNoLowerTokenWhateverItsClockSays(int formatVersion) {
    group.formatVersion = formatVersion;
    SimGroup.Node a = group.join("a");
    group.run(200);
    Runnable rollBack = group.snapshotVolumes();
    group.await(group.admin().bumpRevision(1L << 50));
    for (Runnable loss : List.of(rollBack, group::recreate)) {
      Grant held = group.await(a.lock("l", 0));
      a.clockOffsetMs = -SimGroup.EPOCH_MS;
      loss.run();
      group.until(held::hasEnded);
      Grant next = group.await(a.lock("l", 60_000));
      assertThat(next.token()).isGreaterThan(held.token());
      group.await(a.on(client -> next.release()));
    }
  }

  @Test
  void newOperationsWaitForTheFinalizedUpgrade() {
    group.formatVersion = 0;
    SimGroup.Node a = group.join("a");
    Grant held = group.await(a.lock("l", 0));
    Op guarded =
        new Op.Bound(
            false,
            "l",
            LockKind.LOCK,
            held.token(),
            new Op.Put("m", Bytes.EMPTY, Bytes.EMPTY, 0, Condition.ALWAYS, false));
    group.restart(() -> group.formatVersion = 1);

    assertThat(group.failure(a.submit(guarded), Reason.INVALID)).contains("finalize-upgrade");
    group.failure(group.admin().setQuota("default", null, 1), Reason.INVALID);
    assertThat(a.commands)
        .flatMap(sent -> Protocol.decode(sent.body()))
        .allMatch(op -> op.formatVersion() == 0);
    group.run(2_000);
    group.await(group.leader().finalizeUpgrade());

    assertThat(group.await(a.submit(guarded)).isOk()).isTrue();
    assertThat(held.isValid()).isTrue();
  }

  /** The rolled-back group gives the next node the same session id, term and first revision. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void twoNodesNeverShareASession(boolean isGreeted) {
    group.await(group.join("first").on(CoordinationClient::close));
    group.run(200);
    Runnable rollBack = group.snapshotVolumes();
    rollBack.run();
    group.run(3_000);
    SimGroup.Node a = group.launch("a");
    group.until(() -> isGreeted ? a.client.sessionId() != 0 : !a.commands.isEmpty());
    a.requestsLost = true;
    a.repliesLost = true;

    rollBack.run();
    group.run(3_000);
    SimGroup.Node b = group.join("b");
    assertThat(b.commands.get(0).sessionId()).isEqualTo(a.commands.get(0).sessionId());
    Grant held = isGreeted ? group.await(b.lock("l", 0)) : null;
    long session = b.client.sessionId();
    a.requestsLost = false;
    a.repliesLost = false;
    group.run(15_000);

    assertThat(b.client.sessionId()).isEqualTo(session);
    assertThat(a.client.sessionId()).isNotIn(0L, session);
    assertThat(held == null || held.isValid()).isTrue();
  }

  @Test
  void aNodeThatNoticesARollbackWaitsUntilTheForgottenGrantsHaveEnded() {
    SimGroup.Node a = group.join("a");
    SimGroup.Node b = group.join("b");
    group.run(200);
    Runnable rollBack = group.snapshotVolumes();
    Grant held = group.await(a.lock("l", 0));
    Future<Grant> next = b.lock("l", 60_000);
    group.run(1_000);
    a.requestsLost = true;
    group.always("one holder", () -> !(held.isValid() && next.succeeded()));

    rollBack.run();

    assertThat(group.await(next).token()).isGreaterThan(held.token());
  }

  @Test
  void aNodeThatMeetsAnotherGroupNamesBothCauses() {
    SimGroup.Node a = group.join("a");

    group.recreate();
    group.until(a.client::isSuspended);

    assertThat(a.client.problem()).contains("data was deleted", "members lists the wrong voters");
  }
}
