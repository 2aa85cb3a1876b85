package io.vertxraft.compatibility;

import static io.vertxraft.compatibility.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import io.vertxraft.ApplyOptions;
import io.vertxraft.RaftNode;
import io.vertxraft.app.Event;
import io.vertxraft.app.EventsLostException;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.Revised;
import io.vertxraft.compatibility.Orders.Cancel;
import io.vertxraft.compatibility.Orders.Describe;
import io.vertxraft.compatibility.Orders.Ended;
import io.vertxraft.protocol.IndexGap;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Deploys {@code RaftApp} on directories that earlier releases wrote. */
class EarlierApplicationTest {
  private final OrderApps cluster = new OrderApps();
  @TempDir Path directory;

  @AfterEach
  void stop() throws Exception {
    cluster.close();
  }

  @ParameterizedTest
  @MethodSource("io.vertxraft.compatibility.EarlierRelease#selectedSinceHosts")
  void state_timers_events_and_sessions_continue(EarlierRelease release) throws Exception {
    cluster.open(release.file(cluster.file("members.zip")), directory);

    JsonObject recorded = cluster.assertContent(release);
    assertFormatIsKept(release);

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
    assertThat(Calls.retried(() -> result(app.read(new Describe()))))
        .contains("history snapshot-session abandoned", "history log-session abandoned");
    Cluster.check(app.node());
  }

  @ParameterizedTest
  @MethodSource("io.vertxraft.compatibility.EarlierRelease#selectedSinceHosts")
  void a_restored_snapshot_continues_above_every_revision(EarlierRelease release) throws Exception {
    cluster.restore(release.file(cluster.file("members.zip")), directory);
    long issued = release.json(cluster.file("members.json")).getLong("revision");

    for (RaftApp<?> app : cluster.apps.values()) {
      Revised<List<String>> read =
          Calls.retried(() -> result(app.readWithRevision(new Describe())));
      assertThat(read.value()).anyMatch(line -> line.contains("snapshot-later"));
      assertThat(read.revision()).isGreaterThan(issued + IndexGap.INDEXES_MIN / 2);
      Promise<Void> resumed = Promise.promise();
      app.events(Ended.class, issued).exceptionHandler(resumed::fail).handler(event -> {});
      assertThat(result(resumed.future().<Throwable>mapEmpty().otherwise(cause -> cause)))
          .isInstanceOf(EventsLostException.class);
    }
    assertFormatIsKept(release);
    Cluster.check(cluster.apps.get("n1").node());
  }

  private void assertFormatIsKept(EarlierRelease release) throws Exception {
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
