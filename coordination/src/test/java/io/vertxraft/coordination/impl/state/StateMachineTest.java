package io.vertxraft.coordination.impl.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.coordination.impl.codec.Condition;
import io.vertxraft.coordination.impl.codec.Limits;
import io.vertxraft.coordination.impl.codec.LockKind;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Protocol;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Registration;
import io.vertxraft.coordination.impl.codec.Reply;
import io.vertxraft.coordination.impl.codec.Reply.Status;
import io.vertxraft.coordination.impl.codec.Views;
import io.vertxraft.protocol.IndexGap;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The rules and limits of the state. Sessions 1 to 3 have sent their hello. */
class StateMachineTest {
  private final Replica replica = new Replica().hello(1, 2, 3);

  private static Op lock(long request, long lockDelayMs) {
    return new Op.Lock(LockKind.LOCK, "invoice-42", request, true, lockDelayMs);
  }

  private static Op put(String key, int bytes) {
    return new Op.Put("m", Bytes.of(key), Bytes.of("x".repeat(bytes)), 0, Condition.ALWAYS, false);
  }

  private Views.Holder holder() {
    return replica.page(new Query.Holders("c", "invoice-42"), null).first();
  }

  private String refusal(long session, Op op, Reason reason) {
    long checksum = replica.machine.stateChecksum().result();
    CoordinationException refusal = replica.apply(session, op).refusal();
    assertThat(refusal.reason()).isEqualTo(reason);
    assertThat(replica.machine.stateChecksum().result()).isEqualTo(checksum);
    return refusal.getMessage();
  }

  @Test
  void onlyTheHoldingRequestReleasesAndWaitersAreServedInOrder() {
    long first = replica.apply(1, lock(7, 0)).value();
    assertThat(replica.apply(3, lock(7, 0)).status()).isEqualTo(Status.QUEUED);
    replica.apply(2, lock(7, 0));
    refusal(1, lock(7, 0), Reason.INVALID);

    assertThat(replica.apply(1, new Op.Unlock(8)).status()).isEqualTo(Status.UNMET);
    assertThat(replica.apply(1, new Op.Unlock(7)).status()).isEqualTo(Status.OK);
    assertThat(replica.apply(1, new Op.Unlock(7)).status()).isEqualTo(Status.UNMET);

    assertThat(holder().nodeId()).isEqualTo("node3");
    assertThat(holder().token()).isGreaterThan(first);
    assertThat(replica.apply(3, new Op.Cancel(7)))
        .isEqualTo(Reply.of(Status.GRANTED, holder().token()));
    assertThat(replica.apply(2, new Op.Cancel(7)).status()).isEqualTo(Status.OK);
    assertThat(holder().waiting()).isZero();
  }

