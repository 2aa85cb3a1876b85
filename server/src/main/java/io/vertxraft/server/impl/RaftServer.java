package io.vertxraft.server.impl;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.micrometer.Label;
import io.vertx.micrometer.MetricsDomain;
import io.vertx.micrometer.MicrometerMetricsFactory;
import io.vertx.micrometer.MicrometerMetricsOptions;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.grpc.GrpcTransportOptions;
import io.vertxraft.impl.context.Contexts;
import io.vertxraft.impl.context.StopLimits;
import io.vertxraft.impl.context.StopSequence;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.metrics.RaftMetricsOptions;
import io.vertxraft.server.impl.config.MemberKind;
import io.vertxraft.server.impl.config.ServerOptions;
import io.vertxraft.server.impl.http.Backend;
import io.vertxraft.server.impl.http.HostBackend;
import io.vertxraft.server.impl.http.HostedGroups;
import io.vertxraft.server.impl.http.HttpBudget;
import io.vertxraft.server.impl.http.MemberBackend;
import io.vertxraft.server.impl.http.OperationsPort;
import io.vertxraft.server.impl.member.MemberAssembly;
import io.vertxraft.spi.StorageException;
import java.io.IOException;
import java.util.EnumSet;
import java.util.UUID;

/**
 * One member of a standalone server: storage, transport, Raft node and HTTP server on a dedicated
 * Vert.x instance. It can be started and stopped once.
 */
public final class RaftServer {
  private static final int MESSAGE_OVERHEAD_BYTES = 1024 * 1024;

  private final ServerOptions options;
  private final ServerApplication application;
  private final Vertx vertx;
  private final Context context;
  private final MemberAssembly member;
  private final OperationsPort http;
  private final StopSequence sequence;
  private final Promise<Void> refused = Promise.promise();

  /** Without a context: it must complete even when every context is gone. */
  private final Promise<RaftServer> started = Promise.promise();

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

  /** Creates a server with LevelDB storage and the gRPC transport. */
  public static RaftServer create(ServerOptions options, ServerApplication application) {
    return new RaftServer(options, application);
  }

  private RaftServer(ServerOptions options, ServerApplication application) {
    this.options = options;
    this.application = application;
    RaftOptions raft = new RaftOptions(options.raft()).validate();
    transportOptions(options).validate();
    registry.config().meterFilter(HttpBudget.methodLabels());
    // Registry names are global to the process.
    MicrometerMetricsOptions metrics =
        new MicrometerMetricsOptions()
            .setEnabled(true)
            // A custom runtime image may lack the module.
            .setJvmMetricsEnabled(ModuleLayer.boot().findModule("java.management").isPresent())
            .setLabels(
                EnumSet.of(Label.LOCAL, Label.HTTP_ROUTE, Label.HTTP_METHOD, Label.HTTP_CODE))
            // Vert.x registers these again for each peer, which only causes a warning.
            .addDisabledMetricsCategory(MetricsDomain.HTTP_CLIENT)
            .addDisabledMetricsCategory(MetricsDomain.NAMED_POOLS)
            .setRegistryName("raft-server-" + UUID.randomUUID());
    // Class path resolving needs a writable temporary directory, and nothing here uses it.
    FileSystemOptions files = new FileSystemOptions().setClassPathResolvingEnabled(false);
    this.vertx =
        Vertx.builder()
            .with(new VertxOptions().setMetricsOptions(metrics).setFileSystemOptions(files))
            .withMetrics(new MicrometerMetricsFactory(registry))
            .build();
    this.context = Contexts.newEventLoop(vertx);
    this.member = new MemberAssembly(context, MemberKind.SERVER, raft, transportOptions(options));
    this.http = new OperationsPort(context, member, options.http(), application);
    this.sequence = StopSequence.closing(vertx);
    sequence.setLimits(() -> new StopLimits(delayMs(), StopLimits.DEFAULT_TIMEOUT_MS, true));
  }

