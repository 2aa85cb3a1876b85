package io.vertxraft.console.impl.http;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.streams.ReadStream;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.RaftEvent;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftStatus;
import io.vertxraft.console.RaftConsole;
import io.vertxraft.console.RaftConsoleOptions;
import io.vertxraft.console.impl.actions.ActionExecutor;
import io.vertxraft.console.impl.actions.AuditLog;
import io.vertxraft.console.impl.cluster.BundleContent;
import io.vertxraft.console.impl.cluster.ClusterFrame;
import io.vertxraft.console.impl.cluster.ClusterSampler;
import io.vertxraft.console.impl.cluster.EventRing;
import io.vertxraft.console.impl.cluster.HealthLog;
import io.vertxraft.console.impl.cluster.HistoryRing;
import io.vertxraft.console.impl.cluster.OutageLog;
import io.vertxraft.console.impl.cluster.SeriesRecorder;
import io.vertxraft.console.impl.cluster.SeriesStore;
import io.vertxraft.console.impl.text.Versions;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.impl.context.CloseHook;
import io.vertxraft.impl.context.Contexts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The console of one group. The sampler, stream hub, histories and actions are confined to one
 * context. Requests switch to it, and back to their own for the response.
 */
public final class ConsoleImpl implements RaftConsole {
  static final int STATE_EVENTS_MAX = 50;

  private final Vertx vertx;
  private final ConsoleSetup setup;
  private final RaftNode node;
  private final Context context;
  private final EventRing events;
  private final AuditLog audit;
  private final StreamHub hub;
  private final HistoryRing history;
  private final SeriesRecorder series = new SeriesRecorder();
  private final OutageLog outages;
  private final HealthLog healthLog = new HealthLog();
  private final ClusterSampler sampler;
  private final StreamAdmission admission;
  private final ActionExecutor executor;
  private final Router router;
  private final Promise<Void> ended = Promise.promise();
  private volatile boolean closed;
  private ReadStream<RaftEvent> eventStream;

  public ConsoleImpl(Vertx vertx, RaftNode node, ConsoleSetup setup) {
    this(vertx, node, setup, new AuditLog(Contexts.longLived(vertx), setup.security().auditFile()));
  }

  /** Creates a console on the context of its audit log. */
  ConsoleImpl(Vertx vertx, RaftNode node, ConsoleSetup setup, AuditLog audit) {
    RaftConsoleOptions options = setup.options();
    this.vertx = vertx;
    this.setup = setup;
    this.node = node;
    this.context = audit.context();
    this.audit = audit;
    this.events = new EventRing(options.getEventsMax());
    this.history = new HistoryRing(options.getHistoryMs(), options.getHistoryBytesMax());
    this.hub = new StreamHub(vertx, options, events, audit::newest);
    this.outages =
        new OutageLog(
            node, events, options.isLogHealth(), task -> context.executeBlocking(task, false));
    this.sampler = new ClusterSampler(vertx, node, options, events, outages, this::sampled);
    this.admission = new StreamAdmission(context, options, hub, sampler);
    this.executor = new ActionExecutor(context, node, setup.actions(), audit);
    this.router = new ConsoleRoutes(vertx, this).router();
    context.runOnContext(v -> begin());
    CloseHook.addToCallingVerticle(this::close, ended.future());
  }

  private void begin() {
    if (closed) {
      return;
    }
    eventStream = node.events();
    eventStream.handler(events::add);
    if (setup.options().isRecordAlways()) {
      sampler.record();
    }
  }

  private void sampled(ClusterFrame frame) {
    hub.publish(frame);
    history.keepAround(outages.reports());
    history.add(frame);
    if (setup.options().getHistoryMs() > 0) {
      series.add(frame);
    }
    if (setup.options().isLogHealth()) {
      healthLog.see(frame);
    }
  }

  @Override
  public Router router() {
    return router;
  }

  @Override
  public Future<Void> close() {
    closed = true;
    context.runOnContext(
        v -> {
          if (eventStream != null) {
            eventStream.handler(null);
            eventStream = null;
          }
          admission.close();
          hub.close();
          sampler.close();
          history.close();
          audit.close().onComplete(written -> ended.tryComplete());
        });
    return CallerFutures.bind(ended.future());
  }

  boolean isClosed() {
    return closed;
  }

  ConsoleSetup setup() {
    return setup;
  }

  RaftNode node() {
    return node;
  }

  StreamAdmission admission() {
    return admission;
  }

  ActionExecutor actions() {
    return executor;
  }

  /** Confined to {@link #context()}. */
  HistoryRing history() {
    return history;
  }

  /** Confined to {@link #context()}. */
  SeriesStore series() {
    return series.store();
  }

  /** Confined to {@link #context()}. */
  OutageLog outages() {
    return outages;
  }

  /** Confined to {@link #context()}. */
  EventRing events() {
    return events;
  }

  /** Confined to {@link #context()}. */
  AuditLog audit() {
    return audit;
  }

  /** Adds an audit entry, even after closing, which a download may outlast. Thread-safe. */
  void audit(AuditLog.Entry entry) {
    Future.succeededFuture()
        .compose(v -> node.status())
        .map(RaftStatus::getGroupId)
        .timeout(1, TimeUnit.SECONDS)
        .otherwise("unknown")
        .onSuccess(groupId -> audit.whenLoaded(v -> audit.add(groupId, node.nodeId(), entry)));
  }

  /** Returns the caller's name and role, and the security warnings. Thread-safe. */
  JsonObject access(RoutingContext request) {
    return setup.security().toJson(request, audit.warning());
  }

  String epoch() {
    return hub.epoch();
  }

