package io.vertxraft.runtime.node;

import io.vertx.core.Future;
import io.vertxraft.FollowerStatus;
import io.vertxraft.RaftStatus;
import java.util.List;

/**
 * Transfers the leadership when a stop is announced. While all other voters replay their logs, the
 * leader keeps it until it closes, because it still serves and they cannot.
 */
final class EarlyTransfer {
  private EarlyTransfer() {}

  /** Never fails: a member that still leads tries again when it closes. */
  static Future<Void> attempt(NodeRuntime node) {
    return node.mayTransferEarly()
        ? node.status().compose(status -> transfer(node, status)).otherwiseEmpty()
        : Future.succeededFuture();
  }

  private static Future<Void> transfer(NodeRuntime node, RaftStatus status) {
    List<FollowerStatus> voters =
        status.getFollowers().stream().filter(FollowerStatus::isCounted).toList();
    if (!voters.stream().allMatch(FollowerStatus::isRecovering)) {
      return node.transferLeadership();
    }
    // The leader learns of the end of a replay only from the next heartbeat, so ask each voter.
    Future<Void> transferred = Future.failedFuture("no successor");
    for (FollowerStatus voter : voters) {
      transferred = transferred.recover(failure -> transferIfRecovered(node, voter.getNodeId()));
    }
    return transferred;
  }

  private static Future<Void> transferIfRecovered(NodeRuntime node, String voter) {
    return node.memberStatus(voter)
        .expecting(status -> !status.isRecovering())
        .compose(status -> node.transferLeadership(voter));
  }
}
