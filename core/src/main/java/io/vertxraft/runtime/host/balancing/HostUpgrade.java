package io.vertxraft.runtime.host.balancing;

import io.vertx.core.Future;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftNode;
import io.vertxraft.runtime.host.lifecycle.GroupLifecycle;
import io.vertxraft.runtime.host.listing.ReplicaFeed;
import io.vertxraft.runtime.host.model.Intent;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.wire.HostProtocol;
import io.vertxraft.runtime.host.wire.OperationMessages.Finalize;
import io.vertxraft.runtime.host.wire.OperationMessages.Swept;
import io.vertxraft.runtime.hosting.ReplicaView;
import java.util.List;

/** Executes {@link RaftHost#finalizeUpgrade}. Confined to the host's context. */
public final class HostUpgrade {
  private final HostParts parts;
  private final GroupLifecycle lifecycle;
  private final ReplicaSweep sweep;

  HostUpgrade(HostParts parts, GroupLifecycle lifecycle) {
    this.lifecycle = lifecycle;
    this.parts = parts;
    this.sweep = new ReplicaSweep(parts);
  }

  public Future<Swept> batch(Finalize request) {
    return lifecycle
        .registry()
        .finalizeUpgrade()
        .compose(
            done ->
                sweep.batch(
                    request.after(), ReplicaView::hasOlderFormat, RaftNode::finalizeUpgrade),
            cause ->
                Future.succeededFuture(new Swept("the registry: " + cause.getMessage(), null)));
  }

  /**
   * Returns the number of groups that this node leads and whose upgrade awaits finalization, with
   * the registry.
   */
  int pending(ReplicaFeed feed) {
    return lifecycle.awaitsFinalization()
        ? feed.readyLeaders()
        : feed.readyLeadersOfOlderFormat() + (lifecycle.registry().awaitsFinalization() ? 1 : 0);
  }

  Future<Void> run() {
    return sweep
        .run(HostProtocol.FINALIZE, Finalize::new)
        .compose(
            failures ->
                failures.isEmpty()
                    ? buildRegistry()
                    : Future.failedFuture(
                        new Rejected(
                            Rejected.Reason.VERSION_UNSUPPORTED,
                            "not every group is finalized: " + failures.get(0),
                            null)));
  }

  private Future<Void> buildRegistry() {
    if (!parts.roster().isComplete()) {
      return lifecycle.rebuildRegistry(List.of());
    }
    // The sweep finds nothing to do while the registry has no leader.
    return lifecycle.registry().client().require(Intent::isReconciled);
  }
}
