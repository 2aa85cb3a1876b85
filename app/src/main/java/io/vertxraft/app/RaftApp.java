package io.vertxraft.app;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.streams.ReadStream;
import io.vertxraft.ApplyOptions;
import io.vertxraft.Consistency;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftNode;
import io.vertxraft.SessionOptions;
import io.vertxraft.app.impl.client.ModelClient;
import io.vertxraft.app.impl.member.AppMember;
import io.vertxraft.app.impl.member.MaintenanceStep;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.worker.TaskHandler;
import io.vertxraft.grpc.GrpcClientChannel;
import io.vertxraft.grpc.GrpcClientChannelOptions;
import io.vertxraft.impl.context.CallbackThreads;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.metrics.impl.CallMeters;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.spi.Transport;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * A verticle that runs one member of an application, with its storage, transport, console and
 * metrics. It closes them when it is undeployed, when Vert.x is closed, or when it fails to start.
 * The member first finishes its calls in flight, ends its session and transfers its leadership.
 *
 * <pre>{@code
 * var bank = new RaftApp<>(BANK);
 * vertx.deployVerticle(bank, new DeploymentOptions().setConfig(config))
 *     .compose(id -> bank.apply(new Deposit("a", 5)))
 *     .compose(total -> bank.read(new Balance("a")));
 * }</pre>
 *
 * <p>Deploy one instance, on an event loop. The deployment completes when the member runs, possibly
 * before there is a leader. After it is undeployed, it can be deployed again. The calls may be made
 * from any thread and any verticle.
 *
 * @param <S> the type of the state
 */
public final class RaftApp<S> implements Deployable, AppClient {
  private final Model<S> model;

  /** Null to read the deployment's configuration and the environment. */
  private final RaftAppOptions options;

  private final RaftStorage storage;
  private final Transport transport;
  private final List<Function<Long, Deployable>> leaderTasks = new ArrayList<>();
  private final Map<String, TaskHandler<?>> workers = new HashMap<>();

  /** The member of the latest deployment, also after that has ended. */
  private volatile AppMember member;

  private boolean deployed;
  private boolean running;

  /**
   * Creates an application that reads its {@linkplain RaftAppOptions options} from the deployment's
   * configuration, the file that {@code RAFT_CONFIG} names, and the environment; later ones win.
   * Without any, the deployment fails.
   *
   * @throws IllegalArgumentException if the model is incomplete
   */
  public RaftApp(RaftModel<S> model) {
    this.model = Model.of(model);
    this.options = null;
    this.storage = null;
    this.transport = null;
  }

  /**
   * Creates an application with these options. It ignores the deployment's configuration and the
   * environment.
   *
   * @param options copied
   * @throws IllegalArgumentException if the model is incomplete or an option is invalid
   */
  public RaftApp(RaftModel<S> model, RaftAppOptions options) {
    this.model = Model.of(model);
    this.options = new RaftAppOptions(options).validate();
    this.storage = null;
    this.transport = null;
  }

  /**
   * Creates an application on the caller's storage and transport, which it does not close. The
   * options {@code data}, {@code storage} and {@code transport} are not used.
   *
   * @throws IllegalArgumentException if the model is incomplete or an option is invalid
   */
  public RaftApp(
      RaftModel<S> model, RaftAppOptions options, RaftStorage storage, Transport transport) {
    this.model = Model.of(model);
    this.options = new RaftAppOptions(options).validate(false);
    this.storage = Objects.requireNonNull(storage, "storage");
    this.transport = Objects.requireNonNull(transport, "transport");
  }

  /**
   * Connects to an application from a process that is not a member. The members must have {@code
   * transport.serveClients} enabled. Connections are opened on demand.
   *
   * @param seeds some of the members, such as {@code n1=10.0.0.1:7101,n2=10.0.0.2:7101}
   * @throws IllegalArgumentException if the seeds do not have this form
   */
  public static RemoteApp connect(Vertx vertx, RaftModel<?> model, String seeds) {
    GrpcClientChannelOptions channel =
        new GrpcClientChannelOptions(new JsonObject().put("members", seeds));
    return connect(vertx, model, channel, new SessionOptions());
  }

  /**
   * Like {@link #connect(Vertx, RaftModel, String)}, with options such as TLS and timeouts.
   *
   * @throws IllegalArgumentException if an option is invalid
   */
  public static RemoteApp connect(
      Vertx vertx, RaftModel<?> model, GrpcClientChannelOptions channel, SessionOptions session) {
    Model<?> definition = Model.of(model);
    session.validate();
    RaftClient client = RaftClient.create(vertx, session, GrpcClientChannel.create(vertx, channel));
    CallMeters.bindRemote(vertx, client);
    return new ModelClient(vertx, definition, client);
  }

