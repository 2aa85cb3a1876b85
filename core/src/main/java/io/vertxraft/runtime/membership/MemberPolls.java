package io.vertxraft.runtime.membership;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Member;
import io.vertxraft.RaftException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftOptions;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.impl.client.MemberList;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.context.Rejections;
import io.vertxraft.runtime.peers.CurrentMembers;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.RaftScheduler;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * Answers the long polls of clients for the member list, see {@link ClientRequest.Kind#MEMBERS}. A
 * node that is removed, waiting or failed still returns its list, since that may be a client's only
 * way to the group. Confined to the node's context, except for {@link #serve}.
 */
public final class MemberPolls {
  /** The maximum time for which a poll is held, regardless of its timeout. */
  private static final long WAIT_MS_MAX = 30_000;

  private record Poll(long versionMin, RaftScheduler.Timer timer) {}

  private final RaftScheduler scheduler;
  private final RaftOptions options;
  private final Map<Promise<Buffer>, Poll> waiting = new LinkedHashMap<>();
  private MemberContext parts;
  private RaftCore core;
  private UnaryOperator<Member> locator;
  private RaftException refusal;
  private long seenVersion;

  /** Creates the polls of a node that has not started. */
  public MemberPolls(RaftScheduler scheduler, RaftOptions options) {
    this.scheduler = scheduler;
    this.options = options;
  }

  /**
   * Starts serving a member's list.
   *
   * @param newLocator gives a member its present address, or returns null to omit it
   */
  public void attach(MemberContext member, UnaryOperator<Member> newLocator) {
    locator = newLocator;
    parts = member;
    core = member.core();
    refusal = null;
  }

  /** Stops holding polls, because the member will not learn of further changes. */
  public void refuse(RaftException reason) {
    refusal = reason;
    answerWaiting();
  }

  /** Answers a poll; may be called on any thread. */
  public Future<Buffer> serve(ClientRequest request) {
    Promise<Buffer> answer = Promise.promise();
    scheduler.execute(
        () -> {
          if (!tryAnswer(answer, request.sequence())) {
            long waitMs = Math.max(1, Math.min(request.timeoutMs() / 2, WAIT_MS_MAX));
            RaftScheduler.Timer timer =
                scheduler.schedule(TimeUnit.MILLISECONDS.toNanos(waitMs), () -> expire(answer));
            waiting.put(answer, new Poll(request.sequence(), timer));
            seenVersion = version();
          }
        });
    return answer.future();
  }

  /** Answers the waiting polls if the list has changed or the leader is lost. */
  public void turnEnded() {
    if (!waiting.isEmpty() && (version() != seenVersion || core.leaderId() == null)) {
      seenVersion = version();
      answerWaiting();
    }
  }

  private void answerWaiting() {
    for (Map.Entry<Promise<Buffer>, Poll> poll : new LinkedHashMap<>(waiting).entrySet()) {
      if (tryAnswer(poll.getKey(), poll.getValue().versionMin())) {
        waiting.remove(poll.getKey());
        poll.getValue().timer().cancel();
      }
    }
  }

  private boolean tryAnswer(Promise<Buffer> answer, long versionMin) {
    if (core == null) {
      answer.tryFail(
          new Rejected(Rejected.Reason.NOT_LEADER, options.getNodeId() + " is not running", null));
    } else if (version() >= versionMin) {
      // The newest configuration, even if uncommitted, names new members as early as possible.
      List<Member> members =
          CurrentMembers.of(options, core).stream().map(locator).filter(Objects::nonNull).toList();
      answer.tryComplete(new MemberList(version(), members).encode());
    } else if (refusal != null) {
      answer.tryFail(refusal);
    } else if (core.leaderId() == null || CurrentMembers.isRemoved(options, core)) {
      answer.tryFail(Rejections.notLeader(parts));
    }
    return answer.future().isComplete();
  }

  private long version() {
    return core.log().memberships().committedIndex(core.commitIndex());
  }

  private void expire(Promise<Buffer> answer) {
    waiting.remove(answer);
    answer.tryComplete(Buffer.buffer(0));
  }
}
