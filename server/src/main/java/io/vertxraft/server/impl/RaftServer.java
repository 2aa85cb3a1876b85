package io.vertxraft.server.impl;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.micrometer.Label;
import io.vertx.micrometer.MetricsDomain;
import io.vertx.micrometer.MicrometerMetricsFactory;
import io.vertx.micrometer.MicrometerMetricsOptions;
import io.vertxraft.Member;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftVerticle;
import io.vertxraft.grpc.GrpcTransport;
import io.vertxraft.grpc.GrpcTransportOptions;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.leveldb.LevelDbStorage;
import io.vertxraft.logging.Logs;
import io.vertxraft.server.impl.config.Exposure;
import io.vertxraft.server.impl.config.ServerOptions;
import io.vertxraft.server.impl.http.Backend;
import io.vertxraft.server.impl.http.HostBackend;
import io.vertxraft.server.impl.http.HostedGroups;
import io.vertxraft.server.impl.http.HttpSecurity;
import io.vertxraft.server.impl.http.HttpVerticle;
import io.vertxraft.server.impl.http.MemberBackend;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.Transport;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * One member of a standalone server: storage, transport, Raft node and HTTP server on a dedicated
 * Vert.x instance. It can be started and stopped once.
 */
public final class RaftServer {
  private static final int MESSAGE_OVERHEAD_BYTES = 1024 * 1024;

  /** Requests in flight and the state machine's last call can take 10 s. */
  private static final Duration PATIENCE = Duration.ofSeconds(15);

  private static final Logger LOG = Logs.of(RaftServer.class);

  private final ServerOptions options;
  private final ServerApplication application;
  private final Vertx vertx;
  private final RaftStorage storage;
  private final Transport transport;

  /** Either this or {@link #host} is null. */
  private final RaftVerticle raft;

  private final RaftHost host;
  private final Promise<Void> refused = Promise.promise();
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final AtomicBoolean stopCalled = new AtomicBoolean();
  private final Promise<Void> stopped = Promise.promise();
  private volatile HttpSecurity security;
  private volatile HttpVerticle http;
  private volatile String raftDeployment;
  private volatile String httpDeployment;

  /** Creates a server with LevelDB storage and the gRPC transport. */
  public static RaftServer create(ServerOptions options, ServerApplication application) {
    return new RaftServer(options, application);
  }

  private RaftServer(ServerOptions options, ServerApplication application) {
    this.options = options;
    this.application = application;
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
    this.storage =
        LevelDbStorage.create(
            new LevelDbOptions()
                .setDirectory(options.dataDirectory().toString())
                .setEngine(options.storageEngine()));
    this.transport = GrpcTransport.create(vertx, transportOptions(options));
    HostedGroups groups = application.groups();
    this.raft =
        groups != null
            ? null
            : new RaftVerticle(
                new RaftOptions(options.raft()),
                application.createStateMachine(),
                storage,
                transport);
    this.host =
        groups == null
            ? null
            : RaftHost.create(
                vertx, hostOptions(options), storage, transport, groups::createStateMachine);
  }

  private static RaftHostOptions hostOptions(ServerOptions options) {
    RaftOptions raft = options.raft();
    RaftHostOptions host =
        new RaftHostOptions()
            .setClusterId(raft.getClusterId())
            .setNodeId(raft.getNodeId())
            .setGroupDefaults(new RaftOptions(raft).setMembers(List.of()).setAddress(null))
            .addNode(options.self());
    for (Member member : raft.getMembers()) {
      if (!member.getNodeId().equals(raft.getNodeId())) {
        host.addNode(member);
      }
    }
    return host;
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
    // Without a context: it must complete even when every context is gone.
    Promise<RaftServer> started = Promise.promise();
    Exposure.warnings(options).forEach(warning -> LOG.log(Level.WARNING, "SECURITY: {0}", warning));
    HttpSecurity.open(vertx, options.http())
        .compose(
            opened -> {
              security = opened;
              return vertx.executeBlocking(this::prepareDirectory);
            })
        .compose(prepared -> host == null ? startMember() : startHost())
        .compose(
            backend -> {
              http = new HttpVerticle(options, application, security, backend, registry);
              return vertx.deployVerticle(http);
            })
        .onComplete(
            id -> {
              httpDeployment = id;
              started.complete(this);
            },
            cause -> stop().onComplete(closed -> started.fail(cause)));
    return started.future();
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
    return vertx
        .deployVerticle(raft)
        .map(
            id -> {
              raftDeployment = id;
              return new MemberBackend(raft.node());
            });
  }

  private Future<Backend> startHost() {
    return host.start()
        .map(started -> new HostBackend(host, application.groups(), refused::tryFail));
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
    if (stopCalled.compareAndSet(false, true)) {
      Future<Void> retired = httpDeployment == null ? Future.succeededFuture() : retire();
      retired.onComplete(
          gone ->
              new ClosingSequence(options.raft().getNodeId(), PATIENCE)
                  .then("the file watches", this::closeSecurity)
                  .then("the HTTP server", () -> undeploy(httpDeployment))
                  .then("the node", () -> host == null ? undeploy(raftDeployment) : host.close())
                  .then("the transport", transport::close)
                  .then("the storage", storage::close)
                  .then("Vert.x", vertx::close)
                  .closed()
                  .eventually(this::closeRegistry)
                  .onComplete(stopped));
    }
    return stopped.future();
  }

  private Future<Void> closeSecurity() {
    return security == null ? Future.succeededFuture() : security.close();
  }

  private Future<Void> closeRegistry() {
    registry.close();
    return Future.succeededFuture();
  }

  /** Keeps serving until load balancers have seen that this member is stopping. */
  private Future<Void> retire() {
    http.retire();
    long refusalMs = options.stopDelayMs() / 4;
    return after(options.stopDelayMs() - refusalMs)
        .compose(
            noticed -> {
              http.refuse();
              return after(refusalMs);
            });
  }

  private Future<Void> after(long ms) {
    return ms == 0 ? Future.succeededFuture() : vertx.timer(ms, TimeUnit.MILLISECONDS);
  }

  private Future<Void> undeploy(String deployment) {
    return deployment == null ? Future.succeededFuture() : vertx.undeploy(deployment);
  }

  /**
   * Returns the HTTP port.
   *
   * @throws IllegalStateException before the server has started
   */
  public int httpPort() {
    if (httpDeployment == null) {
      throw new IllegalStateException("the server has not started");
    }
    return http.port();
  }

  /** Returns the host if the application has groups, otherwise null. */
  public RaftHost host() {
    return host;
  }

  /** Returns the member of an application without groups; see {@link RaftVerticle#node()}. */
  public RaftNode node() {
    return raft.node();
  }
}