  @Override
  public Future<?> deploy(Context context) {
    String obstacle = claim(context);
    if (obstacle != null) {
      return Future.failedFuture(new IllegalStateException(obstacle));
    }
    AppMember starting = new AppMember(context, model);
    return resolveOptions(context)
        .compose(resolved -> starting.start(resolved, storage, transport))
        .transform(
            started ->
                started.succeeded()
                    ? serve(starting)
                    : release(starting).transform(closed -> Future.failedFuture(started.cause())));
  }

  /** Reserves this object for a deployment, or returns why that cannot host it. */
  private String claim(Context context) {
    if (!context.isEventLoopContext()) {
      return format(
          "RaftApp was deployed with ThreadingModel.%s: deploy it on an event loop, and set the"
              + " option stateMachineThreading if handlers need other threads",
          context.threadingModel());
    }
    synchronized (leaderTasks) {
      if (deployed || context.getInstanceCount() > 1) {
        return "a RaftApp is one member, but was deployed more than once: deploy one instance, and"
            + " pass it to the verticles that call it";
      }
      deployed = true;
      return null;
    }
  }

  private Future<RaftAppOptions> resolveOptions(Context context) {
    if (options != null) {
      return Future.succeededFuture(options);
    }
    JsonObject config = Objects.requireNonNullElseGet(context.config(), JsonObject::new);
    return context.executeBlocking(
        () -> RaftAppOptions.ofDeployment(config, System.getenv()).validate(), false);
  }

  private Future<Void> serve(AppMember started) {
    synchronized (leaderTasks) {
      member = started;
      running = true;
      leaderTasks.forEach(started::whileLeader);
      workers.values().forEach(started::addWorker);
    }
    return Future.succeededFuture();
  }

  @Override
  public Future<?> undeploy(Context context) {
    synchronized (leaderTasks) {
      running = false;
    }
    return release(member);
  }

  private Future<Void> release(AppMember closing) {
    return closing
        .close()
        .andThen(
            closed -> {
              synchronized (leaderTasks) {
                deployed = false;
              }
            });
  }

  /**
   * Deploys a verticle for each leadership of this member, including the current one, and undeploys
   * it when that leadership ends. May be called before or after the deployment. See {@link
   * RaftNode#whileLeader}.
   *
   * @param verticleOfTerm creates the verticle for a term; pass the term to {@link
   *     ApplyOptions#setExpectedTerm} so that a deposed leader cannot write
   * @return this
   */
  public RaftApp<S> whileLeader(Function<Long, Deployable> verticleOfTerm) {
    Objects.requireNonNull(verticleOfTerm, "verticleOfTerm");
    synchronized (leaderTasks) {
      leaderTasks.add(verticleOfTerm);
      if (running) {
        member.whileLeader(verticleOfTerm);
      }
    }
    return this;
  }

  /** Calls {@link #worker(Class, WorkerOptions, TaskWorker)} with default options. */
  public <T> RaftApp<S> worker(Class<T> type, TaskWorker<T> worker) {
    return worker(type, new WorkerOptions(), worker);
  }

  /**
   * Runs the {@linkplain WriteContext#enqueue tasks} of a class whenever this member leads and
   * accepts writes. Call it on every member, before or after the deployment. A stop first waits up
   * to 8 seconds for the running attempts.
   *
   * @param workerOptions copied
   * @return this
   * @throws IllegalArgumentException if the model does not register the class as a {@linkplain
   *     RaftModel#task task}
   * @throws IllegalStateException if the class has a worker already
   */
  public <T> RaftApp<S> worker(Class<T> type, WorkerOptions workerOptions, TaskWorker<T> worker) {
    TaskHandler<T> handler = new TaskHandler<>(model, type, workerOptions, worker);
    synchronized (leaderTasks) {
      if (workers.putIfAbsent(handler.tag(), handler) != null) {
        throw handler.duplicate();
      } else if (running) {
        member.addWorker(handler);
      }
    }
    return this;
  }

  /**
   * Returns the member, for status, membership changes and snapshots.
   *
   * @throws IllegalStateException before the application is deployed
   */
  public RaftNode node() {
    return member().node();
  }

  /**
   * Returns the URL of the console, or null if there is none.
   *
   * @throws IllegalStateException before the application is deployed
   */
  public String consoleUrl() {
    return member().consoleUrl();
  }

  /** Like {@link #deleteDiscarded(boolean)}, without force. */
  public Future<Long> deleteDiscarded() {
    return deleteDiscarded(false);
  }

