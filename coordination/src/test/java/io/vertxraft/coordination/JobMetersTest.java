package io.vertxraft.coordination;

import static io.vertxraft.coordination.Outcomes.result;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertxraft.coordination.monitoring.CoordinationMonitoring;
import io.vertxraft.tools.harness.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The metrics of jobs, under the names that Prometheus sees. */
@Tag("integration")
class JobMetersTest {
  private static final String PREFIX = "raft_coordination_job_";
  private static final String RARELY = "0 0 29 2 *";

  private final Vertx vertx = Vertx.vertx();
  private final Coordination node =
      Coordination.create(vertx, new CoordinationOptions().setMode(CoordinationMode.DEVELOPMENT));
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final String name = UUID.randomUUID().toString();

  @AfterEach
  void close() {
    result(vertx.close());
  }

  private double value(String metric) {
    String start = PREFIX + metric + "{cluster_name=\"default\",job_name=\"" + name + "\"} ";
    return registry
        .scrape()
        .lines()
        .filter(line -> line.startsWith(start))
        .mapToDouble(line -> Double.parseDouble(line.substring(start.length())))
        .findAny()
        .orElse(Double.NaN);
  }

  private void runOnce(ScheduledJob job, JobOutcome outcome) {
    result(job.runNow());
    Await.until(
        "the run", () -> result(job.lastRuns()).stream().anyMatch(run -> run.outcome() == outcome));
  }

  @Test
  void severalVerticlesShareTheMetersOfAJob() throws IOException {
    ScheduledJob earlier = node.job(name).cron(RARELY, "UTC");
    result(earlier.run(run -> Future.succeededFuture()));
    runOnce(earlier, JobOutcome.SUCCEEDED);
    result(earlier.cancel());
    ScheduledJob job = node.job(name).cron(RARELY, "UTC");
    result(job.run(run -> Future.failedFuture("broken")));
    runOnce(job, JobOutcome.FAILED);

    String verticles =
        result(
            vertx.deployVerticle(
                () ->
                    context -> {
                      CoordinationMonitoring.bind(node, registry);
                      return Future.succeededFuture();
                    },
                new DeploymentOptions().setInstances(2)));

    Await.until("the first poll", () -> value("due_timestamp_seconds") > 0);
    JobRecord success = result(job.lastRuns()).get(1);
    assertThat(value("last_success_timestamp_seconds"))
        .isEqualTo(success.time().toEpochMilli() / 1_000.0);
    assertThat(value("duration_seconds")).isEqualTo(success.durationMs() / 1_000.0);
    assertThat(value("failures_total")).isOne();
    assertThat(value("lateness_seconds_count")).isOne();
    assertThat(value("clock_skew_seconds")).isZero();
    assertThat(namesInAlertRules()).isNotEmpty().allMatch(metric -> value(metric) >= 0);
    result(vertx.undeploy(verticles));
    assertThat(registry.getMeters()).isEmpty();
  }

  private static List<String> namesInAlertRules() throws IOException {
    return Pattern.compile("raft_coordination_\\w+")
        .matcher(Files.readString(Path.of("../docs/grafana/vertx-raft-alerts.yml")))
        .results()
        .map(MatchResult::group)
        .map(metric -> metric.replace(PREFIX, ""))
        .toList();
  }

  @Test
  void theMetersOfACancelledJobAreRemoved() {
    CoordinationMonitoring.bind(node, registry);
    ScheduledJob job = node.job(name).cron(RARELY, "UTC");
    result(job.run(run -> Future.succeededFuture()));
    Await.until("the meters", () -> registry.scrape().contains(name));

    result(job.cancel());
    // Starts a poll before its time.
    result(node.job("other").cron(RARELY, "UTC").run(run -> Future.succeededFuture()));

    Await.until("the next poll", () -> registry.scrape().contains("other"));
    assertThat(registry.scrape()).doesNotContain(name);
  }
}
