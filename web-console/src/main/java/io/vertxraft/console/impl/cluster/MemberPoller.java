package io.vertxraft.console.impl.cluster;

import io.vertx.core.Future;
import io.vertxraft.Member;
import io.vertxraft.RaftStatus;
import io.vertxraft.console.MemberReport;
import io.vertxraft.impl.text.Words;
import java.util.Arrays;
import java.util.function.Supplier;

/**
 * Polls one member's status, one request at a time, and keeps the latest response. Confined to the
 * sampler's context.
 */
public final class MemberPoller {
  /** A request is abandoned after this time, so that the member is polled again. */
  public static final long ANSWER_TIMEOUT_MS = 5_000;

  /** A member is unreachable after this multiple of its longest recent response time. */
  private static final int PATIENCE = 4;

  private static final int ANSWERS_KEPT = 8;

  private final String nodeId;
  private final long createdAtMs;
  private final long patienceMsMin;

  /** A ring of recent response times. */
  private final long[] answeredInMs = new long[ANSWERS_KEPT];

  private int answers;

  /** When the oldest unanswered request was sent; -1 if the last request was answered. */
  private long unansweredSinceMs = -1;

  private RaftStatus status;
  private long receivedAtMs;
  private String error;
  private long askedAtMs = -1;
  private long question;

  /** The round of the latest request. */
  private long askedInRound;

  /** The round of the latest request that was answered, has failed or was abandoned. */
  private long endedRound;

  /**
   * Creates a poller.
   *
   * @param patienceMsMin the minimum time allowed for a response
   */
  MemberPoller(String nodeId, long nowMs, long patienceMsMin) {
    this.nodeId = nodeId;
    this.createdAtMs = nowMs;
    this.patienceMsMin = patienceMsMin;
  }

  boolean isWaiting() {
    return askedAtMs >= 0;
  }

  /**
   * Returns whether a report for the round needs no further waiting: a request of that round or a
   * later one has ended, or the request in flight is overdue.
   */
  boolean isSettled(long round, long nowMs) {
    return endedRound >= round || (isWaiting() && nowMs - askedAtMs >= patienceMs());
  }

  RaftStatus status() {
    return status;
  }

  /**
   * Sends a request unless one is in flight.
   *
   * @param round the number of the sampler's current round, from 1
   * @param ask sends the request; its future completes on the sampler's context
   * @param answered called after each response or failure
   */
  void ask(
      long round,
      long nowMs,
      Supplier<Future<RaftStatus>> ask,
      Supplier<Long> clock,
      Runnable answered) {
    if (isWaiting() && nowMs - askedAtMs < ANSWER_TIMEOUT_MS) {
      return;
    }
    if (isWaiting()) {
      error = "no answer within " + Words.duration(ANSWER_TIMEOUT_MS);
      endedRound = askedInRound;
    }
    askedInRound = round;
    askedAtMs = nowMs;
    unansweredSinceMs = unansweredSinceMs < 0 ? nowMs : unansweredSinceMs;
    long number = ++question;
    Future<RaftStatus> answer;
    try {
      answer = ask.get();
    } catch (RuntimeException e) {
      answer = Future.failedFuture(e);
    }
    answer.onComplete(
        result -> {
          if (number != question) {
            return;
          }
          askedAtMs = -1;
          endedRound = round;
          if (result.succeeded()) {
            status = result.result();
            receivedAtMs = clock.get();
            answeredInMs[answers++ % ANSWERS_KEPT] = receivedAtMs - nowMs;
            unansweredSinceMs = -1;
            error = null;
          } else {
            String message = result.cause().getMessage();
            error = message == null ? result.cause().getClass().getSimpleName() : message;
          }
          answered.run();
        });
  }

  MemberReport report(Member member, long nowMs) {
    long ageMs = nowMs - (status == null ? createdAtMs : receivedAtMs);
    String host = member == null ? "" : member.getHost();
    int port = member == null ? 0 : member.getPort();
    return new MemberReport(nodeId, host, port, status, ageMs, error, unansweredMs(nowMs));
  }

  /** Measures from the first unanswered request, because time between requests is not a delay. */
  private long unansweredMs(long nowMs) {
    if (unansweredSinceMs < 0) {
      return 0;
    }
    long waitedMs = nowMs - unansweredSinceMs;
    return waitedMs < patienceMs() ? 0 : waitedMs;
  }

  private long patienceMs() {
    return Math.max(patienceMsMin, PATIENCE * Arrays.stream(answeredInMs).max().orElse(0));
  }
}