  /**
   * Deletes the stored values that the model {@linkplain RaftModel#discard discards}, in batches
   * between other writes. <b>This cannot be undone:</b> a rollback finds them unset. Repeating the
   * call continues an interrupted deletion.
   *
   * @param force whether to delete although a member cannot report its release, because it is down
   * @return the number of values that are kept because their replacement is unset, their container
   *     is renamed, or their row exceeds {@code commandBytesMax}. Fails with {@link
   *     io.vertxraft.RaftException.Rejected} while a member's release has other discards
   * @throws IllegalStateException before the application is deployed
   */
  public Future<Long> deleteDiscarded(boolean force) {
    return run(new MaintenanceStep.Deletion(model), force);
  }

  /**
   * Counts the rows that {@link #confirmExpiry} would remove at once, by this member's clock.
   *
   * @throws IllegalStateException before the application is deployed
   */
  public Future<Long> countOverdueRows() {
    return CallbackThreads.forCaller(
        CallerFutures.bind(member().count(new MaintenanceStep.Confirmation(model), node())));
  }

  /** Like {@link #confirmExpiry(boolean)}, without force. */
  public Future<Long> confirmExpiry() {
    return confirmExpiry(false);
  }

  /**
   * Lets each {@link Expires} that is new or changed for a map with rows remove them. <b>This
   * cannot be undone:</b> no rollback restores the rows. The call is safe to repeat.
   *
   * @param force whether to confirm although a member cannot report its release, because it is down
   * @return the number of overdue rows, which the leader then removes in the background. Fails with
   *     {@link io.vertxraft.RaftException.Rejected} while a member's release has other expiries
   * @throws IllegalStateException before the application is deployed
   */
  public Future<Long> confirmExpiry(boolean force) {
    return run(new MaintenanceStep.Confirmation(model), force);
  }

  /**
   * Removes the data that was deleted before this call from the directories of all members. Each
   * rewrites its files and takes a snapshot, while writes continue. <b>This cannot be undone:</b>
   * it also discards the earlier snapshots, the retained events and the cached replies of sessions.
   *
   * @return the members that may still hold such data, each with the reason; empty if all have
   *     reported the end of their purge. The call is safe to repeat
   * @throws IllegalStateException before the application is deployed, or unless its model is
   *     transactional
   */
  public Future<Map<String, String>> purge() {
    return CallbackThreads.forCaller(CallerFutures.bind(member().purge().inGroup(node())));
  }

  private Future<Long> run(MaintenanceStep step, boolean force) {
    return CallbackThreads.forCaller(CallerFutures.bind(member().run(step, node(), force)));
  }

  private AppMember member() {
    AppMember current = member;
    if (current == null) {
      throw notDeployed();
    }
    return current;
  }

  private static IllegalStateException notDeployed() {
    return new IllegalStateException(
        "the RaftApp is not deployed yet: wait for the future of vertx.deployVerticle(app)");
  }

  private <T> Future<T> call(Function<AppClient, Future<T>> call) {
    AppMember current = member;
    return current == null
        ? CallerFutures.bind(Future.failedFuture(notDeployed()))
        : call.apply(current.client());
  }

  @Override
  public <R> Future<R> apply(Write<R> write) {
    return call(client -> client.apply(write));
  }

  @Override
  public <R> Future<R> apply(Write<R> write, ApplyOptions applyOptions) {
    return call(client -> client.apply(write, applyOptions));
  }

  @Override
  public <R> Future<List<AsyncResult<R>>> applyEach(
      List<? extends Write<? extends R>> writes, ApplyOptions applyOptions) {
    return call(client -> client.<R>applyEach(writes, applyOptions));
  }

  @Override
  public <R> Future<R> read(Query<R> query, Consistency consistency) {
    return call(client -> client.read(query, consistency));
  }

  @Override
  public <R> R readBlocking(Query<R> query, Consistency consistency) {
    return member().client().readBlocking(query, consistency);
  }

  @Override
  public <R> Future<Revised<R>> readWithRevision(Query<R> query) {
    return call(client -> client.readWithRevision(query));
  }

  @Override
  public <E> ReadStream<Event<E>> events(Class<E> type) {
    return member().client().events(type);
  }

  @Override
  public <E> ReadStream<Event<E>> events(Class<E> type, long afterRevision) {
    return member().client().events(type, afterRevision);
  }

  @Override
  public Future<Void> whenReady() {
    AppMember current = member;
    return current == null
        ? call(AppClient::whenReady)
        : CallbackThreads.forCaller(current.node().whenReady());
  }
}
