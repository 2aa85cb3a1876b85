package io.vertxraft;

import io.vertx.codegen.annotations.GenIgnore;
import io.vertx.codegen.annotations.VertxGen;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertxraft.runtime.node.HostClients;
import io.vertxraft.spi.HostChannel;

/**
 * A client of all groups of a cluster of hosts. The groups share one connection per node.
 *
 * <pre>{@code
 * RaftHostClient cluster = RaftHostClient.create(vertx, new SessionOptions(), channel);
 * cluster.group("t42").apply(command);
 * }</pre>
 *
 * <p>The client follows leader changes, moved replicas and new nodes. It keeps state only for the
 * groups that it has used recently, and sends nothing to the others, so they can quiesce.
 *
 * <p>All methods are thread-safe. Futures complete on the caller's Vert.x context if there is one,
 * otherwise on the client's context.
 *
 * <p>The client remembers at most the 16,384 most recently used groups.
 */
@VertxGen
public interface RaftHostClient {
  /**
   * Creates a client. It is closed with the calling verticle or with Vert.x.
   *
   * @param vertx the Vert.x instance that runs the client
   * @param options the timeouts and limits, which apply to each group separately
   * @param channel the channel to the hosts; closed with the client
   * @throws IllegalArgumentException if an option is invalid
   */
  @GenIgnore(GenIgnore.PERMITTED_TYPE)
  static RaftHostClient create(Vertx vertx, SessionOptions options, HostChannel channel) {
    return HostClients.create(vertx, options, channel);
  }

  /**
   * Returns the client of a group. The call is cheap, sends nothing, and its result needs no
   * closing.
   *
   * <p>Commands are applied exactly once, in a session that opens on demand and closes when it has
   * been idle for between one and two thirds of the {@linkplain
   * SessionOptions#getKeepAliveIntervalMs() keep-alive interval}. A session from {@link
   * RaftClient#session} stays open, and its keep-alives wake the group.
   *
   * <p>Calls fail with {@code GROUP_NOT_FOUND} or {@code GROUP_DESTROYED} if the group does not
   * exist. If the id is used again, later calls go to the new group, but sessions and streams of
   * the destroyed one fail.
   *
   * <p>{@link RaftClient#close()} waits for the group's commands in flight, closes its sessions and
   * ends its feeds. It leaves the connections open, and the group can be used again.
   *
   * @throws IllegalArgumentException if the id is not a valid group id
   */
  RaftClient group(String groupId);

  /** Waits for the commands in flight, then closes the sessions and connections. Idempotent. */
  Future<Void> close();
}
