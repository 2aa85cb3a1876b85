package io.vertxraft.app.scenarios.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.vertx.core.Vertx;
import io.vertxraft.RaftException;
import io.vertxraft.ReplicaVerdict;
import io.vertxraft.SnapshotOutcome;
import io.vertxraft.SnapshotPostponedException;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import io.vertxraft.app.scenarios.Shop;
import io.vertxraft.app.testkit.TestCluster;
import io.vertxraft.app.testkit.TestModel;
import org.junit.jupiter.api.Test;

/** Rolling upgrades of a model. */
@SuppressWarnings("deprecation") // the JSON state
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

  @Test
  void aRollbackDropsNoData() {
    TestModel<Added> added = TestModel.of(RaftModel.json(Added.class, Added::new).version(2));
    added.state().resets = 0;

    assertThatThrownBy(() -> added.upgradeTo(FIRST))
        .hasMessageContainingAll("no property 'resets'", "run version 2 again");
  }

  @Test
  void aRollbackLeavesNoRemovedPropertyEmpty() {
    TestModel<First> newer = TestModel.of(FIRST.version(2));

    assertThatThrownBy(() -> newer.upgradeTo(RaftModel.json(Added.class, Added::new).version(1)))
        .hasMessageContainingAll("it has no Added.resets", "run version 2 again");
  }

  @Test
  void aRollbackDropsAComponentThatHasItsConstructorsDefault() {
    record Before(long cents) {}
    record After(long cents, String currency) {
      After {
        currency = currency == null ? "EUR" : currency;
      }
    }
    record Old(Before price) {}
    record Next(After price) {}
    RaftModel<Old> old = RaftModel.json(Old.class, () -> new Old(null));
    RaftModel<Next> next = RaftModel.json(Next.class, () -> new Next(new After(5, null)));

    assertThat(TestModel.of(next.version(1)).upgradeTo(old).state().price().cents()).isEqualTo(5);
  }

  enum Status {
    @JsonAlias("OPEN")
    ACTIVE
  }

  @Test
  void aRenamedConstantPostponesSnapshotsToo() {
    record Ticket(Status status) {}
    RaftModel<Ticket> model = RaftModel.json(Ticket.class, () -> new Ticket(Status.ACTIVE));

    assertThatThrownBy(TestModel.of(model.version(1)).version(0)::restart)
        .hasCauseInstanceOf(SnapshotPostponedException.class);
  }

  static class Aliased {
    @JsonAlias("count")
    long total;
  }

  @Test
  void aRenameByAliasPostponesSnapshotsWhileARollbackIsPossible() {
    TestModel<First> first = TestModel.of(FIRST);
    first.apply(new Add(5));
    TestModel<Aliased> aliased =
        first.upgradeTo(RaftModel.json(Aliased.class, Aliased::new).version(2));

    assertThat(aliased.restart().state().total).isEqualTo(5);
    assertThatThrownBy(aliased.version(1)::restart)
        .hasCauseInstanceOf(SnapshotPostponedException.class);
  }

  @JsonIgnoreProperties(ignoreUnknown = true)
  static class Lenient {
    long total;
  }

  static class Rounded {
    double count;
  }

  @Test
  void neitherALenientMapperNorAnotherTypeLosesAValue() {
    ObjectMapper lenient =
        new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    TestModel<First> first = TestModel.of(FIRST);

    assertThatThrownBy(
            () -> first.upgradeTo(RaftModel.json(lenient, Lenient.class, Lenient::new).version(2)))
        .hasMessageContaining("no property 'count'");
    assertThatThrownBy(
            () -> first.upgradeTo(RaftModel.json(Rounded.class, Rounded::new).version(2)))
        .hasMessageContaining("Rounded.count has changed from long to double");
  }

  @Test
  void aRemovedWriteThatATimerHoldsFailsTheLoad() {
    TestModel<Shop> shop = TestModel.of(Shop.MODEL);
    shop.apply(new Shop.Hold("A1", 500));
    shop.apply(new Shop.Hold("A2", 500));

    assertThatThrownBy(() -> shop.upgradeTo(RaftModel.json(Shop.class, Shop::new).version(1)))
        .hasMessageContaining("the write 'release' is held by 2 pending timers");
  }

  @Test
  void aMemberWhoseReplayGivesOtherRepliesStopsAndCanBeRolledBack() {
    RaftModel<First> changed =
        RaftModel.json(First.class, First::new)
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
