package io.vertxraft.runtime.node;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.runtime.GroupMember;
import io.vertxraft.runtime.admin.ForwardDrain;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.peers.CurrentMembers;
import io.vertxraft.spi.RaftScheduler;
import java.util.concurrent.TimeUnit;

/**
 * Shuts a member down without leaving callers unanswered. A leader first transfers leadership to
 * the best candidate while it still accepts commands. The member then rejects new requests and
 * waits for those in flight, including those that its former followers have forwarded. Each phase
 * has a timeout, and a member that cannot commit, because it is partitioned or its peers are
 * closing too, stops without waiting. Confined to the node's context.
 */
final class GracefulShutdown {
  private static final long LOOK_AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  private final RaftScheduler scheduler;
  private final GroupMember member;
  private final ForwardDrain forwards;
  private final Runnable refuseAll;
  private final long electionTimeoutNanos;
  private final Promise<Void> left = Promise.promise();

  /** Remaining attempts to transfer leadership. */
  private int successors;

  private boolean refusing;
  private long deadline;

  /**
   * Creates a shutdown that has not begun.
   *
   * @param refuseAll makes the node reject all new requests
   */
  GracefulShutdown(GroupMember member, Runnable refuseAll) {
    MemberContext parts = member.parts();
    this.scheduler = parts.scheduler();
    this.member = member;
    this.forwards = new ForwardDrain(parts, member.systems().health().contacts()::isResponsive);
    this.refuseAll = refuseAll;
    this.electionTimeoutNanos = parts.electionTimeoutNanos();
    this.successors = CurrentMembers.of(parts.options(), parts.core()).size() - 1;
  }

  /** Begins the shutdown. The future completes when the member may stop, and never fails. */
  Future<Void> begin() {
    member.leave();
    deadline = scheduler.nanoTime() + 2 * electionTimeoutNanos;
    handOver();
    look();
    return left.future();
  }

  private void handOver() {
    if (refusing) {
      return;
    }
    if (successors-- > 0 && member.core().isLeader()) {
      // The workers are drained already, so the transfer need not wait for them.
      member
          .systems()
          .admin()
          .transfers()
          .begin(null)
          .onSuccess(over -> refuse())
          .onFailure(nobodyTookOver -> handOver());
    } else {
      refuse();
    }
  }

  private void refuse() {
    if (!refusing) {
      refusing = true;
      refuseAll.run();
      deadline = scheduler.nanoTime() + electionTimeoutNanos;
    }
  }

  private void look() {
    boolean isLate = scheduler.nanoTime() - deadline >= 0;
    if (refusing && (isLate || !member.canCommit() || (member.isIdle() && forwards.poll()))) {
      // Queue behind the replies that are pending on the same context.
      scheduler.execute(left::tryComplete);
      return;
    }
    if (!refusing && (isLate || !member.core().isLeader() || member.isCutOff())) {
      refuse();
    }
    scheduler.schedule(LOOK_AGAIN_NANOS, this::look);
  }
}
