package io.vertxraft.impl.quorum;

import io.vertx.core.Future;
import io.vertxraft.Member;
import io.vertxraft.NodeState;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Collects one round of status reports, for callers that do not sample continuously. */
public final class StatusPoll {
  private StatusPoll() {}

  /**
   * Polls the peers, and then the local member again, so that its contacts are the newest evidence.
   * Never fails.
   *
   * @param own the local member's status, which names the peers
   * @param timeoutMs how long to wait for each response
   */
  public static Future<List<Observation>> of(RaftNode node, RaftStatus own, long timeoutMs) {
    return peers(node, own, timeoutMs)
        .compose(
            peers ->
                node.status()
                    .timeout(timeoutMs, TimeUnit.MILLISECONDS)
                    .otherwise(own)
                    .map(
                        newest ->
                            Stream.concat(Stream.of(Observation.of(newest)), peers.stream())
                                .toList()));
  }

  /** Polls the peers only. Never fails. */
  public static Future<List<Observation>> peers(RaftNode node, RaftStatus own, long timeoutMs) {
    List<Future<Observation>> peers = new ArrayList<>();
    for (Member member : own.getMembers()) {
      String id = member.getNodeId();
      if (!id.equals(own.getNodeId())) {
        peers.add(
            own.getState() == NodeState.RUNNING
                ? ask(node, id, timeoutMs)
                : Future.succeededFuture(Observation.none(id)));
      }
    }
    Future<?> all = peers.isEmpty() ? Future.succeededFuture() : Future.join(peers);
    return all.map(done -> peers.stream().map(Future::result).toList());
  }

  private static Future<Observation> ask(RaftNode node, String id, long timeoutMs) {
    return Future.succeededFuture()
        .compose(v -> node.memberStatus(id).timeout(timeoutMs, TimeUnit.MILLISECONDS))
        .map(status -> new Observation(id, status, 0, true, -1))
        .otherwise(failure -> new Observation(id, null, timeoutMs, false, timeoutMs));
  }
}
