package io.vertxraft.cluster.impl.node;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.RaftNode;
import io.vertxraft.coordination.impl.codec.Views;
import io.vertxraft.coordination.impl.host.CoordinationHost;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.quorum.Observation;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps a node of a copied or restored group away from the nodes of the original cluster. The
 * copied state lists them, with their consumers and event bus addresses, until their sessions
 * expire. A node that stays listed for longer renews its session in this group, and so belongs to
 * this cluster, unless it has registered with another cluster id. Confined to the client's context.
 */
final class InheritedNodes {
  private static final System.Logger LOG = Logs.of(InheritedNodes.class);
  private static final long PAUSE_MS = 100;

  private final CoordinationHost host;
  private final Membership membership;
  private final Set<String> inherited;
  private final Promise<Void> gone = Promise.promise();

  private InheritedNodes(CoordinationHost host, Membership membership) {
    this.host = host;
    this.membership = membership;
    // A node without an event bus is still joining, like this one.
    this.inherited =
        membership.all().stream()
            .filter(node -> node.info() != null)
            .map(Views.Node::nodeId)
            .collect(Collectors.toSet());
  }

  /**
   * Completes when the node may contact the listed ones; at once unless they seem to belong to
   * another deployment.
   */
  static Future<Void> awaitExpiry(CoordinationHost host, Membership membership) {
    List<VoterAddresses> listed =
        membership.all().stream()
            .filter(node -> node.info() != null)
            .map(node -> VoterAddresses.in(node.info()))
            .toList();
    boolean isApart =
        VoterAddresses.of(host.options()).isApartFrom(listed)
            || listsOtherClusterId(host, membership);
    // The nodes of an earlier release have not recorded their voters' addresses.
    return host.adopt(host.voter().compose(InheritedNodes::isRelocated))
        .compose(
            isRelocated ->
                isApart || isRelocated
                    ? new InheritedNodes(host, membership).await()
                    : Future.succeededFuture());
  }

  private static boolean listsOtherClusterId(CoordinationHost host, Membership membership) {
    ClusterTag own = ClusterTag.of(host.options());
    return membership.all().stream()
        .anyMatch(node -> node.info() != null && own.differsFrom(node.info()));
  }

  private static Future<Boolean> isRelocated(RaftNode voter) {
    return voter == null
        ? Future.succeededFuture(false)
        : voter.status().map(status -> status.getAttributes().containsKey(Observation.RELOCATED));
  }

  private Future<Void> await() {
    long limitMs =
        Math.min(2 * host.options().getSessionTimeoutMs(), host.options().getJoinTimeoutMs() / 2);
    if (!inherited.isEmpty()) {
      LOG.log(
          System.Logger.Level.INFO,
          "the group may run on a copy of another cluster''s data, so this node waits up to {0} ms"
              + " for the sessions of the {1} listed nodes to expire",
          Long.toString(limitMs),
          inherited.size());
    }
    check(limitMs);
    return gone.future();
  }

  private void check(long remainingMs) {
    if (membership.all().stream().noneMatch(node -> inherited.contains(node.nodeId()))) {
      gone.complete();
    } else if (remainingMs <= 0 && listsOtherClusterId(host, membership)) {
      gone.fail(
          new IllegalStateException(
              "the restored group still lists nodes of another clusterId: start this node again"
                  + " when their sessions have expired, or give it another clusterName"));
    } else if (remainingMs <= 0) {
      LOG.log(
          System.Logger.Level.WARNING,
          "the listed nodes have not all expired, so this node joins them; if it is a copy of"
              + " a node of another cluster, stop it and give it another clusterName");
      gone.complete();
    } else {
      host.client().after(PAUSE_MS, () -> check(remainingMs - PAUSE_MS));
    }
  }
}
