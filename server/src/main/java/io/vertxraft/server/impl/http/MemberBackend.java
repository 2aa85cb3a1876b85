package io.vertxraft.server.impl.http;

import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.ext.healthchecks.Status;
import io.vertxraft.RaftNode;
import io.vertxraft.SnapshotOutcome;
import io.vertxraft.SnapshotResult;
import io.vertxraft.console.RaftConsole;
import io.vertxraft.console.RaftConsoleBuilder;
import io.vertxraft.impl.quorum.ServingLeader;
import io.vertxraft.metrics.RaftHealth;
import io.vertxraft.metrics.RaftMetrics;
import io.vertxraft.metrics.RaftMetricsOptions;

/** Serves the member of one group. */
public final class MemberBackend implements Backend {
  private final RaftNode node;
  private final StatusCache status;
  private final RaftMetricsOptions metricsOptions;
  private RaftMetrics metrics;

  /** Creates the backend of a started node, whose metrics are sampled only for each scrape. */
  public MemberBackend(RaftNode node) {
    this(node, new RaftMetricsOptions().setSampleIntervalMs(0));
  }

  /** Creates the backend of a started node. */
  public MemberBackend(RaftNode node, RaftMetricsOptions metricsOptions) {
    this.metricsOptions = metricsOptions;
    this.node = node;
    this.status = new StatusCache(node);
  }

  @Override
  public HttpServices services(
      Vertx vertx, MeterRegistry registry, Responses responses, boolean actions) {
    return new HttpServices(vertx, node, registry, status, responses, actions);
  }

  @Override
  public Future<Void> start(Vertx vertx, MeterRegistry registry) {
    return RaftMetrics.bind(vertx, node, registry, metricsOptions)
        .compose(
            bound -> {
              metrics = bound;
              return status.start(vertx);
            });
  }

  @Override
  public void stop() {
    if (metrics != null) {
      status.stop();
      metrics.close();
    }
  }

  @Override
  public Future<Void> sampleMetrics() {
    return metrics.refresh();
  }

  @Override
  public String leaderId() {
    return ServingLeader.of(status.newest());
  }

  @Override
  public Handler<Promise<Status>> readiness() {
    return RaftHealth.readiness(node);
  }

  @Override
  public Handler<Promise<Status>> serving() {
    return RaftHealth.serving(node);
  }

  @Override
  public Handler<Promise<Status>> liveness() {
    return RaftHealth.liveness(node);
  }

  @Override
  public Future<StopSurvey> survey(StopSurvey previous) {
    return StopSurvey.of(node, previous);
  }

  @Override
  public void advertise(String name, String value) {
    node.advertise(name, value);
  }

  @Override
  public RaftConsoleBuilder console(Vertx vertx) {
    return RaftConsole.builder(vertx, node);
  }

  @Override
  public Future<Snapshot> snapshot() {
    return node.snapshot().map(MemberBackend::describe);
  }

  private static Snapshot describe(SnapshotResult result) {
    return result.getOutcome() == SnapshotOutcome.TAKEN
        ? new Snapshot(
            true, "took a snapshot at log index " + result.getLastIndex(), result.toJson())
        : new Snapshot(false, result.getOutcome() + ": " + result.getDetail(), null);
  }
}
