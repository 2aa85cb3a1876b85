package io.vertxraft.metrics;

import static io.vertxraft.metrics.Metric.counter;
import static io.vertxraft.metrics.Metric.flag;
import static io.vertxraft.metrics.Metric.gauge;
import static io.vertxraft.metrics.Metric.seconds;

import io.vertxraft.FollowerStatus;
import io.vertxraft.LatencyStatus;
import io.vertxraft.NodeState;
import io.vertxraft.PeerContact;
import io.vertxraft.ProcessStatus;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftStatus;
import io.vertxraft.SnapshotStatus;
import io.vertxraft.StageStatus;
import io.vertxraft.WitnessStatus;
import io.vertxraft.impl.quorum.MemberCondition;
import io.vertxraft.impl.quorum.QuorumVerdict;
import io.vertxraft.impl.quorum.ServingLeader;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The metric definitions, grouped by source. */
final class Catalogue {
  /** Metrics of the member. */
  static final List<Metric<RaftStatus>> MEMBER =
      List.of(
          gauge("raft.term", "Current term", RaftStatus::getTerm),
          gauge(
              "raft.leader.known",
              "1 if this member knows a leader that is no witness, else 0",
              status -> flag(ServingLeader.of(status) != null)),
          gauge(
              "raft.leader.ready",
              "1 if this member is the leader and has applied the first entry of its"
                  + " term, else 0",
              status -> flag(status.isLeaderReady())),
          gauge(
              "raft.quiescent",
              "1 while this replica of an idle group has stopped its timers, else 0",
              status -> flag(status.isQuiescent())),
          gauge(
              "raft.role.age.seconds",
              "Time since this member's last role change",
              status -> seconds(status.getRoleSinceMs())),
          gauge(
              "raft.leader.contact.age.seconds",
              "On a follower: time since the last message from its leader; NaN if there"
                  + " was none",
              status -> seconds(status.getLeaderContactAgeMs())),
          gauge(
              "raft.lease.remaining.seconds",
              "Remaining time of the leader lease, 0 without one",
              status -> status.getLeaderLease().getRemainingMicros() / 1e6),
          gauge(
              "raft.transfer.in.progress",
              "1 during a leadership transfer from this member, else 0",
              status -> flag(status.getTransferTarget() != null)),
          gauge(
              "raft.members",
              "Number of members in the group",
              status -> status.getMembers().size()),
          gauge(
              "raft.read.only",
              "1 while the group is in read-only mode, else 0",
              status -> flag(status.isReadOnly())),
          gauge(
              "raft.warning",
              "1 while this member advertises a warning, else 0",
              status -> flag(status.getAttributes().containsKey(RaftStatus.WARNING))),
          gauge(
              "raft.membership.changing",
              "1 during a membership change, else 0",
              status ->
                  flag(
                      status.getConfiguration() != null && status.getConfiguration().isChanging())),
          gauge(
              "raft.node.failed",
              "1 if this member's storage or state machine has failed, else 0",
              status -> flag(status.getState() == NodeState.FAILED)),
          gauge(
              "raft.node.recovering",
              "1 while this member replays its log after a start, else 0",
              status -> flag(status.isRecovering())),
          gauge(
              "raft.node.damaged",
              "1 while this member has lost entries and waits for the leader to restore"
                  + " them, else 0",
              status -> flag(status.getDamage() != null)),
          gauge(
              "raft.node.isolated",
              "1 while this member rejects reads because it has diverged or is being repaired, else 0",
              status -> flag(status.isIsolated())),
          gauge(
              "raft.application.version.supported",
              "Newest application version that this member supports",
              RaftStatus::getApplicationVersion),
          gauge(
              "raft.application.version.effective",
              "The group's application version, as far as this member has applied the log",
              RaftStatus::getEffectiveApplicationVersion),
          gauge(
              "raft.storage.shortage",
              "1 while this member rejects entries because of low disk space, else 0",
              status -> flag(status.getStorageShortage() != null)),
          gauge(
              "raft.witness",
              "1 if this member is a witness, else 0",
              status -> flag(status.getWitness() != null)),
          gauge(
              "raft.witness.retained.bytes",
              "On a witness: the log that it retains for data members that are behind",
              status -> ofWitness(status, WitnessStatus::getRetainedBytes)),
          gauge(
              "raft.witness.retained.max.bytes",
              "On a witness: the retained log at which it is full",
              status -> ofWitness(status, WitnessStatus::getRetainedBytesMax)),
          gauge("raft.first.index", "First index of the log", RaftStatus::getFirstIndex),
          gauge("raft.last.index", "Last index of the log", RaftStatus::getLastIndex),
          gauge("raft.durable.index", "Last durable index", RaftStatus::getDurableIndex),
          gauge("raft.commit.index", "Last committed index", RaftStatus::getCommitIndex),
          gauge("raft.applied.index", "Last applied index", RaftStatus::getAppliedIndex),
          gauge(
              "raft.proposals.in.flight",
              "Pending commands proposed on this member",
              RaftStatus::getProposalsInFlight),
          gauge(
              "raft.proposals.in.flight.bytes",
              "Bytes of the pending commands proposed on this member",
              RaftStatus::getProposalBytesInFlight),
          gauge(
              "raft.reads.in.flight", "Pending reads on this member", RaftStatus::getReadsInFlight),
          gauge(
              "raft.writes.in.flight",
              "Storage writes that are not yet durable",
              RaftStatus::getWritesInFlight),
          gauge(
              "raft.write.oldest.seconds",
              "Age of the oldest storage write that is not durable yet, 0 without one",
              status -> seconds(status.getOldestWriteAgeMs())),
          gauge(
              "raft.paused.seconds",
              "Time that the process was paused in the last 20 seconds",
              status -> seconds(status.getProcess().getPausedMs())),
          counter(
              "raft.commands.applied",
              "Commands applied on this member",
              RaftStatus::getCommandsApplied),
          counter(
              "raft.elections.started",
              "Elections started by this member, excluding pre-votes",
              RaftStatus::getElectionsStarted));

