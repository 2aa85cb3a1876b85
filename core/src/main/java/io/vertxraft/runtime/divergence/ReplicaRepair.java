package io.vertxraft.runtime.divergence;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VertxException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftStatus;
import io.vertxraft.SnapshotActivity;
import io.vertxraft.SnapshotStatus;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.protocol.ReplicaCheckEntry;
import io.vertxraft.runtime.apply.Applier;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.snapshot.SnapshotExecutor;
import io.vertxraft.spi.RaftScheduler;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Replaces this member's state with a snapshot of another member. Confined to the node's context.
 *
 * <p>The member stops applying, and then asks the source through the log for a snapshot. So the
 * snapshot is ahead of the state that it replaces, and no index goes back. The log stays, and keeps
 * counting for the quorum. The isolation ends last, after the old snapshots are deleted, so a crash
 * at any point leaves either the old state, still isolated, or the new one.
 */
final class ReplicaRepair {
  /** How many election timeouts the repair waits for a step that makes no progress. */
  private static final int PATIENCE_TIMEOUTS = 10;

  private final MemberContext parts;
  private final RaftCore core;
  private final Applier applier;
  private final SnapshotExecutor snapshots;
  private final MemberReports reports;
  private final Divergence divergence;
  private final Function<ReplicaCheckEntry, Future<Long>> append;

  /** The repair in progress, or null. */
  private Attempt current;

  /**
   * Creates the repairs of one member.
   *
   * @param append has the leader append an entry, and returns its index
   */
  ReplicaRepair(
      MemberContext parts,
      Applier applier,
      SnapshotExecutor snapshots,
      MemberReports reports,
      Divergence divergence,
      Function<ReplicaCheckEntry, Future<Long>> append) {
    this.parts = parts;
    this.core = parts.core();
    this.applier = applier;
    this.snapshots = snapshots;
    this.reports = reports;
    this.divergence = divergence;
    this.append = append;
  }

  /**
   * Runs a repair, and returns its source.
   *
   * @param source chooses the member to copy; gives null if it finds none
   */
  Future<String> run(Supplier<Future<String>> source) {
    if (current != null) {
      return Future.failedFuture(failure("another repair is in progress"));
    }
    Attempt attempt = new Attempt();
    current = attempt;
    source.get().onSuccess(attempt::begin).onFailure(attempt::abort);
    return attempt.result.future();
  }

  /** The state machine has loaded the snapshot that ends at {@code index}. */
  void loaded(long index) {
    if (current != null && current.step == Step.LOADING && index >= current.snapshotIndex) {
      current.finish();
    }
  }

  /** The state has a corrupt file, which may have ended the load that a repair waits for. */
  void stateLost() {
    if (current != null && current.step == Step.LOADING && !applier.isLoading()) {
      current.abort("the snapshot has a corrupt file");
    }
  }

  void stop(Throwable cause) {
    if (current != null) {
      Attempt stopped = current;
      current = null;
      stopped.end();
      stopped.result.fail(cause);
    }
  }

  private Rejected failure(String why) {
    return new Rejected(
        Rejected.Reason.REPAIR_FAILED,
        format("the state of %s was not replaced: %s", core.nodeId(), why),
        core.leaderId());
  }

  private enum Step {
    CHOOSING,
    AWAITING_LEADER,
    REQUESTING,
    AWAITING_SNAPSHOT,
    FETCHING,
    LOADING,
    FINISHING,
    ENDED
  }

  /** One repair. A timer drives the steps that wait. */
  private final class Attempt {
    private final Promise<String> result = Promise.promise();
    private Step step = Step.CHOOSING;
    private String source;
    private long snapshotIndex;
    private long progressAt;
    private String waitsFor;
    private boolean asking;
    private RaftScheduler.Timer timer;

    void begin(String chosen) {
      source = chosen;
      if (step == Step.ENDED) {
        return;
      }
      if (source == null) {
        abort("no other member agrees with a majority; name the member whose state is correct");
      } else if (source.equals(core.nodeId()) || !core.configuration().isMember(source)) {
        abort(
            format(
                "'%s' is not another member; the members are %s",
                source, core.configuration().members()));
      } else {
        divergence.repairing(true);
        enter(
            Step.AWAITING_LEADER,
            "no other member has become the leader; start those that are down");
        poll();
      }
    }

