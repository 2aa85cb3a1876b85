package io.vertxraft.consensus;

import io.vertxraft.protocol.AppendEntriesReply;
import io.vertxraft.protocol.HardState;
import io.vertxraft.protocol.InstallSnapshot;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.Message;
import java.util.ArrayList;
import java.util.List;

/**
 * The output of a turn, as values. The caller executes the effects once, in this order: sends,
 * discovered group, persist, compaction, loads, restore, commit, install, reads, notices.
 *
 * <p>{@link #send} accepts only messages that do not depend on durable state. All others must use
 * {@link #sendWhenDurable}, and are sent after the turn's {@link Persist} is durable.
 */
public final class Effects {
  /** A message and its recipient. */
  public record Outbound(String to, Message message) {
    /**
     * Appends this message to a batch. An acknowledgement replaces the preceding one if it covers
     * it, so a follower acknowledges once per fsync instead of once per message.
     */
    public void addTo(List<Outbound> others) {
      int last = others.size() - 1;
      if (last >= 0 && covers(others.get(last))) {
        others.set(last, this);
      } else {
        others.add(this);
      }
    }

    private boolean covers(Outbound earlier) {
      return message instanceof AppendEntriesReply reply
          && earlier.message instanceof AppendEntriesReply earlierReply
          && to.equals(earlier.to)
          && reply.covers(earlierReply);
    }
  }

  /**
   * A durable write, ordered after all earlier writes, and the messages that wait for it.
   *
   * @param seq the write's sequence number; if there is nothing to write, that of the last write
   *     issued
   * @param hardState new term and vote, or null
   * @param newStart if not null, a snapshot has replaced the log: storage first discards all
   *     entries and restarts the log here, and {@code truncateFrom} is 0
   * @param truncateFrom first index to remove, or 0
   * @param entries entries to append
   * @param messages messages to send once this write and all earlier ones are durable
   */
  public record Persist(
      long seq,
      HardState hardState,
      LogStart newStart,
      long truncateFrom,
      List<LogEntry> entries,
      List<Outbound> messages) {
    /** Returns whether this effect carries only messages. */
    public boolean nothingToWrite() {
      return hardState == null && newStart == null && truncateFrom == 0 && entries.isEmpty();
    }
  }

  /**
   * The start of a log.
   *
   * @param firstIndex index of the first entry, which may not exist yet
   * @param prevTerm term of the entry before it
   */
  public record LogStart(long firstIndex, long prevTerm) {}

  /**
   * Requests that a snapshot be fetched, because the leader has compacted entries that this member
   * needs. Repeated with each offer; a fetch in progress continues.
   */
  public record Install(String leader, InstallSnapshot offer) {}

  /**
   * Requests durable entries for the follower {@code peer}; pass them to {@link RaftCore#loaded}.
   */
  public record Load(String peer, long term, long fromIndex, long toIndex, long bytesMax) {}

  /** A state change that is reported to the runtime. */
  public sealed interface Notice
      permits RoleChanged,
          LeaderChanged,
          LeadershipLost,
          ProgressChanged,
          TransferEnded,
          DamageFound,
          Healed,
          StateAhead,
          OlderCopyFound {}

  /** The member's role or term changed. */
  public record RoleChanged(RoleKind role, long term, String cause) implements Notice {}

  /** The known leader changed; {@code leaderId} is null if there is none. */
  public record LeaderChanged(String leaderId, long term) implements Notice {}

  /** The member no longer leads {@code term}; the outcome of uncommitted proposals is unknown. */
  public record LeadershipLost(long term, String cause) implements Notice {}

  /** Replication to a follower changed its state. */
  public record ProgressChanged(String peer, Progress.State state, String cause)
      implements Notice {}

  /** A leadership transfer was aborted, and the member remains the leader. */
  public record TransferEnded(String target, String cause) implements Notice {}

  /**
   * A follower has lost entries that it may have acknowledged, and does not count until it is
   * repaired.
   */
  public record DamageFound(String peer) implements Notice {}

  /**
   * A peer reports that this member acknowledged entries up to {@code heldIndex} that its disk
   * lacks: the directory was restored from an older copy.
   */
  public record OlderCopyFound(String informant, long heldIndex) implements Notice {}

