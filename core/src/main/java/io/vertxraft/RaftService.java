package io.vertxraft;

import io.vertx.codegen.annotations.VertxGen;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertxraft.runtime.node.RaftNodes;

/**
 * Exposes a member on the local or clustered event bus, for verticles that are not members. See
 * {@link RaftClient#overEventBus}.
 *
 * <p>The member listens on {@code vertx-raft/CLUSTER/GROUP}, which all members share, on {@code
 * vertx-raft/CLUSTER/GROUP/NODE}, and on {@code vertx-raft.CLUSTER.GROUP} for clients of earlier
 * releases. Any sender with access to these addresses has the full access of {@link RaftNode#apply}
 * and {@link RaftNode#read}.
 */
@VertxGen
public interface RaftService {
  /**
   * Registers a member.
   *
   * @param vertx the Vert.x instance whose event bus is used
   * @param node the member
   * @param clusterId the cluster, as in {@link RaftOptions#getClusterId()}
   * @param groupId the group, as in {@link RaftOptions#getGroupId()}
   * @return completes when the member is reachable
   */
  static Future<RaftService> register(
      Vertx vertx, RaftNode node, String clusterId, String groupId) {
    return RaftNodes.register(vertx, node, clusterId, groupId);
  }

  /**
   * Registers a member under its own cluster and group ids.
   *
   * @param vertx the Vert.x instance whose event bus is used
   * @param node the member
   * @return completes when the member is reachable
   */
  static Future<RaftService> register(Vertx vertx, RaftNode node) {
    return node.status()
        .compose(own -> register(vertx, node, own.getClusterId(), own.getGroupId()));
  }

  /** Unregisters the member. Idempotent. */
  Future<Void> unregister();
}
