package io.vertxraft.coordination.impl.host;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftStatus;
import io.vertxraft.coordination.CoordinationOptions;

/**
 * Holds back a node's session until the other voters have accepted its own. If they refuse it as a
 * second process with its id, the node is a copy whose options name the original group. That group
 * would serve it like any other client. Confined to the client's context.
 */
final class VoterAdmission {
  private static final long PAUSE_MS = 20;

  private final Vertx vertx;
  private final CoordinationOptions options;
  private final long createdAtNanos = System.nanoTime();
  private final Promise<Void> admitted = Promise.promise();
  private long startedAfterMs;

  /** Starts the join timeout. */
  VoterAdmission(Vertx vertx, CoordinationOptions options) {
    this.vertx = vertx;
    this.options = options;
  }

  /**
   * Completes when a started voter has heard a peer, or has been refused by none for the connect
   * timeout. Fails if it is still refused after three quarters of the join timeout, so that the
   * join reports the refusal instead of a timeout.
   */
  Future<Void> await(RaftNode voter) {
    startedAfterMs = ageMs();
    check(voter);
    return admitted.future();
  }

  private void check(RaftNode voter) {
    voter.status().onComplete(status -> decide(voter, status), admitted::fail);
  }

  private void decide(RaftNode voter, RaftStatus status) {
    boolean isAccepted =
        status.getContacts().isEmpty()
            || status.getContacts().stream().anyMatch(peer -> peer.getHeardAgeMs() >= 0);
    RaftAlarm refusal =
        status.getAlarms().stream()
            .filter(alarm -> RaftAlarm.DUPLICATE_NODE.equals(alarm.getCode()))
            .findFirst()
            .orElse(null);
    boolean isOverdue = ageMs() >= options.getJoinTimeoutMs() / 4 * 3;
    boolean isUnanswered = ageMs() - startedAfterMs >= options.getTransport().getConnectTimeoutMs();
    if (isAccepted || (refusal == null && (isUnanswered || isOverdue))) {
      admitted.complete();
    } else if (isOverdue) {
      admitted.fail(new IllegalStateException(refusal.getText()));
    } else {
      vertx.setTimer(PAUSE_MS, timer -> check(voter));
    }
  }

  private long ageMs() {
    return NANOSECONDS.toMillis(System.nanoTime() - createdAtNanos);
  }
}
