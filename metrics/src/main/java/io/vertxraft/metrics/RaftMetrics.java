package io.vertxraft.metrics;

import static io.vertxraft.impl.text.Text.format;

import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.streams.ReadStream;
import io.vertx.micrometer.backends.BackendRegistries;
import io.vertxraft.RaftEvent;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftStatus;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.impl.context.CloseHook;
import io.vertxraft.impl.context.Contexts;
import io.vertxraft.metrics.impl.CallMeters;
import java.util.function.Function;

/**
 * Publishes a member's status through Micrometer: indexes, queues, followers, snapshots and
 * elections. The manual's metrics page lists them. Each has the tags {@code cluster}, {@code group}
 * and {@code node}.
 *
 * <p>Only the typed calls of an application are timed one by one. All other metrics are read from
 * one {@link RaftNode#status()} sample, taken periodically, after each event and on {@link
 * #refresh()}. {@code raft.status.age.seconds} is the sample's age; it keeps growing if the
 * member's context is blocked.
 *
 * <p>The metrics are removed when the node is closed, or when the verticle that bound them is
 * undeployed or fails to start, so that a new node with the same id can be bound.
 *
 * <p>All methods may be called from any thread.
 */
public final class RaftMetrics {
  private static final long NO_TIMER = -1;

  private final Vertx vertx;
  private final RaftNode node;
  private final Sample sample;
  private final Meters meters;
  private final CallMeters calls;
  private final ReadStream<RaftEvent> events;
  private final long timer;
  private final Promise<Void> closed = Promise.promise();

  private RaftMetrics(
      Vertx vertx, RaftNode node, RaftStatus first, MeterRegistry registry, long intervalMs) {
    this.vertx = vertx;
    this.node = node;
    this.sample = new Sample(first, new QuorumWatch(node));
    this.meters = new Meters(registry, sample);
    meters.register();
    meters.follow(first);
    this.calls = CallMeters.bind(registry, meters.tags(), node);
    this.events = node.events();
    this.timer = intervalMs == 0 ? NO_TIMER : vertx.setPeriodic(intervalMs, id -> refresh());
    // Free the meter names for a new node with the same id.
    events.endHandler(ended -> close());
    events.handler(
        event -> {
          meters.count(event.getType());
          refresh();
        });
    CloseHook.addToCallingVerticle(this::close, closed.future());
  }

  /** Calls {@link #bind(Vertx, RaftNode, RaftMetricsOptions)} with default options. */
  public static Future<RaftMetrics> bind(Vertx vertx, RaftNode node) {
    return bind(vertx, node, new RaftMetricsOptions());
  }

  /**
   * Publishes the metrics in a registry of Vert.x's Micrometer integration.
   *
   * @return a future that fails with {@link IllegalStateException} if the registry does not exist
   * @throws IllegalArgumentException if an option is invalid
   */
  public static Future<RaftMetrics> bind(Vertx vertx, RaftNode node, RaftMetricsOptions options) {
    return inRegistry(options, registry -> bind(vertx, node, registry, options));
  }

  private static <T> Future<T> inRegistry(
      RaftMetricsOptions options, Function<MeterRegistry, Future<T>> bind) {
    options.validate();
    MeterRegistry registry = BackendRegistries.getNow(options.getRegistryName());
    if (registry == null) {
      return CallerFutures.bind(
          Future.failedFuture(
              new IllegalStateException(
                  format(
                      "there is no metrics registry '%s': build Vertx with enabled"
                          + " MicrometerMetricsOptions and a MicrometerMetricsFactory, or name its"
                          + " registry in RaftMetricsOptions",
                      options.getRegistryName()))));
    }
    return bind.apply(registry);
  }

  /**
   * Publishes the metrics in the given registry, ignoring {@link
   * RaftMetricsOptions#getRegistryName()}.
   *
   * @param vertx runs the sampling timer
   * @param node the member; may be started later
   * @return a future that completes when the metrics are registered, or fails with {@link
   *     IllegalStateException} if the registry already has metrics of this member
   * @throws IllegalArgumentException if an option is invalid
   */
  public static Future<RaftMetrics> bind(
      Vertx vertx, RaftNode node, MeterRegistry registry, RaftMetricsOptions options) {
    long intervalMs = options.validate().getSampleIntervalMs();
    return node.status()
        .map(
            first ->
                Contexts.outsideRequest(
                    () -> new RaftMetrics(vertx, node, first, registry, intervalMs)));
  }

  /** Calls {@link #bind(Vertx, RaftHost, RaftMetricsOptions)} with default options. */
  public static Future<RaftHostMetrics> bind(Vertx vertx, RaftHost host) {
    return bind(vertx, host, new RaftMetricsOptions());
  }

  /**
   * Publishes a host's metrics in a registry of Vert.x's Micrometer integration.
   *
   * @return a future that fails with {@link IllegalStateException} if the registry does not exist
   * @throws IllegalArgumentException if an option is invalid
   */
  public static Future<RaftHostMetrics> bind(
      Vertx vertx, RaftHost host, RaftMetricsOptions options) {
    return inRegistry(options, registry -> bind(vertx, host, registry, options));
  }

  /**
   * Publishes a host's metrics in the given registry, ignoring {@link
   * RaftMetricsOptions#getRegistryName()}.
   *
   * @param host may be started later
   * @return a future that completes when the metrics are registered, or fails with {@link
   *     IllegalStateException} if the registry already has metrics of this host
   * @throws IllegalArgumentException if an option is invalid
   */
  public static Future<RaftHostMetrics> bind(
      Vertx vertx, RaftHost host, MeterRegistry registry, RaftMetricsOptions options) {
    RaftMetricsOptions copy = new RaftMetricsOptions(options.validate());
    return host.status()
        .map(
            first ->
                Contexts.outsideRequest(
                    () -> new RaftHostMetrics(vertx, host, first, registry, copy)))
        .compose(metrics -> metrics.refresh().otherwiseEmpty().map(metrics));
  }

  /**
   * Takes a sample immediately, for a scrape that cannot accept values up to {@link
   * RaftMetricsOptions#getSampleIntervalMs()} old.
   *
   * @return a future that completes when the metrics reflect the sample
   */
  public Future<Void> refresh() {
    return node.status()
        .map(
            status -> {
              sample.take(status);
              meters.follow(status);
              return null;
            });
  }

  /** Removes the metrics from the registry and stops sampling. Idempotent. */
  public void close() {
    if (timer != NO_TIMER) {
      vertx.cancelTimer(timer);
    }
    events.handler(null);
    meters.remove();
    calls.remove();
    closed.tryComplete();
  }
}
