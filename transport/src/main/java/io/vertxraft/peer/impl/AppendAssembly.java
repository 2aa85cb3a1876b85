package io.vertxraft.peer.impl;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.CorruptEntryException;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.LogEntry;
import java.util.ArrayList;
import java.util.List;

/** Assembles a received AppendEntries entry by entry, and validates its indexes and terms. */
public final class AppendAssembly {
  private final long term;
  private final long prevLogIndex;
  private final long prevLogTerm;
  private final long leaderCommit;
  private final EntryCodec codec;
  private final List<LogEntry> entries;
  private long lastIndex;
  private long lastTerm;

  /**
   * Starts a message without entries.
   *
   * @param count the number of entries that will be added
   * @param codec verifies their checksums
   * @throws ProtocolException if their indexes would overflow
   */
  public AppendAssembly(
      long term,
      long prevLogIndex,
      long prevLogTerm,
      long leaderCommit,
      int count,
      EntryCodec codec) {
    if (prevLogIndex > Long.MAX_VALUE - count) {
      throw new ProtocolException(
          format("prev_log_index %d overflows the entry indexes", prevLogIndex));
    }
    this.term = term;
    this.prevLogIndex = prevLogIndex;
    this.prevLogTerm = prevLogTerm;
    this.leaderCommit = leaderCommit;
    this.codec = codec;
    this.entries = new ArrayList<>(count);
    this.lastIndex = prevLogIndex;
    this.lastTerm = prevLogTerm;
  }

  /**
   * Adds the next entry.
   *
   * @param encoded becomes part of the message without being copied
   * @throws ProtocolException if it is corrupt, or has the wrong index or term
   */
  public void add(byte[] encoded) {
    LogEntry entry;
    try {
      entry = codec.decode(encoded);
    } catch (CorruptEntryException e) {
      throw new ProtocolException(e.getMessage(), e);
    }
    lastIndex++;
    if (entry.index() != lastIndex) {
      throw new ProtocolException(
          format("entry has index %d, expected %d", entry.index(), lastIndex));
    }
    // Terms never decrease along a log, and no leader holds an entry of a later term than its own.
    if (entry.term() < lastTerm || entry.term() > term) {
      throw new ProtocolException(
          format("entry %d has term %d, outside %d..%d", lastIndex, entry.term(), lastTerm, term));
    }
    lastTerm = entry.term();
    entries.add(entry);
  }

  /** Returns the message with the entries added so far. */
  public AppendEntries build() {
    return build(0);
  }

  /** Returns the message with the entries added so far, and the id of the previous term. */
  public AppendEntries build(long prevLogTermId) {
    return new AppendEntries(term, prevLogIndex, prevLogTerm, leaderCommit, entries, prevLogTermId);
  }
}
