package io.vertxraft.app.scenarios.observed;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.micrometer.MicrometerMetricsFactory;
import io.vertx.micrometer.MicrometerMetricsOptions;
import io.vertxraft.GroupOptions;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.AppConsoleOptions;
import io.vertxraft.app.AppGroups;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.WorkerOptions;
import io.vertxraft.app.scenarios.observed.Notes.Count;
import io.vertxraft.app.scenarios.observed.Notes.Crash;
import io.vertxraft.app.scenarios.observed.Notes.Mail;
import io.vertxraft.app.scenarios.observed.Notes.Put;
import io.vertxraft.app.scenarios.observed.Notes.Send;
import io.vertxraft.app.scenarios.observed.Notes.Work;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.metrics.RaftHostMetrics;
import io.vertxraft.metrics.RaftMetrics;
import io.vertxraft.metrics.RaftMetricsOptions;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.FreePorts;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls and containers appear in the registry of Vert.x and on the operations port. */
@Tag("integration")
class CallMetricsTest {
  private final MeterRegistry registry = new SimpleMeterRegistry();
  private final Vertx vertx =
      PausingClock.install(
          Vertx.builder()
              .with(
                  new VertxOptions()
                      .setMetricsOptions(new MicrometerMetricsOptions().setEnabled(true)))
              .withMetrics(new MicrometerMetricsFactory(registry))
              .build());
  private final String members = Notes.members(FreePorts.find(1));

  @TempDir private Path home;

  @AfterEach
  void close() {
    vertx.close().await();
  }

  private RaftAppOptions options() {
    return Notes.options("n1", members, home);
  }

  private void assertCalls(String... expected) {
    Await.untilAsserted(
        "the calls",
        () ->
            assertThat(registry.find("raft.calls").timers())
                .extracting(
                    timer ->
                        String.join(
                            " ",
                            timer.getId().getTag("node"),
                            timer.getId().getTag("kind"),
                            timer.getId().getTag("tag"),
                            timer.getId().getTag("outcome"),
                            Long.toString(timer.count())))
                .containsExactlyInAnyOrder(expected));
  }

  @Test
  void callsAreCountedByTagAndOutcomeUntilTheMemberStops() {
    RaftApp<?> app = new RaftApp<>(Notes.model().threadSafeQueries(), options());
    String deployment = vertx.deployVerticle(app).await();

    app.apply(new Put("a", "1")).await();
    app.applyEach(List.of(new Put("b", "1"), new Work(true))).await();
    app.apply(new Crash()).otherwiseEmpty().await();
    app.read(new Count()).await();
    app.readBlocking(new Count());
    app.node().setReadOnly(true).await();
    app.apply(new Put("c", "1")).otherwiseEmpty().await();

    assertCalls(
        "n1 write put OK 2",
        "n1 write work REFUSED 1",
        "n1 write crash FAILED 1",
        "n1 write put REJECTED 1",
        "n1 query count OK 2");
    assertThat(registry.get("raft.calls").tag("tag", "count").timer().totalTime(MILLISECONDS))
        .isGreaterThanOrEqualTo(2 * Notes.WORK_MS);

    vertx.undeploy(deployment).await();
    assertCalls();
    assertThat(registry.find("raft.container.rows").meters()).isEmpty();
  }

  @Test
  void aRemoteCallerCountsItsOwnCalls() {
    vertx.deployVerticle(new RaftApp<>(Notes.model(), options())).await();

    RaftApp.connect(vertx, Notes.model(), members).apply(new Put("a", "1")).await();

    assertCalls(" write put OK 1");
  }

  @Test
  void aHostSumsItsGroupsSoTheirNumberAddsNoSeries() {
    AppGroups groups = AppGroups.start(vertx, Notes.model(), options()).await();
    MeterRegistry own = new SimpleMeterRegistry();
    RaftHostMetrics metrics =
        RaftMetrics.bind(vertx, groups.host(), own, new RaftMetricsOptions()).await();
    for (String id : List.of("a", "b", "c")) {
      groups.host().createGroup(id, new GroupOptions().setReplicas("n1")).await();
      groups.group(id).apply(new Put("k", "1")).await();
    }
    AppClient remote = AppGroups.connect(vertx, Notes.model(), members).group("a");
    remote.apply(new Put("l", "1")).await();
    metrics.refresh().await();

    assertCalls("n1 write put OK 3", " write put OK 1");
    assertThat(own.get("raft.host.container.rows").tag("name", "notes").gauges())
        .singleElement()
        .matches(gauge -> gauge.value() == 4);
  }

