package io.vertxraft.server.impl.http;

import static io.vertxraft.impl.text.Text.format;

import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.healthchecks.Status;
import io.vertxraft.GroupFilter;
import io.vertxraft.GroupInfo;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftNode;
import io.vertxraft.SnapshotOutcome;
import io.vertxraft.SnapshotResult;
import io.vertxraft.console.RaftConsole;
import io.vertxraft.console.RaftConsoleBuilder;
import io.vertxraft.metrics.RaftHealth;
import io.vertxraft.metrics.RaftHostMetrics;
import io.vertxraft.metrics.RaftMetrics;
import io.vertxraft.metrics.RaftMetricsOptions;
import java.util.ArrayList;
import java.util.List;

/** Serves a host of many groups. */
public final class HostBackend implements Backend {
  private final RaftHost host;
  private final HostedGroups groups;
  private final Handler<Throwable> refused;
  private final RaftMetricsOptions metricsOptions;
  private RaftHostMetrics metrics;

  /**
   * Creates the backend of a started host.
   *
   * @param refused receives the failure of {@link HostedGroups#run}
   */
  public HostBackend(
      RaftHost host,
      HostedGroups groups,
      Handler<Throwable> refused,
      RaftMetricsOptions metricsOptions) {
    this.metricsOptions = metricsOptions;
    this.host = host;
    this.groups = groups;
    this.refused = refused;
  }

  @Override
  public HttpServices services(
      Vertx vertx, MeterRegistry registry, Responses responses, boolean actions) {
    return new HttpServices(vertx, null, registry, null, responses, actions);
  }

  @Override
  public Future<Void> start(Vertx vertx, MeterRegistry registry) {
    groups.description().forEach(host::advertise);
    groups.run(vertx, host).onFailure(refused);
    return RaftMetrics.bind(vertx, host, registry, metricsOptions)
        .onSuccess(bound -> metrics = bound)
        .mapEmpty();
  }

  @Override
  public void stop() {
    if (metrics != null) {
      metrics.close();
    }
  }

  @Override
  public Future<Void> sampleMetrics() {
    return metrics.refresh();
  }

  @Override
  public String leaderId() {
    return null;
  }

  @Override
  public Handler<Promise<Status>> readiness() {
    return withGroups(RaftHealth.readiness(host));
  }

  @Override
  public Handler<Promise<Status>> serving() {
    return withGroups(RaftHealth.serving(host));
  }

  private Handler<Promise<Status>> withGroups(Handler<Promise<Status>> ofHost) {
    return status -> {
      String explanation = groups.whyNotReady();
      if (explanation == null) {
        ofHost.handle(status);
      } else {
        status.complete(Status.KO(new JsonObject().put("explanation", explanation)));
      }
    };
  }

  @Override
  public Handler<Promise<Status>> liveness() {
    return RaftHealth.liveness(host);
  }

  @Override
  public Future<StopSurvey> survey(StopSurvey previous) {
    return StopSurvey.of(host);
  }

  @Override
  public void advertise(String name, String value) {
    host.advertise(name, value);
  }

  @Override
  public RaftConsoleBuilder console(Vertx vertx) {
    return RaftConsole.builder(vertx, host);
  }

  /** The host queues the saves, so all can be requested at once. */
  @Override
  public Future<Snapshot> snapshot() {
    return host.listGroups(new GroupFilter().setLocal(true).setLimit(GroupFilter.LIMIT_MAX))
        .compose(
            page -> {
              List<Future<SnapshotResult>> saves =
                  page.groups().stream().map(this::snapshot).toList();
              return Future.join(saves).transform(all -> describe(saves));
            });
  }

  private Future<SnapshotResult> snapshot(GroupInfo group) {
    RaftNode replica = host.replica(group.groupId());
    return replica == null
        ? Future.succeededFuture(new SnapshotResult().setDetail("a replica is not running"))
        : replica.snapshot();
  }

  /** Fails only if no snapshot was taken, because a failure promises that nothing has changed. */
  private static Future<Snapshot> describe(List<Future<SnapshotResult>> saves) {
    int taken = 0;
    long bytes = 0;
    List<Throwable> failures = new ArrayList<>();
    String skipReason = "this node has none";
    for (Future<SnapshotResult> save : saves) {
      if (save.failed()) {
        failures.add(save.cause());
      } else if (save.result().getOutcome() == SnapshotOutcome.TAKEN) {
        taken++;
        bytes += save.result().getBytes();
      } else {
        skipReason = save.result().getDetail();
      }
    }
    if (taken == 0) {
      return failures.isEmpty()
          ? Future.succeededFuture(
              new Snapshot(false, "no replica took a snapshot: " + skipReason, null))
          : Future.failedFuture(failures.get(0));
    }
    return Future.succeededFuture(
        new Snapshot(
            true,
            format("took a snapshot of %d of this node's %d replicas", taken, saves.size()),
            new JsonObject()
                .put("outcome", SnapshotOutcome.TAKEN)
                .put("taken", taken)
                .put("skipped", saves.size() - taken - failures.size())
                .put("failed", failures.size())
                .put("bytes", bytes)));
  }
}
