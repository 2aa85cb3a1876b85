package io.vertxraft.coordination.impl.host;

import static io.vertxraft.impl.text.Text.format;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.CoordinationMode;
import io.vertxraft.coordination.CoordinationOptions;
import io.vertxraft.coordination.impl.client.ClientSettings;
import io.vertxraft.coordination.impl.client.CoordinationClient;
import io.vertxraft.grpc.GrpcClientChannel;
import io.vertxraft.grpc.GrpcClientChannelOptions;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.impl.context.Contexts;
import io.vertxraft.runtime.context.VertxScheduler;
import io.vertxraft.spi.ClientChannel;
import io.vertxraft.spi.RaftScheduler;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs a {@link CoordinationClient} on a private event loop, together with the node's voter if it
 * has one. Thread-safe. Futures that take no {@code Vertx} are bound to no context.
 */
public final class CoordinationHost {
  static final int CALLS_MAX = 100_000;
  static final long CALL_BYTES_MAX = 64L * 1024 * 1024;

  private static final long HOST_NAME_WAIT_MS = 200;

  /** Keeps open hosts reachable, because Vert.x holds its close hooks weakly. */
  private static final Set<CoordinationHost> OPEN = ConcurrentHashMap.newKeySet();

  private final CoordinationOptions options;
  private final Vertx vertx;
  private final Context context;
  private final RaftScheduler scheduler;
  private final TaskOrder tasks;
  private final CoordinationClient client;
  private final AtomicInteger calls = new AtomicInteger();
  private final AtomicLong callBytes = new AtomicLong();
  private final Promise<RaftNode> voterStarted = Promise.promise();
  private final Promise<Void> closed = Promise.promise();

  // Confined to the context.
  private SharedVoter voter;
  private boolean started;
  private boolean closing;

  private CoordinationHost(
      CoordinationOptions options, boolean clustered, Function<Vertx, ClientChannel> channels) {
    this.options = options;
    if (options.getNodeName() == null) {
      options.setNodeName(hostName());
    }
    this.vertx = PrivateVertx.acquire();
    this.context = Contexts.newEventLoop(vertx);
    this.scheduler = new VertxScheduler(vertx, context);
    this.tasks = new TaskOrder(scheduler);
    this.client =
        new CoordinationClient(
            scheduler,
            System::currentTimeMillis,
            ClientSettings.of(options, UUID.randomUUID().toString(), clustered),
            () -> channels.apply(vertx));
    OPEN.add(this);
  }

  /**
   * Creates a host with a new node id, which must be {@linkplain #close() closed}.
   *
   * @param clustered whether the node is a member of a Vert.x cluster
   * @throws IllegalArgumentException if the options are invalid
   */
  public static CoordinationHost create(CoordinationOptions options, boolean clustered) {
    if (options.getMode() == CoordinationMode.DEVELOPMENT) {
      return development(options, clustered);
    }
    GrpcClientChannelOptions channel = Voter.channelOptions(options);
    return create(options, clustered, vertx -> GrpcClientChannel.create(vertx, channel));
  }

  /** Creates a host whose channels come from a function of the private Vert.x. */
  public static CoordinationHost create(
      CoordinationOptions options, boolean clustered, Function<Vertx, ClientChannel> channels) {
    return new CoordinationHost(new CoordinationOptions(options).validate(), clustered, channels);
  }

  /** Creates a host in development mode, with the names and timeouts of the options. */
  public static CoordinationHost development(CoordinationOptions options, boolean clustered) {
    CoordinationOptions copy =
        new CoordinationOptions(options)
            .setMode(CoordinationMode.DEVELOPMENT)
            .validate()
            .setMembers(List.of(DevelopmentGroup.MEMBER))
            .setRaft(new RaftOptions());
    return new CoordinationHost(copy, clustered, vertx -> DevelopmentGroup.channel());
  }

  private static String hostName() {
    // A host whose name does not resolve can take seconds to fail.
    return CompletableFuture.supplyAsync(CoordinationHost::lookUpHostName)
        .completeOnTimeout(unresolvedHostName(), HOST_NAME_WAIT_MS, MILLISECONDS)
        .join();
  }

