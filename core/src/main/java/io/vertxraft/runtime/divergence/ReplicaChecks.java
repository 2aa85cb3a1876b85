package io.vertxraft.runtime.divergence;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.NodeState;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftStatus;
import io.vertxraft.ReplicaChecksum;
import io.vertxraft.ReplicaResult;
import io.vertxraft.ReplicaVerdict;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.ReplicaCheckEntry;
import io.vertxraft.runtime.apply.Applier;
import io.vertxraft.runtime.apply.ReplyChecksum;
import io.vertxraft.runtime.command.PendingProposals;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.context.Rejections;
import io.vertxraft.runtime.peers.CurrentMembers;
import io.vertxraft.runtime.snapshot.SnapshotExecutor;
import io.vertxraft.spi.RaftScheduler;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs replica checks. A check is a log entry at which every member takes its checksums. Each
 * member then reads the others' from their statuses and judges only itself, so no verdict depends
 * on the leader's state. Confined to the node's context.
 */
public final class ReplicaChecks {
  /** How often a check is compared that stays unverified; late checksums may still arrive. */
  private static final int ROUNDS_MAX = 3;

  /** With the default interval, the time between checks is at least so many state checksums. */
  private static final int IDLE_FACTOR = 200;

  private final MemberContext parts;
  private final RaftCore core;
  private final Applier applier;
  private final SnapshotExecutor snapshots;
  private final PendingProposals proposals;
  private final OwnChecksums own;
  private final Divergence divergence;

  /** Checks up to here were in the log before the start, and are only replayed. */
  private final long replayedIndex;

  private final long replayedTerm;

  private final MemberReports reports;
  private final ReplicaRepair repair;
  private final CorruptionRepair corruption;
  private RaftScheduler.Timer timer;

  /** Whether the state was rebuilt or loaded, and no check has followed. */
  private boolean unchecked;

  /** The checks that have no final verdict, with the number of rounds that each has had. */
  private final TreeMap<Long, Integer> open = new TreeMap<>();

  private boolean comparing;
  private boolean stopped;

  /**
   * Creates the checks of one member.
   *
   * @param onDivergence takes the text of the divergence alarm, or null when it is over
   */
  public ReplicaChecks(
      MemberContext parts,
      Applier applier,
      SnapshotExecutor snapshots,
      PendingProposals proposals,
      Consumer<String> onDivergence) {
    this.parts = parts;
    this.core = parts.core();
    this.applier = applier;
    this.snapshots = snapshots;
    this.proposals = proposals;
    this.own = new OwnChecksums(parts, this::taken);
    this.divergence = new Divergence(parts, onDivergence);
    this.reports = new MemberReports(parts, this::ownStatus);
    this.repair = new ReplicaRepair(parts, applier, snapshots, reports, divergence, this::append);
    this.corruption = new CorruptionRepair(parts, applier, reports, divergence, repair);
    this.replayedIndex = core.log().lastIndex();
    this.replayedTerm = core.log().termAt(replayedIndex);
    this.unchecked = replayedIndex > 0;
  }

  /** Starts the periodic checks; before the member serves anything. */
  public void start() {
    divergence.start();
    scheduleNext();
  }

  /** Stops checking, and fails a repair with {@code cause}. */
  public void stop(Throwable cause) {
    stopped = true;
    if (timer != null) {
      timer.cancel();
    }
    reports.stop();
    corruption.stop();
    repair.stop(cause);
  }

  /** Adds the checksums and the verdict to a status. */
  public RaftStatus describe(RaftStatus target) {
    return target
        .setApplicationVersion(parts.stateMachine().applicationVersion())
        .setChecksums(own.latest())
        .setReplicaVerdict(divergence.verdict())
        .setIsolated(core.eligibility().isIsolated());
  }

  private RaftStatus ownStatus() {
    return describe(new RaftStatus().setState(NodeState.RUNNING));
  }

