package io.vertxraft.app.impl.member;

import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.micrometer.backends.BackendRegistries;
import io.vertxraft.Bootstrap;
import io.vertxraft.Member;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftHostClient;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.impl.client.ModelClient;
import io.vertxraft.app.impl.client.Subscriptions;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Payloads;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.app.impl.worker.TaskHandler;
import io.vertxraft.console.RaftConsoleBuilder;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.memory.InMemoryNetwork;
import io.vertxraft.impl.options.ConfiguredPath;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.leveldb.LevelDbStorage;
import io.vertxraft.metrics.RaftMetrics;
import io.vertxraft.metrics.RaftMetricsOptions;
import io.vertxraft.server.impl.config.MemberKind;
import io.vertxraft.server.impl.config.PortOptions;
import io.vertxraft.server.impl.http.Backend;
import io.vertxraft.server.impl.http.EmbeddedPort;
import io.vertxraft.server.impl.http.HostBackend;
import io.vertxraft.server.impl.http.MemberBackend;
import io.vertxraft.server.impl.member.MemberAssembly;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.spi.Transport;
import java.lang.System.Logger;
import java.nio.file.Files;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * One deployment of an application: the member of a group, or a host of many. Confined to the
 * verticle's context.
 */
public final class AppMember {
  private static final Logger LOG = Logs.of(RaftApp.class);
  private static final AtomicLong WORKERS = new AtomicLong();

  private final Vertx vertx;
  private final Context context;
  private final boolean hasTasks;
  private final Subscriptions subscriptions = new Subscriptions();

  private final Promise<Void> started = Promise.promise();
  private final Workers workers = new Workers();
  private Model<?> model;
  private RaftAppOptions options;
  private MemberAssembly member;
  private ModelClient client;
  private RaftHostClient hostClient;
  private String consoleUrl;

  /** Creates a member that has opened nothing yet. After a failed start, {@link #close} it. */
  public AppMember(Context context, Model<?> model) {
    this.vertx = context.owner();
    this.context = context;
    this.model = model;
    this.hasTasks = !model.taskTags().isEmpty();
  }

  /** Returns a copy of the options for the only member of a temporary group. */
  public static RaftOptions alone(RaftOptions options) {
    return new RaftOptions(options)
        .setNodeId("n1")
        .addMember(new Member("n1", "localhost", 1))
        .setBootstrap(Bootstrap.AUTO);
  }

  /** Starts the only member of a group, without a port, in a directory that it deletes again. */
  private Future<Void> startTemporary(RaftAppOptions given) {
    configure(new RaftAppOptions(given).setRaft(alone(given.getRaft())));
    return vertx
        .executeBlocking(() -> Files.createTempDirectory("vertx-raft-").toString(), false)
        .compose(
            directory -> {
              member.add("its directory", () -> vertx.fileSystem().deleteRecursive(directory));
              LOG.log(
                  Logger.Level.WARNING,
                  "RaftApp is temporary, so it runs one member whose data in {0} is deleted when it"
                      + " stops: set nodeId, members and data instead to keep it",
                  directory);
              RaftStorage storage =
                  LevelDbStorage.create(
                      new LevelDbOptions(given.getStorage()).setDirectory(directory));
              member.add("the storage", storage::close);
              member.use(storage, new InMemoryNetwork().transport());
              return startNode();
            });
  }

  /**
   * Starts the member of one group.
   *
   * @param storage null, like the transport, to open the configured ones
   */
  public Future<Void> start(RaftAppOptions given, RaftStorage storage, Transport transport) {
    if (given.getMultiRaft() != null) {
      throw new IllegalArgumentException(
          "multiRaft is set, but a RaftApp runs one group: remove it, or use AppGroups.start");
    }
    if (given.isTemporary()) {
      return startTemporary(given);
    }
    configure(given);
    if (storage == null) {
      return open().compose(opened -> startNode());
    }
    member.use(storage, transport);
    return startNode();
  }