  /** This member's corrupt log is repaired: it holds every entry that it may have acknowledged. */
  public record Healed(long index) implements Notice {}

  /** The durable state includes entries that the group has not committed, so it is another's. */
  public record StateAhead(long stateIndex, long commitIndex) implements Notice {}

  /**
   * The result of {@link Leadership#read}.
   *
   * @param id identifies the read
   * @param index the index to apply before serving the read; negative if the member is not the
   *     leader
   */
  public record Read(long id, long index) {
    /** Returns whether the read may be served. */
    public boolean isGranted() {
      return index >= 0;
    }
  }

  private final List<Outbound> sends = new ArrayList<>(0);
  private final List<Outbound> whenDurable = new ArrayList<>(0);

  // Most turns have none of these.
  private List<Load> loads = List.of();
  private List<Read> reads = List.of();
  private List<Notice> notices = List.of();
  private Persist persist;
  private long commitIndex;
  private Install install;
  private long restoreIndex;
  private long compactTo;
  private boolean snapshotWanted;
  private long discoveredGroup;

  /** Returns the messages to send immediately. */
  public List<Outbound> sends() {
    return sends;
  }

  /**
   * Returns the new value of {@link DurableFacts#existingGroup()}, or 0 for no change. It must be
   * durable no later than the turn's write.
   */
  public long discoveredGroup() {
    return discoveredGroup;
  }

  /**
   * Returns the turn's write, or null if there is nothing to write and no message waits for one.
   */
  public Persist persist() {
    return persist;
  }

  /** Returns the entries to read from storage. */
  public List<Load> loads() {
    return loads;
  }

  /** Returns the index up to which entries may be applied, or 0 if it has not advanced. */
  public long commitIndex() {
    return commitIndex;
  }

  /** Returns the leader's latest snapshot offer, or null. */
  public Install install() {
    return install;
  }

  /**
   * Returns the last index of a durable snapshot that replaces the unapplied entries up to it, or
   * 0. The snapshot must be loaded before any later entry is applied.
   */
  public long restoreIndex() {
    return restoreIndex;
  }

  /** Returns the first index to keep in storage, or 0. Compaction must follow the write. */
  public long compactTo() {
    return compactTo;
  }

  /**
   * Returns whether a snapshot should be taken, because a follower needs one and none is available.
   */
  public boolean snapshotWanted() {
    return snapshotWanted;
  }

  /** Returns the read results, in the order in which they were decided. */
  public List<Read> reads() {
    return reads;
  }

  /** Returns the notices, in order. */
  public List<Notice> notices() {
    return notices;
  }

  void send(String to, Message.Immediate message) {
    sends.add(new Outbound(to, message));
  }

  void sendWhenDurable(String to, Message.AfterDurable message) {
    new Outbound(to, message).addTo(whenDurable);
  }

  void load(Load load) {
    loads = with(loads, load);
  }

  void read(long id, long index) {
    reads = with(reads, new Read(id, index));
  }

  void refuseRead(long id) {
    reads = with(reads, new Read(id, -1));
  }

  void notice(Notice notice) {
    notices = with(notices, notice);
  }

  void commit(long index) {
    commitIndex = index;
  }

  private static <T> List<T> with(List<T> list, T next) {
    List<T> longer = list.isEmpty() ? new ArrayList<>() : list;
    longer.add(next);
    return longer;
  }

  void install(String leader, InstallSnapshot offer) {
    install = new Install(leader, offer);
  }

  void restore(long index) {
    restoreIndex = index;
  }

  void compact(long firstIndex) {
    compactTo = firstIndex;
  }

  void discovered(long group) {
    discoveredGroup = group;
  }

  void wantSnapshot() {
    snapshotWanted = true;
  }

  boolean somethingWaits() {
    return !whenDurable.isEmpty();
  }

  void persist(
      long seq, HardState hardState, LogStart newStart, long truncateFrom, List<LogEntry> entries) {
    persist = new Persist(seq, hardState, newStart, truncateFrom, entries, whenDurable);
  }
}