  // --- periodic checks --------------------------------------------------------------------------

  private void scheduleNext() {
    long nanos = TimeUnit.MILLISECONDS.toNanos(parts.options().getReplicaCheckIntervalMs());
    if (nanos > 0) {
      // A host's groups start and wake together, but should not be checked together.
      long jitter =
          timer == null && parts.shared().isHosted() ? parts.scheduler().random(nanos) : 0;
      timer = parts.scheduler().schedule(nanos + jitter, this::tick);
    }
  }

  /** Resumes the periodic checks after quiescence. */
  public void woke() {
    if (timer == null && !stopped) {
      scheduleNext();
    }
  }

  /** A group that applies no commands appends no checks. */
  private void tick() {
    recordReplies().onFailure(parts::storageFailed);
    if (core.quiescence().isQuiescent() && open.isEmpty() && applier.replyChecksum().isEmpty()) {
      timer = null;
      return;
    }
    scheduleNext();
    boolean isMember = CurrentMembers.state(parts.options(), core) == NodeState.RUNNING;
    if (!isMember || core.witnesses().isLocal() || reports.dataMembers().members().size() < 2) {
      return;
    }
    compare();
    boolean isDue = unchecked || !applier.replyChecksum().isEmpty();
    if (core.isLeader()) {
      if (isDue
          && isAffordable()
          && !core.leadership().holdsProposals()
          && !core.eligibility().isDiskLow()
          && core.leadership().fullWitness(parts.scheduler().nanoTime()) == null) {
        // Past the limits on proposals, so that an overloaded group is checked too.
        parts.host().step(raft -> raft.propose(List.of(ReplicaCheckEntry.PLAIN.toEntry())));
      }
    } else if (unchecked && core.isRecovered() && core.leaderId() != null) {
      append(ReplicaCheckEntry.PLAIN);
    }
  }

  /** All members compute their state checksums at once, which may stop all writes. */
  private boolean isAffordable() {
    return parts.options().getReplicaCheckIntervalMs()
            != RaftOptions.DEFAULT_REPLICA_CHECK_INTERVAL_MS
        || own.hasIdledFor(IDLE_FACTOR);
  }

  /** Records the replies so far, with which the replay after a restart is compared. */
  public Future<Void> recordReplies() {
    return Comparison.differs(divergence.verdict())
        ? applier.replay().discard()
        : applier.replay().record(snapshots.newestIndex());
  }

  /** Has the leader append a check, and returns its index. */
  private Future<Long> append(ReplicaCheckEntry check) {
    return proposals.offer(check.toEntry(), 0, 0).map(reply -> reply.getLong(0));
  }

  /** See {@link Applier.Listener#reachedCheck}. */
  public void reached(LogEntry entry, ReplyChecksum replies) {
    long index = entry.index();
    if (index <= replayedIndex && entry.term() <= replayedTerm) {
      return;
    }
    ReplicaCheckEntry check = ReplicaCheckEntry.of(entry.payload());
    unchecked = false;
    if (core.nodeId().equals(check.source())) {
      snapshots.lend(check.target(), index);
      divergence.chosenAsSource();
      open.clear();
    }
    own.take(index, replies);
  }

  /** The state machine has loaded the snapshot that ends at {@code index}. */
  public void loaded(long index) {
    own.loaded(index);
    open.clear();
    unchecked = true;
    corruption.loaded();
    repair.loaded(index);
  }

  private void taken(long index) {
    open.put(index, 0);
    open.headMap(own.latest().get(0).getIndex()).clear();
    compare();
  }

  /** Compares the open checks, one round at a time. */
  private void compare() {
    if (comparing || stopped || open.isEmpty()) {
      return;
    }
    comparing = true;
    long newest = open.lastKey();
    reports
        .collect(newest, statuses -> isDecided(reports.compare(statuses, newest)))
        .onSuccess(statuses -> conclude(statuses, newest));
  }

