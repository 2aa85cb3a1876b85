package io.vertxraft.compatibility;

import static io.vertxraft.compatibility.Calls.eventually;
import static io.vertxraft.compatibility.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftNode;
import io.vertxraft.compatibility.JsonMigration.Route;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipOutputStream;

/**
 * Migrates the JSON states of one baseline on one route. {@link BridgeMigrationTest} runs it with
 * the bridge release on the class path.
 */
public final class MigrationRecorder {
  /** Beside the archive of a migrated backup: what its group served before the migration. */
  static final String RESTORED = "restored.json";

  private final EarlierRelease release;
  private final Route route;
  private final Path input;
  private final Path output;

  private MigrationRecorder(EarlierRelease release, Route route, Path input, Path output) {
    this.release = release;
    this.route = route;
    this.input = input;
    this.output = output;
  }

  /**
   * Arguments: the release, the route, a directory with the members' directories in {@code app},
   * {@code restored} and {@code org-chart}, and the directory of the archives.
   */
  public static void main(String[] arguments) throws Exception {
    MigrationRecorder recorder =
        new MigrationRecorder(
            EarlierRelease.valueOf(arguments[0]),
            Route.valueOf(arguments[1]),
            Path.of(arguments[2]),
            Path.of(arguments[3]));
    // Running members would keep the JVM alive after a failure.
    Thread.currentThread()
        .setUncaughtExceptionHandler(
            (thread, failure) -> {
              thread.getThreadGroup().uncaughtException(thread, failure);
              System.exit(1);
            });
    recorder.migrateApp();
    recorder.migrateRestored();
    recorder.migrateOrgChart();
    System.exit(0);
  }

  private void migrateApp() throws Exception {
    Path root = input.resolve("app");
    OrderApps cluster = new OrderApps(Orders.MIGRATION.json());
    cluster.start(root, Cluster.INITIAL_MEMBERS);
    cluster.assertContent(release);
    migrate(cluster);
    archive("app", root, Cluster.INITIAL_MEMBERS);
  }

  /** Turns an old backup into a new one. */
  private void migrateRestored() throws Exception {
    Path root = input.resolve("restored");
    OrderApps cluster = new OrderApps(Orders.MIGRATION.json());
    cluster.start(root, Cluster.INITIAL_MEMBERS);
    JsonObject before = cluster.readRestored("n1");
    migrate(cluster);
    Cluster.export(root.resolve("n1"), root.resolve("backup.zip"));
    Files.writeString(root.resolve(RESTORED), before.encodePrettily());
    archive("backup", root, List.of("backup.zip", RESTORED));
  }

  private void migrate(OrderApps cluster) throws Exception {
    cluster.deploy(Orders.MIGRATION.migrating(route));
    cluster.replicas().values().forEach(node -> awaitSwitch(node, Orders.MIGRATION));
    cluster.snapshot();
    cluster.close();
  }

  private void awaitSwitch(RaftNode node, JsonMigration<?, ?> migration) {
    eventually(
        () ->
            assertThat(result(node.status()).getEffectiveApplicationVersion())
                .isEqualTo(migration.versionAfter(route)));
  }

  private void migrateOrgChart() throws Exception {
    Path root = input.resolve("org-chart");
    Vertx vertx = Vertx.vertx();
    // A conversion is tried on a saved copy, and cycles are saved only from format version 2.
    try (SingleMember member =
        new SingleMember(vertx, OrgChart.MIGRATION.json(), root.resolve("n1"))) {
      Calls.retried(() -> result(member.node().finalizeUpgrade()));
    }
    try (SingleMember member =
        new SingleMember(vertx, OrgChart.MIGRATION.migrating(route), root.resolve("n1"))) {
      awaitSwitch(member.node(), OrgChart.MIGRATION);
      member.snapshot();
    }
    archive("org-chart", root, List.of("n1"));
  }

  private void archive(String subject, Path root, List<String> names) throws IOException {
    Path archive = JsonMigration.archive(output, release, subject, route);
    Files.createDirectories(archive.getParent());
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive))) {
      for (String name : names) {
        Cluster.zip(zip, root, name);
      }
    }
  }
}
