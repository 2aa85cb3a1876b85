package io.vertxraft.app.scenarios.observed;

import static io.vertxraft.app.scenarios.observed.Notes.WORK_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.context.Scope;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.tracing.opentelemetry.OpenTelemetryTracingFactory;
import io.vertxraft.ApplyOptions;
import io.vertxraft.GroupOptions;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.AppGroups;
import io.vertxraft.app.Idempotent;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.WorkerOptions;
import io.vertxraft.app.rx.RxAppClient;
import io.vertxraft.app.scenarios.observed.Notes.Count;
import io.vertxraft.app.scenarios.observed.Notes.Crash;
import io.vertxraft.app.scenarios.observed.Notes.Mail;
import io.vertxraft.app.scenarios.observed.Notes.Put;
import io.vertxraft.app.scenarios.observed.Notes.Send;
import io.vertxraft.app.scenarios.observed.Notes.Work;
import io.vertxraft.app.testkit.TestCluster;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.FreePorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each call has a span in its caller's trace, as vertx-opentelemetry records it. */
@Tag("integration")
class CallSpansTest {
  record Managed(StateMap<String, String> rows) {}

  private record Exporter(List<SpanData> spans) implements SpanExporter {
    @Override
    public CompletableResultCode export(Collection<SpanData> ended) {
      spans.addAll(ended);
      return flush();
    }

    @Override
    public CompletableResultCode flush() {
      return CompletableResultCode.ofSuccess();
    }

    @Override
    public CompletableResultCode shutdown() {
      return flush();
    }
  }

  private final List<SpanData> spans = new CopyOnWriteArrayList<>();
  private final OpenTelemetrySdk telemetry =
      OpenTelemetrySdk.builder()
          .setTracerProvider(
              SdkTracerProvider.builder()
                  .addSpanProcessor(SimpleSpanProcessor.create(new Exporter(spans)))
                  .build())
          .build();
  private final VertxInternal vertx =
      (VertxInternal)
          PausingClock.install(
              Vertx.builder().withTracer(new OpenTelemetryTracingFactory(telemetry)).build());

  @TempDir private Path home;

  @AfterEach
  void close() {
    vertx.close().await();
    telemetry.close();
  }

  private SpanData spanOf(Supplier<Future<?>> call) {
    return Await.result(request(vertx.createEventLoopContext(), call).toCompletionStage());
  }

  /** Makes a call in a request, and returns the only span that it has added to the trace. */
  private Future<SpanData> request(ContextInternal server, Supplier<Future<?>> call) {
    Promise<Span> done = Promise.promise();
    Span request = telemetry.getTracer("test").spanBuilder("request").setNoParent().startSpan();
    server
        .duplicate()
        .runOnContext(
            v -> {
              Scope unused = request.makeCurrent();
              call.get().onComplete(outcome -> done.complete(Span.current()));
            });
    return done.future()
        .map(
            continuedIn -> {
              assertThat(continuedIn).isSameAs(request);
              List<SpanData> children =
                  spans.stream()
                      .filter(s -> s.getParentSpanContext().equals(request.getSpanContext()))
                      .toList();
              assertThat(children).hasSize(1);
              return children.get(0);
            });
  }

  private static String text(SpanData span, String name) {
    return span.getAttributes().get(AttributeKey.stringKey("raft." + name));
  }

  private static String summary(SpanData span) {
    return span.getName() + " " + text(span, "kind") + " " + text(span, "outcome");
  }

  private static double ms(SpanData span, String stage) {
    return Double.parseDouble(text(span, stage + "_ms"));
  }

  /** Checks that a span has exactly these stages after its wait, and that they fit into it. */
  private static void assertStages(SpanData span, String... stages) {
    assertThat(List.of("queue", "handler", "commit"))
        .filteredOn(stage -> text(span, stage + "_ms") != null)
        .containsExactly(stages);
    double sumMs = ms(span, "leader_wait");
    for (String stage : stages) {
      assertThat(ms(span, stage)).isGreaterThanOrEqualTo(stage.equals("handler") ? WORK_MS : 0);
      sumMs += ms(span, stage);
    }
    assertThat(sumMs)
        .isLessThanOrEqualTo((span.getEndEpochNanos() - span.getStartEpochNanos()) / 1e6);
  }

