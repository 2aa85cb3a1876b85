package io.vertxraft.runtime.host.replica;

import io.vertxraft.NodeState;
import io.vertxraft.runtime.host.model.ReplicaRecord;
import io.vertxraft.runtime.hosting.ReplicaView;
import io.vertxraft.runtime.node.NodeRuntime;
import io.vertxraft.runtime.node.ReplicaControl;

/** A replica on this host. Written on the host's context; readable from any thread. */
public final class Replica {
  private final String groupId;
  private final long incarnation;
  private final ReplicaTable table;

  /** The identity that the storage held at the start, or 0. A forced recovery changes only this. */
  private final long storedIdentity;

  private volatile ReplicaRecord record;
  private volatile NodeRuntime node;
  private volatile ReplicaView view = ReplicaView.STARTING;

  private volatile boolean isDormant;
  private volatile boolean isReopening;

  /** Cleared on the replica's own context. */
  private volatile boolean isRecovering;

  /** The replica's standing when its last node was closed. */
  private ReplicaControl.Standing lastStanding = ReplicaControl.Standing.NONE;

  private boolean hasForeignEnding;

  /** Whether {@code stopReplica} has stopped it, as opposed to a failure or a restart. */
  private boolean isStopped;

  /** The consecutive sweeps of {@code ReplicaAudit} in which the replica had no leader. */
  private int doubts;

  private boolean isUnaudited;

  /** A digest of what the registry was last told about the replica. */
  private long reported;

  /** The snapshot that a prepared replica receives, or null. */
  private SnapshotFill fill;

  Replica(
      String groupId,
      long incarnation,
      long storedIdentity,
      ReplicaRecord record,
      ReplicaTable table) {
    this.table = table;
    this.storedIdentity = storedIdentity;
    this.groupId = groupId;
    this.incarnation = incarnation;
    this.record = record;
  }

  /** Returns true the first time that a peer reports an end of the group in another history. */
  boolean noteForeignEnding() {
    boolean isFirst = !hasForeignEnding;
    hasForeignEnding = true;
    return isFirst;
  }

  public String groupId() {
    return groupId;
  }

  /** Returns the random number that distinguishes this replica from all others of its node. */
  public long incarnation() {
    return incarnation;
  }

  /** Returns the group's identity, also while the replica is not running; 0 if it is unknown. */
  public long identity() {
    long running = view.identity();
    long known = running == 0 ? storedIdentity : running;
    return known == 0 ? record.identity() : known;
  }

  /** Returns whether the replica is only reserved for a creation that may still be aborted. */
  public boolean isPrepared() {
    return record.stage() == ReplicaRecord.Stage.PREPARED;
  }

  /** Returns whether the replica comes from a backup. Its first leader gives it an identity. */
  public boolean isRestored() {
    return record.stage() == ReplicaRecord.Stage.RESTORED;
  }

  /** Returns the replica's node, or null if it is prepared, stopped or could not start. */
  public NodeRuntime node() {
    return node;
  }

  /** Returns the replica's latest view. */
  public ReplicaView view() {
    return view;
  }

  public ReplicaRecord record() {
    return record;
  }

  public void record(ReplicaRecord newRecord) {
    record = newRecord;
  }

  public void node(NodeRuntime newNode) {
    node = newNode;
  }

  public void view(ReplicaView newView) {
    boolean isNews = newView.isBehind() && !view.isBehind();
    view = newView;
    isDormant = false;
    isReopening &= newView.state() == NodeState.STARTING;
    table.changed(groupId);
    if (isNews) {
      table.reportLoss();
    }
  }

  /** Returns whether the replica has been neither opened nor stopped since the host started. */
  public boolean isDormant() {
    return isDormant;
  }

  public void markDormant() {
    isDormant = true;
    isUnaudited = true;
    isReopening = true;
    isRecovering = true;
  }

  /**
   * Returns whether the replica runs, but has not been ready since the host restarted. With a full
   * disk it cannot catch up, which must not affect the host's readiness.
   */
  public boolean isRecovering() {
    return isRecovering && view.state() == NodeState.RUNNING && view.shortage() == null;
  }

  /** Returns whether the replica has failed without having been ready since the host restarted. */
  public boolean hasFailedToRecover() {
    return isRecovering && view.state() == NodeState.FAILED;
  }

  void becameReady() {
    isRecovering = false;
  }

  /** Returns whether the replica is dormant, or has not finished its first opening. */
  public boolean isReopening() {
    return isReopening;
  }

  ReplicaControl.Standing lastStanding() {
    return lastStanding;
  }

  void lastStanding(ReplicaControl.Standing standing) {
    lastStanding = standing;
  }

  public boolean isStopped() {
    return isStopped;
  }

  public void stopped(boolean stopped) {
    isStopped = stopped;
  }

  /** Returns whether the replica was stored before the host started, and not audited since. */
  public boolean isUnaudited() {
    return isUnaudited;
  }

  public void audited() {
    isUnaudited = false;
  }

  public SnapshotFill fill() {
    return fill;
  }

  public void fill(SnapshotFill newFill) {
    fill = newFill;
  }

  public int doubts() {
    return doubts;
  }

  public void doubts(int count) {
    doubts = count;
  }

  public long reported() {
    return reported;
  }

  public void reported(long digest) {
    reported = digest;
  }
}
