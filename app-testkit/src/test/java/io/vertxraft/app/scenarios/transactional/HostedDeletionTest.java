package io.vertxraft.app.scenarios.transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertxraft.GroupOptions;
import io.vertxraft.NodeInfo;
import io.vertxraft.RaftNode;
import io.vertxraft.app.AppGroups;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.Payloads;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.impl.status.OwnAttributes;
import io.vertxraft.testkit.FreePorts;
import io.vertxraft.tools.harness.Await;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The deletion of discarded values in all groups of hosts with real storage and ports. */
@Tag("integration")
class HostedDeletionTest {
  record Both(long points, long credit) {}

  record Last(long credit) {}

  record BothAccounts(StateMap<Long, Both> accounts) {}

  record LastAccounts(StateMap<Long, Last> accounts) {}

  /** Stores more rows than one batch deletes, of which the first few have no credit. */
  record Fill(int missed) implements Write<Void> {}

  record WithPoints() implements Query<Long> {}

  private static final RaftModel<BothAccounts> BOTH =
      RaftModel.transactional(BothAccounts.class)
          .writeVoid(
              "fill",
              Fill.class,
              (s, w, ctx) ->
                  LongStream.range(0, 600)
                      .forEach(id -> s.accounts().put(id, new Both(5, id < w.missed() ? 0 : 5))))
          .query(
              "withPoints",
              WithPoints.class,
              (s, q) -> s.accounts().values().filter(each -> each.points() != 0).count());

  private static final RaftModel<BothAccounts> RETIRING =
      BOTH.retire(Both.class, "points", "credit");

  private static final RaftModel<LastAccounts> LAST =
      RaftModel.transactional(LastAccounts.class).discard(Last.class, "points", "credit");

  private static final List<String> IDS = List.of("n1", "n2", "n3");

  private final Vertx vertx = PausingClock.install(Vertx.vertx());
  private final Map<String, AppGroups> hosts = new TreeMap<>();
  private final String members =
      IDS.stream()
          .map(id -> id + "=127.0.0.1:" + FreePorts.next())
          .collect(Collectors.joining(","));
  @TempDir private Path directory;

  @AfterEach
  void close() {
    vertx.close().await();
  }

  private void deploy(RaftModel<?> release, String... ids) {
    Map<String, Future<AppGroups>> starts = new TreeMap<>();
    for (String id : ids) {
      if (hosts.containsKey(id)) {
        hosts.get(id).close().await();
      }
      String data = directory.resolve(id).toString();
      JsonObject config =
          JsonObject.of("bootstrap", "auto", "nodeId", id, "members", members, "data", data);
      starts.put(id, AppGroups.start(vertx, release, config));
    }
    starts.forEach((id, start) -> hosts.put(id, start.await()));
    for (AppGroups each : hosts.values()) {
      Await.until(
          "all nodes", () -> each.host().status().await().nodes().stream().allMatch(NodeInfo::up));
    }
  }

  private void create(String group, int missed, String... replicas) {
    hosts.get("n1").host().createGroup(group, new GroupOptions().setReplicas(replicas)).await();
    hosts.get("n1").group(group).apply(new Fill(missed)).await();
  }

  /** Waits until the latest use that a leader has declared is a retirement. */
  private void awaitRetirement(String group, String id) {
    Await.until(
        "group " + group + " has retired the points",
        () -> {
          RaftNode replica = hosts.get(id).host().replica(group);
          return replica != null
              && replica.readLog(1, 10_000, 1 << 24).await().stream()
                  .flatMap(entry -> entry.commands().stream())
                  .map(command -> Payloads.describe(command).toString())
                  .filter(effects -> effects.contains(".(use).accounts[*].points"))
                  .reduce("", (earlier, later) -> later)
                  .contains("retired");
        });
  }

  private String notice(String id) {
    return hosts.get(id).host().status().await().attributes().get(OwnAttributes.NOTICE);
  }

  @Test
  void allGroupsDeleteOnceEveryHostHasTheReleaseAndARepetitionKeepsTheSameValues() {
    deploy(BOTH, "n1", "n2", "n3");
    create("a", 0, "n1", "n2", "n3");
    create("b", 1, "n2");
    create("c", 2, "n3");
    // The groups are idle throughout this release.
    IDS.forEach(id -> deploy(RETIRING, id));
    Map.of("a", "n1", "b", "n2", "c", "n3").forEach(this::awaitRetirement);
    deploy(LAST, "n1", "n2");
    AppGroups first = hosts.get("n1");

    assertThatThrownBy(() -> first.deleteDiscarded(true).await())
        .hasMessageStartingWith("a release with other discards runs on n3");
    assertThat(hosts.get("n3").group("c").read(new WithPoints()).await()).isEqualTo(600);
    deploy(LAST, "n3");
    assertThat(Await.value("the notice", () -> notice("n1")))
        .contains("group 'a'", ".accounts[*].points", "raftctl delete-discarded");

    assertThat(first.deleteDiscarded(false).await()).isEqualTo(3);
    assertThat(hosts.get("n3").deleteDiscarded(false).await()).as("the repetition").isEqualTo(3);

    Await.until("no notice", () -> notice("n1") == null);
    assertThat(notice("n2")).contains("group 'b'");
    deploy(RETIRING, "n1", "n2", "n3");
    assertThat(List.of("a", "b", "c"))
        .map(id -> hosts.get("n1").group(id).read(new WithPoints()).await())
        .containsExactly(0L, 1L, 2L);
  }
}
