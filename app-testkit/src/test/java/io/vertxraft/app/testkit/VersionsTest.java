package io.vertxraft.app.testkit;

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
import org.junit.jupiter.api.Test;

/** Rolling upgrades of a model. */
class VersionsTest {
  record Add(long amount) implements Write<Long> {}

  record Reset() implements Write<Void> {}

  record Count() implements Query<Long> {}

  static class First {
    long count;
  }

  static class Added {
    long count;
    long resets = 7;
  }

  static class Renamed {
    long total;
  }

  private static final RaftModel<First> FIRST =
      RaftModel.json(First.class, First::new)
          .version(1)
          .write("add", Add.class, (s, add, ctx) -> s.count += add.amount())
          .query("count", Count.class, (s, q) -> s.count);

  /** Doubles amounts once the group is at version 2. */
  private static final RaftModel<Renamed> SECOND =
      RaftModel.json(Renamed.class, Renamed::new)
          .version(2)
          .write("add", Add.class, (s, add, ctx) -> s.total += add.amount() * ctx.version())
          .writeVoid("reset", Reset.class, (s, reset, ctx) -> s.total = 0)
          .since(2)
          .query("count", Count.class, (s, q) -> s.total)
          .migrate((from, json) -> from < 2 ? json.put("total", json.remove("count")) : json);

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
      upgraded.read(new Count()).await();
      assertThatThrownBy(upgraded.node().snapshot()::await)
          .hasMessageContaining("run version 2 on all members");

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
  void anOlderSnapshotPassesThroughTheMigration() {
    TestModel<First> first = TestModel.of(FIRST);
    first.apply(new Add(5));

    assertThat(first.upgradeTo(SECOND).restart().state().total).isEqualTo(5);
    assertThatThrownBy(
            () -> first.upgradeTo(RaftModel.json(Renamed.class, Renamed::new).version(2)))
        .hasMessageContainingAll("version 1 has saved", "no property 'count'", "migrate");
  }

  @Test
  void anAddedFieldNeedsNoMigrationInEitherDirection() {
    TestModel<First> first = TestModel.of(FIRST);
    first.apply(new Add(5));

    TestModel<Added> added = first.upgradeTo(RaftModel.json(Added.class, Added::new).version(2));

    assertThat(added.state().resets).isEqualTo(7);
    assertThat(added.version(1).upgradeTo(FIRST).state().count).isEqualTo(5);
  }
}
