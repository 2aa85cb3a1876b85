package io.vertxraft.testkit.impl.sim;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StorageException.Kind;
import io.vertxraft.testkit.impl.snapshot.SnapshotMedium.Step;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.EnumSet;
import java.util.Set;

/** The latency and faults of snapshot steps on a disk. */
final class DiskSnapshots {
  private final SimLoop loop;
  private final String disk;
  private final int owner;
  private final DiskRoom room;
  private final DiskTime time;
  private final SimRandom random;
  private final StorageCalls steps;
  private final Set<SnapshotFault> waiting = EnumSet.noneOf(SnapshotFault.class);

  DiskSnapshots(
      SimLoop loop, String disk, int owner, DiskRoom room, DiskTime time, SimRandom random) {
    this.loop = loop;
    this.disk = disk;
    this.owner = owner;
    this.room = room;
    this.time = time;
    this.random = random;
    this.steps = new StorageCalls(loop, WorldMark.CRASH_INSIDE_SNAPSHOT);
  }

  SimRandom random() {
    return random;
  }

  /** Returns the step counter that triggers power loss. */
  StorageCalls steps() {
    return steps;
  }

  /** Runs {@code end} when a step that moves {@code bytes} is over. */
  void after(long bytes, Runnable end) {
    time.after(TraceKind.DISK_SNAPSHOT, bytes, end);
  }

  /** Injects a fault into the next step to which it applies. */
  void add(SnapshotFault fault) {
    loop.record(TraceKind.FAULT, owner, fault.ordinal(), 0, fault);
    waiting.add(fault);
  }

  /** Removes all pending faults. */
  void clear() {
    waiting.clear();
  }

  /** Returns the fault for a step that ends now, or null. */
  SnapshotFault next(Step step) {
    for (SnapshotFault fault : waiting) {
      if (fault.strikes(step)) {
        waiting.remove(fault);
        loop.record(TraceKind.DISK_FAULT, owner, step.ordinal(), fault.ordinal(), fault);
        loop.reached(
            fault == SnapshotFault.HANG
                ? WorldMark.SNAPSHOT_STEP_HUNG
                : WorldMark.SNAPSHOT_STEP_FAILED);
        return fault;
      }
    }
    return null;
  }

  /** Returns how a step fails, or null if it does not. */
  StorageException failure(SnapshotFault fault, Step step, long bytes) {
    if (!room.hasSpaceFor(step, bytes)) {
      loop.reached(WorldMark.DISK_FULL_REFUSED);
      return room.refusal();
    }
    if (fault == null || fault == SnapshotFault.LOST_SYNC) {
      return null;
    }
    Kind kind = fault == SnapshotFault.NO_ROOM ? Kind.DISK_FULL : Kind.IO_ERROR;
    return new StorageException(kind, format("disk '%s': %s of a snapshot: %s", disk, step, fault));
  }

  /** Records a coverage mark for corruption or a resumed draft. */
  void reached(WorldMark mark) {
    loop.reached(mark);
  }
}
