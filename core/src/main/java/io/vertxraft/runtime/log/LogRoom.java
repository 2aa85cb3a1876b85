package io.vertxraft.runtime.log;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftEventType;
import io.vertxraft.WitnessStatus;
import io.vertxraft.consensus.DiskReserve;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.runtime.apply.Applier;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.context.Rejections;
import io.vertxraft.runtime.snapshot.SnapshotExecutor;
import io.vertxraft.spi.Room;
import java.util.ArrayList;
import java.util.List;

/**
 * Tells the consensus core whether this member has space for entries. A data member has none while
 * a due snapshot needs the rest. A witness has none once the log that it retains for the data
 * members has reached its limit. Its disk is then the reserve for the entries that replace such a
 * member. Confined to the node's context.
 */
final class LogRoom {
  /** The retained size is measured in steps of this fraction of the limit. */
  private static final int STEPS = 256;

  /** A restart counts the entries after the newest snapshot as retained: at most this fraction. */
  private static final int SNAPSHOTS_PER_LIMIT = 16;

  /** The size of all entries that were applied since the start, up to an index. */
  private record Sample(long index, long total) {}

  private final MemberContext parts;
  private final RaftCore core;
  private final Applier applier;
  private final SnapshotExecutor snapshots;
  private final long bytesMax;

  /** Begins with the last sample at or before the safe index. */
  private final List<Sample> samples = new ArrayList<>();

  private long savedTotal;
  private boolean isFull;
  private boolean isAlarming;
  private boolean wasDiskLow;

  LogRoom(MemberContext parts, Applier applier, SnapshotExecutor snapshots) {
    this.parts = parts;
    this.core = parts.core();
    this.applier = applier;
    this.snapshots = snapshots;
    this.bytesMax = parts.options().getWitnessLogBytesMax();
    parts.alarms().watch(RaftAlarm.DISK_FULL, this::diskAlarm, "disk space is sufficient again");
  }

  void start() {
    if (core.witnesses().isLocal()) {
      samples.add(new Sample(0, 0));
    }
    // A leader must commit its first entry before the members can replay, save and compact.
    if (core.witnesses().isLocal() || hasOwnBudget()) {
      core.eligibility().reserve(new DiskReserve(parts.storage()::reserveBytes, false));
    }
    parts.storage().roomHandler(this::diskChanged);
    wasDiskLow = disk().low();
    if (wasDiskLow) {
      changed();
    }
  }

  /** A host has one reserve and one alarm for all its replicas. */
  private boolean hasOwnBudget() {
    return disk().budget() != null && !parts.shared().isHosted();
  }

  private void diskChanged(Room room) {
    if (room.budget() == null || room.low() != wasDiskLow) {
      wasDiskLow = room.low();
      changed();
    }
    if (room.budget() != null) {
      snapshots.saveIfDue();
    }
  }

  /** Returns the text of the alarm of a low disk, or null. */
  private String diskAlarm() {
    return disk().low() && hasOwnBudget() ? disk().reason() : null;
  }

  private Room disk() {
    return parts.storage().room();
  }

  /** Returns why the member accepts no commands, or null. */
  String shortage() {
    if (!disk().low() && !isFull) {
      return null;
    }
    return core.witnesses().isLocal() && !disk().low()
        ? advice("has reached")
        : Rejections.shortage(disk(), core.nodeId());
  }

  private void changed() {
    String shortage = shortage();
    parts.host().step(raft -> raft.roomChanged(shortage != null, parts.scheduler().nanoTime()));
    if (shortage == null) {
      snapshots.saveIfDue();
    }
    parts
        .events()
        .publish(
            RaftEventType.ROOM_CHANGED,
            null,
            shortage == null ? "disk space is sufficient again" : shortage);
  }

  void turnEnded() {
    boolean wasFull = isFull;
    if (core.witnesses().isLocal()) {
      checkRetainedLog();
    } else {
      isFull = snapshots.needsRemainingSpace();
    }
    if (isFull != wasFull) {
      changed();
    }
  }

  /** Compares the retained log of a witness with its limit. */
  private void checkRetainedLog() {
    long total = applier.sizes().total();
    if (total - samples.get(samples.size() - 1).total() > bytesMax / STEPS) {
      samples.add(new Sample(applier.appliedIndex(), total));
    }
    while (samples.size() > 1 && samples.get(1).index() <= core.witnesses().safeIndex()) {
      samples.remove(0);
    }
    long retained = retainedBytes();
    if (total - retained - savedTotal > bytesMax / SNAPSHOTS_PER_LIMIT || disk().low()) {
      savedTotal = total - retained;
      snapshots.saveSafeIndex();
    }
    boolean wasFull = isFull;
    isFull = retained >= bytesMax;
    if (isFull != wasFull || isAlarming != (retained > bytesMax / 2)) {
      isAlarming = retained > bytesMax / 2;
      String text = isAlarming ? advice(isFull ? "has reached" : "exceeds half of") : null;
      parts.alarms().report(RaftAlarm.WITNESS_LOG, text, "the data members have caught up");
    }
  }

  private long retainedBytes() {
    boolean isAllSafe = samples.isEmpty() || applier.appliedIndex() <= core.witnesses().safeIndex();
    return isAllSafe ? 0 : applier.sizes().total() - samples.get(0).total();
  }

  private String advice(String relation) {
    return format(
        "the log that the witness %s retains for a data member that is behind %s witnessLogBytesMax = %d, at which writes that need the witness fail: start or replace that member",
        core.nodeId(), relation, bytesMax);
  }

  /** Returns the status of a witness; null on a data member. */
  WitnessStatus describe() {
    return core.witnesses().isLocal()
        ? new WitnessStatus()
            .setSafeIndex(core.witnesses().safeIndex())
            .setRetainedBytes(retainedBytes())
            .setRetainedBytesMax(bytesMax)
        : null;
  }
}
