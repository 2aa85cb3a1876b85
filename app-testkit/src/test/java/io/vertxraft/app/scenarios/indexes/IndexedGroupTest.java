package io.vertxraft.app.scenarios.indexes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonObject;
import io.vertxraft.Bootstrap;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.GroupOptions;
import io.vertxraft.Member;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftStatus;
import io.vertxraft.app.AppGroups;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.impl.member.HttpOutcome;
import io.vertxraft.app.scenarios.indexes.Library.Book;
import io.vertxraft.app.scenarios.indexes.Library.Put;
import io.vertxraft.app.testkit.TestCluster;
import io.vertxraft.testkit.LocalNetwork;
import io.vertxraft.testkit.MemoryStorage;
import io.vertxraft.tools.harness.Await;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Indexes in running members and hosts. */
@Tag("integration")
class IndexedGroupTest {
  record Tagged(String tag) implements Query<Long> {}

  private static final RaftModel<Library.Unique> INDEXED =
      Library.UNIQUE.query(
          "tagged",
          Tagged.class,
          (s, q) ->
              s.byTag().withPrefix(q.tag()).values().filter(book -> book.year() == 0).count());

  @RegisterExtension final TestCluster cluster = TestCluster.of(3, Library.PLAIN);

  private static Put put(long id, String isbn) {
    return new Put(id, new Book(isbn, List.of("all"), 0));
  }

  private RaftStatus status() {
    return cluster.member("n1").node().status().await();
  }

  private List<String> alarms() {
    return status().getAlarms().stream()
        .filter(alarm -> alarm.getCode().equals(RaftAlarm.INDEX_DUPLICATES))
        .map(RaftAlarm::getText)
        .toList();
  }

  private void upgrade(String nodeId) {
    cluster.kill(nodeId);
    cluster.restart(nodeId, INDEXED).whenReady().await();
  }

  @Test
  void anUpgradedMemberIndexesTheWritesOfAnOlderLeaderAndReportsItsDuplicates() {
    upgrade("n1");
    cluster.client().apply(put(1, "a")).await();
    cluster.client().apply(put(2, "A")).await();
    cluster
        .client()
        .applyEach(LongStream.range(3, 1_001).mapToObj(id -> put(id, "b" + id)).toList())
        .await();

    // So many rows move the query to a worker.
    assertThat(cluster.member("n1").read(new Tagged("all")).await()).isEqualTo(1_000);
    Await.until("the alarm", () -> !alarms().isEmpty());
    assertThat(alarms().get(0)).contains("byIsbn has 1");
    assertThat(status().getContainers())
        .map(JsonObject.class::cast)
        .map(
            each ->
                each.getString("name")
                    + " "
                    + each.getLong("rows")
                    + " "
                    + each.getString("indexOf"))
        .containsExactly("books 1000 null", "byIsbn 1000 books", "byTag 1000 books");

    upgrade("n2");
    upgrade("n3");
    assertThatThrownBy(() -> cluster.follower().apply(put(3, "a")).await())
        .isInstanceOfSatisfying(
            CommandRefusedException.class,
            refusal -> assertThat(HttpOutcome.of(refusal).status()).isEqualTo(409));
    cluster.client().apply(new Put(2, null)).await();
    Await.until("the end of the alarm", () -> alarms().isEmpty());
  }

  @Test
  void eachHostedGroupHasItsOwnIndexes() {
    RaftHost host =
        RaftHost.create(
            cluster.vertx(),
            new RaftHostOptions()
                .setGroupDefaults(new RaftOptions().setBootstrap(Bootstrap.AUTO))
                .setNodeId("h1")
                .addNode(new Member("h1", "127.0.0.1", 1)),
            new MemoryStorage(),
            new LocalNetwork().transport(),
            AppGroups.stateMachines(cluster.vertx(), INDEXED));
    host.start().await();
    AppGroups groups = AppGroups.of(cluster.vertx(), INDEXED, host);

    for (String id : List.of("a", "b")) {
      host.createGroup(id, new GroupOptions().setReplicas("h1")).await();
      groups.group(id).apply(put(id.charAt(0), "same")).await();
    }

    assertThatThrownBy(() -> groups.group("b").apply(put(1, "SAME")).await())
        .hasMessageContaining("unique index byIsbn");
    assertThat(groups.group("b").read(new Tagged("all")).await()).isOne();
    host.close().await();
  }
}
