package io.vertxraft.app;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftHostClient;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.SessionOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.app.impl.client.ModelClient;
import io.vertxraft.app.impl.client.Subscriptions;
import io.vertxraft.app.impl.member.AppMember;
import io.vertxraft.app.impl.member.HostedModels;
import io.vertxraft.app.impl.member.Maintenance;
import io.vertxraft.app.impl.member.MaintenanceStep;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.worker.TaskHandler;
import io.vertxraft.grpc.GrpcClientChannel;
import io.vertxraft.grpc.GrpcClientChannelOptions;
import io.vertxraft.impl.calls.IdleSessions;
import io.vertxraft.impl.context.CallbackThreads;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.metrics.impl.CallMeters;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Function;

/**
 * The typed calls of many groups that run the same model, such as one group per tenant.
 *
 * <pre>{@code
 * AppGroups.start(vertx, BANK, config)
 *     .compose(banks -> banks.host().createGroup("t42", new GroupOptions()).map(banks))
 *     .compose(banks -> banks.group("t42").apply(new Deposit("a", 5)));
 * }</pre>
 *
 * <p>All methods are thread-safe. The factories throw {@link IllegalArgumentException} if the model
 * is incomplete.
 */
public final class AppGroups {
  private final Vertx vertx;
  private final Model<?> model;
  private final RaftHostClient client;
  private final Subscriptions subscriptions;

  /** Null for a remote client. */
  private final RaftHost host;

  /** Null unless this object has started its host. */
  private final AppMember member;

  private final String deployment;

  private AppGroups(Vertx vertx, Model<?> model, RaftHostClient client) {
    this(vertx, model, client, null, null, null);
  }

  private AppGroups(
      Vertx vertx,
      Model<?> model,
      RaftHostClient client,
      RaftHost host,
      AppMember member,
      String deployment) {
    this.host = host;
    this.vertx = Objects.requireNonNull(vertx, "vertx");
    this.model = model;
    this.client = Objects.requireNonNull(client, "client");
    this.subscriptions = member == null ? new Subscriptions() : member.subscriptions();
    this.member = member;
    this.deployment = deployment;
    CallMeters.bindRemote(vertx, client);
  }

  /**
   * Starts a host with its storage, transport, console and metrics, from the same sources as a
   * {@link RaftApp}: {@code config}, the file that {@code RAFT_CONFIG} names, and the environment.
   * The option {@code members} lists the nodes. The host stops with {@link #close}, with the
   * calling verticle, or with Vert.x.
   *
   * @return completes when the host runs; on failure, everything has been closed
   */
  public static Future<AppGroups> start(Vertx vertx, RaftModel<?> model, JsonObject config) {
    JsonObject copy = config.copy();
    return start(
        vertx,
        Model.of(model),
        () -> RaftAppOptions.ofDeployment(copy, System.getenv()).validate());
  }

  /**
   * Like {@link #start(Vertx, RaftModel, JsonObject)}, but ignores the environment.
   *
   * @param options copied
   * @throws IllegalArgumentException if an option is invalid
   */
  public static Future<AppGroups> start(Vertx vertx, RaftModel<?> model, RaftAppOptions options) {
    RaftAppOptions valid = new RaftAppOptions(options).validate();
    return start(vertx, Model.of(model), () -> valid);
  }

  private static Future<AppGroups> start(
      Vertx vertx, Model<?> model, Callable<RaftAppOptions> options) {
    HostVerticle host = new HostVerticle(model, options);
    return CallbackThreads.forCaller(
        vertx
            .deployVerticle(host)
            .map(
                id ->
                    new AppGroups(
                        vertx,
                        model,
                        host.member.hostClient(),
                        host.member.host(),
                        host.member,
                        id)));
  }

  private static final class HostVerticle implements Deployable {
    private final Model<?> model;
    private final Callable<RaftAppOptions> options;
    private AppMember member;

    HostVerticle(Model<?> model, Callable<RaftAppOptions> options) {
      this.model = model;
      this.options = options;
    }

    @Override
    public Future<?> deploy(Context context) {
      member = new AppMember(context, model);
      return context
          .executeBlocking(options, false)
          .compose(member::startHost)
          .recover(cause -> member.close().transform(closed -> Future.failedFuture(cause)));
    }

    @Override
    public Future<?> undeploy(Context context) {
      return member.close();
    }
  }

