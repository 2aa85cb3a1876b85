package io.vertxraft.testkit.impl.sim;

import io.vertxraft.protocol.CorruptEntryException;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.testkit.impl.DiskImage;
import io.vertxraft.testkit.impl.snapshot.SnapshotShelf;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.Collections;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.function.LongBinaryOperator;

/**
 * One group's data on a disk: the durable image, the image after all pending writes, and the
 * corrupt entries.
 */
final class DiskVolume {
  final DiskImage durable;
  final DiskImage accepted;
  final DiskShelf shelf;
  final DiskMark mark = new DiskMark();

  /** Whether a member has opened the volume. */
  boolean used;

  private final TreeMap<Long, Flip> flips = new TreeMap<>();
  private boolean lostEntries;

  /** A bit of one stored entry that is not as it was written. */
  private record Flip(LogEntry stored, int bit) {}

  /**
   * An empty volume.
   *
   * @param chains chains of logs that snapshots stand for, see {@link DiskImage}
   */
  DiskVolume(LongBinaryOperator chains) {
    this(chains, new SnapshotShelf());
  }

  private DiskVolume(LongBinaryOperator chains, SnapshotShelf snapshots) {
    durable = new DiskImage(chains);
    accepted = new DiskImage(chains);
    shelf = new DiskShelf(snapshots);
  }

  /** Another volume with what is durable in this one. */
  DiskVolume copy(LongBinaryOperator chains) {
    DiskVolume copy = new DiskVolume(chains, shelf.shelf.copy());
    copy.durable.copyFrom(durable);
    copy.accepted.copyFrom(durable);
    copy.mark.copyFrom(mark);
    copy.lostEntries = true;
    copy.used = used;
    return copy;
  }

  /** Records that the owner may have held entries that this volume lacks. */
  void noteLoss() {
    lostEntries = true;
  }

  /** The entries from {@code index} on were removed or rewritten. */
  void repairFrom(long index) {
    flips.tailMap(index, true).clear();
  }

  /** Drops the corrupt entry at {@code index} and all later ones. */
  void loseFrom(long index, String why) {
    lostEntries = true;
    durable.damage(index, why);
    repairFrom(index);
  }

  /** Drops all entries, because the snapshot that they follow is lost. */
  void loseLog() {
    lostEntries = true;
    repairFrom(0);
  }

  /** Returns whether corruption has ever destroyed durable entries. */
  boolean hasLostEntries() {
    return lostEntries;
  }

  /** The entries before {@code index} were removed. */
  void repairBefore(long index) {
    flips.headMap(index, false).clear();
  }

  /** Corrupts a durable entry at rest, without changing the node's in-memory copies. */
  void flipBit(long index, SimRandom random) {
    long bits = 8L * durable.log().entryAt(index).encodedBytes();
    flips.put(index, new Flip(durable.log().entryAt(index), (int) random.below(bits)));
  }

  /** Returns the indexes of the corrupt entries. */
  NavigableSet<Long> damaged() {
    return Collections.unmodifiableNavigableSet(flips.navigableKeySet());
  }

  /**
   * Decodes a stored entry from a copy of its current bytes on disk.
   *
   * @throws CorruptEntryException if it is corrupt
   */
  LogEntry decode(LogEntry stored, EntryCodec codec) {
    byte[] bytes = stored.encoded().clone();
    Flip flip = flips.get(stored.index());
    if (flip != null && flip.stored() == stored) {
      bytes[flip.bit() / 8] ^= (byte) (1 << flip.bit() % 8);
    }
    return codec.decode(bytes);
  }
}
