package io.vertxraft.app.impl.member;

import static io.vertxraft.impl.text.Text.format;

import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.micrometer.backends.BackendRegistries;
import io.vertxraft.LeaderTask;
import io.vertxraft.Member;
import io.vertxraft.RaftNode;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.impl.client.ModelClient;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.grpc.GrpcTransport;
import io.vertxraft.impl.memory.InMemoryNetwork;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.leveldb.LevelDbStorage;
import io.vertxraft.logging.Logs;
import io.vertxraft.metrics.RaftMetrics;
import io.vertxraft.metrics.RaftMetricsOptions;
import io.vertxraft.options.ConfiguredPath;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.spi.Transport;
import java.lang.System.Logger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;

/** The resources of one deployment of an application. Confined to the verticle's context. */
public final class AppMember {
  private static final Logger LOG = Logs.of(RaftApp.class);
  private static final AtomicLong WORKERS = new AtomicLong();

  private final Vertx vertx;
  private final Context context;
  private final Model<?> model;

  /** Closes what has been opened, last first. */
  private final ArrayDeque<Supplier<Future<?>>> closers = new ArrayDeque<>();

  private RaftNode node;
  private ModelClient client;
  private String consoleUrl;
  private boolean closing;

  /** Creates a member that has opened nothing yet. */
  public AppMember(Context context, Model<?> model) {
    this.vertx = context.owner();
    this.context = context;
    this.model = model;
  }

  /** Starts the only member of a group, without a port, in a directory that it deletes again. */
  public Future<Void> startTemporary() {
    return vertx
        .executeBlocking(() -> Files.createTempDirectory("vertx-raft-").toString(), false)
        .compose(
            directory -> {
              closers.push(() -> vertx.fileSystem().deleteRecursive(directory));
              LOG.log(
                  Logger.Level.WARNING,
                  "RaftApp has no configuration, so it runs one member whose data in {0} is"
                      + " deleted when it stops: set nodeId, members and data to keep it",
                  directory);
              RaftAppOptions options = new RaftAppOptions().setData(directory);
              options.getRaft().setNodeId("n1").addMember(new Member("n1", "localhost", 1));
              return start(options, null, new InMemoryNetwork().transport());
            });
  }

  /**
   * Starts the member. After a failure the caller must still {@link #close} it.
   *
   * @param storage null to open the configured one
   * @param transport null to open the configured one
   */
  public Future<Void> start(RaftAppOptions options, RaftStorage storage, Transport transport) {
    if (options.getConsole() != null) {
      ConsoleServer.requireProtectedActions(options.getConsole());
    }
    Future<Path> directory =
        storage != null
            ? Future.succeededFuture()
            : vertx.executeBlocking(
                () -> ConfiguredPath.resolve("data", options.getData(), "", none -> {}), false);
    return directory.compose(
        data ->
            startNode(
                    options,
                    storage != null ? storage : openStorage(options, data),
                    transport != null ? transport : openTransport(options))
                .compose(started -> publishMetrics(options.getMetrics()))
                .compose(published -> startConsole(options, data)));
  }

  private RaftStorage openStorage(RaftAppOptions options, Path data) {
    RaftStorage storage =
        LevelDbStorage.create(
            new LevelDbOptions(options.getStorage()).setDirectory(data.toString()));
    closers.push(storage::close);
    return storage;
  }

  private Transport openTransport(RaftAppOptions options) {
    Transport transport = GrpcTransport.create(vertx, options.getTransport());
    closers.push(transport::close);
    return transport;
  }

  private Future<Void> startNode(RaftAppOptions options, RaftStorage storage, Transport transport) {
    ModelStateMachine<?> stateMachine = new ModelStateMachine<>(model, openWorker());
    node = RaftNode.create(vertx, options.getRaft(), stateMachine, storage, transport);
    closers.push(node::close);
    return node.start()
        .map(
            started -> {
              client = new ModelClient(vertx, model, node.client(options.getClient()));
              // Ends the session in the group. Without a quorum it expires instead.
              long patienceMs = options.getRaft().getElectionTimeoutMs();
              closers.push(
                  () -> client.close().timeout(patienceMs, TimeUnit.MILLISECONDS).otherwiseEmpty());
              return null;
            });
  }

  /**
   * Has its own threads, because writes would otherwise wait for the application's blocking work.
   */
  private Worker openWorker() {
    String name = "vertx-raft-snapshots-" + WORKERS.incrementAndGet();
    WorkerExecutor ordered = SerialWorker.executor(vertx, name, 1);
    WorkerExecutor aside = SerialWorker.executor(vertx, name + "-verify", 1);
    closers.push(ordered::close);
    closers.push(aside::close);
    return new SerialWorker(ordered, aside);
  }

  /** Publishes in the registry of Vert.x. Only a registry that the options name must exist. */
  private Future<?> publishMetrics(RaftMetricsOptions options) {
    MeterRegistry registry = BackendRegistries.getNow(options.getRegistryName());
    boolean isDefault =
        options.getRegistryName().equals(new RaftMetricsOptions().getRegistryName());
    return registry == null && isDefault
        ? Future.succeededFuture()
        : RaftMetrics.bind(vertx, node, options);
  }

  private Future<Void> startConsole(RaftAppOptions options, Path data) {
    if (options.getConsole() == null) {
      return Future.succeededFuture();
    }
    ConsoleServer console = new ConsoleServer(vertx, node, options, data);
    closers.push(console::close);
    return console
        .start()
        .map(
            url -> {
              consoleUrl = url;
              LOG.log(Logger.Level.INFO, format("the console of %s is at %s", node.nodeId(), url));
              return null;
            });
  }

  /** Starts a leader task that belongs to this deployment; may be called on any thread. */
  public void whileLeader(Function<Long, Deployable> verticleOfTerm) {
    context.runOnContext(
        now -> {
          if (!closing) {
            LeaderTask task = node.whileLeader(verticleOfTerm);
            closers.push(task::close);
          }
        });
  }

  /** Returns the node; valid on any thread once the member has started. */
  public RaftNode node() {
    return node;
  }

  /** Returns the typed calls; valid on any thread once the member has started. */
  public AppClient client() {
    return client;
  }

  /** Returns the URL of the console, or null. */
  public String consoleUrl() {
    return consoleUrl;
  }

  /** Closes everything that was opened. A failure is logged and does not stop the rest. */
  public Future<Void> close() {
    closing = true;
    Future<Void> closed = Future.succeededFuture();
    for (Supplier<Future<?>> closer : closers) {
      closed =
          closed
              .compose(previous -> closer.get().<Void>mapEmpty())
              .onFailure(
                  cause -> LOG.log(Logger.Level.WARNING, "RaftApp cannot close a part", cause))
              .otherwiseEmpty();
    }
    closers.clear();
    return closed;
  }
}
