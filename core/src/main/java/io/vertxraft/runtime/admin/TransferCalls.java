package io.vertxraft.runtime.admin;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftOptions;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.impl.state.WorkerRecords;
import io.vertxraft.runtime.context.ConsensusHost;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.context.Rejections;
import io.vertxraft.spi.RaftScheduler;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/** Starts leadership transfers and reports their outcome. Confined to the node's context. */
public final class TransferCalls {
  private final MemberContext parts;
  private final RaftScheduler scheduler;
  private final RaftOptions options;
  private final ConsensusHost host;
  private final RaftCore core;
  private String wanted;
  private Promise<Void> pending;
  private RaftScheduler.Timer timer;

  TransferCalls(MemberContext parts) {
    this.parts = parts;
    this.scheduler = parts.scheduler();
    this.options = parts.options();
    this.host = parts.host();
    this.core = parts.core();
  }

  /** Like {@link #begin}, but first lets the running attempts finish, which would be repeated. */
  public Future<Void> request(String target) {
    Optional<WorkerRecords> workers = parts.features().evaluating().workerRecords();
    boolean hasSuccessor =
        core.configuration().voters().stream()
            .anyMatch(id -> !id.equals(core.nodeId()) && (target == null || target.equals(id)));
    if (workers.isEmpty() || !core.isLeader() || !hasSuccessor) {
      return begin(target);
    }
    Promise<Void> transfer = Promise.promise();
    workers
        .get()
        .pause(transfer.future(), Long.MAX_VALUE)
        .onComplete(finished -> scheduler.execute(() -> begin(target).onComplete(transfer)));
    return transfer.future();
  }

  /**
   * Starts a leadership transfer.
   *
   * @param target the new leader, or null for the best candidate
   */
  public Future<Void> begin(String target) {
    if (!core.isLeader()) {
      return Future.failedFuture(Rejections.notLeader(parts));
    }
    AtomicReference<String> obstacle = new AtomicReference<>("the node has stopped");
    host.step(raft -> obstacle.set(raft.leadership().transfer(target, scheduler.nanoTime())));
    if (obstacle.get() != null) {
      return Future.failedFuture(failed(obstacle.get()));
    }
    wanted = target;
    pending = Promise.promise();
    // The core has its own timeout; this one covers a group that then elects no leader at all.
    long longest = options.getTransferTimeoutMs() + 4 * options.getElectionTimeoutMs();
    timer =
        scheduler.schedule(
            TimeUnit.MILLISECONDS.toNanos(longest),
            () -> end(failed("no leader was elected within " + longest + " ms")));
    return pending.future();
  }

  private Rejected failed(String why) {
    return new Rejected(
        Rejected.Reason.TRANSFER_FAILED, "leadership transfer failed: " + why, core.leaderId());
  }

  /** Completes the pending transfer once a new leader is known. */
  public void leaderChanged(String leaderId) {
    if (leaderId == null) {
      return;
    }
    boolean done = wanted == null ? !leaderId.equals(options.getNodeId()) : leaderId.equals(wanted);
    end(done ? null : failed(leaderId + " was elected"));
  }

  /** Fails the pending transfer because the core has aborted it. */
  public void ended(String cause) {
    end(failed(cause));
  }

  /** Fails the pending transfer because the member has stopped. */
  void stop() {
    end(failed("the node was closed"));
  }

  private void end(Rejected failure) {
    Promise<Void> promise = pending;
    if (promise == null) {
      return;
    }
    pending = null;
    timer.cancel();
    if (failure == null) {
      promise.complete();
    } else {
      promise.fail(failure);
    }
  }
}