  private static GrpcTransportOptions transportOptions(ServerOptions options) {
    // Fits the largest command plus a full batch of other entries.
    int needed =
        options.raft().getCommandBytesMax()
            + options.raft().getAppendBytesMax()
            + MESSAGE_OVERHEAD_BYTES;
    return new GrpcTransportOptions(options.peers())
        .setMessageBytesMax(Math.max(options.peers().getMessageBytesMax(), needed));
  }

  /**
   * Opens the data directory, joins the group and listens for HTTP.
   *
   * @return completes when requests are served, possibly before a leader is elected; on failure,
   *     everything has been closed, and the message states the cause and the remedy
   */
  public Future<RaftServer> start() {
    context.runOnContext(
        now ->
            Future.succeededFuture()
                .compose(first -> assemble())
                .onComplete(
                    listening -> started.tryComplete(this),
                    cause -> close().onComplete(closed -> started.tryFail(cause))));
    return started.future();
  }

  private Future<Void> assemble() {
    LevelDbOptions storage =
        new LevelDbOptions(options.library().storage())
            .setDirectory(options.dataDirectory().toString())
            .setEngine(options.storageEngine());
    member.open(storage);
    return http.loadFiles()
        .compose(loaded -> vertx.executeBlocking(this::prepareDirectory))
        .compose(prepared -> startMember())
        .compose(backend -> http.listen(backend, registry));
  }

  private Void prepareDirectory() {
    try {
      application.prepare(options.dataDirectory());
      return null;
    } catch (IOException e) {
      throw new StorageException(StorageException.Kind.IO_ERROR, e.toString(), e);
    }
  }

  private Future<Backend> startMember() {
    // Each scrape takes its own sample, so the timer is not needed.
    RaftMetricsOptions metrics =
        new RaftMetricsOptions(options.library().metrics()).setSampleIntervalMs(0);
    HostedGroups groups = application.groups();
    return groups == null
        ? member
            .startNode(application.createStateMachine())
            .map(running -> new MemberBackend(member.node()))
        : member
            .startHost(
                new RaftHostOptions(options.library().multiRaft()).setOpenInBackground(true),
                groups::createStateMachine)
            .map(running -> new HostBackend(member.host(), groups, refused::tryFail, metrics));
  }

  /**
   * Returns a future that fails, with the reason and the remedy, if the started server finds that
   * it does not fit its cluster. The caller then stops it. The future never succeeds.
   */
  public Future<Void> refused() {
    return refused.future();
  }

  /**
   * Drains clients, then closes HTTP, node, transport and storage in this order, continuing after
   * failures. A leader transfers leadership first. A component that does not close in time is
   * logged and abandoned. Idempotent.
   *
   * @return completes when everything is closed; fails with the first failure
   */
  public Future<Void> stop() {
    // The last quarter of the delay makes the remaining clients fail over.
    StopSequence.after(delayMs() - delayMs() / 4).onComplete(noticed -> http.refuse());
    return close()
        .andThen(
            closed -> started.tryFail(new IllegalStateException("stopped during the startup")));
  }

  /** The sequence only logs the failure of a step. */
  private Future<Void> close() {
    return sequence.run().compose(ended -> member.stop()).andThen(closed -> registry.close());
  }

  private long delayMs() {
    return http.port() < 0 ? 0 : options.stopDelayMs();
  }

  /**
   * Returns the HTTP port.
   *
   * @throws IllegalStateException before the server has started
   */
  public int httpPort() {
    if (http.port() < 0) {
      throw new IllegalStateException("the server has not started");
    }
    return http.port();
  }

  /** Returns the host of a started server whose application has groups, otherwise null. */
  public RaftHost host() {
    return member.host();
  }

  /**
   * Returns the member of an application without groups.
   *
   * @throws IllegalStateException before the server has started
   */
  public RaftNode node() {
    if (member.node() == null) {
      throw new IllegalStateException("the server has not started, or runs a host of many groups");
    }
    return member.node();
  }
}
