package io.vertxraft.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.compatibility.JsonMigration.Route;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.Launcher;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Migrates the JSON states of every release with the bridge release, after this build has refused
 * them. The archives in {@code target/migrated} are like the recorded ones.
 */
@Tag("long")
@Tag("extended")
@ResourceLock("processes")
class BridgeMigrationTest {
  private static final Path OUTPUT = Path.of("target/migrated").toAbsolutePath();

  @TempDir Path directory;

  static Stream<Arguments> migrations() {
    return EarlierRelease.withJsonState().stream()
        .flatMap(release -> Stream.of(Route.values()).map(route -> Arguments.of(release, route)));
  }

  @ParameterizedTest
  @MethodSource("migrations")
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  void refused_data_is_migrated_whole(EarlierRelease release, Route route) throws Exception {
    Path app = directory.resolve("app");
    Path orgChart = directory.resolve("org-chart");
    Cluster.unzip(release.file("app/members.zip"), app);
    Cluster.unzip(release.file("corpus/OrgChart.zip"), orgChart);
    Cluster.export(app.resolve("n1"), directory.resolve("backup.zip"));
    Cluster.importBackup(directory.resolve("backup.zip"), directory.resolve("restored"));
    Refusal.ofGroup(Orders.MIGRATION.migrated(route), app);
    Refusal.ofGroup(Orders.MIGRATION.migrated(route), directory.resolve("restored"));
    Refusal.ofMember(OrgChart.MIGRATION.migrated(Route.ROWS), orgChart);

    Launcher.Result recorded =
        BridgeRelease.java(MigrationRecorder.class, directory)
            .arguments(release.name(), route.name(), directory.toString(), OUTPUT.toString())
            .run(Await.scaled(Duration.ofMinutes(5)));

    assertThat(recorded.exitCode()).as(recorded.output()).isZero();
    MigratedData migrated = new MigratedData(OUTPUT, release, route);
    migrated.checkApp(directory.resolve("migrated-app"));
    migrated.checkBackup(directory.resolve("migrated-backup"));
    migrated.checkOrgChart(directory.resolve("migrated-org-chart"));
  }
}