  @Test
  void aLockDelayAppliesOnlyWhenTheHolderVanishes() {
    replica.apply(1, lock(1, 5_000));
    replica.apply(2, lock(1, 5_000));
    replica.apply(3, lock(1, 0));
    replica.apply(1, new Op.Unlock(1));
    assertThat(holder().nodeId()).isEqualTo("node2");
    replica.timeMs = 1_000;

    replica.endSession(2);

    assertThat(replica.machine.wakeAtMs()).isEqualTo(6_000);
    replica.wakeUp(5_999);
    assertThat(holder().nodeId()).isNull();
    replica.wakeUp(9_000);
    assertThat(holder().nodeId()).isEqualTo("node3");
    assertThat(holder().sinceMs()).isEqualTo(6_000);
    assertThat(replica.machine.wakeAtMs()).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void aNewerSessionOfANodeEndsTheOlderButNotTheReverse() {
    replica.apply(1, lock(1, 0));

    replica.apply(9, new Op.Hello("c", "node1", "name", true));

    assertThat(holder()).isNull();
    refusal(1, lock(2, 0), Reason.SESSION_LOST);
    refusal(8, new Op.Hello("c", "node1", "name", true), Reason.SESSION_LOST);
    refusal(9, new Op.Hello("c", "other", "name", true), Reason.INVALID);
    refusal(0, new Op.Hello("c", "other", "name", true), Reason.INVALID);
    refusal(0, put("k", 1), Reason.SESSION_LOST);
  }

  @Test
  void endedSessionsAndEmptyStructuresLeaveNothingBehind() {
    replica.apply(1, lock(1, 0));
    replica.apply(1, lock(2, 0));
    replica.apply(2, lock(1, 0));
    replica.apply(2, new Op.Register(List.of(new Registration("news", 1))));
    List.of(new Op.Add("n", 2), new Op.Add("n", -2), put("k", 5), new Op.Clear("m"))
        .forEach(op -> replica.apply(3, op));

    List.of(1, 2, 3).forEach(session -> replica.endSession(session));

    assertThat(replica.summary())
        .extracting(Views.Summary::records, Views.Summary::stateBytes, Views.Summary::nodes)
        .containsExactly(0L, 0L, 0L);
  }

  @Test
  void aFullStateRefusesGrowthAndTakesEverythingElse() {
    replica.apply(1, put("k", 1_000));
    replica.apply(1, new Op.Add("n", 1));
    replica.apply(1, lock(1, 0));
    replica.apply(2, lock(1, 0));
    assertThat(replica.summary().limits()).isEqualTo(new Limits(268_435_456, 10_000));

    replica.apply(0, new Op.SetLimits(new Limits(100, 0)));

    assertThat(refusal(1, put("k", 1_001), Reason.STATE_FULL))
        .isEqualTo("the group holds stateBytesMax = 100 bytes: remove entries, or raise it");
    List.of(
            put("new", 0),
            lock(2, 0),
            new Op.Add("new", 1),
            new Op.Claim("job", 1, false, false),
            new Op.NodeInfo(Bytes.of("info")),
            new Op.Register(List.of(new Registration("news", 1))))
        .forEach(op -> refusal(1, op, Reason.STATE_FULL));
    replica.hello(4);
    List.of(put("k", 999), new Op.Add("n", 1), new Op.Unlock(1), new Op.Clear("m"))
        .forEach(op -> assertThat(replica.apply(1, op).isOk()).as("%s", op).isTrue());
    assertThat(holder().nodeId()).isEqualTo("node2");
  }

  @Test
  void aQueueTakesTenThousandWaiters() {
    for (int request = 0; request <= 10_000; request++) {
      assertThat(replica.apply(1, lock(request, 0)).refusal()).isNull();
    }

    assertThat(refusal(2, lock(1, 0), Reason.TOO_MANY_WAITERS))
        .isEqualTo("10000 others wait for lock 'invoice-42'");
  }

  @Test
  void votersCheckSizesAndRangesThemselves() {
    // Voters of earlier releases compare this text.
    assertThat(refusal(1, put("k", Protocol.VALUE_BYTES_MAX + 1), Reason.TOO_LARGE))
        .startsWith("value of 1048577 bytes for 'k' in map '");
    refusal(1, put("k".repeat(Protocol.KEY_BYTES_MAX + 1), 0), Reason.TOO_LARGE);
    refusal(1, new Op.Add("n".repeat(1_025), 1), Reason.TOO_LARGE);
    refusal(1, lock(1, Long.MAX_VALUE), Reason.INVALID);
    refusal(0, new Op.SetLimits(new Limits(-1, 0)), Reason.INVALID);
    refusal(0, new Op.BumpRevision(-1), Reason.INVALID);
    refusal(0, new Op.BumpRevision(Long.MAX_VALUE), Reason.INVALID);

    replica.apply(0, new Op.BumpRevision(1_000_000));

    assertThat(replica.apply(1, lock(1, 0)).value()).isGreaterThan(1_000_000);
  }

  @Test
  void clustersAreSeparateAndListingsArePaged() {
    replica.apply(9, new Op.Hello("d", "node1", "name", false));
    for (int i = 0; i < 30; i++) {
      replica.apply(1, put("k" + i, 20_000));
    }
    replica.apply(9, put("k1", 3));
    replica.apply(1, lock(1, 0));

    assertThat(replica.apply(9, lock(1, 0)).status()).isEqualTo(Status.GRANTED);
    Query.Entries all = new Query.Entries("c", "m", Bytes.EMPTY, false);
    assertThat(replica.page(all, null).items()).hasSize(14);
    assertThat(replica.read(all)).extracting(Views.Entry::key).hasSize(30).isSorted();
    assertThat(replica.read(new Query.Entries("c", "m", Bytes.of("k1"), true))).hasSize(11);
    assertThat(replica.read(new Query.Maps(null, null)))
        .containsExactly(
            new Views.MapSize("c", "m", 30, 600_080), new Views.MapSize("d", "m", 1, 5));
    assertThat(replica.read(new Query.Holders(null, "invoice-42"))).hasSize(2);
    assertThat(replica.read(new Query.Nodes("d", null))).hasSize(1);
  }

  @Test
  void aMassExpiryThatWouldNotFitIntoAMessageIsAGap() {
    for (int i = 0; i < 40; i++) {
      Bytes key = Bytes.of(i + "k".repeat(60_000));
      replica.apply(1, new Op.Put("m", key, Bytes.EMPTY, 1, Condition.ALWAYS, false));
    }
    Buffer feed = new Query.Feed("c", 1, false, false, List.of(Query.Feed.Prefix.ALL)).encode(null);
    assertThat(replica.machine.changes(feed, 1, 1 << 20).isPartial()).isTrue();

    replica.wakeUp(1);

    assertThat(replica.machine.changes(feed, replica.index, 1 << 20).isGone()).isTrue();
  }

  @Test
  void theTokensOfALaterRestoreAreAboveThoseOfAnEarlierOne() {
    Replica earlier = replica.restored();
    Replica later = replica.restored();
    earlier.term = IndexGap.restoredTerm(replica.index, 1_800_000_000_000L);
    later.term = IndexGap.restoredTerm(replica.index, 1_800_000_001_000L);
    earlier.apply(1, put("a", 1));

    long token = earlier.apply(1, lock(7, 0)).value();

    assertThat(later.apply(2, lock(7, 0)).value()).isGreaterThan(token);
  }
}
