package io.vertxraft.runtime.host.compat;

import io.vertx.core.Future;
import io.vertxraft.GroupOptions;
import io.vertxraft.Member;
import io.vertxraft.impl.release.Since;
import io.vertxraft.runtime.host.model.GroupCharter;
import io.vertxraft.runtime.host.replica.Holdings;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.Inventory;
import io.vertxraft.runtime.host.replica.LifecycleCalls;
import io.vertxraft.runtime.host.wire.CreationMessages.Coordinate;
import io.vertxraft.runtime.host.wire.HostProtocol;
import java.util.List;

/** The caller's side of a creation by a {@link CreationCoordinator}. */
@Since("0.0.5")
public record UnregisteredCreation(HostParts parts, LifecycleCalls calls, Inventory inventory) {
  /** A creation, over all its attempts. */
  public interface Call {
    /** Returns whether the caller can still wait for silent nodes. */
    boolean isEarly();

    /** Returns the founders, ordered by id; none before they are placed. */
    List<Member> founders();

    /** Makes these nodes the founders. */
    void place(List<String> nodeIds);

    /** Makes the emptiest nodes the founders, if enough of them have answered. */
    void placeOnEmptiest(Holdings found);
  }

  /** Makes one attempt; the coordinator confirms it with the token. */
  public Future<Void> attempt(String groupId, GroupOptions options, long token, Call call) {
    List<String> named = options.getReplicas();
    if (call.founders().isEmpty()
        && !named.isEmpty()
        && named.stream().allMatch(id -> parts.nodes().get(id) != null)) {
      call.place(named);
    }
    if (!call.founders().isEmpty() && parts.liveness().isUp(call.founders().get(0).getNodeId())) {
      return coordinate(groupId, options, token, call);
    }
    // The group may exist although its founders are down or have left the cluster.
    return inventory
        .take(groupId, 0, named::contains)
        .compose(
            found -> {
              if (found.hasGroup(groupId, options, call.isEarly())) {
                return Future.succeededFuture();
              } else if (call.founders().isEmpty() && named.isEmpty()) {
                call.placeOnEmptiest(found);
              } else if (call.founders().isEmpty()) {
                call.place(named);
              }
              String coordinator = call.founders().get(0).getNodeId();
              return found.byNode().containsKey(coordinator)
                  ? coordinate(groupId, options, token, call)
                  : Future.failedFuture(calls.missing(List.of(coordinator)));
            });
  }

  private Future<Void> coordinate(String groupId, GroupOptions options, long token, Call call) {
    GroupCharter charter = GroupCharter.of(0, call.founders(), options.getOverrides());
    Coordinate request = new Coordinate(groupId, token, call.isEarly(), options, charter);
    return calls.whileUp(charter.coordinator(), HostProtocol.COORDINATE, request);
  }
}
