package io.vertxraft.compatibility;

import static io.vertxraft.compatibility.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonObject;
import io.vertxraft.ApplyOptions;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.StateIndex;
import io.vertxraft.compatibility.Parcels.Deliver;
import io.vertxraft.compatibility.Parcels.Describe;
import io.vertxraft.compatibility.Parcels.ListIndexes;
import io.vertxraft.compatibility.Parcels.Move;
import io.vertxraft.compatibility.Parcels.Post;
import io.vertxraft.compatibility.Parcels.Second;
import io.vertxraft.compatibility.Parcels.Third;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Deploys a transactional model on directories that earlier releases wrote. */
class EarlierTransactionalStateTest {
  private static final String RELEASES =
      "io.vertxraft.compatibility.EarlierRelease#sinceTransactions";

  private final ApplyOptions patient = new ApplyOptions().setTimeoutMs(120_000);
  private final ParcelApps cluster = new ParcelApps();
  @TempDir Path directory;

  @AfterEach
  void stop() {
    cluster.close();
  }

  @ParameterizedTest
  @MethodSource(RELEASES)
  void rows_indexes_timers_events_and_sessions_continue(EarlierRelease release) throws Exception {
    if (release.hasDeletedDiscards()) {
      // Nothing is left to delete, so the recorded checksum also holds with the discards.
      Cluster.INITIAL_MEMBERS.forEach(id -> cluster.install(Third.MODEL, id));
    }
    cluster.open(release.file(cluster.file("members.zip")), directory);

    JsonObject recorded = cluster.assertContent(release);

    RaftApp<?> app = cluster.apps.get("n2");
    assertThat(Calls.retried(() -> result(app.read(new ListIndexes()))))
        .containsExactly(
            "byTag [log-later, first-kept, first-moved, log-session, snapshot-later,"
                + " snapshot-moved, snapshot-session]",
            "byHub [first-moved, snapshot-moved, log-session]",
            "byOutcome [log-fired returned, log-gone delivered, log-soon returned,"
                + " snapshot-gone delivered, snapshot-soon returned]");
    result(app.apply(new Post("LOG-GONE", Sessions.KEPT_MS), patient));
    assertThatThrownBy(() -> result(app.apply(new Deliver("LOG-GONE"), patient)))
        .isInstanceOfSatisfying(
            CommandRefusedException.class,
            refusal -> assertThat(refusal.kind()).isEqualTo(StateIndex.DUPLICATE));

    long revision = result(app.apply(new Post("new", Sessions.KEPT_MS), patient));
    assertThat(revision).isGreaterThan(recorded.getLong("revision"));
    for (String id : List.of("snapshot-later", "log-later", "new")) {
      assertThat(result(app.apply(new Deliver(id), patient))).as("timer of %s", id).isTrue();
    }
    Cluster.objects(recorded, "sessions").forEach(open -> Sessions.close(app.node(), open));
    Calls.eventually(
        () ->
            assertThat(describe())
                .anyMatch(line -> line.startsWith("history snapshot-session abandoned"))
                .anyMatch(line -> line.startsWith("history log-session abandoned")));
    // A new snapshot may reuse the files of the recorded one.
    cluster.snapshot();
  }

  @ParameterizedTest
  @MethodSource(RELEASES)
  void unknown_parts_survive_writes_and_snapshots_and_discarded_ones_do_not(EarlierRelease release)
      throws Exception {
    cluster.open(release.file(cluster.file("members.zip")), directory);
    cluster.assertContent(release);
    if (!release.hasDeletedDiscards()) {
      cluster.deploy(Third.MODEL, Cluster.INITIAL_MEMBERS);
      Calls.retried(() -> result(cluster.apps.get("n2").deleteDiscarded()));
    }

    for (String id : List.of("snapshot-later", "log-later")) {
      assertThat(result(cluster.apps.get("n2").apply(new Move(id, "Chur"), patient))).isEqualTo(2);
    }
    cluster.snapshot();
    cluster.deploy(Second.MODEL, Cluster.INITIAL_MEMBERS);

    assertThat(describe())
        .containsExactly(
            "parcel first-kept bonus 0 null",
            "parcel first-moved bonus 0 null",
            "parcel log-later bonus 0 €",
            "parcel log-session bonus 0 null",
            "parcel snapshot-later bonus 0 €",
            "parcel snapshot-moved bonus 0 €",
            "parcel snapshot-session bonus 0 €",
            "label log-fired Zürich",
            "label log-gone Zürich",
            "label log-later Zürich",
            "label log-soon Zürich",
            "label snapshot-gone Zürich",
            "label snapshot-later Zürich",
            "label snapshot-moved Zürich",
            "label snapshot-session Zürich",
            "label snapshot-soon Zürich");
  }

  private List<String> describe() {
    return Calls.retried(() -> result(cluster.apps.get("n2").read(new Describe())));
  }
}