  private void assertWritesAndReads(AppClient client) {
    SpanData write = spanOf(() -> client.apply(new Work(false)));
    assertThat(summary(write)).isEqualTo("work write OK");
    assertStages(write, "queue", "handler", "commit");

    SpanData refused = spanOf(() -> client.apply(new Work(true)));
    assertThat(summary(refused)).isEqualTo("work write REFUSED");
    assertStages(refused, "queue", "handler", "commit");
    assertThat(refused.toString()).doesNotContain("secret");

    SpanData read = spanOf(() -> client.read(new Count()));
    assertThat(summary(read)).isEqualTo("count query OK");
    assertStages(read, "queue", "handler");

    Supplier<Future<?>> blocking = () -> Future.succeededFuture(client.readBlocking(new Count()));
    SpanData blocked =
        Await.result(request(vertx.createWorkerContext(), blocking).toCompletionStage());
    assertThat(summary(blocked)).isEqualTo("count query OK");
    assertStages(blocked, "queue", "handler");
  }

  @Test
  void theLeaderAFollowerAndARemoteCallerAllSeeTheStages() {
    String members = Notes.members(FreePorts.find(3));
    List<RaftApp<?>> apps = new ArrayList<>();
    for (String nodeId : List.of("n1", "n2", "n3")) {
      apps.add(new RaftApp<>(Notes.model(), Notes.options(nodeId, members, home)));
    }
    Future.all(apps.stream().map(vertx::deployVerticle).toList()).await();
    apps.get(0).apply(new Put("a", "1")).await();

    apps.forEach(this::assertWritesAndReads);
    assertWritesAndReads(RaftApp.connect(vertx, Notes.model(), members));
  }

  @Test
  void soDoTheCallersOfHostedGroupsWithOrWithoutAReplica() {
    String nodes = Notes.members(FreePorts.find(2));
    Future<AppGroups> first =
        AppGroups.start(vertx, Notes.model(), Notes.options("n1", nodes, home));
    AppGroups second =
        AppGroups.start(vertx, Notes.model(), Notes.options("n2", nodes, home)).await();
    first.await().host().createGroup("g", new GroupOptions().setReplicas("n1")).await();
    second.group("g").apply(new Put("a", "1")).await();

    assertWritesAndReads(first.result().group("g"));
    assertWritesAndReads(second.group("g"));
    assertWritesAndReads(AppGroups.connect(vertx, Notes.model(), nodes).group("g"));
  }

  @Test
  void aReadOnTheCallersThreadHasThemToo() {
    try (TestCluster cluster = TestCluster.start(vertx, 1, Notes.model().threadSafeQueries())) {
      assertWritesAndReads(cluster.leader());
    }
  }

  @Test
  void everyFormOfAWriteIsNamedByItsTag() {
    try (TestCluster cluster = TestCluster.start(vertx, 1, Notes.model())) {
      AppClient app = cluster.leader();
      Put put = new Put("secret", "secret");

      SpanData keyed = spanOf(() -> app.apply(Idempotent.of("secret", put)));
      SpanData same = spanOf(() -> app.applyEach(List.of(put, put)));
      SpanData mixed = spanOf(() -> app.applyEach(List.of(put, new Work(false))));
      SpanData failed = spanOf(() -> app.apply(new Crash()));
      SpanData reactive =
          spanOf(
              () ->
                  Future.future(
                      done ->
                          RxAppClient.of(app)
                              .rxApply(put)
                              .doOnComplete(done::complete)
                              .subscribe()));

      assertThat(List.of(keyed, same, reactive))
          .allMatch(span -> summary(span).equals("put write OK"))
          .allMatch(span -> text(span, "attempts").equals("1"));
      assertThat(summary(mixed)).isEqualTo("applyEach write OK");
      assertStages(mixed, "queue", "handler", "commit");
      assertThat(summary(failed)).isEqualTo("crash write FAILED");
      assertThat(failed.getEvents()).hasSize(1);
      assertThat(spans.toString()).doesNotContain("secret");
    }
  }

  @Test
  void theHandlerOfAManagedModelIsAPartOfTheCommit() {
    RaftModel<?> managed =
        RaftModel.managed(Managed.class).writeVoid("work", Work.class, (s, w, ctx) -> Notes.work());
    try (TestCluster cluster = TestCluster.start(vertx, 1, managed)) {
      AppClient app = cluster.leader();

      SpanData write = spanOf(() -> app.apply(new Work(false)));

      assertStages(write, "queue", "commit");
      assertThat(ms(write, "commit")).isGreaterThanOrEqualTo(WORK_MS);
    }
  }