  /** Metrics of the group's quorum. */
  static final List<Metric<QuorumVerdict>> QUORUM =
      List.of(
          gauge(
              "raft.voters",
              "Voters in the configuration in force",
              verdict -> verdict.voters().voters().size()),
          gauge(
              "raft.voters.target",
              "Voters once pending changes and recoveries have finished",
              verdict -> verdict.voters().target().size()),
          gauge("raft.learners", "Members that do not vote", verdict -> verdict.learners().size()),
          gauge(
              "raft.voters.up",
              "On a leader: voters that count for the quorum now",
              verdict -> onLeader(verdict, verdict.counted().size())),
          gauge(
              "raft.fault.tolerance",
              "On a leader: how many more voters may fail; negative if no quorum is in sync",
              verdict -> onLeader(verdict, verdict.tally().spare())),
          gauge(
              "raft.state.copies",
              "On a leader: data members that are in sync",
              verdict -> onLeader(verdict, verdict.copies().size())));

  /** The used share of each limited resource, by tag value. */
  static final Map<String, ToDoubleFunction<ProcessStatus>> RESOURCES =
      Map.of(
          "heap",
              p -> ratio(Math.min(p.getHeapLiveBytes(), p.getHeapUsedBytes()), p.getHeapMaxBytes()),
          "state", p -> ratio(p.getStateBytes(), p.getStateBytesMax()),
          "disk", p -> 1 - ratio(p.getDiskFreeBytes(), p.getDiskTotalBytes()),
          "descriptors", p -> ratio(p.getOpenFiles(), p.getOpenFilesMax()));

  /** This and the next three get the prefix of a member or a host from {@link StateMeters}. */
  static final Metric<Long> ROWS =
      gauge("container.rows", "Rows of a container, or entries of an index", rows -> rows);

