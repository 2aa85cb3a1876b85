package io.vertxraft.runtime.host.routing;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.consensus.NodeLiveness;
import io.vertxraft.runtime.context.Rejections;
import io.vertxraft.runtime.host.liveness.PeerHost;
import io.vertxraft.runtime.host.model.LifecycleErrors;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.wire.GroupRef;
import io.vertxraft.runtime.host.wire.HostProtocol;
import io.vertxraft.runtime.host.wire.ReplicaMessages.Location;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * One round of asking all hosts for a group. It ends with the first replica that knows a leader, or
 * when every host has answered or timed out. Confined to the host's context.
 */
final class GroupLookup {
  private final HostParts parts;
  private final String groupId;
  private final GroupRef wanted;
  private final Promise<GroupRoute> result = Promise.promise();
  private final Set<String> serving = new LinkedHashSet<>();
  private final Set<String> others = new LinkedHashSet<>();
  private final Set<String> unreachable = new TreeSet<>();
  private long identity;
  private boolean isDestroyed;

  /** The answers that are outstanding, plus one until all requests are sent. */
  private int missing = 1;

  GroupLookup(HostParts parts, GroupRef wanted) {
    this.parts = parts;
    this.groupId = wanted.groupId();
    this.wanted = wanted;
  }

  /** Sends the query to the peers, unless this host's own answer is enough. */
  Future<GroupRoute> ask(Location own) {
    add(parts.nodeId(), own);
    long timeoutNanos = parts.electionTimeoutNanos();
    for (PeerHost peer : parts.liveness().peers()) {
      if (result.future().isComplete()) {
        break;
      }
      // A plain node may hold the group, but cannot say so.
      if (peer.state() == NodeLiveness.State.NO_HOST
          || (!peer.isUp() && parts.scheduler().nanoTime() - peer.since() > timeoutNanos)) {
        unreachable.add(peer.nodeId());
        continue;
      }
      missing++;
      parts
          .calls()
          .call(
              peer.nodeId(),
              HostProtocol.LOCATE,
              wanted,
              TimeUnit.NANOSECONDS.toMillis(timeoutNanos))
          .onSuccess(answer -> add(peer.nodeId(), answer))
          .onFailure(cause -> unreachable.add(peer.nodeId()))
          .onComplete(done -> countDown());
    }
    countDown();
    return result.future();
  }

  private void add(String nodeId, Location answer) {
    isDestroyed |= answer.isDestroyed();
    if (isDestroyed && wanted.identity() != 0) {
      result.tryFail(Rejections.destroyed(groupId));
    }
    List<String> members = answer.members();
    if (members == null || result.future().isComplete()) {
      return;
    }
    String leaderId = answer.leaderId();
    if (leaderId != null) {
      result.complete(new GroupRoute(answer.identity(), null, members).ledBy(leaderId));
      return;
    }
    identity = identity == 0 ? answer.identity() : identity;
    (answer.isServing() ? serving : others).add(nodeId);
    others.addAll(members);
  }

  private void countDown() {
    if (--missing > 0 || result.future().isComplete()) {
      return;
    }
    serving.addAll(others);
    if (!serving.isEmpty()) {
      result.complete(new GroupRoute(identity, null, List.copyOf(serving)));
    } else if (parts.unknown().obstacle() != null) {
      result.fail(new Rejected(Rejected.Reason.NOT_LEADER, parts.unknown().obstacle(), null));
    } else if (isDestroyed) {
      result.fail(Rejections.destroyed(groupId));
    } else if (unreachable.isEmpty()) {
      result.fail(LifecycleErrors.notFound(groupId));
    } else {
      result.fail(
          new Rejected(
              Rejected.Reason.NOT_LEADER,
              format(
                  "no node that %s can reach holds group '%s', and %s did not answer: check the id,"
                      + " or start or upgrade them",
                  parts.nodeId(), groupId, String.join(", ", unreachable)),
              null));
    }
  }
}
