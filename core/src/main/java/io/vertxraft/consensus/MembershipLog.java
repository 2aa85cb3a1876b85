package io.vertxraft.consensus;

import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.MembershipCodec;
import io.vertxraft.protocol.MembershipEntry;
import java.util.Map;
import java.util.TreeMap;

/**
 * Who the members are, as the log says: the newest entry about it is in force from its append on,
 * committed or not, and gone when it is truncated (§6). Part of {@link LogView}, which keeps it.
 */
public final class MembershipLog {
  /** By index of the entry; the first may be of an entry that is gone from the log. */
  private final TreeMap<Long, MembershipEntry> entries = new TreeMap<>();

  private MembershipEntry inForce = MembershipEntry.UNKNOWN;
  private Configuration configuration;

  /** Index of an entry that others know and that does not name this member; 0 for none. */
  private long removedBy;

  /** The log says nothing yet. */
  public MembershipLog() {}

  /**
   * The log as recovered.
   *
   * @param known by index, as entries and the newest snapshot say it
   */
  public MembershipLog(Map<Long, MembershipEntry> known) {
    entries.putAll(known);
    changed();
  }

  /** The newest there is; {@link MembershipEntry#UNKNOWN} if there is none. */
  public MembershipEntry inForce() {
    return inForce;
  }

  /** Index of the entry that is in force; 0 if there is none. */
  public long index() {
    return entries.isEmpty() ? 0 : entries.lastKey();
  }

  /** Index of the entry that was in force as of the one at {@code commitIndex}; 0 for none. */
  public long committedIndex(long commitIndex) {
    Long index = entries.floorKey(commitIndex);
    return index == null ? 0 : index;
  }

  /** Returns whether any configuration is at or before {@code commitIndex}. */
  boolean hasCommitted(long commitIndex) {
    return !entries.isEmpty() && entries.firstKey() <= commitIndex;
  }

  /** What was in force as of the entry at {@code index}. */
  public MembershipEntry at(long index) {
    Map.Entry<Long, MembershipEntry> entry = entries.floorEntry(index);
    return entry == null ? MembershipEntry.UNKNOWN : entry.getValue();
  }

  /** Others know an entry at {@code index} that does not name this member. */
  public void toldToBeGone(long index) {
    removedBy = Math.max(removedBy, index);
  }

  /** Whether others know a newer entry, which does not name this member. */
  public boolean isToldToBeGone() {
    return removedBy > index();
  }

  /** Who votes; null if the log does not say. */
  Configuration configuration() {
    return configuration;
  }

  void appended(LogEntry entry) {
    if (entry.type() == EntryType.CONFIGURATION) {
      entries.put(entry.index(), MembershipCodec.decode(entry));
      changed();
    }
  }

  void truncatedFrom(long index) {
    if (!entries.isEmpty() && entries.lastKey() >= index) {
      entries.tailMap(index, true).clear();
      changed();
    }
  }

  /** The entries before {@code firstIndex} are gone; what they said last still holds. */
  void compactedTo(long firstIndex) {
    Long last = entries.lowerKey(firstIndex);
    if (last != null) {
      entries.headMap(last, false).clear();
    }
  }

  /** The log begins anew after the last entry of a snapshot. */
  void restartedAfter(long index, MembershipEntry asOfSnapshot) {
    entries.clear();
    if (asOfSnapshot.isKnown()) {
      entries.put(index, asOfSnapshot);
    }
    changed();
  }

  private void changed() {
    inForce = entries.isEmpty() ? MembershipEntry.UNKNOWN : entries.lastEntry().getValue();
    configuration = inForce.isKnown() ? inForce.configuration() : null;
  }
}