    private void enter(Step next, String stalled) {
      step = next;
      waitsFor = stalled;
      progressAt = parts.scheduler().nanoTime();
    }

    private void poll() {
      long pauseMs = parts.options().getHeartbeatIntervalMs();
      timer = parts.scheduler().schedule(TimeUnit.MILLISECONDS.toNanos(pauseMs), this::poll);
      long patienceNanos = PATIENCE_TIMEOUTS * parts.electionTimeoutNanos();
      boolean stalled = parts.scheduler().nanoTime() - progressAt > patienceNanos;
      if (waitsFor != null && stalled) {
        abort(waitsFor);
      } else if (step == Step.AWAITING_LEADER) {
        requestIfFollower();
      } else if (core.isLeader() && step.compareTo(Step.LOADING) < 0) {
        // A leader must apply its log.
        abort("it was elected leader meanwhile; retry");
      } else if (step == Step.AWAITING_SNAPSHOT && !asking) {
        asking = true;
        reports.of(source).onComplete(done -> asking = false).onSuccess(this::sourceReported);
      }
    }

    private void requestIfFollower() {
      if (core.isLeader()
          || core.leaderId() == null
          || !(core.isRecovered() || applier.isStateLost())
          || applier.isLoading()) {
        return;
      }
      enter(Step.REQUESTING, null);
      applier.pause(true);
      append
          .apply(new ReplicaCheckEntry(source, core.nodeId()))
          .onSuccess(this::requested)
          .onFailure(this::abort);
    }

    private void requested(long index) {
      if (step == Step.REQUESTING) {
        snapshotIndex = index;
        enter(Step.AWAITING_SNAPSHOT, source + " does not answer");
      }
    }

    private void sourceReported(RaftStatus status) {
      if (step != Step.AWAITING_SNAPSHOT) {
        return;
      }
      SnapshotStatus saved = status.getSnapshots();
      if (applier.appliedIndex() >= snapshotIndex || applier.isLoading()) {
        abort("it had fallen behind and has loaded the leader's snapshot instead; retry");
      } else if (saved.getLastIndex() >= snapshotIndex) {
        enter(Step.FETCHING, null);
        snapshots.borrow(source, snapshotIndex).onSuccess(this::fetched).onFailure(this::abort);
      } else if (saved.getActivity() == SnapshotActivity.SAVING) {
        // The source's own timeout bounds this.
        progressAt = parts.scheduler().nanoTime();
      } else if (status.getAppliedIndex() < snapshotIndex) {
        waitsFor = format("%s has not applied the log up to index %d", source, snapshotIndex);
      } else if (saved.getLastFailure() != null) {
        waitsFor = source + " cannot take a snapshot: " + saved.getLastFailure();
      } else {
        waitsFor =
            source
                + " takes no snapshot; if the state machine has none, restart this member with an"
                + " empty state, so that it replays the log";
      }
    }

    private void fetched(long index) {
      if (step == Step.FETCHING) {
        snapshotIndex = index;
        enter(Step.LOADING, null);
        if (applier.appliedIndex() >= index) {
          finish();
        }
      }
    }

    void finish() {
      enter(Step.FINISHING, null);
      snapshots
          .replacedAreDeleted()
          .compose(deleted -> step == Step.ENDED ? Future.succeededFuture() : divergence.repaired())
          .onFailure(this::abort)
          .onSuccess(
              recorded -> {
                if (step != Step.ENDED) {
                  resume();
                  result.complete(source);
                }
              });
    }

    void abort(Throwable cause) {
      abort(cause.getMessage());
    }

    private void abort(String why) {
      if (step != Step.ENDED) {
        end();
        snapshots.cancelBorrowing(new VertxException(why, true));
        resume();
        result.fail(failure(why));
      }
    }

    private void resume() {
      end();
      current = null;
      applier.pause(false);
      divergence.repairing(false);
    }

    void end() {
      step = Step.ENDED;
      if (timer != null) {
        timer.cancel();
      }
    }
  }
}
