package io.vertxraft.coordination.impl.api;

import static java.util.Objects.requireNonNull;

import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertxraft.Codec;
import io.vertxraft.Consistency;
import io.vertxraft.RaftNode;
import io.vertxraft.coordination.ConnectionState;
import io.vertxraft.coordination.Coordination;
import io.vertxraft.coordination.CoordinationCounter;
import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.CoordinationLock;
import io.vertxraft.coordination.CoordinationMap;
import io.vertxraft.coordination.CoordinationOptions;
import io.vertxraft.coordination.Election;
import io.vertxraft.coordination.LockOptions;
import io.vertxraft.coordination.ScheduledJob;
import io.vertxraft.coordination.Singleton;
import io.vertxraft.coordination.impl.client.CoordinationClient;
import io.vertxraft.coordination.impl.client.JobStats;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Page;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Reply;
import io.vertxraft.coordination.impl.host.Callers;
import io.vertxraft.coordination.impl.host.CoordinationHost;
import io.vertxraft.coordination.impl.host.LockCall;
import io.vertxraft.impl.context.CallbackThreads;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.impl.context.CloseHook;
import io.vertxraft.impl.context.ContextExecutor;
import io.vertxraft.impl.context.Deployments;
import io.vertxraft.impl.context.StopSequence;
import io.vertxraft.impl.context.StopSequence.Phase;
import io.vertxraft.impl.logging.Logs;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The primitives of one {@link CoordinationHost}, for one application Vert.x. */
public final class CoordinationImpl implements Coordination {
  private static final System.Logger LOG = Logs.of(Coordination.class);
  private static final Map<Vertx, Coordination> OF_MANAGERS = new ConcurrentHashMap<>();

  /** How long {@code withLock} or an undeployment waits for a release to be acknowledged. */
  private static final long RELEASE_WAIT_MS = 1_000;

  /** Finishes the event bus requests of a singleton. */
  @FunctionalInterface
  public interface VerticleDrain {
    /**
     * Completes when the verticle may stop.
     *
     * @param moving the singleton's name if another node waits for it, otherwise null
     */
    Future<?> drain(String deploymentId, String moving);
  }

  private final Vertx vertx;
  private final CoordinationHost host;
  private final boolean ownsHost;
  private final StopSequence stop;
  private final VerticleDrain verticles;

  private CoordinationImpl(
      Vertx vertx, CoordinationHost host, boolean ownsHost, VerticleDrain verticles) {
    this.vertx = vertx;
    this.host = host;
    this.ownsHost = ownsHost;
    this.verticles = verticles;
    // Vert.x starts its threads on demand, and only they keep the JVM of a waiting candidate alive.
    new ContextExecutor(vertx.getOrCreateContext()).execute(() -> {});
    this.stop = StopSequence.closing(vertx);
    stop.add(Phase.WITHDRAW, limitMs -> host.run(CoordinationClient::withdraw), host.closed());
    stop.add(Phase.TRANSFER, limitMs -> host.withdrawVoter(), host.closed());
    stop.add(
        Phase.WORK,
        limitMs -> host.run(client -> client.finishWork(limitMs, stop.limitMs(Phase.LOCKS))),
        host.closed());
    stop.add(
        Phase.LEADERS, limitMs -> host.run(client -> client.finishTerms(limitMs)), host.closed());
    stop.add(Phase.LOCKS, limitMs -> host.run(client -> client.drainLocks(limitMs)), host.closed());
    if (ownsHost) {
      stop.add(Phase.COORDINATION, limitMs -> host.close(), host.closed());
    }
  }

  /** Creates and starts an instance. */
  public static Coordination create(Vertx vertx, CoordinationOptions options) {
    return owning(requireNonNull(vertx, "vertx"), CoordinationHost.create(options, false));
  }

  /** Starts a host, and closes it with the calling verticle or else with Vert.x. */
  public static Coordination owning(Vertx vertx, CoordinationHost host) {
    CoordinationImpl coordination =
        new CoordinationImpl(vertx, host, true, (id, moving) -> Future.succeededFuture());
    coordination.closeWithVerticle();
    host.start()
        .onFailure(
            cause -> {
              if (!(cause instanceof CoordinationException failure
                  && failure.reason() == Reason.CLOSED
                  && failure.getCause() == null)) {
                LOG.log(
                    System.Logger.Level.ERROR,
                    "coordination is not available: " + cause.getMessage());
              }
            });
    return coordination;
  }

