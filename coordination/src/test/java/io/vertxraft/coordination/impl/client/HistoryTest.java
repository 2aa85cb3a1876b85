package io.vertxraft.coordination.impl.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.coordination.impl.codec.Condition;
import io.vertxraft.coordination.impl.codec.LockKind;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Protocol;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Voters that lose their data or change their format, in virtual time. */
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
}