  @Test
  void aCallWithoutALeaderShowsItsAttemptsAndItsWait() {
    try (TestCluster cluster = TestCluster.start(vertx, 2, Notes.model())) {
      RaftApp<?> app = cluster.follower();
      app.apply(new Put("a", "1")).await();
      String killed = cluster.killLeader();
      Await.until(() -> app.node().status().await().getLeaderId() == null);

      ApplyOptions patient = new ApplyOptions().setTimeoutMs(Await.TIMEOUT_MS);
      Future<SpanData> waiting =
          request(vertx.createEventLoopContext(), () -> app.apply(new Work(false), patient));
      SpanData late =
          spanOf(() -> app.apply(new Work(false), new ApplyOptions().setTimeoutMs(200)));
      cluster.restart(killed);
      SpanData retried = Await.result(waiting.toCompletionStage());

      assertThat(summary(late)).isEqualTo("work write REJECTED");
      assertStages(late);
      assertThat(summary(retried)).isEqualTo("work write OK");
      assertThat(Integer.parseInt(text(retried, "attempts"))).isGreaterThan(1);
      assertThat(ms(retried, "leader_wait")).isGreaterThan(ms(late, "leader_wait"));
      assertStages(retried, "queue", "handler", "commit");
    }
  }

  @Test
  void eachAttemptOfATaskStartsATraceThatItsWorkersCallsJoin() {
    try (TestCluster cluster = TestCluster.start(vertx, 1, Notes.model())) {
      RaftApp<?> app = cluster.leader();
      app.worker(
          Mail.class,
          new WorkerOptions().setBackoffMs(1),
          task ->
              app.read(new Count())
                  .compose(
                      count ->
                          task.attempt() == 1
                              ? Future.failedFuture("secret is down")
                              : Future.succeededFuture()));

      app.apply(new Send("secret")).await();
      Await.until(() -> spans.size() == 4);

      List<SpanData> attempts = List.of(spans.get(1), spans.get(3));
      assertThat(spans)
          .extracting(CallSpansTest::summary)
          .containsExactly("count query OK", "mail task FAILED", "count query OK", "mail task OK");
      assertThat(attempts).extracting(span -> text(span, "attempts")).containsExactly("1", "2");
      assertThat(attempts).noneMatch(span -> span.getParentSpanContext().isValid());
      assertThat(text(attempts.get(0), "task_id"))
          .isNotNull()
          .isEqualTo(text(attempts.get(1), "task_id"));
      assertThat(spans.get(2).getParentSpanContext()).isEqualTo(attempts.get(1).getSpanContext());
      assertThat(spans.toString()).doesNotContain("secret");
    }
  }

  @Test
  void theSpanOfAnAttemptEndsAtItsTimeout() {
    try (TestCluster cluster = TestCluster.start(vertx, 1, Notes.model())) {
      RaftApp<?> app = cluster.leader();
      app.worker(
          Mail.class,
          new WorkerOptions().setTimeoutMs(1).setAttemptsMax(1),
          task -> Promise.<Put>promise().future());

      app.apply(new Send("a")).await();

      Await.until(() -> !spans.isEmpty());
      assertThat(spans).extracting(CallSpansTest::summary).containsExactly("mail task FAILED");
    }
  }

  @Test
  void membersWithoutATracerReportNoStagesAndACallOutsideATraceHasNoSpan() {
    Vertx plain = PausingClock.install(Vertx.vertx());
    try {
      String members = Notes.members(FreePorts.find(1));
      plain
          .deployVerticle(new RaftApp<>(Notes.model(), Notes.options("n1", members, home)))
          .await();
      AppClient remote = RaftApp.connect(vertx, Notes.model(), members);

      Promise<Void> untraced = Promise.promise();
      vertx.runOnContext(v -> remote.apply(new Put("a", "1")).onComplete(untraced));
      untraced.future().await();
      assertThat(spans).isEmpty();

      SpanData write = spanOf(() -> remote.apply(new Work(false)));
      assertThat(summary(write)).isEqualTo("work write OK");
      assertStages(write);
    } finally {
      plain.close().await();
    }
  }
}