  /**
   * Makes a cluster manager's host the result of {@link Coordination#of} until it is closed. When
   * Vert.x closes, its singletons and jobs stop first; the manager closes the host.
   */
  public static void attach(Vertx vertx, CoordinationHost host, VerticleDrain verticles) {
    CoordinationImpl coordination = new CoordinationImpl(vertx, host, false, verticles);
    OF_MANAGERS.put(vertx, coordination);
    host.closed().onComplete(done -> OF_MANAGERS.remove(vertx, coordination));
  }

  /** See {@link Coordination#of}. */
  public static Coordination of(Vertx vertx) {
    Coordination coordination = OF_MANAGERS.get(vertx);
    if (coordination == null) {
      throw new IllegalStateException(
          "this Vert.x is not clustered with a RaftClusterManager: use Coordination.create");
    }
    return coordination;
  }

  /** The undeployment waits for the work and for a voter, but not for a group that is silent. */
  private void closeWithVerticle() {
    Promise<Void> proceed = Promise.promise();
    host.closed().onComplete(done -> proceed.tryComplete());
    Runnable hook =
        () -> {
          host.run(CoordinationClient::stopAllWork)
              .compose(stopped -> StopSequence.after(RELEASE_WAIT_MS))
              .onComplete(late -> proceedIfLeaving(proceed));
          host.close();
        };
    CloseHook.addToCallingVerticle(hook, proceed.future());
  }

  /** The voter runs until the session is closed; a redeployment meanwhile shares it. */
  private void proceedIfLeaving(Promise<Void> proceed) {
    if (!proceed.future().isComplete()) {
      host.run(
          client -> {
            if (!client.close().isComplete()) {
              proceed.tryComplete();
            }
            return Future.succeededFuture();
          });
    }
  }

  /** Returns whether the process has begun to stop. */
  public boolean isStopping() {
    return stop.isStarted();
  }

  /** Returns how long a connected node waits for work that it has told to end. */
  long workLimitMs() {
    return Math.max(stop.limitMs(Phase.WORK), host.client().settings().stopTimeoutMs());
  }

  /** Finishes the requests and the lock actions of a singleton, if the node is stopping. */
  Future<?> drain(String deploymentId, String name) {
    Predicate<String> own = Deployments.withDescendants(vertx, deploymentId)::contains;
    Future<?> requests =
        isStopping()
            ? host.run(client -> client.hasSuccessor(name))
                .compose(moves -> verticles.drain(deploymentId, moves ? name : null).mapEmpty())
            : Future.succeededFuture();
    return requests.eventually(() -> host.run(client -> client.drainLocks(own)));
  }

  Vertx vertx() {
    return vertx;
  }

  CoordinationHost host() {
    return host;
  }

  String cluster() {
    return host.options().getClusterName();
  }

  /**
   * Runs an action that must not be refused for overload, and completes on the caller's context.
   */
  <T> Future<T> run(Function<CoordinationClient, Future<T>> action) {
    return Callers.bind(vertx, host.run(action));
  }

  /** Like {@link #run}, for a call that {@link CoordinationHost#call} may refuse. */
  <T> Future<T> call(long bytes, Function<CoordinationClient, Future<T>> action) {
    return CallbackThreads.forCaller(host.call(Callers.contextOrNull(vertx), bytes, action));
  }

  Future<Reply> submit(Op op, long bytes) {
    return call(bytes, client -> client.submit(op));
  }

  /** Reads all pages of a query; {@code check} throws if its arguments are invalid. */
  <T> Future<Page<T>> read(Query<T> query, long bytes, Runnable check) {
    return call(
        bytes,
        client -> {
          check.run();
          return client.readAll(Consistency.LINEARIZABLE, query);
        });
  }

  @Override
  public String nodeId() {
    return host.nodeId();
  }

  @Override
  public Future<Void> whenReady() {
    return call(0, CoordinationClient::whenReady);
  }

  @Override
  public boolean isDevelopment() {
    return host.isDevelopment();
  }

  @Override
  public ConnectionState state() {
    return host.client().states().state();
  }

