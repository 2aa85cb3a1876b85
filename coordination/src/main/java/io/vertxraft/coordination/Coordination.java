package io.vertxraft.coordination;

import static java.util.Objects.requireNonNull;

import io.vertx.codegen.annotations.Fluent;
import io.vertx.codegen.annotations.GenIgnore;
import io.vertx.codegen.annotations.Nullable;
import io.vertx.codegen.annotations.VertxGen;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertxraft.Codec;
import io.vertxraft.RaftNode;
import io.vertxraft.coordination.impl.api.CoordinationImpl;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A node's access to locks, elections, singletons, counters, maps and jobs, whose state a Raft
 * group keeps.
 *
 * <p>The node has one session with the group. Everything it holds is freed when that session ends:
 * at {@link #close()}, or after {@linkplain CoordinationOptions#getSessionTimeoutMs() the session
 * timeout} without contact. A lost session is replaced automatically.
 *
 * <p>All methods are thread-safe. Futures complete on the caller's context; for a caller without
 * one, its callbacks and watches run on threads of the library, and may block. Each of its jobs and
 * elections gets a context on those threads, whose handlers run one at a time and may call {@code
 * await}. Futures fail with a {@link CoordinationException}. Calls may be made at once; they wait
 * for the connection. An instance, election, singleton, job or watch that a verticle creates is
 * closed with that verticle.
 */
@VertxGen
public interface Coordination {
  /**
   * Creates an instance with the {@linkplain CoordinationOptions#load() options from outside the
   * code}. They must name the members, or select {@link CoordinationMode#DEVELOPMENT}.
   *
   * @throws IllegalArgumentException if the options are missing, invalid or incomplete
   */
  static Coordination create(Vertx vertx) {
    return CoordinationImpl.create(
        vertx, CoordinationOptions.load().orElseGet(CoordinationOptions::new));
  }

  /**
   * Creates an instance with exactly these options, and starts its voter if it has one.
   *
   * @throws IllegalArgumentException if the options are invalid or incomplete
   */
  static Coordination create(Vertx vertx, CoordinationOptions options) {
    return CoordinationImpl.create(vertx, requireNonNull(options, "options"));
  }

  /**
   * Returns the instance that shares the session of the Raft cluster manager.
   *
   * @throws IllegalStateException if {@code vertx} is not clustered with that manager
   */
  static Coordination of(Vertx vertx) {
    return CoordinationImpl.of(vertx);
  }

  /** Returns this node's id, which is random and stays the same across sessions. */
  String nodeId();

  /**
   * Completes when the node is connected. Fails after {@link
   * CoordinationOptions#getJoinTimeoutMs()}, although the node keeps trying to connect.
   */
  Future<Void> whenReady();

  /**
   * Returns whether this instance runs in development mode, whose locks exclude no other process.
   */
  default boolean isDevelopment() {
    return false;
  }

  /** Returns the state of the session. To protect a resource, check its lock instead. */
  default ConnectionState state() {
    throw new UnsupportedOperationException("this implementation has no state");
  }

  /**
   * Adds a listener, which gets the current state and then each change on the caller's context,
   * until the calling verticle is undeployed.
   */
  @Fluent
  default Coordination addStateListener(Handler<ConnectionState> listener) {
    throw new UnsupportedOperationException("this implementation has no state");
  }

  /** Returns the voter in this process once it has started, or null if there is none. */
  Future<@Nullable RaftNode> voter();

  /**
   * Acquires a lock. Requests are granted in order of arrival. The lock is not reentrant: a second
   * request waits, even if it comes from the holder.
   *
   * @param timeoutMs the longest wait; 0 to get the lock only if it is free, which waits for the
   *     connection like any call
   * @return the lock, which the caller must {@linkplain CoordinationLock#release() release}. Fails
   *     with {@code LOCK_TIMEOUT}, or {@code UNAVAILABLE} if the group has not answered, at most
   *     one second after the timeout. The request is withdrawn if the calling verticle is
   *     undeployed before it gets the lock
   */
  Future<CoordinationLock> lock(String name, long timeoutMs);

  /** Acquires a lock like {@link #lock(String, long)}, with options. */
  Future<CoordinationLock> lock(String name, LockOptions options);

  /**
   * Acquires a lock, runs an action, and releases the lock when the action's future completes or
   * the action throws. The action is not interrupted if the lock is lost. If the calling verticle
   * is undeployed, the action has {@link CoordinationOptions#getStopTimeoutMs()} to complete before
   * the lock is released.
   *
   * @return the outcome of the action
   */
  <T> Future<@Nullable T> withLock(
      String name, long timeoutMs, Function<CoordinationLock, Future<@Nullable T>> action);

  /** Runs an action like {@link #withLock(String, long, Function)}, with options. */
  <T> Future<@Nullable T> withLock(
      String name, LockOptions options, Function<CoordinationLock, Future<@Nullable T>> action);

  /** Creates a candidate in an election; it takes part after {@link Election#campaign()}. */
  Election election(String name);

  /**
   * Runs a verticle on one of the nodes that call this method with the same name. It is deployed
   * when this node is elected, and undeployed before another node's instance starts. If its start
   * fails, another node gets a turn. The verticle finds its fencing token with {@link
   * LeaderTerm#of}.
   *
   * @param verticle creates a new instance for each deployment
   * @return completes when this node is a candidate, whether or not it runs the verticle
   */
  @GenIgnore(GenIgnore.PERMITTED_TYPE)
  Future<Singleton> singleton(
      String name, Supplier<? extends Deployable> verticle, DeploymentOptions options);

  /** Calls {@link #singleton(String, Supplier, DeploymentOptions)} with default options. */
  @GenIgnore(GenIgnore.PERMITTED_TYPE)
  Future<Singleton> singleton(String name, Supplier<? extends Deployable> verticle);

  /** Returns a counter, which starts at 0. */
  CoordinationCounter counter(String name);

  /** Returns a map. Equal keys must have equal encodings, because voters compare bytes. */
  @GenIgnore(GenIgnore.PERMITTED_TYPE)
  <K, V> CoordinationMap<K, V> map(String name, Codec<K> keyCodec, Codec<V> valueCodec);

  /** Creates a job; this node takes part after {@link ScheduledJob#run}. */
  ScheduledJob job(String name);

  /**
   * Stops this node's singletons, leaders, jobs and watches, frees its locks, and stops its voter.
   * Runs, terms and lock actions first finish as in a {@link io.vertxraft.GracefulStop}, and any
   * other lock that is held gets the stop timeout. Succeeds even without a quorum, after {@link
   * CoordinationOptions#getLeaveTimeoutMs()}. Idempotent. Does nothing on the instance of a cluster
   * manager, which closes with its Vert.x.
   */
  Future<Void> close();
}
