package io.vertxraft.coordination.impl.client;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.vertx.core.Future;
import io.vertxraft.Consistency;
import io.vertxraft.coordination.impl.codec.Page;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Views;
import io.vertxraft.coordination.impl.format.Capability;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.RaftScheduler;

/**
 * Notices voters whose data was rolled back.
 *
 * <p>Invariant: after an interruption, no request of the session or its feed is sent until a
 * linearizable read has shown that the group still has the last revision seen before it. A group
 * that has lost that revision therefore never renews the session.
 */
final class HistoryCheck {
  static final String LOSS = "the group has lost a part of its history";

  /** Sends a request without the check. */
  interface Sender {
    Future<ClientReply> send(String nodeId, ClientRequest request, long timeoutMs);
  }

  /** Receives the results of checks. */
  interface Results {
    /** Another group or history has answered. */
    void distrust();

    /** The history goes on after an interruption. */
    void continued();
  }

  private final RaftScheduler scheduler;
  private final History history;
  private final Sender sender;
  private final long silenceNanos;
  private final long attemptMs;
  private final Results results;

  /** The position before the interruption; null if there has been none since the last check. */
  private History.Position doubted;

  private boolean interrupted;
  private long heardNanos;
  private long checkedNanos;
  private Future<ClientReply> checking;
  private boolean lost;

  HistoryCheck(
      RaftScheduler scheduler,
      ClientSettings settings,
      History history,
      Sender sender,
      Results results) {
    this.scheduler = scheduler;
    this.history = history;
    this.sender = sender;
    this.results = results;
    this.silenceNanos = MILLISECONDS.toNanos(2 * settings.keepAliveIntervalMs());
    this.attemptMs = settings.forClient().getAttemptTimeoutMs();
    this.heardNanos = scheduler.nanoTime();
    this.checkedNanos = heardNanos;
  }

  /** Returns whether the group has lost something that this node has seen. */
  boolean isLost() {
    return lost;
  }

  Future<ClientReply> send(String nodeId, ClientRequest request, long timeoutMs) {
    long now = scheduler.nanoTime();
    // A process that was paused may have had no request that could fail.
    if (now - heardNanos > silenceNanos) {
      doubt(true);
    } else if (!Capability.EPOCHS.isIn(history.formatVersion())
        && now - checkedNanos > silenceNanos) {
      // Shows the newest position, and when the upgrade is finalized.
      doubt(false);
    }
    if (doubted == null
        || request.kind() == ClientRequest.Kind.READ
        || request.kind() == ClientRequest.Kind.MEMBERS) {
      return watched(nodeId, request, timeoutMs);
    }
    if (checking == null || (checking.isComplete() && !lost)) {
      checking =
          check(nodeId, request.group())
              .otherwise(cause -> ClientReply.refused(String.valueOf(cause.getMessage())));
    }
    return checking.compose(
        refusal ->
            refusal == null
                ? watched(nodeId, request, timeoutMs)
                : Future.succeededFuture(refusal));
  }

  private Future<ClientReply> watched(String nodeId, ClientRequest request, long timeoutMs) {
    long sentNanos = scheduler.nanoTime();
    return sender
        .send(nodeId, request, timeoutMs)
        .andThen(
            answer -> {
              if (answer.failed() || answer.result().isMemberUnavailable()) {
                doubt(true);
              } else if (sentNanos - heardNanos > 0) {
                heardNanos = sentNanos;
              }
            });
  }

  private void doubt(boolean isInterruption) {
    interrupted |= isInterruption;
    if (doubted == null && history.position().revision() > 0) {
      doubted = history.position();
    }
  }

  /** Returns null if the history goes on, and otherwise the rejection for the waiting requests. */
  private Future<ClientReply> check(String nodeId, long group) {
    long sentNanos = scheduler.nanoTime();
    Query.History query = new Query.History(doubted.revision());
    return read(nodeId, group, query)
        .map(
            reply -> {
              if (reply.group() != 0 && group != 0 && reply.group() != group) {
                results.distrust();
              }
              if (reply.outcome() == ClientReply.Outcome.OK) {
                return judge(Page.decode(query, reply.body()), sentNanos);
              }
              return reply.outcome() == ClientReply.Outcome.REJECTED
                  ? reply
                  : ClientReply.refused(reply.message());
            });
  }

  private Future<ClientReply> read(String nodeId, long group, Query<?> query) {
    return sender.send(
        nodeId,
        ClientRequest.read(Consistency.LINEARIZABLE.toString(), attemptMs, query.encode(null))
            .ofGroup(group),
        attemptMs);
  }

  private ClientReply judge(Page<Views.History> page, long sentNanos) {
    Views.History answer = page.first();
    lost =
        answer.skipped()
            || page.revision() < doubted.revision()
            || page.timeMs() < doubted.timeMs();
    if (lost) {
      results.distrust();
      return ClientReply.refused(LOSS);
    }
    doubted = null;
    heardNanos = sentNanos;
    history.saw(page);
    history.sawFormat(answer.formatVersion());
    checkedNanos = sentNanos;
    if (interrupted) {
      interrupted = false;
      results.continued();
    }
    return null;
  }
}
