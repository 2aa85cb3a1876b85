package io.vertxraft.app.scenarios.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftHostClient;
import io.vertxraft.RaftStatus;
import io.vertxraft.SessionOptions;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.AppGroups;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.scenarios.releases.Depot.Step;
import io.vertxraft.app.scenarios.releases.Depot2.Coupon;
import io.vertxraft.app.scenarios.releases.Depot2.Done;
import io.vertxraft.app.scenarios.releases.Depot2.Find;
import io.vertxraft.app.scenarios.releases.Depot2.Job;
import io.vertxraft.app.scenarios.releases.Depot2.Line;
import io.vertxraft.app.scenarios.releases.Depot2.Order;
import io.vertxraft.app.scenarios.releases.Depot2.Rows;
import io.vertxraft.app.scenarios.releases.Depot2.Running;
import io.vertxraft.app.scenarios.releases.ProcessGroup.Form;
import io.vertxraft.app.scenarios.releases.ProcessGroup.Stop;
import io.vertxraft.grpc.GrpcClientChannel;
import io.vertxraft.grpc.GrpcClientChannelOptions;
import io.vertxraft.tools.harness.Await;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Rolls a release back that has set new components in rows, in the subtypes of a sealed status, and
 * in the elements of lists and sets. Three processes serve a job queue and orders meanwhile.
 */
@Tag("long")
@Tag("extended")
class RollbackTest {
  private static final int WRITES_PER_LEADER = 30;

  private final Vertx vertx = Vertx.vertx();
  private ProcessGroup group;
  private DepotLoad load;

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

  @ParameterizedTest
  @EnumSource
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  void thePreviousReleaseServesEveryCallAndKeepsWhatTheRulesSay(Form form, @TempDir Path directory)
      throws Exception {
    group = new ProcessGroup(directory, form);
    group.start(Depot.WITHOUT_NOTES);
    AppClient client = connect(form);
    load = new DepotLoad(client);
    load.start();

    roll(Depot.WITH_NOTES, Stop.GRACEFUL);
    load.leaveOneAfterEachStep();
    roll(Depot.WITHOUT_NOTES, Stop.KILL);
    load.stop();
    RaftStatus leader = group.leader();
    load.finishAll();
    awaitAlarm(leader);
    // The next release then loads rows that the previous one has saved.
    group.snapshotAll();

    load.start();
    roll(Depot.WITH_NOTES, Stop.GRACEFUL);
    load.stop();
    load.finishAll();

    load.handlers()
        .forEach(
            (id, handlers) ->
                assertThat(client.read(new Find(id)).await())
                    .as("the rows of %d after %s", id, handlers)
                    .isEqualTo(new Expected(id, handlers).rows()));
    group.assertEqualChecksums();
  }

  /** Replaces one member at a time. Both releases lead, and the last member stops as the leader. */
  private void roll(Depot release, Stop leader) throws Exception {
    group.restart("n1", release, Stop.GRACEFUL);
    group.whileLeading("n1", () -> load.awaitWrites(WRITES_PER_LEADER));
    group.restart("n2", release, Stop.GRACEFUL);
    group.whileLeading("n3", () -> load.awaitWrites(WRITES_PER_LEADER));
    group.assertEqualChecksums();
    group.restart("n3", release, leader);
    load.awaitWrites(WRITES_PER_LEADER);
  }

  /** After an election, any member may have led the calls that dropped a value. */
  private void awaitAlarm(RaftStatus leader) {
    boolean hasStayed = group.leader().getTerm() == leader.getTerm();
    Await.untilAsserted(
        "the alarm of the leader",
        () -> {
          List<RaftAlarm> alarms = new ArrayList<>();
          for (String id : hasStayed ? List.of(leader.getNodeId()) : ProcessGroup.IDS) {
            alarms.addAll(group.status(id).getAlarms());
          }
          assertThat(alarms)
              .filteredOn(alarm -> alarm.getCode().equals(RaftAlarm.COMPONENT_DROPPED))
              .anySatisfy(alarm -> assertThat(alarm.getText()).contains("Line.note"));
        });
  }

  private AppClient connect(Form form) {
    RaftModel<?> model = Depot.WITH_NOTES.model();
    GrpcClientChannelOptions seeds =
        new GrpcClientChannelOptions(new JsonObject().put("members", group.seeds()));
    SessionOptions session =
        new SessionOptions().setRetryDelayMaxMs(100).setApplyTimeoutMs(Await.TIMEOUT_MS);
    if (form == Form.PLAIN) {
      return RaftApp.connect(vertx, model, seeds, session);
    }
    RaftHostClient hosts =
        RaftHostClient.create(vertx, session, GrpcClientChannel.create(vertx, seeds));
    return AppGroups.of(vertx, model, hosts).group(MemberMain.HOSTED_GROUP);
  }

  /** The rows of an id, given the release that has handled each of its steps. */
  private record Expected(long id, Map<Step, Depot> handlers) {
    /** Returns the note if the release with notes has handled all these steps; otherwise null. */
    private String note(String subject, Step... steps) {
      boolean isSet = Stream.of(steps).allMatch(step -> handlers.get(step) == Depot.WITH_NOTES);
      return isSet ? Depot2.note(id, subject) : null;
    }

    /** A note depends on the step that sets it, and on those that drop it in the first release. */
    Rows rows() {
      // RENEW replaces the same subtype, and FINISH stores the record that it has read. Neither
      // CLAIM nor FINISH takes the note of another subtype.
      Running run = new Running(2, note("running", Step.CLAIM));
      Job job = new Job("pack", new Done(run, note("done", Step.FINISH)), note("job", Step.SUBMIT));
      // EDIT has read the jam, changes the tea, and builds an equal line for the milk.
      List<Line> lines =
          List.of(
              new Line("jam", 1, note("jam", Step.PLACE)),
              new Line("tea", 2, note("tea", Step.PLACE, Step.EDIT)),
              new Line("milk", 1, note("milk", Step.PLACE)));
      Set<Coupon> coupons =
          Stream.of(
                  new Coupon("welcome", note("spring", Step.PLACE)),
                  new Coupon("welcome", note("fall", Step.PLACE)),
                  new Coupon("bulk", note("bulk", Step.EDIT)))
              .collect(Collectors.toSet());
      // REORDER builds a row under another key, and ARCHIVE moves the rows that it has read.
      return new Rows(
          job,
          new Order("ada", lines, coupons, note("order", Step.PLACE)),
          new Order("bob", lines, coupons, note("order", Step.PLACE, Step.REORDER)));
    }
  }
}
