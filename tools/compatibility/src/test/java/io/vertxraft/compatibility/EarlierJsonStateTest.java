package io.vertxraft.compatibility;

import static io.vertxraft.compatibility.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertxraft.compatibility.JsonMigration.Route;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * This build opens the JSON states that the bridge release has migrated, and refuses the others.
 */
class EarlierJsonStateTest {
  @TempDir Path directory;

  static Stream<Arguments> migrations() {
    return EarlierRelease.selected(EarlierRelease.withJsonState()).stream()
        .flatMap(release -> Stream.of(Route.values()).map(route -> Arguments.of(release, route)));
  }

  @ParameterizedTest
  @MethodSource("migrations")
  void state_timers_events_and_sessions_continue(EarlierRelease release, Route route)
      throws Exception {
    new MigratedData(JsonMigration.RECORDED, release, route).checkApp(directory);
  }

  @ParameterizedTest
  @MethodSource("migrations")
  void a_migrated_backup_continues_above_every_revision(EarlierRelease release, Route route)
      throws Exception {
    new MigratedData(JsonMigration.RECORDED, release, route).checkBackup(directory);
  }

  @ParameterizedTest
  @MethodSource("migrations")
  void a_state_with_cycles_gives_the_recorded_replies(EarlierRelease release, Route route)
      throws Exception {
    new MigratedData(JsonMigration.RECORDED, release, route).checkOrgChart(directory);
  }

  @ParameterizedTest
  @MethodSource("migrations")
  void an_unconverted_directory_or_backup_is_refused(EarlierRelease release, Route route)
      throws Exception {
    Path members = directory.resolve("members");
    Cluster.unzip(release.file("app/members.zip"), members);
    Cluster.export(members.resolve("n1"), directory.resolve("backup.zip"));
    Cluster.importBackup(directory.resolve("backup.zip"), directory.resolve("restored"));

    Refusal.ofGroup(Orders.MIGRATION.migrated(route), members);
    Refusal.ofGroup(Orders.MIGRATION.migrated(route), directory.resolve("restored"));
  }

  @ParameterizedTest
  @EnumSource(names = {"COMMIT_9BDDCFF8", "COMMIT_4886CF37"})
  void a_transactional_model_refuses_a_log_without_a_snapshot(EarlierRelease release)
      throws Exception {
    Cluster.unzip(release.file("corpus/OrgChart.zip"), directory);
    assertThat(Refusal.snapshotFiles(directory)).isEmpty();

    Refusal.ofMember(OrgChart.MIGRATION.migrated(Route.ROWS), directory);
  }

  /** Such a log holds the complete history, in the same bytes as the log of that model. */
  @ParameterizedTest
  @EnumSource(names = {"COMMIT_9BDDCFF8", "COMMIT_4886CF37"})
  void a_model_with_its_own_snapshots_replays_a_log_without_a_snapshot(EarlierRelease release)
      throws Exception {
    Cluster.unzip(release.file("corpus/OrgChart.zip"), directory);
    Vertx vertx = Vertx.vertx();

    try (SingleMember member =
        new SingleMember(
            vertx, OrgChart.MIGRATION.migrated(Route.OWN_SNAPSHOTS), directory.resolve("n1"))) {
      assertThat(OrgChart.resume(member.app()))
          .containsExactlyElementsOf(Files.readAllLines(directory.resolve("replies.txt")));
    } finally {
      result(vertx.close());
    }
  }
}