  /**
   * Returns the state machine factory of a host whose groups run a model. All groups share a few
   * threads for snapshots, checksums and long queries, which are released with the calling verticle
   * or with Vert.x.
   */
  public static Function<String, StateMachine> stateMachines(Vertx vertx, RaftModel<?> model) {
    return new HostedModels(vertx, Model.of(model), new RaftOptions());
  }

  /** Returns the typed calls on a host, for the groups of all nodes. */
  public static AppGroups of(Vertx vertx, RaftModel<?> model, RaftHost host) {
    Model<?> definition = Model.of(model);
    Maintenance.advertise(definition, host::advertise);
    return new AppGroups(vertx, definition, host.client(new SessionOptions()), host, null, null);
  }

  /** Returns the typed calls of a client, which {@link #close} closes. */
  public static AppGroups of(Vertx vertx, RaftModel<?> model, RaftHostClient client) {
    return new AppGroups(vertx, Model.of(model), client);
  }

  /**
   * Connects to a cluster from a process that is not a host. The hosts must have {@code
   * serveClients} enabled. For TLS, another cluster id or other timeouts, create a {@link
   * RaftHostClient} and call {@link #of(Vertx, RaftModel, RaftHostClient)}.
   *
   * @param seeds some of the nodes, such as {@code n1=10.0.0.1:7101,n2=10.0.0.2:7101}
   * @throws IllegalArgumentException if the seeds do not have this form
   */
  public static AppGroups connect(Vertx vertx, RaftModel<?> model, String seeds) {
    Model<?> definition = Model.of(model);
    GrpcClientChannel channel =
        GrpcClientChannel.create(
            vertx, new GrpcClientChannelOptions(new JsonObject().put("members", seeds)));
    return new AppGroups(
        vertx, definition, RaftHostClient.create(vertx, new SessionOptions(), channel));
  }

  /**
   * Returns the calls of a group; see {@link RaftHostClient#group}. If the model has {@link
   * RaftModel#onSessionEnd}, their session stays open from the first write until this object is
   * closed, and its keep-alives wake the group. Otherwise it closes when it is idle.
   *
   * @throws IllegalArgumentException if the id is not a valid group id
   */
  public AppClient group(String groupId) {
    RaftClient group = client.group(groupId);
    if (model.hasSessionEnd() && group instanceof IdleSessions closingWhenIdle) {
      group = closingWhenIdle.keepingSession();
    }
    return new ModelClient(vertx, model, group, group, group::close, subscriptions.of(groupId));
  }

  /**
   * Opens a session in a group, and returns calls whose writes use it. It stays open until it is
   * closed or expires, and is not replaced. Its keep-alives wake the group.
   *
   * @throws IllegalArgumentException if the id or an option is invalid
   */
  public Future<RemoteApp> session(String groupId, SessionOptions options) {
    RaftClient group = client.group(groupId);
    return CallbackThreads.forCaller(
        group
            .session(options)
            .map(
                session ->
                    new ModelClient(
                        vertx, model, group, session, session::close, subscriptions.of(groupId))));
  }

  /** Calls {@link #worker(Class, WorkerOptions, TaskWorker)} with default options. */
  public <T> AppGroups worker(Class<T> type, TaskWorker<T> worker) {
    return worker(type, new WorkerOptions(), worker);
  }

  /**
   * Like {@link RaftApp#worker(Class, WorkerOptions, TaskWorker)}, for all groups that this host
   * leads. They share the concurrency, and take turns. Call it on every host.
   *
   * @return this
   * @throws IllegalArgumentException if the model does not register the class as a {@linkplain
   *     RaftModel#task task}
   * @throws IllegalStateException if the class has a worker already, or unless {@code start} has
   *     created this object
   */
  public <T> AppGroups worker(Class<T> type, WorkerOptions options, TaskWorker<T> worker) {
    if (member == null) {
      throw new IllegalStateException(
          "these AppGroups have started no host, so they cannot run tasks: use AppGroups.start");
    }
    member.addWorker(new TaskHandler<>(model, type, options, worker));
    return this;
  }

  /**
   * Like {@link RaftApp#deleteDiscarded(boolean)}, in all groups, one after another. Every node of
   * the cluster must report this release's discards.
   *
   * @throws IllegalStateException unless {@code start} has created this object, because the groups
   *     of another host may run other models
   */
  public Future<Long> deleteDiscarded(boolean force) {
    return runInAll(new MaintenanceStep.Deletion(model), force);
  }

