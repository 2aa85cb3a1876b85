package io.vertxraft.app.scenarios.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertxraft.GroupOptions;
import io.vertxraft.RaftAlarm;
import io.vertxraft.app.AppGroups;
import io.vertxraft.app.Expires;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.app.testkit.TestCluster;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.testkit.FreePorts;
import io.vertxraft.tools.harness.Await;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The confirmation of a new expiry in running groups. */
@Tag("integration")
class ExpiryConfirmationTest {
  record Order(Instant keptUntil) {}

  record Kept(StateMap<Integer, Order> orders) {}

  record Expiring(@Expires(by = "keptUntil") StateMap<Integer, Order> orders) {}

  /** Stores 100 overdue rows, and one that stays. */
  record Fill() implements Write<Void> {}

  record Count() implements Query<Long> {}

  private static final RaftModel<Kept> KEPT = model(Kept.class, Kept::orders);
  private static final RaftModel<Expiring> EXPIRING = model(Expiring.class, Expiring::orders);

  private final Vertx vertx = PausingClock.install(Vertx.vertx());

  @AfterEach
  void close() {
    vertx.close().await();
  }

  private static <S> RaftModel<S> model(
      Class<S> type, Function<S, StateMap<Integer, Order>> orders) {
    return RaftModel.transactional(type)
        .writeVoid(
            "fill",
            Fill.class,
            (s, w, ctx) -> {
              for (int id = 0; id <= 100; id++) {
                orders.apply(s).put(id, new Order(id == 0 ? Instant.MAX : Instant.EPOCH));
              }
            })
        .query("count", Count.class, (s, q) -> orders.apply(s).keys().count());
  }

  private static boolean hasAlarm(RaftApp<?> member) {
    return member.node().status().await().getAlarms().stream()
        .anyMatch(alarm -> alarm.getCode().equals(RaftAlarm.EXPIRY_UNCONFIRMED));
  }

  @Test
  void theConfirmationNeedsTheReleaseOnAllMembers() {
    try (TestCluster cluster = TestCluster.start(vertx, 3, KEPT)) {
      cluster.client().apply(new Fill()).await();
      RaftApp<?> first = cluster.restart("n1", EXPIRING);
      first.whenReady().await();
      Await.until("the alarm", () -> hasAlarm(first));
      assertThat(first.countOverdueRows().await()).isEqualTo(100);
      cluster.restart("n2", EXPIRING).whenReady().await();
      assertThatThrownBy(() -> first.confirmExpiry(true).await())
          .hasMessageStartingWith("a release with other expiries runs on n3");
      cluster.kill("n3");
      assertThatThrownBy(() -> first.confirmExpiry().await())
          .hasMessageContaining("the release on n3 is unknown");
      assertThat(first.read(new Count()).await()).isEqualTo(101);

      assertThat(first.confirmExpiry(true).await()).isEqualTo(100);

      Await.until("the removal", () -> first.read(new Count()).await() == 1);
      Await.until("no alarm", () -> !hasAlarm(first));
      assertThat(first.confirmExpiry(true).await()).as("the repetition").isZero();
    }
  }

  @Test
  void aHostCountsAndConfirmsOneGroupOrAll(@TempDir Path data) {
    JsonObject config =
        JsonObject.of("bootstrap", "auto", "nodeId", "n1", "data", data.toString())
            .put("members", "n1=127.0.0.1:" + FreePorts.next());
    List<String> ids = List.of("a", "b", "c");
    AppGroups before = AppGroups.start(vertx, KEPT, config).await();
    for (String id : ids) {
      before.host().createGroup(id, new GroupOptions().setReplicas("n1")).await();
      before.group(id).apply(new Fill()).await();
    }
    before.close().await();
    AppGroups groups = AppGroups.start(vertx, EXPIRING, config).await();
    Function<String, Future<Long>> rows = id -> groups.group(id).read(new Count());
    ids.forEach(id -> assertThat(groups.countOverdueRows(id).await()).isEqualTo(100));
    Supplier<String> status = () -> groups.host().status().await().toJson().encode();
    Await.until("the host's alarm", () -> status.get().contains("3 groups are affected; in group"));

    assertThat(groups.confirmExpiry("a", false).await()).isEqualTo(100);
    Await.until("the removal in a", () -> rows.apply("a").await() == 1);
    assertThat(groups.countOverdueRows().await()).isEqualTo(200);

    assertThat(groups.confirmExpiry(false).await()).isEqualTo(200);
    Await.until("all removals", () -> ids.stream().allMatch(id -> rows.apply(id).await() == 1));
    Await.until("its end", () -> !status.get().contains(RaftAlarm.EXPIRY_UNCONFIRMED));
  }
}
