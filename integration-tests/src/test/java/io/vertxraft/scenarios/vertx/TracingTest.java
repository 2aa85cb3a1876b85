package io.vertxraft.scenarios.vertx;

import static io.vertxraft.scenarios.vertx.GroupOfThree.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Scope;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.tracing.opentelemetry.OpenTelemetryTracingFactory;
import io.vertxraft.Bootstrap;
import io.vertxraft.Command;
import io.vertxraft.CommandStream;
import io.vertxraft.Consistency;
import io.vertxraft.Member;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftCommands;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftService;
import io.vertxraft.RaftSession;
import io.vertxraft.SessionOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.grpc.GrpcClientChannel;
import io.vertxraft.testkit.LocalNetwork;
import io.vertxraft.testkit.MemoryStorage;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Traces follow the calling request, as vertx-opentelemetry records them. */
class TracingTest {
  private static final Buffer JOB = Buffer.buffer("job");

  /** Records spans when they start, because the span of a long-lived stream never ends. */
  private record Recorder(List<ReadableSpan> spans) implements SpanProcessor {
    @Override
    public void onStart(io.opentelemetry.context.Context parent, ReadWriteSpan span) {
      spans.add(span);
    }

    @Override
    public boolean isStartRequired() {
      return true;
    }

    @Override
    public void onEnd(ReadableSpan span) {}

    @Override
    public boolean isEndRequired() {
      return false;
    }
  }

  /** A finished request: its span, the span that was current in its continuation, its result. */
  private record Request<T>(Span span, Span continuedIn, T result, WeakReference<Object> context) {}

  private final List<ReadableSpan> spans = new CopyOnWriteArrayList<>();
  private final OpenTelemetrySdk telemetry =
      OpenTelemetrySdk.builder()
          .setTracerProvider(
              SdkTracerProvider.builder().addSpanProcessor(new Recorder(spans)).build())
          .setPropagators(ContextPropagators.create(W3CTraceContextPropagator.getInstance()))
          .build();
  private final VertxInternal vertx =
      (VertxInternal)
          Vertx.builder().withTracer(new OpenTelemetryTracingFactory(telemetry)).build();
  private final ContextInternal server = vertx.createEventLoopContext();

  @AfterEach
  void close() throws Exception {
    get(vertx.close());
    telemetry.close();
  }

  /** Handles a request as a Vert.x server does: on a duplicated context with an active span. */
  private <T> Future<Request<T>> request(ContextInternal on, Supplier<Future<T>> handler) {
    Promise<Request<T>> done = Promise.promise();
    ContextInternal context = on.duplicate();
    context.runOnContext(
        v -> {
          Span span = telemetry.getTracer("test").spanBuilder("request").startSpan();
          // Stays open, so that anything that keeps this context shows up in the trace.
          Scope unused = span.makeCurrent();
          handler
              .get()
              .map(
                  result ->
                      new Request<>(
                          span, Span.current(), result, new WeakReference<Object>(context)))
              .onComplete(done);
        });
    return done.future();
  }

  private Future<RaftNode> startNode() {
    RaftOptions options =
        new RaftOptions()
            .setBootstrap(Bootstrap.AUTO)
            .setNodeId("n1")
            .addMember(new Member("n1", "local", 1));
    RaftNode node =
        RaftNode.create(
            vertx,
            options,
            StateMachine.of(Command::payload),
            new MemoryStorage(),
            new LocalNetwork().transport());
    return node.start()
        .compose(v -> node.whenReady())
        .compose(v -> RaftService.register(vertx, node))
        .map(node);
  }

  /** The kinds of the spans that Vert.x has added to a request's trace. */
  private List<SpanKind> spansOf(Request<?> request) {
    String trace = request.span().getSpanContext().getTraceId();
    return spans.stream()
        .filter(span -> span.getSpanContext().getTraceId().equals(trace))
        .filter(span -> span.getParentSpanContext().isValid())
        .map(ReadableSpan::getKind)
        .toList();
  }

  @Test
  void eachEventBusCallBelongsToItsOwnRequestWhereverTheClientWasCreated() throws Exception {
    get(startNode());
    Request<RaftClient> first =
        get(request(server, () -> Future.succeededFuture(RaftClient.overEventBus(vertx))));
    RaftClient client = first.result();
    RaftSession session = get(client.session(new SessionOptions()));
    List<Future<? extends Request<?>>> later = new ArrayList<>();

    // The first of these wait together for the client's own session.
    for (ContextInternal on :
        List.of(server, server, vertx.createEventLoopContext(), vertx.createWorkerContext())) {
      later.add(request(on, () -> client.apply(JOB)));
      later.add(request(on, () -> client.applyAll(List.of(JOB, JOB))));
      later.add(request(on, () -> client.resolve(1, 1)));
      later.add(request(on, () -> client.session(new SessionOptions())));
      later.add(request(on, () -> session.apply(JOB)));
      later.add(request(on, () -> client.commandStream().write(JOB)));
    }
    get(Future.all(later));

    for (Future<? extends Request<?>> done : later) {
      assertThat(spansOf(done.result())).containsExactly(SpanKind.CLIENT, SpanKind.SERVER);
      assertThat(done.result().continuedIn()).isSameAs(done.result().span());
    }
    assertThat(spansOf(first)).isEmpty();
    assertThat(spans).as("nothing else is traced").hasSize(1 + 3 * later.size());
  }

  @Test
  void longLivedObjectsDoNotKeepTheRequestThatCreatedThem() throws Exception {
    Request<RaftNode> node = get(request(server, this::startNode));
    Request<RaftClient> client =
        get(
            request(
                server,
                () -> {
                  RaftClient created = RaftClient.overEventBus(vertx);
                  return created.apply(JOB).map(created);
                }));
    Request<RaftSession> remote =
        get(request(server, () -> client.result().session(new SessionOptions())));
    Request<RaftSession> local = get(request(server, () -> node.result().session()));
    Request<Buffer> call =
        get(request(vertx.createEventLoopContext(), () -> node.result().apply(JOB)));

    for (Request<?> finished : List.of(node, client, remote, local, call)) {
      for (int i = 0; i < 10 && finished.context().get() != null; i++) {
        // A round trip, so that the event loops have left the request.
        get(node.result().status());
        System.gc();
      }
      assertThat(finished.context().get()).as("the request for %s", finished.result()).isNull();
    }
  }

  @Test
  void membersAndGrpcClientsAddNoSpansAndContinueInTheCallersTrace() throws Exception {
    GroupOfThree group = new GroupOfThree(vertx);
    RaftNode leader = group.leader().node();
    RaftClient client =
        RaftClient.create(
            vertx, new SessionOptions(), GrpcClientChannel.create(vertx, group.client()));
    List<Future<? extends Request<?>>> requests = new ArrayList<>();

    for (RaftCommands commands : List.of(leader, get(leader.session()), client)) {
      CommandStream shared = commands.commandStream().handler(reply -> {});
      for (int i = 0; i < 3; i++) {
        requests.add(request(server, () -> commands.apply(JOB)));
        requests.add(request(server, () -> commands.read(Consistency.LINEARIZABLE, JOB)));
        requests.add(request(server, () -> shared.write(JOB)));
      }
    }
    get(Future.all(requests));

    assertThat(requests).allMatch(done -> done.result().continuedIn() == done.result().span());
    assertThat(spans).extracting(ReadableSpan::getName).containsOnly("request");
  }
}
