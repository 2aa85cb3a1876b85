package io.vertxraft.consensus;

import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.MembershipCodec;
import io.vertxraft.protocol.MembershipEntry;
import java.util.Map;
import java.util.TreeMap;

/**
 * The configuration entries in the log, maintained by {@link LogView}. The newest one is in force
 * from its append, committed or not, until it is truncated or superseded (§6).
 *
 * <p>Older logs may name no incarnation for a voter, and format 5 has no configuration entries. A
 * node that joined empty neither votes nor campaigns while its log ends among such entries. A
 * member with such a log cannot check incarnations, so it counts votes from any directory. The same
 * holds in a format 5 group until it has an identity, which needs all members upgraded and running.
 */
public final class MembershipLog {
  /** By log index; the first may have been compacted. */
  private final TreeMap<Long, MembershipEntry> entries = new TreeMap<>();

  private MembershipEntry inForce = MembershipEntry.UNKNOWN;
  private Configuration configuration;
  private boolean hasWitness;

  /** Index of a configuration, reported by a peer, that omits this member; 0 for none. */
  private long removedBy;

  /** Creates an instance without configurations. */
  public MembershipLog() {}

  /**
   * Creates an instance with recovered configurations.
   *
   * @param known the configurations from the log and the newest snapshot, by index
   */
  public MembershipLog(Map<Long, MembershipEntry> known) {
    entries.putAll(known);
    changed();
  }

  /** Returns the newest configuration, or {@link MembershipEntry#UNKNOWN}. */
  public MembershipEntry inForce() {
    return inForce;
  }

  /** Returns whether the configuration in force has a witness. Every turn asks that. */
  public boolean hasWitness() {
    return hasWitness;
  }

  /** Returns the index of the configuration in force; 0 if there is none. */
  public long index() {
    return entries.isEmpty() ? 0 : entries.lastKey();
  }

  /** Returns the index of the oldest known configuration; 0 if there is none. */
  long firstIndex() {
    return entries.isEmpty() ? 0 : entries.firstKey();
  }

  /** Returns the index of the last configuration at or before {@code commitIndex}; 0 for none. */
  public long committedIndex(long commitIndex) {
    Long index = entries.floorKey(commitIndex);
    return index == null ? 0 : index;
  }

  /** Returns whether any configuration is at or before {@code commitIndex}. */
  boolean hasCommitted(long commitIndex) {
    return !entries.isEmpty() && entries.firstKey() <= commitIndex;
  }

  /** Returns the configuration in force as of {@code index}. */
  public MembershipEntry at(long index) {
    Map.Entry<Long, MembershipEntry> entry = entries.floorEntry(index);
    return entry == null ? MembershipEntry.UNKNOWN : entry.getValue();
  }

  /** Records a peer's report that the configuration at {@code index} omits this member. */
  public void toldToBeGone(long index) {
    removedBy = Math.max(removedBy, index);
  }

  /** Returns whether a peer has reported a newer configuration that omits this member. */
  public boolean isToldToBeGone() {
    return removedBy > index();
  }

  /** Returns the voters and learners; null if the log has no configuration. */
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

  /** Drops the configurations before {@code firstIndex}, except the last, which still applies. */
  void compactedTo(long firstIndex) {
    Long last = entries.lowerKey(firstIndex);
    if (last != null) {
      entries.headMap(last, false).clear();
    }
  }

  /** Replaces all configurations with that of a snapshot that ends at {@code index}. */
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
    hasWitness = inForce.hasWitness();
  }
}
