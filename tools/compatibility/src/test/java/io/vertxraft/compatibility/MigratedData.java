package io.vertxraft.compatibility;

import static io.vertxraft.compatibility.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertxraft.ApplyOptions;
import io.vertxraft.RaftNode;
import io.vertxraft.app.Event;
import io.vertxraft.app.EventsLostException;
import io.vertxraft.app.RaftApp;
import io.vertxraft.compatibility.JsonMigration.Route;
import io.vertxraft.compatibility.Orders.Cancel;
import io.vertxraft.compatibility.Orders.Describe;
import io.vertxraft.compatibility.Orders.Ended;
import io.vertxraft.protocol.IndexGap;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Checks with this build that the migration of a release's JSON states has kept everything.
 *
 * @param archives the directory that {@link MigrationRecorder} has filled
 */
record MigratedData(Path archives, EarlierRelease release, Route route) {
  private Path archive(String subject) {
    return JsonMigration.archive(archives, release, subject, route);
  }

  /** The state, timers, events, revisions and sessions of three members continue. */
  void checkApp(Path directory) throws Exception {
    OrderApps cluster = new OrderApps(Orders.MIGRATION.migrated(route));
    try {
      cluster.open(archive("app"), directory);
      checkApp(cluster);
    } finally {
      cluster.close();
    }
  }

  private void checkApp(OrderApps cluster) throws Exception {
    JsonObject recorded = cluster.assertContent(release);
    assertFormatIsKept(cluster);

    RaftApp<?> app = cluster.apps.get("n2");
    Calls.retried(() -> result(app.node().finalizeUpgrade()));
    long revision = recorded.getLong("revision");
    Promise<Event<Object>> next = Promise.promise();
    app.events(revision).exceptionHandler(next::tryFail).handler(next::tryComplete);
    ApplyOptions patient = new ApplyOptions().setTimeoutMs(120_000);
    for (String order : List.of("snapshot-later", "log-later")) {
      assertThat(result(app.apply(new Cancel(order), patient))).as("timer of %s", order).isTrue();
    }
    Event<Object> event = result(next.future());
    assertThat(event.value()).isEqualTo(new Ended("snapshot-later", "cancelled"));
    assertThat(event.revision()).isGreaterThan(revision);

    Cluster.objects(recorded, "sessions").forEach(open -> Sessions.close(app.node(), open));
    // A transactional model handles the end of a session in a later entry.
    Calls.eventually(
        () ->
            assertThat(result(app.read(new Describe())))
                .contains("history snapshot-session abandoned", "history log-session abandoned"));
    Cluster.check(app.node());
  }

  /** A restored backup has the same state, and continues above every revision. */
  void checkBackup(Path directory) throws Exception {
    Cluster.unzip(archive("backup"), directory);
    OrderApps cluster = new OrderApps(Orders.MIGRATION.migrated(route));
    try {
      cluster.restoreBackup(directory.resolve("backup.zip"), directory);
      checkBackup(
          cluster, new JsonObject(Files.readString(directory.resolve(MigrationRecorder.RESTORED))));
    } finally {
      cluster.close();
    }
  }

  private void checkBackup(OrderApps cluster, JsonObject before) throws Exception {
    long issued = before.getLong("revision");
    assertThat(issued)
        .isGreaterThan(release.json(cluster.file("members.json")).getLong("revision"));
    for (String id : cluster.runningIds()) {
      RaftApp<?> app = cluster.apps.get(id);
      JsonObject read = cluster.readRestored(id);
      assertThat(read.getJsonArray("state")).isEqualTo(before.getJsonArray("state"));
      assertThat(read.getLong("revision")).isGreaterThan(issued + IndexGap.INDEXES_MIN / 2);
      Promise<Void> resumed = Promise.promise();
      app.events(Ended.class, issued).exceptionHandler(resumed::fail).handler(event -> {});
      assertThat(result(resumed.future().<Throwable>mapEmpty().otherwise(cause -> cause)))
          .isInstanceOf(EventsLostException.class);
    }
    assertFormatIsKept(cluster);
    Cluster.check(cluster.apps.get("n1").node());
  }

  /** A state that had cycles gives the recorded replies. */
  void checkOrgChart(Path directory) throws Exception {
    Cluster.unzip(release.file("corpus/OrgChart.zip"), directory.resolve("recorded"));
    Cluster.unzip(archive("org-chart"), directory);
    Vertx vertx = Vertx.vertx();
    try (SingleMember member =
        new SingleMember(vertx, OrgChart.MIGRATION.migrated(route), directory.resolve("n1"))) {
      assertThat(OrgChart.resume(member.app()))
          .containsExactlyElementsOf(Files.readAllLines(directory.resolve("recorded/replies.txt")));
    } finally {
      result(vertx.close());
    }
  }

  private void assertFormatIsKept(OrderApps cluster) {
    for (RaftApp<?> app : cluster.apps.values()) {
      Calls.retried(() -> result(app.read(new Describe())));
    }
    RaftNode node = cluster.apps.get("n1").node();
    Calls.retried(() -> result(node.checkReplicas()));
    assertThat(result(node.status()).getEffectiveFormatVersion())
        .isEqualTo(
            switch (release) {
              case COMMIT_9BDDCFF8 -> 0;
              case COMMIT_4886CF37 -> 1;
              case COMMIT_FF52EA22 -> 2;
              case COMMIT_3E66B3A4 -> 3;
              default -> 4;
            });
  }
}