  /**
   * Like {@link #deleteDiscarded(boolean)}, in one group. A host reports the discards of the model
   * that was last passed to {@link #of(Vertx, RaftModel, RaftHost)} with it.
   *
   * @throws IllegalStateException if this object is a remote client
   */
  public Future<Long> deleteDiscarded(String groupId, boolean force) {
    return run(new MaintenanceStep.Deletion(model), groupId, force);
  }

  /**
   * Like {@link RaftApp#countOverdueRows}, in all groups.
   *
   * @throws IllegalStateException unless {@code start} has created this object
   */
  public Future<Long> countOverdueRows() {
    return CallbackThreads.forCaller(
        CallerFutures.bind(ownHost().countInAllGroups(new MaintenanceStep.Confirmation(model))));
  }

  /** Like {@link RaftApp#countOverdueRows}, in one group. */
  public Future<Long> countOverdueRows(String groupId) {
    return new MaintenanceStep.Confirmation(model).count(group(groupId));
  }

  /**
   * Like {@link RaftApp#confirmExpiry(boolean)}, in all groups, one after another. Every node of
   * the cluster must report this release's expiries.
   *
   * @throws IllegalStateException unless {@code start} has created this object
   */
  public Future<Long> confirmExpiry(boolean force) {
    return runInAll(new MaintenanceStep.Confirmation(model), force);
  }

  /**
   * Like {@link #confirmExpiry(boolean)}, in one group.
   *
   * @throws IllegalStateException if this object is a remote client
   */
  public Future<Long> confirmExpiry(String groupId, boolean force) {
    return run(new MaintenanceStep.Confirmation(model), groupId, force);
  }

  /**
   * Like {@link RaftApp#purge}, in all groups and on all nodes of the cluster. This includes the
   * data of groups that were destroyed, and of replicas that have moved.
   *
   * @throws IllegalStateException unless {@code start} has created this object
   */
  public Future<Map<String, String>> purge() {
    return CallbackThreads.forCaller(CallerFutures.bind(ownHost().purge().inAllGroups()));
  }

  /**
   * Like {@link RaftApp#purge}, in one group.
   *
   * @throws IllegalStateException unless {@code start} has created this object, and this node runs
   *     a replica of the group
   */
  public Future<Map<String, String>> purge(String groupId) {
    RaftNode replica = member == null ? null : member.host().replica(groupId);
    if (replica == null) {
      throw new IllegalStateException(
          format(
              "these AppGroups have started no replica of group '%s': call this on a host that has one",
              groupId));
    }
    return CallbackThreads.forCaller(CallerFutures.bind(member.purge().inGroup(replica)));
  }

  private AppMember ownHost() {
    if (member == null) {
      throw new IllegalStateException(
          "these AppGroups have started no host, so its groups may run other models: name a group");
    }
    return member;
  }

  private Future<Long> runInAll(MaintenanceStep step, boolean force) {
    return CallbackThreads.forCaller(CallerFutures.bind(ownHost().runInAllGroups(step, force)));
  }

  private Future<Long> run(MaintenanceStep step, String groupId, boolean force) {
    AppClient group = group(groupId);
    if (host == null) {
      throw new IllegalStateException(
          "a remote client cannot check the releases of the nodes: call this on a host, or use raftctl");
    }
    Maintenance maintenance = new Maintenance(vertx, step);
    return CallbackThreads.forCaller(
        CallerFutures.bind(
            maintenance.check(host, force).compose(checked -> maintenance.run(group))));
  }

  /**
   * Returns the host that {@code start} has started, to create, list and destroy groups.
   *
   * @throws IllegalStateException if another factory has created this object
   */
  public RaftHost host() {
    if (member == null) {
      throw new IllegalStateException(
          "these AppGroups have started no host: use AppGroups.start, or your own RaftHost");
    }
    return member.host();
  }

  /** Returns the URL of the console that {@code start} has started, or null if there is none. */
  public String consoleUrl() {
    return member == null ? null : member.consoleUrl();
  }

  /**
   * Waits for the writes in flight, then closes the client, and the host only if {@code start} has
   * started it. Idempotent.
   */
  public Future<Void> close() {
    if (member == null) {
      return CallbackThreads.forCaller(subscriptions.closeAfterWrites(client::close));
    }
    // Undeploying fails if an earlier call, the parent verticle or Vert.x has already begun it.
    Future<Void> undeployed =
        vertx.deploymentIDs().contains(deployment)
            ? vertx.undeploy(deployment)
            : Future.succeededFuture();
    return CallbackThreads.forCaller(undeployed.transform(done -> member.close()));
  }
}