  private static String lookUpHostName() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException e) {
      return unresolvedHostName();
    }
  }

  private static String unresolvedHostName() {
    return System.getenv().getOrDefault("HOSTNAME", "localhost");
  }

  /** Returns the validated options, with the node's name. Do not modify them. */
  public CoordinationOptions options() {
    return options;
  }

  public boolean isDevelopment() {
    return options.getMode() == CoordinationMode.DEVELOPMENT;
  }

  public String nodeId() {
    return client.settings().nodeId();
  }

  /** Returns the private Vert.x. Its one event loop must not be blocked. */
  public Vertx vertx() {
    return vertx;
  }

  /** Returns the scheduler of the client's context. */
  public RaftScheduler scheduler() {
    return scheduler;
  }

  /** Returns the client, which may be used only on the {@link #scheduler()}. */
  public CoordinationClient client() {
    return client;
  }

  /** Starts the voter and the client, once; completes like {@link CoordinationClient#whenReady}. */
  public Future<Void> start() {
    return run(
        same -> {
          if (!started && !closing) {
            started = true;
            VoterAdmission admission = new VoterAdmission(vertx, options);
            adopt(startVoter())
                .onSuccess(voterStarted::tryComplete)
                .compose(node -> voter == null ? Future.succeededFuture() : admit(node, admission))
                .onComplete(this::connect);
          }
          return client.whenReady();
        });
  }

  private Future<RaftNode> startVoter() {
    if (isDevelopment()) {
      return DevelopmentGroup.node();
    } else if (options.getVoterId() == null) {
      return Future.succeededFuture();
    }
    voter = SharedVoter.acquire(this, options);
    return voter.started();
  }

  private Future<Void> admit(RaftNode node, VoterAdmission admission) {
    client.startTimeouts();
    return adopt(admission.await(node));
  }

  private void connect(AsyncResult<Void> admitted) {
    try {
      if (admitted.succeeded()) {
        client.start();
      } else {
        failStart(format("voter '%s' cannot start", options.getVoterId()), admitted.cause());
      }
    } catch (RuntimeException e) {
      failStart("the client cannot start", e);
    }
  }

  private void failStart(String what, Throwable cause) {
    CoordinationException why =
        new CoordinationException(Reason.CLOSED, what + ": " + cause.getMessage(), cause);
    voterStarted.tryFail(why);
    client.fail(why);
    close();
  }

  /** Returns the voter in this process once it has started, or null if there is none. */
  public Future<RaftNode> voter() {
    return voterStarted.future();
  }

  /** Returns the outcome of any future on the client's context. */
  public <T> Future<T> adopt(Future<T> future) {
    Promise<T> adopted = Promise.promise();
    future.onComplete(done -> scheduler.execute(() -> adopted.handle(done)));
    return adopted.future();
  }

  /** Runs an action on the client's context, whatever the load: for releases and closing. */
  public <T> Future<T> run(Function<CoordinationClient, Future<T>> action) {
    Promise<T> done = Promise.promise();
    tasks.execute(() -> guarded(action).onComplete(done));
    return done.future();
  }

  /**
   * Runs an action whose result nobody waits for. On an event loop, it shares a log entry with a
   * call that follows in the same task, such as the next acquisition after a release.
   */
  public <T> void runWithNextCall(Function<CoordinationClient, Future<T>> action) {
    tasks.executeWithNext(() -> guarded(action));
  }

  /**
   * Runs an application's call on the client's context, unless too many are pending.
   *
   * @param bytes the size of the call's keys and values
   * @param caller the context on which the result completes; null for the client's
   */
  public <T> Future<T> call(
      Context caller, long bytes, Function<CoordinationClient, Future<T>> action) {
    Promise<T> promise = Callers.promise(caller);
    int others = calls.getAndIncrement();
    long otherBytes = callBytes.getAndAdd(bytes);
    if (others >= CALLS_MAX || otherBytes >= CALL_BYTES_MAX) {
      ended(bytes);
      String pending =
          others >= CALLS_MAX ? CALLS_MAX + " calls" : "calls of " + CALL_BYTES_MAX + " bytes";
      promise.fail(
          new CoordinationException(
              Reason.OVERLOADED, pending + " wait for the group; try again later"));
    } else {
      tasks.execute(
          () ->
              guarded(action)
                  .onComplete(
                      (result, cause) -> {
                        ended(bytes);
                        CallerFutures.complete(promise, result, cause);
                      }));
    }
    return promise.future();
  }

  private void ended(long bytes) {
    calls.decrementAndGet();
    callBytes.addAndGet(-bytes);
  }

  private <T> Future<T> guarded(Function<CoordinationClient, Future<T>> action) {
    try {
      return action.apply(client);
    } catch (RuntimeException e) {
      return Future.failedFuture(e);
    }
  }

  /** Makes the voter, if there is one, report the stop and transfer its leadership. */
  public Future<Void> withdrawVoter() {
    return run(same -> voter == null ? Future.succeededFuture() : voter.withdraw(this));
  }

  /** Like {@link #close()}, but first gives jobs, terms and lock actions a time to finish. */
  public Future<Void> closeAfterWork(long limitMs) {
    return close(
        () ->
            client
                .withdraw()
                .compose(withdrawn -> client.finishWork(limitMs))
                .transform(done -> client.finishTerms(limitMs))
                .transform(done -> client.close()));
  }

  /** Closes the client, then the voter, then the threads. Never fails. Idempotent. */
  public Future<Void> close() {
    return close(client::close);
  }

  private Future<Void> close(Supplier<Future<Void>> closeClient) {
    tasks.execute(
        () -> {
          if (!closing) {
            closing = true;
            voterStarted.tryFail(new CoordinationException(Reason.CLOSED, "the node is closed"));
            adopt(closeClient.get())
                .transform(
                    done -> voter == null ? Future.succeededFuture() : adopt(voter.release(this)))
                .onComplete(
                    done -> {
                      OPEN.remove(this);
                      closed.complete();
                      PrivateVertx.release();
                    });
          }
        });
    return closed();
  }

  /** Completes when the host is closed. */
  public Future<Void> closed() {
    return closed.future();
  }
}
