package io.vertxraft;

import io.vertx.codegen.annotations.GenIgnore;
import io.vertx.codegen.annotations.VertxGen;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;
import io.vertxraft.runtime.node.RaftNodes;
import io.vertxraft.spi.ClientChannel;

/**
 * A non-blocking client of a Raft group: remote, or {@linkplain RaftNode#client on a member}.
 *
 * <p>The client discovers the leader through any member, follows leader and membership changes, and
 * retries unanswered requests. Commands are applied exactly once: the client opens a session
 * automatically, and opens a new one when it expires.
 *
 * <p>All methods are thread-safe. Futures complete on the caller's Vert.x context if there is one,
 * otherwise on the client's context.
 */
@VertxGen
public interface RaftClient extends RaftCommands {
  /**
   * Creates a client.
   *
   * @param vertx the Vert.x instance that runs the client
   * @param options the timeouts and limits of its sessions
   * @param channel the channel to the members; closed with the client
   * @throws IllegalArgumentException if an option is invalid
   */
  @GenIgnore(GenIgnore.PERMITTED_TYPE)
  static RaftClient create(Vertx vertx, SessionOptions options, ClientChannel channel) {
    return RaftNodes.client(vertx, options, channel);
  }

  /**
   * Creates a client that reaches the members over the local or clustered event bus. Members must
   * be registered with {@link RaftService#register}.
   *
   * @param vertx the Vert.x instance that runs the client
   * @param options the timeouts and limits of its sessions
   * @param clusterId the cluster, as in {@link RaftOptions#getClusterId()}
   * @param groupId the group, as in {@link RaftOptions#getGroupId()}
   * @throws IllegalArgumentException if an option is invalid
   */
  static RaftClient overEventBus(
      Vertx vertx, SessionOptions options, String clusterId, String groupId) {
    return create(vertx, options, RaftNodes.eventBus(vertx, clusterId, groupId));
  }

  /** Calls {@link #overEventBus(Vertx, SessionOptions, String, String)} with all defaults. */
  static RaftClient overEventBus(Vertx vertx) {
    return overEventBus(
        vertx, new SessionOptions(), RaftOptions.DEFAULT_CLUSTER_ID, RaftOptions.DEFAULT_GROUP_ID);
  }

  /**
   * Opens a session separate from the one that {@link #apply} uses.
   *
   * @param options the session's timeouts and limits
   * @throws IllegalArgumentException if an option is invalid
   */
  Future<RaftSession> session(SessionOptions options);

  /**
   * Determines the outcome of a command that was submitted to a member without a session. See
   * {@link RaftNode#resolve}.
   */
  Future<CommandFate> resolve(long term, long index);

  /**
   * Returns a change feed of applied commands in log order, like {@link RaftNode#committed}.
   *
   * <p>Any member can serve the feed. If it fails, another one takes over, and each command is
   * still emitted exactly once. The client requests pages on demand and buffers at most one, so a
   * paused reader puts no load on the members. If no member responds for {@link
   * SessionOptions#getApplyTimeoutMs()}, the stream fails with a {@link RaftException}; open a new
   * one after the last index received. The stream ends when the client is closed.
   *
   * <p>Members of releases without client feeds reject the request with an explanation.
   *
   * @param fromIndex the first index to emit, at least 1
   */
  @GenIgnore(GenIgnore.PERMITTED_TYPE)
  default ReadStream<Command> committed(long fromIndex) {
    return RaftNodes.committed(this, fromIndex);
  }

  /**
   * Returns the current state followed by every later command, like {@link RaftNode#follow}. The
   * stream fails and ends like {@link #committed}. The state is transferred in chunks and is
   * limited only by the maximum size of a {@code Buffer}, just under 2 GiB.
   *
   * @param query passed to {@link StateMachine#query} each time the state is needed; must not be
   *     modified
   */
  @GenIgnore(GenIgnore.PERMITTED_TYPE)
  default ReadStream<StateUpdate> follow(Buffer query) {
    return RaftNodes.follow(this, query);
  }

  /**
   * Returns the current state followed by the events that match a query, like {@link
   * RaftNode#watch(Buffer)}. After a failover it continues on another member, without going back in
   * time. The stream fails and ends like {@link #committed}, and fails if the state machine throws.
   *
   * @param query passed to {@link StateMachine#query} and {@link StateMachine#changes}; must not be
   *     modified
   */
  @GenIgnore(GenIgnore.PERMITTED_TYPE)
  default ReadStream<WatchUpdate> watch(Buffer query) {
    return RaftNodes.watch(this, query);
  }

  /**
   * Resumes a {@linkplain #watch(Buffer) watch}, like {@link RaftNode#watch(Buffer, long)}.
   *
   * @param query as for {@link #watch(Buffer)}
   * @param fromIndex the first log index of interest: {@link WatchUpdate#currentIndex()} + 1
   * @throws IllegalArgumentException if {@code fromIndex} is less than 1
   */
  @GenIgnore(GenIgnore.PERMITTED_TYPE)
  default ReadStream<WatchUpdate> watch(Buffer query, long fromIndex) {
    return RaftNodes.watch(this, query, fromIndex);
  }

  /**
   * Waits for the commands in flight, then closes the sessions and connections. Reads that are
   * still pending then are rejected. Idempotent.
   */
  Future<Void> close();
}