  /** Starts a host whose groups all run the model. */
  public Future<Void> startHost(RaftAppOptions given) {
    if (given.isTemporary()) {
      throw new IllegalArgumentException(
          "temporary is true, but only a RaftApp has that mode: set nodeId, members and data");
    }
    configure(given);
    RaftHostOptions limits =
        Objects.requireNonNullElseGet(options.getMultiRaft(), RaftHostOptions::new);
    HostedModels models = new HostedModels(vertx, model, options.getRaft());
    Function<String, StateMachine> withWorkers =
        id -> withWorkers(id, models.apply(id), command -> host().group(id).apply(command));
    return open()
        .compose(opened -> deployWorkers())
        .compose(
            opened ->
                serve(
                    () -> member.startHost(limits, withWorkers),
                    () ->
                        new HostBackend(host(), models::apply, never -> {}, options.getMetrics())))
        .compose(
            serving -> {
              Maintenance.advertise(model, host()::advertise);
              hostClient = host().client(options.getClient());
              closeFirst(() -> subscriptions.closeAfterWrites(hostClient::close));
              started.complete();
              return publishMetrics(() -> RaftMetrics.bind(vertx, host(), options.getMetrics()));
            });
  }

  private void configure(RaftAppOptions given) {
    options = given;
    if (given.getConsole() != null && given.getConsole().isRows()) {
      model = model.withOperatorCalls(!given.getConsole().isRowsReadOnly());
    }
    member =
        new MemberAssembly(context, MemberKind.APPLICATION, given.getRaft(), given.getTransport());
  }

  /** Opens the configured storage and transport. */
  private Future<?> open() {
    return vertx
        .executeBlocking(() -> ConfiguredPath.resolve("data", options.getData(), ""), false)
        .map(
            data ->
                member.open(
                    new LevelDbOptions(options.getStorage()).setDirectory(data.toString())));
  }

  private Future<Void> startNode() {
    return deployWorkers()
        .compose(
            deployed ->
                serve(
                    () -> member.startNode(newStateMachine()),
                    () -> new MemberBackend(node(), options.getMetrics())))
        .compose(
            serving -> {
              Maintenance.advertise(model, node()::advertise);
              client = new ModelClient(vertx, model, node().client(options.getClient()));
              closeFirst(client::close);
              started.complete();
              return publishMetrics(() -> RaftMetrics.bind(vertx, node(), options.getMetrics()));
            });
  }

  private StateMachine newStateMachine() {
    return withWorkers(
        options.getRaft().getGroupId(),
        new ModelStateMachine<>(model, openWorker()),
        command -> node().apply(command));
  }

  private Future<?> deployWorkers() {
    return hasTasks ? vertx.deployVerticle(workers) : Future.succeededFuture();
  }

  private StateMachine withWorkers(
      String groupId, ModelStateMachine<?> machine, Function<Buffer, Future<?>> submit) {
    if (hasTasks) {
      workers.runner().attach(groupId, machine.evaluation().tasks(), submit);
    }
    return machine;
  }

  /** Adds the worker of a tag; may be called on any thread once the member has started. */
  public void addWorker(TaskHandler<?> handler) {
    workers.runner().add(handler);
  }

  /** Starts the node or host, and around it the operations port if one is configured. */
  private Future<Void> serve(Supplier<Future<Void>> start, Supplier<Backend> backend) {
    if (options.getConsole() == null) {
      return start.get();
    }
    return new EmbeddedPort(
            member, PortOptions.of(options.getConsole().toJson()), this::extendConsole)
        .serve(context, start, backend)
        .andThen(url -> consoleUrl = url.result())
        .mapEmpty();
  }

  private void extendConsole(RaftConsoleBuilder console) {
    if (options.getConsole().isShowPayloads()) {
      console.showPayloads(Payloads::describe);
    }
    if (options.getConsole().isRows()) {
      console.enableRows(
          new ConsoleRows(model, options.getConsole().isRowsReadOnly(), this::clientOf));
    }
    if (model.isTransactional()) {
      MaintenanceStep.of(model).stream()
          .filter(MaintenanceStep::isOffered)
          .forEach(step -> console.offer(new MaintenanceAction(this, step)));
      console.offer(new KeyAction(this, false));
      console.offer(new KeyAction(this, true));
      console.offer(purge());
    }
  }

  /** The console listens shortly before the client exists. */
  Future<AppClient> clientOf(RaftNode replica) {
    return started
        .future()
        .compose(now -> replica.status())
        .map(status -> hostClient == null ? client : clientOf(status.getGroupId()));
  }

  private AppClient clientOf(String groupId) {
    RaftClient group = hostClient.group(groupId);
    return new ModelClient(vertx, model, group, group, group::close, subscriptions.of(groupId));
  }

  Future<Void> check(MaintenanceStep step, boolean force) {
    Maintenance maintenance = new Maintenance(vertx, step);
    return started
        .future()
        .compose(
            now ->
                hostClient == null
                    ? maintenance.check(node(), force)
                    : maintenance.check(host(), force));
  }

