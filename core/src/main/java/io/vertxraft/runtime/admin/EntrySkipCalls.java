package io.vertxraft.runtime.admin;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.RaftOptions;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.protocol.ForwardReply;
import io.vertxraft.runtime.apply.EntrySkips;
import io.vertxraft.runtime.command.ForwardReplies;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.context.Rejections;
import io.vertxraft.runtime.peers.PeerCalls;
import io.vertxraft.spi.RaftScheduler;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Handles requests to skip an entry, on any member; see {@link io.vertxraft.RaftNode#skipEntry}.
 * Confined to the node's context.
 */
public final class EntrySkipCalls {
  private final RaftOptions options;
  private final RaftScheduler scheduler;
  private final RaftCore core;
  private final PeerCalls peerCalls;
  private final EntrySkips skips;
  private final Supplier<StuckMember> stuck;

  /**
   * Creates the handler for one run of the member.
   *
   * @param stuck supplies the member's stuck state, or null while the state machine works
   */
  EntrySkipCalls(MemberContext parts, EntrySkips skips, Supplier<StuckMember> stuck) {
    this.options = parts.options();
    this.scheduler = parts.scheduler();
    this.core = parts.core();
    this.peerCalls = parts.peers();
    this.skips = skips;
    this.stuck = stuck;
  }

  /** Submits the request to the leader, which may be this member. */
  public Future<Void> ask(long index, long term) {
    String leader = core.leaderId();
    if (core.isLeader()) {
      return decide(index, term);
    } else if (leader == null) {
      return Future.failedFuture(Rejections.notLeader(options.getNodeId(), null));
    }
    byte[] entry = Envelope.skip(index, term);
    Promise<Void> skipped = Promise.promise();
    peerCalls.forward(
        leader,
        core.term(),
        EntryType.ENVELOPE,
        Arrays.copyOfRange(entry, EntryCodec.HEADER_BYTES, entry.length),
        (reply, lost) -> {
          if (lost != null) {
            skipped.tryFail(lost);
          } else if (reply.outcome() == ForwardReply.Outcome.APPLIED) {
            skipped.tryComplete();
          } else {
            skipped.tryFail(ForwardReplies.failureOf(leader, reply));
          }
        });
    long longestMs = 6 * options.getElectionTimeoutMs();
    RaftScheduler.Timer timer =
        scheduler.schedule(
            TimeUnit.MILLISECONDS.toNanos(longestMs),
            () ->
                skipped.tryFail(
                    new Unknown(
                        Unknown.Reason.DEADLINE,
                        format("%s did not respond within %d ms; retry", leader, longestMs),
                        leader)));
    return skipped.future().onComplete(done -> timer.cancel());
  }

  /** Decides the request; fails unless this member is the leader. */
  public Future<Void> decide(long index, long term) {
    if (!core.isLeader()) {
      return Future.failedFuture(Rejections.notLeader(options.getNodeId(), core.leaderId()));
    }
    if (skips.isDecided(index, core.commitIndex())) {
      // A caller that missed the first reply retries, possibly after this member has recovered.
      return Future.succeededFuture();
    }
    return stuck.get() == null
        ? StuckMember.refused(
            format(
                "the state machine of the leader %s has not failed at any entry",
                options.getNodeId()))
        : stuck.get().skip(index, term);
  }
}