  /** Returns whether the sampler is running. Call it on the console's context. */
  public boolean isSampling() {
    return sampler.isRunning();
  }

  /** Returns whether a stream is open. Thread-safe. */
  boolean isWatched() {
    return hub.clientCount() > 0;
  }

  public Context context() {
    return context;
  }

  /** Evaluates a query on the console's context and delivers the result on the request's. */
  <T> void ask(RoutingContext request, Supplier<T> question, Consumer<T> answer) {
    Context own = request.vertx().getOrCreateContext();
    audit.whenLoaded(
        v -> {
          if (closed) {
            own.runOnContext(w -> refuseClosed(request));
            return;
          }
          try {
            T result = question.get();
            own.runOnContext(w -> answer.accept(result));
          } catch (RuntimeException e) {
            // The router's failure handling does not cover this context.
            own.runOnContext(w -> Responses.error(request, 500, String.valueOf(e.getMessage())));
          }
        });
  }

  /** Passes the current frame to {@code taker} on the console's context; responds 503 if closed. */
  void onFrame(RoutingContext request, Consumer<ClusterFrame> taker) {
    onFrame(request, sampler::frame, taker);
  }

  /** Like {@code onFrame}, but samples a new frame first. */
  void onNewFrame(RoutingContext request, Consumer<ClusterFrame> taker) {
    onFrame(request, sampler::newFrame, taker);
  }

  private void onFrame(
      RoutingContext request,
      Consumer<Handler<ClusterFrame>> source,
      Consumer<ClusterFrame> taker) {
    Context own = request.vertx().getOrCreateContext();
    audit.whenLoaded(
        v -> {
          if (closed) {
            own.runOnContext(w -> refuseClosed(request));
            return;
          }
          source.accept(
              frame -> {
                if (frame == null) {
                  own.runOnContext(w -> refuseClosed(request));
                } else {
                  taker.accept(frame);
                }
              });
        });
  }

  /** Delivers the current frame and events on the request's context. */
  void withFrame(RoutingContext request, BiConsumer<ClusterFrame, JsonObject> answer) {
    Context own = request.vertx().getOrCreateContext();
    onFrame(
        request,
        frame -> {
          JsonObject extra =
              new JsonObject()
                  .put("auditNewest", audit.newest())
                  .put("events", events.newestFirst(STATE_EVENTS_MAX));
          own.runOnContext(w -> answer.accept(frame, extra));
        });
  }

  /** Returns the events after a sequence number. Call it on the console's context. */
  JsonObject eventsSince(long since) {
    return new JsonObject()
        .put("epoch", hub.epoch())
        .put("source", node.nodeId())
        .put("newest", events.newest())
        .put("events", events.since(since));
  }

  void refuseClosed(RoutingContext request) {
    Responses.error(request, 503, format("the console of node %s is closed", node.nodeId()));
  }

  @Override
  public Future<Buffer> bundle(String reason) {
    Promise<Buffer> promise = Promise.promise();
    context.runOnContext(
        v -> {
          if (closed) {
            promise.fail(format("the console of node %s is closed", node.nodeId()));
          } else {
            sampler.frame(frame -> pack(frame, reason).onComplete(promise));
          }
        });
    return CallerFutures.bind(promise.future());
  }

  @Override
  public Future<Void> writeBundle(Path file, String reason) {
    return bundle(reason).compose(content -> BundleRoute.write(vertx, file, content));
  }

  private Future<Buffer> pack(ClusterFrame frame, String reason) {
    if (frame == null) {
      return Future.failedFuture(format("the console of node %s is closed", node.nodeId()));
    }
    List<Supplier<String>> frames = new ArrayList<>();
    history.between(Long.MIN_VALUE, Long.MAX_VALUE).forEach(m -> frames.add(m::frame));
    JsonObject happened = eventsSince(0);
    JsonArray reported = new JsonArray();
    outages.reports().forEach(report -> reported.add(report.toJson(frame.view().timeMs())));
    JsonArray audited = audit.since(0);
    JsonObject charts = series.store().toJson(frame.view().timeMs());
    // Unordered, so that bundles and other blocking work do not wait for each other.
    return vertx.executeBlocking(
        () -> {
          return Buffer.buffer(
              new BundleContent(
                      frame.view().timeMs(),
                      reason,
                      frame,
                      frames,
                      happened,
                      reported,
                      audited,
                      charts,
                      setup.describe())
                  .toBytes());
        },
        false);
  }

  /**
   * Returns the body of the {@code capabilities} endpoint.
   *
   * @param own the member's status, or null if unavailable
   */
  JsonObject capabilities(RaftStatus own) {
    RaftConsoleOptions options = setup.options();
    JsonObject consoles = new JsonObject();
    options.getMemberConsoles().forEach(consoles::put);
    return new JsonObject()
        .put("apiVersion", 1)
        .put("kind", "group")
        .put("nodeId", node.nodeId())
        .put("clusterId", own == null ? null : own.getClusterId())
        .put("groupId", own == null ? null : own.getGroupId())
        .put("readOnly", !setup.hasActions())
        .put("actions", executor.list())
        .put("tables", TableRoutes.describe(setup))
        .put("payloads", setup.decoder() == null ? "hidden" : "shown")
        .put(
            "history",
            new JsonObject()
                .put("ms", options.getHistoryMs())
                .put("bytesMax", options.getHistoryBytesMax())
                .put("recordAlways", options.isRecordAlways()))
        .put("memberConsoles", consoles)
        .put(
            "groups",
            setup.groupsHref() == null ? null : new JsonObject().put("href", setup.groupsHref()))
        .put("endpoints", ConsoleRoutes.endpoints(setup))
        .put("versions", Versions.toJson())
        .put("limits", options.toJson());
  }
}
