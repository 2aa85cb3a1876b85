package io.vertxraft.app.scenarios.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertxraft.SessionOptions;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.scenarios.releases.Calls.Backfill;
import io.vertxraft.app.scenarios.releases.Calls.Backlog;
import io.vertxraft.app.scenarios.releases.Calls.InRegion;
import io.vertxraft.app.scenarios.releases.Calls.Page;
import io.vertxraft.app.scenarios.releases.Calls.Row;
import io.vertxraft.app.scenarios.releases.ProcessGroup.Form;
import io.vertxraft.app.scenarios.releases.ProcessGroup.Stop;
import io.vertxraft.grpc.GrpcClientChannelOptions;
import io.vertxraft.tools.harness.Await;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes one service on three processes under load from a managed model to a transactional one, and
 * then through six releases, none of which has a version branch.
 */
@Tag("long")
@Tag("extended")
class ReleaseJourneyTest {
  /** Includes each kind of write. */
  private static final int WRITES_PER_LEADER = 10;

  private final Vertx vertx = Vertx.vertx();
  private ProcessGroup group;
  private AppClient client;
  private OrderLoad load;

  @AfterEach
  void stop() {
    try {
      vertx.close().await();
      if (load != null) {
        load.stop();
      }
    } finally {
      group.close();
    }
  }

  @Test
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void eachReleaseRollsOutBackAndOutAgainWithoutLosingAWrite(@TempDir Path directory)
      throws Exception {
    group = new ProcessGroup(directory, Form.PLAIN);
    group.start(Release.MANAGED);
    client = connect(Release.RENAMED_COMPONENT);
    load = new OrderLoad(client);
    load.start();

    switchToTransactional();
    List<Release> releases = List.of(Release.values());
    for (int next = releases.indexOf(Release.CORRECTED_EXCEPTION); next < releases.size(); next++) {
      Release release = releases.get(next);
      roll(release, Stop.GRACEFUL, Stop.GRACEFUL);
      backfill(release);
      roll(releases.get(next - 1), Stop.GRACEFUL, Stop.KILL);
      roll(release, Stop.LOST_DISK, Stop.GRACEFUL);
      backfill(release);
    }
    load.stop();

    AppClient reader = connect(Release.REMOVED_WRITE);
    List<Row> rows = readRows(reader);
    load.assertOnlyExpectedFailures();
    load.assertRowsMatchOutcomes(rows);
    assertCompleteIndex(reader, rows);
    group.assertEqualChecksums();
    System.out.printf("%s; %d orders; %d restarts%n", load, rows.size(), group.restarts());
  }

  private void switchToTransactional() throws Exception {
    load.awaitWrites(WRITES_PER_LEADER);
    for (Release release : List.of(Release.TRANSACTIONAL, Release.MANAGED)) {
      group.restart("n1", release, Stop.GRACEFUL);
      lead("n1");
      group.restart("n2", release, Stop.GRACEFUL);
      lead("n2");
    }
    assertThat(group.leader().getEffectiveApplicationVersion()).isZero();
    roll(Release.TRANSACTIONAL, Stop.GRACEFUL, Stop.GRACEFUL);
    Await.until("the switch", () -> group.leader().getEffectiveApplicationVersion() == 1);
    // A later release drops the managed model, so no member may have to replay the switch.
    group.snapshotAll();
  }

  /**
   * Replaces one member at a time. While the releases are mixed, first the new one leads and then
   * the old one, whose member is the last to stop.
   */
  private void roll(Release release, Stop first, Stop leader) throws Exception {
    group.restart("n1", release, first);
    lead("n1");
    group.restart("n2", release, Stop.GRACEFUL);
    if (group.leader().getEffectiveApplicationVersion() > 0) {
      // Until the switch, the members declare different versions and are not compared.
      group.assertEqualChecksums();
    }
    lead("n3");
    group.restart("n3", release, leader);
    load.awaitWrites(WRITES_PER_LEADER);
  }

  private void lead(String id) {
    group.whileLeading(id, () -> load.awaitWrites(WRITES_PER_LEADER));
  }

  /** The previous release has left rows to convert, also after a rollback. */
  private void backfill(Release release) {
    if (!release.hasBackfill()) {
      return;
    }
    assertThat(client.read(new Backlog()).await()).isPositive();
    client.apply(new Backfill(0)).await();
    Await.until("the end of the backfill", () -> client.read(new Backlog()).await() == 0);
  }

  private AppClient connect(Release release) {
    return RaftApp.connect(
        vertx,
        release.model(),
        new GrpcClientChannelOptions(new JsonObject().put("members", group.seeds())),
        new SessionOptions().setRetryDelayMaxMs(100).setApplyTimeoutMs(Await.TIMEOUT_MS));
  }

  private static List<Row> readRows(AppClient reader) {
    List<Row> rows = new ArrayList<>();
    List<Row> page = reader.read(new Page(0)).await();
    while (!page.isEmpty()) {
      rows.addAll(page);
      page = reader.read(new Page(page.get(page.size() - 1).order())).await();
    }
    return rows;
  }

  private static void assertCompleteIndex(AppClient reader, List<Row> rows) {
    assertThat(rows).extracting(Row::region).doesNotContainNull();
    rows.stream()
        .collect(
            Collectors.groupingBy(Row::region, Collectors.mapping(Row::order, Collectors.toList())))
        .forEach(
            (region, orders) ->
                assertThat(reader.read(new InRegion(region)).await()).isEqualTo(orders));
  }
}
