package io.vertxraft.runtime.host.liveness;

import io.vertx.core.Future;
import io.vertxraft.Member;
import io.vertxraft.runtime.host.link.HostCalls;
import io.vertxraft.runtime.host.link.NodeDirectory;
import io.vertxraft.runtime.host.model.NodeMove;
import io.vertxraft.runtime.host.wire.HostProtocol;
import io.vertxraft.runtime.host.wire.ListingMessages.LiveNodes;
import java.util.ArrayList;
import java.util.List;

/**
 * States the new address of a node, without a quorum. The hosts that are up first report their
 * addresses and moves for it, because their options may differ and this host may have missed a
 * move. They then store the move that replaces all of these. Other hosts get it with a later node
 * list. Confined to the host's context.
 */
public final class NodeMoves {
  private final HostCalls calls;
  private final NodeDirectory nodes;
  private final HostLiveness liveness;

  public NodeMoves(HostCalls calls, NodeDirectory nodes, HostLiveness liveness) {
    this.calls = calls;
    this.nodes = nodes;
    this.liveness = liveness;
  }

  /** Completes when this host and all that are up have stored the move. */
  public Future<Void> move(Member target) {
    String id = target.getNodeId();
    List<Future<List<NodeMove>>> reports = new ArrayList<>();
    for (String peer : peersThatAreUp()) {
      reports.add(calls.call(peer, HostProtocol.ADDRESSES, id));
    }
    return Future.all(reports)
        .compose(
            all -> {
              List<NodeMove> earlier = new ArrayList<>();
              reports.forEach(report -> earlier.addAll(report.result()));
              earlier.addAll(nodes.history(id));
              return spread(List.of(NodeMove.after(earlier, target)));
            });
  }

  private Future<Void> spread(List<NodeMove> moves) {
    List<Future<Void>> stored = new ArrayList<>();
    stored.add(nodes.adopt(moves));
    for (String peer : peersThatAreUp()) {
      stored.add(calls.call(peer, HostProtocol.NODES, new LiveNodes(List.of(), moves)));
    }
    return Future.join(stored).mapEmpty();
  }

  private List<String> peersThatAreUp() {
    return liveness.peers().stream().filter(PeerHost::isUp).map(PeerHost::nodeId).toList();
  }
}
