package io.vertxraft.compatibility;

import static io.vertxraft.compatibility.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import io.vertxraft.ApplyOptions;
import io.vertxraft.app.RaftApp;
import io.vertxraft.compatibility.Stock.Describe;
import io.vertxraft.compatibility.Stock.Ship;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Deploys a model with a managed state on directories that earlier releases wrote. */
class EarlierManagedStateTest {
  private final StockApps cluster = new StockApps();
  @TempDir Path directory;

  @AfterEach
  void stop() {
    cluster.close();
  }

  @ParameterizedTest
  @MethodSource("io.vertxraft.compatibility.EarlierRelease#sinceWitnesses")
  void rows_timers_events_and_sessions_continue(EarlierRelease release) throws Exception {
    cluster.open(release.file(cluster.file("members.zip")), directory);

    JsonObject recorded = cluster.assertContent(release);

    RaftApp<?> app = cluster.apps.get("n2");
    ApplyOptions patient = new ApplyOptions().setTimeoutMs(120_000);
    for (String lot : List.of("snapshot-later", "log-later")) {
      assertThat(result(app.apply(new Ship(lot), patient))).as("timer of %s", lot).isTrue();
    }
    Cluster.objects(recorded, "sessions").forEach(open -> Sessions.close(app.node(), open));
    assertThat(Calls.retried(() -> result(app.read(new Describe()))))
        .noneMatch(line -> line.startsWith("lot "));
    // A new snapshot may reuse the files of the recorded one.
    cluster.snapshot();
  }
}
