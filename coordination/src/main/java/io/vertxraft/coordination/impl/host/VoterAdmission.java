package io.vertxraft.coordination.impl.host;

import static io.vertxraft.impl.text.Text.format;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertxraft.Member;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftStatus;
import io.vertxraft.coordination.CoordinationOptions;
import java.util.List;

/**
 * Holds back a node's session until another voter has accepted its own. If they ignore it because
 * it is not at its address, the node may be a copy whose options name the original group. That
 * group would serve it like any other client.
 *
 * <p>The only voter of a group must not depend on its learners. It is admitted without them if its
 * options name no other address for its id, which a copy with an address of its own does. It first
 * gives them the connect timeout to object. Confined to the client's context.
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
   * Completes when a started voter has heard a peer, or needs none. Fails if a peer ignores it
   * after three quarters of the join timeout, so that the join reports the cause instead of a
   * timeout.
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
    boolean isAlone = refusal == null && (isUnanswered || isOverdue) && isOnlyVoter(status);
    if (isAccepted || (isAlone && isListedAtOwnAddress())) {
      admitted.complete();
    } else if (isOverdue && refusal != null) {
      admitted.fail(new IllegalStateException(refusal.getText()));
    } else if (isOverdue && isAlone) {
      admitted.fail(
          new IllegalStateException(
              format(
                  "no learner answers the only voter, which may be a copy, because members does not list it at its address %s: correct members, or start a learner",
                  options.getRaft().getAddress())));
    } else {
      vertx.setTimer(PAUSE_MS, timer -> check(voter));
    }
  }

  private boolean isOnlyVoter(RaftStatus status) {
    List<String> voters =
        status.getMembers().stream()
            .map(Member::getNodeId)
            .filter(each -> !status.getLearners().contains(each))
            .toList();
    return voters.equals(List.of(options.getVoterId()));
  }

  private boolean isListedAtOwnAddress() {
    return options.getMembers().stream()
        .filter(listed -> listed.getNodeId().equals(options.getVoterId()))
        .allMatch(this::isOwnAddress);
  }

  private boolean isOwnAddress(Member listed) {
    String address = options.getRaft().getAddress();
    Member own = address == null ? listed : Member.parse(listed.getNodeId() + "=" + address);
    return own.getHost().equals(listed.getHost()) && own.getPort() == listed.getPort();
  }

  private long ageMs() {
    return NANOSECONDS.toMillis(System.nanoTime() - createdAtNanos);
  }
}