  private boolean isDecided(Comparison comparison) {
    ReplicaVerdict verdict = comparison.verdict(core.nodeId());
    return verdict == ReplicaVerdict.AGREES || verdict == ReplicaVerdict.DIVERGED;
  }

  private void conclude(Map<String, RaftStatus> statuses, long newest) {
    comparing = false;
    if (stopped) {
      return;
    }
    for (long index : List.copyOf(open.headMap(newest, true).keySet())) {
      Comparison comparison = reports.compare(statuses, index);
      divergence.compared(index, comparison, own.coversState());
      boolean isDisputed = comparison.verdict(core.nodeId()) == ReplicaVerdict.DISPUTED;
      if (isDecided(comparison)
          || (!isDisputed && open.merge(index, 1, Integer::sum) >= ROUNDS_MAX)) {
        open.remove(index);
      }
    }
    if (open.higherKey(newest) != null) {
      compare();
    }
  }

  // --- on demand --------------------------------------------------------------------------------

  /** Runs a check now, and returns each member's result. */
  public Future<List<ReplicaResult>> check() {
    return append(ReplicaCheckEntry.PLAIN)
        .compose(index -> reports.collect(index, all -> false).map(all -> results(all, index)));
  }

  private List<ReplicaResult> results(Map<String, RaftStatus> statuses, long index) {
    Comparison comparison = reports.compare(statuses, index);
    return reports.dataMembers().members().stream()
        .sorted()
        .map(id -> result(id, statuses.get(id), comparison, index))
        .toList();
  }

  private static ReplicaResult result(
      String id, RaftStatus status, Comparison comparison, long index) {
    ReplicaChecksum taken = comparison.checksums().get(id);
    ReplicaVerdict verdict = comparison.verdict(id);
    ReplicaVerdict earlier = status == null ? null : status.getReplicaVerdict();
    if (Comparison.differs(earlier) && !comparison.provesEqual(id)) {
      verdict = Comparison.graver(verdict, earlier);
    }
    return new ReplicaResult()
        .setChecksum(taken == null ? new ReplicaChecksum().setNodeId(id).setIndex(index) : taken)
        .setVerdict(verdict)
        .setDetail(verdict == ReplicaVerdict.UNVERIFIED ? whyUnverified(status, taken) : null);
  }

  private static String whyUnverified(RaftStatus status, ReplicaChecksum taken) {
    if (status == null) {
      return "it does not answer";
    }
    if (status.getState() != NodeState.RUNNING) {
      return "its state is " + status.getState();
    }
    return taken == null
        ? "it has not reached the check"
        : format(
            "no majority has comparable checksums (application version %d, replies after index %d)",
            taken.getApplicationVersion(), taken.getRepliesAfterIndex());
  }

  /**
   * Replaces this member's state, and returns the member that it came from.
   *
   * @param source the member to copy; null for one that agrees with the majority
   */
  public Future<String> repair(String source) {
    if (core.witnesses().isLocal()) {
      return Future.failedFuture(Rejections.notLeader(parts));
    }
    return repair.run(
        () -> source == null ? check().map(this::healthy) : Future.succeededFuture(source));
  }

  /** Has a state with a corrupt file replaced; returns false if no other member can do that. */
  public boolean repairCorruption(Throwable cause) {
    return corruption.begin(cause);
  }

  /** Prefers a follower, which spares the leader a snapshot; null if no member is healthy. */
  private String healthy(List<ReplicaResult> results) {
    List<String> healthy =
        results.stream()
            .filter(result -> result.getVerdict() == ReplicaVerdict.AGREES)
            .map(result -> result.getChecksum().getNodeId())
            .filter(id -> !id.equals(core.nodeId()))
            .toList();
    return healthy.stream()
        .filter(id -> !id.equals(core.leaderId()))
        .findFirst()
        .orElse(healthy.isEmpty() ? null : healthy.get(0));
  }
}