  /** Counts for a step in the group of this member, or of a replica of this host. */
  public Future<Long> count(MaintenanceStep step, RaftNode replica) {
    return step.counter()
        .map(counter -> clientOf(replica).compose(counter))
        .orElse(Future.succeededFuture(0L));
  }

  /** Counts for a step in all groups of this host's cluster. */
  public Future<Long> countInAllGroups(MaintenanceStep step) {
    return step.counter()
        .map(counter -> inAllGroups(step.words().noun(), counter))
        .orElse(Future.succeededFuture(0L));
  }

  /** Runs a step in the group of this member, or of a replica of this host. */
  public Future<Long> run(MaintenanceStep step, RaftNode replica, boolean force) {
    return check(step, force)
        .compose(checked -> clientOf(replica))
        .compose(new Maintenance(vertx, step)::run);
  }

  /** Runs a step in all groups of this host's cluster, each after a check. */
  public Future<Long> runInAllGroups(MaintenanceStep step, boolean force) {
    Maintenance maintenance = new Maintenance(vertx, step);
    Function<AppClient, Future<Long>> inGroup =
        group -> check(step, force).compose(checked -> maintenance.run(group));
    return check(step, force).compose(checked -> inAllGroups(step.words().noun(), inGroup));
  }

  /**
   * Returns the purge of this member's group or cluster.
   *
   * @throws IllegalStateException unless the model is transactional
   */
  public PurgeAction purge() {
    if (!model.isTransactional()) {
      throw new IllegalStateException("only a transactional model can purge deleted data");
    }
    return new PurgeAction(vertx, this);
  }

  /** Runs a {@link GroupSweep} over this host's cluster. */
  Future<Long> inAllGroups(String noun, Function<AppClient, Future<Long>> inGroup) {
    GroupSweep sweep = new GroupSweep(vertx, noun, id -> inGroup.apply(clientOf(id)));
    return started.future().compose(now -> sweep.run(host()));
  }

  /**
   * Finishes the running attempts and the calls in flight, and ends the sessions. Without a quorum
   * they expire instead.
   */
  private void closeFirst(Supplier<Future<Void>> calls) {
    long patienceMs = options.getRaft().getElectionTimeoutMs();
    member.add(
        "the sessions",
        () -> calls.get().timeout(patienceMs, TimeUnit.MILLISECONDS).otherwiseEmpty());
    if (hasTasks) {
      member.add("the workers", workers::drain);
    }
  }

  private Worker openWorker() {
    WorkerThreads threads =
        WorkerThreads.open(vertx, "-" + WORKERS.incrementAndGet(), 1, options.getRaft());
    member.add("the threads of snapshots and queries", threads::close);
    return threads.newWorker();
  }

  /** Publishes in the registry of Vert.x. Only a registry that the options name must exist. */
  private Future<Void> publishMetrics(Supplier<Future<?>> bind) {
    String name = options.getMetrics().getRegistryName();
    boolean isDefault = name.equals(new RaftMetricsOptions().getRegistryName());
    return BackendRegistries.getNow(name) == null && isDefault
        ? Future.succeededFuture()
        : bind.get().mapEmpty();
  }

  /** Starts a leader task that belongs to this deployment; may be called on any thread. */
  public void whileLeader(Function<Long, Deployable> verticleOfTerm) {
    context.runOnContext(
        now -> {
          if (!member.isStopping()) {
            member.add("a leader task", node().whileLeader(verticleOfTerm)::close);
          }
        });
  }

  /** Returns the node; like the other results, valid on any thread once the member has started. */
  public RaftNode node() {
    return member.node();
  }

  /** Returns the typed calls of the node. */
  public AppClient client() {
    return client;
  }

  /** Returns the host. */
  public RaftHost host() {
    return member.host();
  }

  /** Returns the client of the host. */
  public RaftHostClient hostClient() {
    return hostClient;
  }

  /** Returns the event streams of the host's client. */
  public Subscriptions subscriptions() {
    return subscriptions;
  }

  /** Returns the URL of the console, or null. */
  public String consoleUrl() {
    return consoleUrl;
  }

  /** Closes everything that was opened. A failure is logged and does not stop the rest. */
  public Future<Void> close() {
    return member == null ? Future.succeededFuture() : member.stopOrLog();
  }
}
