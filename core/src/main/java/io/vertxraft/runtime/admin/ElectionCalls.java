package io.vertxraft.runtime.admin;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.runtime.context.MemberContext;
import java.util.concurrent.TimeUnit;

/** Starts an election on request, and reports its outcome. Confined to the node's context. */
final class ElectionCalls {
  private static final int PATIENCE_TIMEOUTS = 3;

  private final MemberContext parts;
  private final RaftCore core;
  private final TransferCalls transfers;

  ElectionCalls(MemberContext parts, TransferCalls transfers) {
    this.parts = parts;
    this.core = parts.core();
    this.transfers = transfers;
  }

  /** See {@link io.vertxraft.RaftNode#triggerElection}. */
  Future<Void> trigger() {
    if (core.isLeader()) {
      return transfers.request(null);
    }
    if (core.leaderId() != null) {
      // Voters ignore a candidate while they hear a leader, so that leader has to yield.
      return AdminRequests.send(parts, core.leaderId(), AdminRequests.transfer(core.nodeId()))
          .mapEmpty();
    }
    long now = parts.scheduler().nanoTime();
    parts.host().step(raft -> raft.leadership().campaign(now));
    Promise<Void> elected = Promise.promise();
    long patienceMs = PATIENCE_TIMEOUTS * parts.options().getElectionTimeoutMs();
    awaitLeader(elected, now + TimeUnit.MILLISECONDS.toNanos(patienceMs), patienceMs);
    return elected.future();
  }

  private void awaitLeader(Promise<Void> elected, long deadline, long patienceMs) {
    if (core.leaderId() != null) {
      elected.complete();
    } else if (parts.scheduler().nanoTime() - deadline >= 0) {
      elected.fail(
          new Rejected(
              Rejected.Reason.TIMEOUT,
              format(
                  "no leader was elected within %d ms: check that a quorum of voters is running and"
                      + " reachable from %s",
                  patienceMs, core.nodeId()),
              null));
    } else {
      long pauseNanos = TimeUnit.MILLISECONDS.toNanos(parts.options().getHeartbeatIntervalMs());
      parts.scheduler().schedule(pauseNanos, () -> awaitLeader(elected, deadline, patienceMs));
    }
  }
}
