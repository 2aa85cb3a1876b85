package io.vertxraft.coordination.impl.state;

import static org.assertj.core.api.Assertions.assertThat;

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
import io.vertxraft.coordination.impl.codec.Views;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The room, the clearing and the conditions of maps in format version 1. */
class DataTableTest {
  private Replica replica = new Replica();

  @BeforeEach
  void join() {
    replica.formatVersion = 1;
    replica.hello(1, 2);
  }

  private static Op.Put put(String map, int key, long ttlMs) {
    return new Op.Put(map, Bytes.of("k" + key), Bytes.of("v"), ttlMs, Condition.ALWAYS, false);
  }

  private static Op.Bound ephemeral(Op.Put put) {
    return new Op.Bound(true, null, LockKind.LOCK, 0, put);
  }

  private List<Views.Entry> entries(String map) {
    return replica.read(new Query.Entries("c", map, Bytes.EMPTY, false));
  }

  private String fill(String map) {
    for (int i = 0; i < 10_000; i++) {
      Reply reply = replica.apply(1, put(map, i, 0));
      if (!reply.isOk()) {
        return reply.refusal().getMessage();
      }
    }
    return null;
  }

  @Test
  void fullMapsLeaveABoundedReserve() {
    replica.apply(0, new Op.SetLimits(new Limits(80_000, 0)));
    assertThat(fill("m")).contains("stateBytesMax");
    assertThat(replica.apply(2, new Op.Register(List.of(new Registration("news", 1)))).isOk())
        .isTrue();
    assertThat(replica.apply(2, new Op.Claim("j", 1, false, false)).refusal()).isNull();
    for (int i = 1; i < 100; i++) {
      replica.apply(2, new Op.Lock(LockKind.LOCK, "l" + i, i, false, 0));
    }
    assertThat(replica.read(new Query.Holders("c", null))).hasSizeBetween(25, 40);
  }

  @Test
  void quotasLimitAMapAndACluster() {
    replica.apply(0, new Op.SetQuota("c", "m", 3_000));
    replica.apply(0, new Op.SetQuota("c", null, 9_000));
    assertThat(fill("m")).contains("map 'm'");
    replica = replica.restored();
    assertThat(fill("n")).contains("cluster 'c'");
    assertThat(entries("m")).hasSize(11);
    assertThat(entries("n")).hasSizeBetween(15, 22);
    assertThat(replica.read(new Query.Quotas(null)))
        .containsExactly(new Views.Amount("c", null, 9_000), new Views.Amount("c", "m", 3_000));
  }

  @Test
  void aLargeMapIsEmptyAtOnceAndIsDeletedInSlices() {
    long empty = replica.summary().records();
    for (int round = 0; round < 2; round++) {
      for (int i = 0; i < 2_000; i++) {
        replica.apply(2, i % 2 == 0 ? ephemeral(put("m", i, 0)) : put("m", i, i % 100));
      }
      long before = replica.summary().records();
      assertThat(replica.apply(1, new Op.Clear("m")).value()).isEqualTo(2_000);
      assertThat(before - replica.summary().records())
          .isLessThanOrEqualTo(Generations.SLICE_ENTRIES);
      assertThat(entries("m")).isEmpty();
    }
    replica.apply(1, put("m", 901, 0));
    replica = replica.restored();
    replica.endSession(2);
    replica.hello(3).wakeUp(1_000);

    assertThat(entries("m")).hasSize(1);
    assertThat(replica.apply(1, new Op.Clear("m")).value()).isEqualTo(1);
    assertThat(replica.summary().records()).isEqualTo(empty);
  }

  @Test
  void anEphemeralEntryEndsWithItsLastWriter() {
    replica.apply(1, ephemeral(put("m", 1, 0)));
    replica.apply(1, ephemeral(put("m", 2, 0)));
    replica.apply(2, ephemeral(put("m", 2, 0)));
    replica = replica.restored();
    replica.endSession(1);
    assertThat(entries("m")).extracting(Views.Entry::key).containsExactly(Bytes.of("k2"));
    replica.endSession(2);
    assertThat(replica.read(new Query.Maps("c", null))).isEmpty();
  }

  @Test
  void aGuardedWriteNeedsTheCurrentGrant() {
    long token = replica.apply(1, new Op.Lock(LockKind.LOCK, "l", 1, true, 0)).value();
    Op write = new Op.Bound(false, "l", LockKind.LOCK, token, put("m", 1, 0));
    replica.apply(2, new Op.Lock(LockKind.LOCK, "l", 1, true, 0));
    assertThat(replica.apply(1, write).isOk()).isTrue();
    replica.apply(1, new Op.Unlock(1));
    assertThat(replica.apply(1, write).refusal().reason()).isEqualTo(Reason.LOCK_LOST);
  }

  @Test
  void onlyAClusterWithoutNodesIsForgotten() {
    replica.apply(1, put("m", 1, 0));
    replica.apply(1, new Op.Add("n", 1));
    Op forget = new Op.ForgetCluster("c");
    assertThat(replica.apply(0, forget).status()).isEqualTo(Reply.Status.BUSY);
    assertThat(replica.read(new Query.Counters(null))).hasSize(1);
    replica.endSession(1);
    replica.endSession(2);
    assertThat(replica.apply(0, forget).isOk()).isTrue();
    assertThat(entries("m")).isEmpty();
    assertThat(replica.read(new Query.Counters(null))).isEmpty();
  }

  @Test
  void aClearedMapCanBeFilledAgainAtOnce() {
    replica.apply(0, new Op.SetLimits(new Limits(800_000, 0)));
    fill("m");
    long held = replica.apply(1, new Op.Clear("m")).value();
    fill("m");
    assertThat((long) entries("m").size()).isGreaterThan(held * 9 / 10);
  }

  @Test
  void theMapOfVertxHaSharesTheReserveOfTheNodes() {
    replica.apply(0, new Op.SetLimits(new Limits(80_000, 0)));
    fill("m");

    assertThat(fill(Protocol.HA_INFO)).contains("stateBytesMax");
    assertThat(entries(Protocol.HA_INFO)).hasSizeBetween(25, 40);
  }

  @Test
  void theMapOfVertxHaStaysWithinTheReserveAfterASlicedClear() {
    replica.apply(0, new Op.SetLimits(new Limits(400_000, 0)));
    fill(Protocol.HA_INFO);
    replica.apply(1, new Op.Clear(Protocol.HA_INFO));
    replica.apply(
        1, new Op.Put(Protocol.HA_INFO, Bytes.EMPTY, Bytes.EMPTY, 0, Condition.ALWAYS, false));
    fill("m");

    assertThat(fill(Protocol.HA_INFO)).contains("stateBytesMax");
    assertThat(replica.summary().stateBytes()).isLessThan(460_000);
  }

  @Test
  void aNodeOwnsNoEntryOfAClearedGeneration() {
    for (int i = 0; i < 3 * Generations.SLICE_ENTRIES; i++) {
      replica.apply(1, ephemeral(put("m", i, 0)));
    }
    replica.apply(1, new Op.Clear("m"));
    replica.apply(1, ephemeral(put("m", 0, 0)));

    assertThat(replica.read(new Query.Owners()))
        .extracting(Views.Owner::entries)
        .containsExactly(1L, 0L);
  }
}
