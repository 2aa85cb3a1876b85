package io.vertxraft.app.scenarios.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Vertx;
import io.vertxraft.RaftException;
import io.vertxraft.ReplicaVerdict;
import io.vertxraft.SnapshotOutcome;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import io.vertxraft.app.scenarios.OwnState;
import io.vertxraft.app.scenarios.Shop;
import io.vertxraft.app.testkit.TestCluster;
import io.vertxraft.app.testkit.TestModel;
import org.junit.jupiter.api.Test;

/** Rolling upgrades of a model. */
class VersionsTest {
  record Add(long amount) implements Write<Long> {}

  record Reset() implements Write<Void> {}

  record Count() implements Query<Long> {}

  static class First {
    long count;
  }

  private static final RaftModel<First> FIRST =
      OwnState.model(First.class, First::new)
          .version(1)
          .write("add", Add.class, (s, add, ctx) -> s.count += add.amount())
          .query("count", Count.class, (s, q) -> s.count);

  /** Doubles amounts once the group is at version 2. */
  private static final RaftModel<First> SECOND =
      OwnState.model(First.class, First::new)
          .version(2)
          .write("add", Add.class, (s, add, ctx) -> s.count += add.amount() * ctx.version())
          .writeVoid("reset", Reset.class, (s, reset, ctx) -> s.count = 0)
          .since(2)
          .query("count", Count.class, (s, q) -> s.count);

  @Test
  void aRollingUpgradeSwitchesAllMembersAtOneIndex() {
    Vertx vertx = Vertx.vertx();
    try (TestCluster cluster = TestCluster.start(vertx, 3, FIRST)) {
      AppClient client = cluster.connect(SECOND);
      client.apply(new Add(5)).await();
      for (String nodeId : cluster.nodeIds()) {
        cluster.member(nodeId).read(new Count()).await();
        cluster.member(nodeId).node().snapshot().await();
      }
      assertRejected(client, "n3");

      cluster.restart("n1", SECOND);
      RaftApp<?> upgraded = cluster.restart("n2", SECOND);
      assertThat(upgraded.apply(new Add(1)).await()).isEqualTo(6);
      assertRejected(client, "n3");
      assertRejected(upgraded, "n3");

      cluster.restart("n3", SECOND);
      cluster.awaitVersion();
      assertThat(upgraded.apply(new Add(1)).await()).isEqualTo(8);
      assertThat(upgraded.read(new Count()).await()).isEqualTo(8);
      assertThat(upgraded.node().snapshot().await().getOutcome()).isEqualTo(SnapshotOutcome.TAKEN);
      assertThat(cluster.leader().node().checkReplicas().await())
          .allMatch(each -> each.getVerdict() == ReplicaVerdict.AGREES);
      client.apply(new Reset()).await();
      assertThat(client.apply(new Add(1)).await()).isEqualTo(2);
    } finally {
      vertx.close().await();
    }
  }

  private static void assertRejected(AppClient client, String lagging) {
    assertThatThrownBy(client.apply(new Reset())::await)
        .hasMessageContainingAll("needs application version 2", lagging)
        .isInstanceOfSatisfying(
            RaftException.Rejected.class,
            e -> assertThat(e.reasonName()).isEqualTo("VERSION_UNSUPPORTED"));
  }

  @Test
  void aRemovedWriteThatATimerHoldsFailsTheLoad() {
    TestModel<Shop> shop = TestModel.of(Shop.MODEL);
    shop.apply(new Shop.Hold("A1", 500));
    shop.apply(new Shop.Hold("A2", 500));

    assertThatThrownBy(() -> shop.upgradeTo(OwnState.model(Shop.class, Shop::new).version(1)))
        .hasMessageContaining("the write 'release' is held by 2 pending timers");
  }

  @Test
  void aMemberWhoseReplayGivesOtherRepliesStopsAndCanBeRolledBack() {
    RaftModel<First> changed =
        OwnState.model(First.class, First::new)
            .version(2)
            .write("add", Add.class, (s, add, ctx) -> s.count += 2 * add.amount())
            .query("count", Count.class, (s, q) -> s.count);
    Vertx vertx = Vertx.vertx();
    try (TestCluster cluster = TestCluster.start(vertx, 1, FIRST)) {
      cluster.member("n1").apply(new Add(5)).await();

      assertThatThrownBy(() -> cluster.restart("n1", changed).read(new Count()).await())
          .hasMessageContainingAll("gives other replies", "run the previous code");

      assertThat(cluster.restart("n1", FIRST).read(new Count()).await()).isEqualTo(5);
    } finally {
      vertx.close().await();
    }
  }
}
