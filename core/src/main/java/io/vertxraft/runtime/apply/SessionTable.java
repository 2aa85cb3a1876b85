package io.vertxraft.runtime.apply;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.RaftException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.protocol.CopyCause;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.runtime.command.CopyRecord;
import io.vertxraft.runtime.command.VersionGate;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Deduplicates commands: holds the group's client sessions, and the replies that a retry may still
 * need (section 6.3 of the Raft thesis). The table is part of the replicated state. Only committed
 * entries change it, in log order, so it is identical on every member at the same index.
 *
 * <p>Sessions expire by log time, which the leader writes into the entries and which never
 * decreases. No wall clock is involved, and log time does not advance while there is no leader.
 *
 * <p>Each entry is processed twice, both times in log order: it is {@linkplain #admit admitted}
 * before its batch is applied, and {@linkplain #settle settled} afterwards.
 *
 * <p>The library manages sessions, because deduplication must survive failovers and restarts
 * identically on every member. The table is stored in snapshots. Sequence numbers may arrive in any
 * order within a window of 1,024, so one lost command does not block the others.
 */
public final class SessionTable {
  /** The maximum number of commands per session whose replies are not yet acknowledged. */
  static final int WINDOW = 1_024;

  /** The maximum number of such commands in all sessions together. */
  static final int SLOTS_MAX = 500_000;

  /** The maximum session timeout in milliseconds: 30 days. */
  public static final long KEPT_MS_MAX = 30L * 86_400_000;

  private static final byte FORMAT_VERSION = 1;

  /** Used once the application version is above 0, so that earlier releases refuse the snapshot. */
  private static final byte FORMAT_WITH_VERSIONS = 2;

  /** The layout of format 2, while read-only mode is on; earlier releases refuse it too. */
  private static final byte FORMAT_READ_ONLY = 3;

  /** Once commands are evaluated: the base of the next one, followed by format 2 or 3. */
  private static final byte FORMAT_EVALUATED = 4;

  private static final int KEPT_ANYWAY = 1_024;
  private static final Buffer NO_BYTES = Buffer.buffer(0);

  /** Encoded lengths for a missing reply; earlier versions read any negative length as NONE. */
  private static final int NONE = -1;

  private static final int SKIPPED = -2;

  /** The outcome of one session command. */
  static final class Slot {
    final long index;
    final long sequence;

    /** Null until the command is settled, and after the reply is evicted. */
    Buffer reply;

    /** Whether the group has skipped the command instead of applying it. */
    boolean skipped;

    Slot(long index, long sequence, Buffer reply) {
      this.index = index;
      this.sequence = sequence;
      this.reply = reply;
    }
  }

  static final class Session {
    final long id;
    final long timeoutMs;
    final TreeMap<Long, Slot> slots = new TreeMap<>();
    long lastActiveMs;
    long acknowledged;

    Session(long id, long timeoutMs, long lastActiveMs) {
      this.id = id;
      this.timeoutMs = timeoutMs;
      this.lastActiveMs = lastActiveMs;
    }

    long expiresAtMs() {
      return lastActiveMs + timeoutMs;
    }
  }

  /** The table's decision on one entry. */
  static final class Admission {
    private List<Long> ended = List.of();
    private List<Slot> dropped = List.of();
    private Slot slot;
    private boolean fresh;

    /** The new limit for the size of cached replies, or -1 if it is unchanged. */
    private long newReplyBytesMax = -1;

    private Buffer answer;
    private RaftException refusal;

    /** Returns whether the state machine has to apply the envelope's commands. */
    boolean fresh() {
      return fresh;
    }

    /** Marks the commands as skipped by the group's decision. */
    void skip(long index) {
      fresh = false;
      if (slot == null) {
        refusal = skipped(index);
      } else {
        slot.skipped = true;
      }
    }

    /** Returns why the entry has no effect, or null; final only once the entry is settled. */
    RaftException refusal() {
      return refusal;
    }

    /** Returns the sessions that end immediately before the entry takes effect. */
    List<Long> ended() {
      return ended;
    }

    private void drop(Collection<Slot> unwanted) {
      if (!unwanted.isEmpty()) {
        dropped = dropped.isEmpty() ? new ArrayList<>() : dropped;
        dropped.addAll(unwanted);
      }
    }

    private void end(long sessionId) {
      ended = ended.isEmpty() ? new ArrayList<>() : ended;
      ended.add(sessionId);
    }
  }

  private final TreeMap<Long, Session> sessions = new TreeMap<>();
  private final TreeSet<Session> byExpiry =
      new TreeSet<>(
          Comparator.comparingLong(Session::expiresAtMs).thenComparingLong(session -> session.id));

  /** Settled, unacknowledged commands, oldest first; slots dropped since then have no reply. */
  private final ArrayDeque<Slot> replies = new ArrayDeque<>();

  private final ApplicationVersions versions = new ApplicationVersions();
  private IneffectiveCommands ineffective = IneffectiveCommands.none();
  private long logTimeMs;
  private long lastEvaluatedIndex;
  private boolean readOnly;
  private CopyRecord copy = CopyRecord.NONE;

  /** The log time of the entry that {@link #copy} names. */
  private long copiedAtMs;

  private int sessionsMax = Integer.MAX_VALUE;
  private long replyBytesMax;
  private long replyBytes;
  private int slots;

  int size() {
    return sessions.size();
  }

  long newestId() {
    return sessions.isEmpty() ? 0 : sessions.lastKey();
  }

  long replyBytes() {
    return replyBytes;
  }

  public long logTimeMs() {
    return logTimeMs;
  }

  /** Returns the log time at which the next session expires, or {@link Long#MAX_VALUE}. */
  public long nextExpiryMs() {
    return byExpiry.isEmpty() ? Long.MAX_VALUE : byExpiry.first().expiresAtMs();
  }

  /** Returns whether the group is in read-only mode. */
  public boolean isReadOnly() {
    return readOnly;
  }

  /** Returns the last entry that has recorded the group as a copy. */
  CopyRecord copy() {
    return copy;
  }

  /**
   * Returns the log time by which the sessions expire that a copy has inherited and that no client
   * has renewed in it, or 0 if there are none.
   */
  long inheritedUntilMs() {
    return sessions.headMap(copy.index()).values().stream()
        .filter(session -> session.lastActiveMs <= copiedAtMs)
        .mapToLong(Session::expiresAtMs)
        .max()
        .orElse(0);
  }

  /**
   * Returns whether commands without an evaluation have no effect. A member that was rolled back
   * can become leader and append some before it applies the switch and stops.
   */
  boolean needsEvaluation() {
    return lastEvaluatedIndex > 0;
  }

  /** Returns the index of the last evaluated entry that took effect, or of the switch; or 0. */
  long lastEvaluatedIndex() {
    return lastEvaluatedIndex;
  }

  /** Records that an evaluated entry takes effect: it is fresh, and the group does not skip it. */
  void evaluated(long index) {
    lastEvaluatedIndex = index;
  }

  /** Returns the group's effective application versions. */
  public ApplicationVersions versions() {
    return versions;
  }

  /** Returns the record of entries that had no effect. */
  public IneffectiveCommands ineffective() {
    return ineffective;
  }

  /** Returns whether a command has been applied, or never will be because its session has ended. */
  boolean knows(long sessionId, long sequence) {
    Session session = sessions.get(sessionId);
    return session == null
        || sequence < session.acknowledged
        || session.slots.containsKey(sequence);
  }

  /** Returns a copy of the reply to a settled command, or null if none is cached. */
  Buffer replyTo(long sessionId, long sequence) {
    Session session = sessions.get(sessionId);
    Slot slot = session == null ? null : session.slots.get(sequence);
    return slot == null || slot.reply == null ? null : slot.reply.copy();
  }

  /**
   * Returns whether a session command is certain to find a slot when it is applied. A command that
   * is refused then could be overtaken by its successor, so the leader rejects it before the log.
   *
   * @param entriesBefore the entries that precede it and are not admitted yet, at most
   */
  boolean hasSlotFor(Envelope command, long entriesBefore) {
    Session session = sessions.get(command.sessionId());
    long sequence = command.sequence();
    if (session != null && knows(session.id, sequence)) {
      return true;
    }
    long acknowledged =
        Math.max(command.acknowledged(), session == null ? 0 : session.acknowledged);
    long excess = slots + entriesBefore + 1 - SLOTS_MAX;
    return sequence < acknowledged + WINDOW
        && (excess <= 0
            || (session != null && session.slots.headMap(acknowledged).size() >= excess));
  }

  /** Decides on the entry at {@code index}, before its batch is applied. */
  Admission admit(long index, Envelope envelope) {
    Admission admission = new Admission();
    logTimeMs = Math.max(logTimeMs, envelope.logTimeMs());
    expire(admission);
    switch (envelope.kind()) {
      case OPEN_SESSION -> open(index, envelope.terms(), admission);
      case KEEP_ALIVE -> {
        if (envelope.isTick() && CopyCause.ofCode(envelope.sequence()) != null) {
          // It changes no mode, and so keeps the reason for read-only mode.
          recordCopy(copy.cause(), index, envelope);
        } else if (envelope.purges()) {
          sessions.values().forEach(session -> admission.drop(session.slots.values()));
          admission.answer = Buffer.buffer(Long.BYTES).appendLong(index);
        } else if (!envelope.wakesUp() && touch(envelope, admission) != null) {
          admission.answer = NO_BYTES;
        }
      }
      case CLOSE_SESSION -> {
        Session session = sessions.get(envelope.sessionId());
        if (session != null) {
          end(session, admission);
        }
        admission.answer = NO_BYTES;
      }
      case SKIP -> admission.answer = NO_BYTES;
      case APPLICATION_VERSION -> {
        versions.admit(index, envelope);
        if (!needsEvaluation() && VersionGate.startsEvaluation(envelope)) {
          lastEvaluatedIndex = index;
        }
      }
      case READ_ONLY -> {
        switchMode(index, envelope);
        admission.answer = NO_BYTES;
      }
      case COMMAND -> command(index, envelope, admission);
      default -> throw new IllegalStateException("envelope of kind " + envelope.kind());
    }
    return admission;
  }

  private void switchMode(long index, Envelope envelope) {
    readOnly = envelope.sequence() != 0;
    CopyCause cause = CopyCause.ofCode(envelope.sequence());
    if (cause != null) {
      recordCopy(cause, index, envelope);
    } else if (!readOnly) {
      copy = copy.closed();
    }
  }

  private void recordCopy(CopyCause cause, long index, Envelope envelope) {
    copy = new CopyRecord(cause, index, envelope.acknowledged());
    copiedAtMs = logTimeMs;
  }

  private void expire(Admission admission) {
    while (!byExpiry.isEmpty() && byExpiry.first().expiresAtMs() <= logTimeMs) {
      end(byExpiry.first(), admission);
    }
  }

  private void end(Session session, Admission admission) {
    byExpiry.remove(session);
    sessions.remove(session.id);
    slots -= session.slots.size();
    admission.drop(session.slots.values());
    admission.end(session.id);
  }

  private void open(long index, Envelope.SessionTerms terms, Admission admission) {
    sessionsMax = Math.max(1, terms.sessionsMax());
    // Replies are cached when entries are settled, so the limit changes at that point too.
    admission.newReplyBytesMax = Math.max(0, terms.replyBytesMax());
    while (sessions.size() >= sessionsMax) {
      end(byExpiry.first(), admission);
    }
    Session session =
        new Session(index, Math.min(KEPT_MS_MAX, Math.max(1, terms.timeoutMs())), logTimeMs);
    sessions.put(index, session);
    byExpiry.add(session);
    admission.answer = Buffer.buffer(Long.BYTES).appendLong(index);
  }

  /** Renews a session and drops its acknowledged replies; returns null if it has ended. */
  private Session touch(Envelope envelope, Admission admission) {
    Session session = sessions.get(envelope.sessionId());
    if (session == null) {
      admission.refusal =
          new Rejected(
              Rejected.Reason.SESSION_EXPIRED,
              format(
                  "session %d has expired or was closed, and this command was not applied: open a"
                      + " new session",
                  envelope.sessionId()),
              null);
      return null;
    }
    byExpiry.remove(session);
    session.lastActiveMs = logTimeMs;
    byExpiry.add(session);
    if (envelope.acknowledged() > session.acknowledged) {
      session.acknowledged = envelope.acknowledged();
      SortedMap<Long, Slot> done = session.slots.headMap(session.acknowledged);
      admission.drop(done.values());
      slots -= done.size();
      done.clear();
    }
    return session;
  }

  private void command(long index, Envelope envelope, Admission admission) {
    boolean isStale =
        envelope.isEvaluated() ? envelope.base() != lastEvaluatedIndex : needsEvaluation();
    if (envelope.sessionId() == 0) {
      admission.fresh = !isStale;
      admission.refusal = isStale ? stale() : null;
      return;
    }
    Session session = touch(envelope, admission);
    if (session == null) {
      return;
    }
    long sequence = envelope.sequence();
    Slot known = session.slots.get(sequence);
    if (known != null) {
      admission.slot = known;
    } else if (sequence < session.acknowledged) {
      admission.refusal = forgotten(session.id, sequence);
    } else if (sequence >= session.acknowledged + WINDOW || slots >= SLOTS_MAX) {
      admission.refusal =
          new Rejected(
              Rejected.Reason.OVERLOADED,
              format("session %d has too many unacknowledged replies", session.id),
              null);
    } else if (isStale) {
      // It takes no slot, so a retry is evaluated again.
      admission.refusal = stale();
    } else {
      admission.slot = new Slot(index, sequence, null);
      admission.fresh = true;
      session.slots.put(sequence, admission.slot);
      slots++;
    }
  }

  private static Rejected stale() {
    return new Rejected(
        Rejected.Reason.OVERLOADED,
        "the command was not evaluated on the current state, so it has no effect: retry",
        null);
  }

  private static Rejected skipped(long index) {
    return new Rejected(
        Rejected.Reason.SKIPPED,
        format(
            "the command at log index %d stopped the state machine and was skipped: it was"
                + " not applied; do not retry it unchanged",
            index),
        null);
  }

  private static Unknown forgotten(long session, long sequence) {
    return new Unknown(
        Unknown.Reason.REPLY_FORGOTTEN,
        format(
            "command %d of session %d was retried after its reply had been discarded",
            sequence, session),
        null);
  }

  /**
   * Settles an entry after its batch has been applied.
   *
   * @param reply the state machine's reply to a {@linkplain Admission#fresh fresh} entry; null if
   *     the entry was applied before the table was rebuilt, so that the reply is unknown
   * @return the reply for the caller, or null if the entry is {@linkplain Admission#refusal
   *     rejected}
   */
  Buffer settle(Admission admission, Buffer reply) {
    for (Slot slot : admission.dropped) {
      drop(slot);
    }
    if (admission.newReplyBytesMax >= 0) {
      replyBytesMax = admission.newReplyBytesMax;
      dropOldest();
    }
    if (admission.slot == null) {
      return admission.fresh ? reply : admission.answer;
    }
    if (admission.fresh) {
      keep(admission.slot, reply);
      return reply;
    }
    if (admission.slot.skipped) {
      admission.refusal = skipped(admission.slot.index);
      return null;
    }
    if (admission.slot.reply == null) {
      admission.refusal =
          new Unknown(
              Unknown.Reason.REPLY_FORGOTTEN,
              format(
                  "the command was applied once, at index %d, but its reply is no longer cached",
                  admission.slot.index),
              null);
    }
    return admission.slot.reply == null ? null : admission.slot.reply.copy();
  }

  private void keep(Slot slot, Buffer reply) {
    if (reply == null || reply.length() > replyBytesMax) {
      return;
    }
    // Copy, because the caller receives the state machine's buffer and may modify it.
    slot.reply = reply.copy();
    replies.add(slot);
    replyBytes += reply.length();
    dropOldest();
    while (!replies.isEmpty() && replies.peek().reply == null) {
      replies.poll();
    }
    // One silent client must not keep the dropped slots behind its own reply in the queue.
    if (replies.size() > KEPT_ANYWAY && replies.size() > 2 * slots) {
      replies.removeIf(dropped -> dropped.reply == null);
    }
  }

  private void dropOldest() {
    while (replyBytes > replyBytesMax) {
      drop(replies.poll());
    }
  }

  private void drop(Slot slot) {
    if (slot.reply != null) {
      replyBytes -= slot.reply.length();
      slot.reply = null;
    }
  }

  // --- snapshot format --------------------------------------------------------------------------

  /** Encodes the table, identically on every member at the same index. Call between batches. */
  public Buffer encode() {
    boolean isEvaluated = lastEvaluatedIndex > 0;
    boolean versioned =
        versions.effective() > 0 || versions.effectiveFormat() > 0 || readOnly || isEvaluated;
    boolean wasCopy = copy.index() > 0;
    if (sessions.isEmpty() && logTimeMs == 0 && ineffective.isTrivial() && !versioned && !wasCopy) {
      return NO_BYTES;
    }
    byte writable = versioned ? FORMAT_WITH_VERSIONS : FORMAT_VERSION;
    Buffer out = Buffer.buffer();
    if (isEvaluated) {
      out.appendByte(FORMAT_EVALUATED).appendLong(lastEvaluatedIndex);
    }
    out.appendByte(readOnly ? FORMAT_READ_ONLY : writable);
    if (versioned) {
      versions.encode(out);
    }
    out.appendLong(logTimeMs)
        .appendInt(sessionsMax)
        .appendLong(replyBytesMax)
        .appendInt(sessions.size());
    for (Session session : sessions.values()) {
      out.appendLong(session.id)
          .appendLong(session.timeoutMs)
          .appendLong(session.lastActiveMs)
          .appendLong(session.acknowledged)
          .appendInt(session.slots.size());
      for (Slot slot : session.slots.values()) {
        out.appendLong(slot.sequence)
            .appendLong(slot.index)
            .appendInt(slot.reply == null ? (slot.skipped ? SKIPPED : NONE) : slot.reply.length());
        if (slot.reply != null) {
          out.appendBuffer(slot.reply);
        }
      }
    }
    // Earlier versions stop reading before one of these.
    ineffective.encode(out);
    if (wasCopy) {
      out.appendByte((byte) copy.code()).appendLong(copy.index()).appendLong(copy.term());
      out.appendLong(copiedAtMs);
    }
    return out;
  }

  /**
   * Decodes the output of {@link #encode}.
   *
   * @throws IllegalArgumentException if the bytes are truncated or have an unsupported format
   */
  public static SessionTable decode(Buffer encoded) {
    SessionTable table = new SessionTable();
    if (encoded.length() > 0) {
      try {
        table.read(ByteBuffer.wrap(encoded.getBytes()));
      } catch (BufferUnderflowException e) {
        throw new IllegalArgumentException("the session table of a snapshot is truncated", e);
      }
    }
    return table;
  }

  private void read(ByteBuffer in) {
    byte version = in.get();
    if (version == FORMAT_EVALUATED) {
      lastEvaluatedIndex = in.getLong();
      version = in.get();
    }
    readOnly = version == FORMAT_READ_ONLY;
    if (version == FORMAT_WITH_VERSIONS || readOnly) {
      versions.read(in);
    } else if (version != FORMAT_VERSION) {
      throw new IllegalArgumentException(
          format(
              "the session table of a snapshot has format version %d, but only 1 to %d are"
                  + " supported: upgrade this member",
              version, FORMAT_EVALUATED));
    }
    logTimeMs = in.getLong();
    sessionsMax = in.getInt();
    replyBytesMax = in.getLong();
    int count = in.getInt();
    List<Slot> kept = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      Session session = new Session(in.getLong(), in.getLong(), in.getLong());
      session.acknowledged = in.getLong();
      sessions.put(session.id, session);
      byExpiry.add(session);
      for (int left = in.getInt(); left > 0; left--) {
        readSlot(in, session, kept);
      }
    }
    kept.sort(Comparator.comparingLong(slot -> slot.index));
    replies.addAll(kept);
    ineffective = IneffectiveCommands.decode(in);
    if (in.hasRemaining()) {
      copy = new CopyRecord(CopyCause.ofCode(in.get()), in.getLong(), in.getLong());
      copiedAtMs = in.getLong();
    }
  }

  private void readSlot(ByteBuffer in, Session session, List<Slot> kept) {
    long sequence = in.getLong();
    Slot slot = new Slot(in.getLong(), sequence, null);
    int length = in.getInt();
    slot.skipped = length == SKIPPED;
    if (length > in.remaining()) {
      throw new BufferUnderflowException();
    }
    if (length >= 0) {
      byte[] reply = new byte[length];
      in.get(reply);
      slot.reply = Buffer.buffer(reply);
      replyBytes += length;
      kept.add(slot);
    }
    session.slots.put(sequence, slot);
    slots++;
  }
}