  @Override
  public Coordination addStateListener(Handler<ConnectionState> listener) {
    requireNonNull(listener, "listener");
    Executor caller = CallbackThreads.inOrder(vertx);
    Future<Void> end = CloseHook.endOfCaller(vertx);
    host.run(
        client -> {
          client.states().listen(state -> caller.execute(() -> listener.handle(state)), end);
          return Future.succeededFuture();
        });
    return this;
  }

  @Override
  public Future<RaftNode> voter() {
    return Callers.bind(vertx, host.voter());
  }

  @Override
  public Future<CoordinationLock> lock(String name, long timeoutMs) {
    return acquire(name, timeoutMs, 0, null).map(lock -> lock);
  }

  @Override
  public Future<CoordinationLock> lock(String name, LockOptions options) {
    return acquire(name, options.getTimeoutMs(), options.getLockDelayMs(), null).map(lock -> lock);
  }

  private Future<LockImpl> acquire(
      String name, long timeoutMs, long lockDelayMs, Future<?> action) {
    requireNonNull(name, "name");
    Context caller = Callers.contextOrNull(vertx);
    return CallbackThreads.forCaller(
        LockCall.acquire(host, caller, name, timeoutMs, lockDelayMs, action)
            .map(grant -> new LockImpl(this, name, grant)));
  }

  @Override
  public <T> Future<T> withLock(
      String name, long timeoutMs, Function<CoordinationLock, Future<T>> action) {
    return withLock(name, new LockOptions().setTimeoutMs(timeoutMs), action);
  }

  @Override
  public <T> Future<T> withLock(
      String name, LockOptions options, Function<CoordinationLock, Future<T>> action) {
    requireNonNull(action, "action");
    Promise<Void> ended = Promise.promise();
    Future<T> result =
        acquire(name, options.getTimeoutMs(), options.getLockDelayMs(), ended.future())
            .compose(
                lock -> {
                  Promise<Void> unwatched = Promise.promise();
                  CloseHook.addToCallingVerticle(
                      () -> {
                        lock.releaseAfterStopTimeout();
                        unwatched.tryComplete();
                      },
                      unwatched.future());
                  return LockCall.runAction(host, vertx, () -> action.apply(lock))
                      .eventually(
                          () -> {
                            unwatched.tryComplete();
                            return lock.release(RELEASE_WAIT_MS).otherwiseEmpty();
                          });
                });
    // The action's future may complete on an event loop.
    return CallbackThreads.forCaller(result).onComplete(done -> ended.complete());
  }

  @Override
  public Election election(String name) {
    return new ElectionImpl(this, requireNonNull(name, "name"));
  }

  @Override
  public Future<Singleton> singleton(
      String name, Supplier<? extends Deployable> verticle, DeploymentOptions options) {
    SingletonImpl singleton =
        new SingletonImpl(
            this,
            requireNonNull(name, "name"),
            requireNonNull(verticle, "verticle"),
            new DeploymentOptions(options));
    return singleton.offer().map(singleton);
  }

  @Override
  public Future<Singleton> singleton(String name, Supplier<? extends Deployable> verticle) {
    return singleton(name, verticle, new DeploymentOptions());
  }

  @Override
  public CoordinationCounter counter(String name) {
    return new CounterImpl(this, requireNonNull(name, "name"));
  }

  @Override
  public <K, V> CoordinationMap<K, V> map(String name, Codec<K> keyCodec, Codec<V> valueCodec) {
    return new MapImpl<>(
        this,
        requireNonNull(name, "name"),
        requireNonNull(keyCodec, "keyCodec"),
        requireNonNull(valueCodec, "valueCodec"));
  }

  /** Passes the node's jobs to an observer periodically, and returns the action that ends that. */
  public Runnable observeJobs(Consumer<List<JobStats>> observer) {
    host.run(
        client -> {
          client.jobMonitor().addObserver(observer);
          return Future.succeededFuture();
        });
    return () ->
        host.run(
            client -> {
              client.jobMonitor().removeObserver(observer);
              return Future.succeededFuture();
            });
  }

  @Override
  public ScheduledJob job(String name) {
    return new JobImpl(this, requireNonNull(name, "name"));
  }

  @Override
  public Future<Void> close() {
    if (host.closed().isComplete()) {
      // Not bound to a context, because Vert.x may be closed too.
      return CallerFutures.bind(host.closed());
    }
    return Callers.bind(
        vertx, ownsHost ? host.closeAfterWork(workLimitMs()) : Future.succeededFuture());
  }
}