  static final Metric<Long> ROW_BYTES =
      gauge("container.bytes", "Size of a container's encoded keys and values", bytes -> bytes);
  static final Metric<Long> TASKS =
      gauge("tasks", "Tasks that wait or run, or whose last attempt has failed", tasks -> tasks);
  static final Metric<Long> OLDEST_TASK =
      gauge(
          "tasks.oldest.seconds",
          "Time since the oldest of these tasks was enqueued, 0 without one",
          atMs -> seconds(Math.max(0, System.currentTimeMillis() - atMs)));

  /** Metrics of the member's snapshots. */
  static final List<Metric<SnapshotStatus>> SNAPSHOTS =
      List.of(
          gauge(
              "raft.snapshot.index",
              "Last index in the newest snapshot, 0 without one",
              SnapshotStatus::getLastIndex),
          gauge("raft.snapshot.bytes", "Size of the newest snapshot", SnapshotStatus::getBytes),
          gauge(
              "raft.snapshot.age.seconds",
              "Age of the newest snapshot, NaN without one",
              Catalogue::age),
          gauge(
              "raft.snapshots.kept", "Snapshots retained", snapshots -> snapshots.getKept().size()),
          gauge(
              "raft.snapshot.failed",
              "1 if the last snapshot failed, else 0",
              snapshots -> flag(snapshots.getLastFailure() != null)),
          gauge(
              "raft.snapshot.progress.bytes",
              "Bytes processed of the snapshot in progress",
              SnapshotStatus::getBytesDone),
          gauge(
              "raft.snapshot.progress.total.bytes",
              "Total size of the snapshot in progress, 0 if unknown",
              SnapshotStatus::getBytesTotal),
          counter(
              "raft.snapshots.saved", "Snapshots saved on this member", SnapshotStatus::getSaved),
          counter(
              "raft.snapshots.installed",
              "Snapshots installed from other members",
              SnapshotStatus::getInstalled),
          counter(
              "raft.snapshot.sent.bytes",
              "Bytes of snapshots sent to other members",
              SnapshotStatus::getSentBytes),
          counter(
              "raft.snapshot.received.bytes",
              "Bytes of snapshots received from other members",
              SnapshotStatus::getReceivedBytes));

  /** Metrics of each stage of the write path. */
  static final List<Metric<StageStatus>> STAGE =
      List.of(
          gauge("raft.stage.depth", "Entries in the stage", StageStatus::getDepth),
          gauge(
              "raft.stage.depth.bytes",
              "Bytes of the entries in the stage",
              StageStatus::getDepthBytes),
          gauge(
              "raft.stage.oldest.seconds",
              "Age of the oldest batch in the stage, 0 without one",
              stage -> seconds(stage.getOldestMs())),
          gauge(
              "raft.stage.slow.seconds",
              "Time for which the stage has been several times slower than normal, else 0",
              stage -> seconds(stage.getSlowMs())),
          counter(
              "raft.stage.batches", "Batches that the stage has started", StageStatus::getBatches),
          counter(
              "raft.stage.entries",
              "Entries in all batches of the stage",
              StageStatus::getEntries));

  /** The alarms that only a host raises. Its gauges need no list of codes. */
  private static final Set<String> HOST_ALARMS =
      Set.of(
          RaftAlarm.TIMING_DIFFERS,
          RaftAlarm.REGISTRY_UNAVAILABLE,
          RaftAlarm.DUPLICATE_GROUP,
          RaftAlarm.REPLICATION_GAP);

  /** The alarm codes that have a gauge; each is the name of its constant. */
  static final List<String> ALARMS =
      Stream.of(RaftAlarm.class.getFields())
          .map(Field::getName)
          .filter(code -> !HOST_ALARMS.contains(code))
          .toList();

  /** The published latency quantiles, by tag value. */
  static final Map<String, ToLongFunction<LatencyStatus>> QUANTILES =
      Map.of(
          "0.5", LatencyStatus::getP50Micros,
          "0.9", LatencyStatus::getP90Micros,
          "0.99", LatencyStatus::getP99Micros,
          "1", LatencyStatus::getMaxMicros);