  private double tasks(String metric, String state) {
    return registry.get(metric).tags("tag", "mail", "state", state).gauge().value();
  }

  @Test
  void tasksAreCountedAsWaitingAndThenAsFailed() {
    RaftApp<?> app = new RaftApp<>(Notes.model(), options());
    vertx.deployVerticle(app).await();
    assertThat(tasks("raft.tasks", "FAILED")).isZero();

    app.applyEach(List.of(new Send("a"), new Send("b"))).await();
    Await.until(() -> tasks("raft.tasks", "WAITING") == 2);
    Await.until(() -> tasks("raft.tasks.oldest.seconds", "WAITING") > 0);
    assertThat(tasks("raft.tasks.oldest.seconds", "FAILED")).isZero();

    app.worker(
        Mail.class, new WorkerOptions().setAttemptsMax(1), task -> Future.failedFuture("down"));
    Await.until(() -> tasks("raft.tasks", "FAILED") == 2);
    assertThat(tasks("raft.tasks", "WAITING")).isZero();
    assertThat(tasks("raft.tasks.oldest.seconds", "WAITING")).isZero();
    assertThat(tasks("raft.tasks.oldest.seconds", "FAILED")).isPositive();
  }

  @Test
  void aHostReportsTheOldestTaskOfAnyGroup() {
    AppGroups groups = AppGroups.start(vertx, Notes.model(), options()).await();
    MeterRegistry own = new SimpleMeterRegistry();
    RaftHostMetrics metrics =
        RaftMetrics.bind(vertx, groups.host(), own, new RaftMetricsOptions()).await();
    for (String id : List.of("a", "b", "idle")) {
      groups.host().createGroup(id, new GroupOptions().setReplicas("n1")).await();
    }
    groups.group("a").apply(new Send("1")).await();
    groups.group("b").apply(new Send("2")).await();
    metrics.refresh().await();

    assertThat(own.get("raft.host.tasks").tag("state", "WAITING").gauge().value()).isEqualTo(2);
    Gauge age = own.get("raft.host.tasks.oldest.seconds").tag("state", "WAITING").gauge();
    Await.until(() -> age.value() > 0);
  }

  @Test
  void theOperationsPortServesCallsContainersAndTheJvmButNoKeyOrValue() {
    int port = FreePorts.next();
    RaftApp<?> app =
        new RaftApp<>(
            Notes.model(),
            options().setConsole(new AppConsoleOptions().setHost("127.0.0.1").setPort(port)));
    vertx.deployVerticle(app).await();

    app.apply(new Put("secret", "secret")).await();

    String member = "cluster=\"[^\"]+\",group=\"[^\"]+\",";
    Await.untilAsserted(
        "the metrics",
        () -> {
          try (InputStream in =
              URI.create("http://127.0.0.1:" + port + "/metrics").toURL().openStream()) {
            assertThat(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                .contains("# TYPE raft_calls_seconds histogram")
                .containsPattern(
                    "raft_calls_seconds_bucket\\{" + member + ".*tag=\"put\".*Inf.* 1\n")
                .containsPattern("raft_container_rows\\{" + member + ".*name=\"notes\".* 1.0\n")
                .containsPattern(
                    "raft_container_rows\\{.*index_of=\"notes\",name=\"byText\".* 1.0\n")
                .containsPattern("raft_container_bytes\\{.*name=\"notes\".* [1-9]")
                .containsPattern("raft_resource_used_ratio\\{.*resource=\"state\"} \\d")
                .contains("jvm_memory_used_bytes{area=\"heap\"", "jvm_gc_memory_allocated_bytes")
                .doesNotContain("secret");
          }
        });
  }
}
