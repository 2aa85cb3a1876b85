package io.vertxraft.server.impl.http;

import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.healthchecks.Status;
import io.vertxraft.console.RaftConsoleBuilder;

/** What the HTTP port serves: one member, or a host of many. Confined to the HTTP context. */
public interface Backend {
  /**
   * The result of {@link #snapshot}.
   *
   * @param summary one line for the audit log, and for the client if no snapshot was taken
   * @param details the response if one was taken
   */
  record Snapshot(boolean taken, String summary, JsonObject details) {}

  /** Returns what the application can use. */
  HttpServices services(Vertx vertx, MeterRegistry registry, Responses responses, boolean actions);

  /** Binds the metrics and starts watching the status. */
  Future<Void> start(Vertx vertx, MeterRegistry registry);

  /** Undoes {@link #start}. */
  void stop();

  /** Brings the meters up to date. */
  Future<Void> sampleMetrics();

  /** Returns the leader to name in errors, or null. */
  String leaderId();

  /** Returns the check for {@code /health}. */
  Handler<Promise<Status>> readiness();

  /** Returns the check for {@code /health/serving}; by default, the readiness. */
  default Handler<Promise<Status>> serving() {
    return readiness();
  }

  /** Returns the check for {@code /health/live}. */
  Handler<Promise<Status>> liveness();

  /** Takes a survey for {@code /health/stop}; {@code previous} is the one before, or null. */
  Future<StopSurvey> survey(StopSurvey previous);

  /** Sets an attribute of the node's status, or removes it for null. */
  void advertise(String name, String value);

  /** Returns a builder of the console. */
  RaftConsoleBuilder console(Vertx vertx);

  /** Takes a snapshot of all local state. */
  Future<Snapshot> snapshot();
}