  /** Metrics of each peer as seen from this member; NaN if unknown. */
  static final List<Metric<Peer>> PEER =
      List.of(
          gauge(
              "raft.peer.heard.age.seconds",
              "Time since the last message from the peer",
              peer -> peer.contact().map(c -> seconds(c.getHeardAgeMs())).orElse(Double.NaN)),
          gauge(
              "raft.follower.lag.entries",
              "On a leader: entries that the follower has not acknowledged as durable",
              peer -> peer.ofFollower(f -> peer.status().getLastIndex() - f.getMatchIndex())),
          gauge(
              "raft.follower.contact.age.seconds",
              "On a leader: time since the follower's last response",
              peer -> peer.ofFollower(f -> seconds(f.getLastContactAgeMs()))),
          gauge(
              "raft.follower.round.trip.seconds",
              "On a leader: round-trip time of the follower's last acknowledged heartbeat",
              peer -> peer.ofFollower(f -> seconds(f.getRoundTripMs()))),
          gauge(
              "raft.follower.in.flight.bytes",
              "On a leader: bytes of entries sent to the follower and not yet acknowledged",
              peer -> peer.ofFollower(FollowerStatus::getBytesInFlight)),
          gauge(
              "raft.follower.damaged",
              "On a leader: 1 if the follower has lost entries and does not count for"
                  + " the quorum, else 0",
              peer -> peer.ofFollower(f -> flag(f.isDamaged()))),
          gauge(
              "raft.follower.snapshot",
              "On a leader: 1 while the follower downloads a snapshot, else 0",
              peer -> peer.ofFollower(f -> flag(f.getSnapshotIndex() > 0))));

  private Catalogue() {}

  private static double onLeader(QuorumVerdict verdict, int value) {
    return verdict.leader().isPresent() ? value : Double.NaN;
  }

  private static double ofWitness(RaftStatus status, ToLongFunction<WitnessStatus> value) {
    return status.getWitness() == null ? Double.NaN : value.applyAsLong(status.getWitness());
  }

  private static double ratio(long part, long whole) {
    return part < 0 || whole <= 0 ? Double.NaN : (double) part / whole;
  }

  /** Returns the gauge for whether a member votes. */
  static Metric<QuorumVerdict> voter(String nodeId) {
    return gauge(
        "raft.voter",
        "1 if this node is a voter, else 0",
        verdict ->
            flag(
                verdict.voters().voters().contains(nodeId)
                    && verdict.state() != QuorumVerdict.State.REMOVED));
  }

  /** Returns the gauge for a follower's condition. */
  static Metric<QuorumVerdict> followerUp(String nodeId) {
    return gauge(
        "raft.follower.up",
        "On a leader: 1 if the follower is reachable, in sync and can store entries, else 0",
        verdict ->
            onLeader(
                verdict,
                flag(
                    verdict
                        .member(nodeId)
                        .filter(m -> m.condition() == MemberCondition.UP)
                        .isPresent())));
  }

  /** Returns the gauge for a latency quantile, which is NaN if no batch completed recently. */
  static Metric<StageStatus> latency(ToLongFunction<LatencyStatus> quantile) {
    return gauge(
        "raft.stage.latency.seconds",
        "Latency of the batches that completed the stage in the last 10 to 20 seconds",
        stage ->
            stage.getLatency() == null
                ? Double.NaN
                : quantile.applyAsLong(stage.getLatency()) / 1e6);
  }

  private static double age(SnapshotStatus snapshots) {
    return snapshots.getLastIndex() == 0
        ? Double.NaN
        : seconds(Math.max(0, System.currentTimeMillis() - snapshots.getSavedAtMs()));
  }

  /**
   * A peer in a status report.
   *
   * @param status the report
   * @param nodeId the peer
   */
  record Peer(RaftStatus status, String nodeId) {
    private Optional<PeerContact> contact() {
      return status.getContacts().stream()
          .filter(contact -> contact.getNodeId().equals(nodeId))
          .findFirst();
    }

    private double ofFollower(java.util.function.ToDoubleFunction<FollowerStatus> value) {
      return status.getFollowers().stream()
          .filter(follower -> follower.getNodeId().equals(nodeId))
          .mapToDouble(value)
          .findFirst()
          .orElse(Double.NaN);
    }
  }
}
