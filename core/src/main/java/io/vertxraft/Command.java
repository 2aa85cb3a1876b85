package io.vertxraft;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.LogEntry;
import java.nio.ByteBuffer;
import java.util.Objects;

/** A committed command, as passed to the state machine. */
public final class Command {
  /** The kinds of command that no client has sent. */
  private enum Notice {
    NONE,
    SESSION_END,
    WAKE_UP
  }

  /** The location of a command that is not simply the whole payload of its entry. */
  private static final class Part {
    final byte[] bytes;
    final int from;
    final int length;
    final long sessionId;
    final Notice notice;

    Part(byte[] bytes, int from, int length, long sessionId, Notice notice) {
      this.bytes = bytes;
      this.from = from;
      this.length = length;
      this.sessionId = sessionId;
      this.notice = notice;
    }
  }

  private final LogEntry entry;

  /** Null for a plain command, the common case. */
  private final Part part;

  private final char applicationVersion;
  private final byte formatVersion;
  private final boolean knownValid;
  private final long timeMs;

  /** Wraps a committed entry of type {@code COMMAND}. */
  public Command(LogEntry entry) {
    this(Objects.requireNonNull(entry, "entry"), null, 0, 0, false, 0);
  }

  /**
   * Wraps one of the commands in a committed entry.
   *
   * @param entry the entry
   * @param bytes the array that contains the command
   * @param from the command's offset in the array
   * @param length the command's length
   * @param sessionId the command's session, or 0 for none
   */
  public Command(LogEntry entry, byte[] bytes, int from, int length, long sessionId) {
    this(entry, new Part(bytes, from, length, sessionId, Notice.NONE), 0, 0, false, 0);
  }

  private Command(
      LogEntry entry,
      Part part,
      int applicationVersion,
      int formatVersion,
      boolean knownValid,
      long timeMs) {
    if (applicationVersion < 0 || applicationVersion > StateMachine.APPLICATION_VERSION_MAX) {
      throw new IllegalArgumentException(
          format(
              "application version is %d; expected 0 to %d",
              applicationVersion, StateMachine.APPLICATION_VERSION_MAX));
    }
    this.timeMs = timeMs;
    this.applicationVersion = (char) applicationVersion;
    this.formatVersion = (byte) formatVersion;
    this.knownValid = knownValid;
    this.entry = entry;
    this.part = part;
  }

  /**
   * Creates a standalone command for unit tests of state machines.
   *
   * @param index the log index, at least 1
   * @param payload the bytes that would be passed to {@link RaftNode#apply}
   */
  public static Command of(long index, Buffer payload) {
    return new Command(
        new EntryCodec("test").encode(index, 1, EntryType.COMMAND, payload.getBytes()));
  }

  /** Creates the notification that a session has ended just before {@code entry} is applied. */
  public static Command sessionEnded(LogEntry entry, long sessionId) {
    return new Command(
        entry, new Part(new byte[0], 0, 0, sessionId, Notice.SESSION_END), 0, 0, false, 0);
  }

  /** Creates the {@linkplain #isWakeUp() wake-up} that {@code entry} delivers. */
  public static Command wakeUp(LogEntry entry) {
    return new Command(entry, new Part(new byte[0], 0, 0, 0, Notice.WAKE_UP), 0, 0, false, 0);
  }

  /**
   * Creates a standalone {@linkplain #isWakeUp() wake-up} for unit tests of state machines.
   *
   * @param index the log index, at least 1
   * @param timeMs the {@linkplain #timeMs() log time}
   */
  public static Command wakeUp(long index, long timeMs) {
    return wakeUp(of(index, Buffer.buffer(0)).entry).withTimeMs(timeMs);
  }

  /** Returns this command at another {@linkplain #timeMs() log time}. */
  public Command withTimeMs(long newTimeMs) {
    return newTimeMs == timeMs
        ? this
        : new Command(entry, part, applicationVersion, formatVersion, knownValid, newTimeMs);
  }

  /** Returns this command under another {@linkplain #applicationVersion() application version}. */
  public Command withApplicationVersion(int version) {
    return version == applicationVersion
        ? this
        : new Command(entry, part, version, formatVersion, knownValid, timeMs);
  }

  /** Returns this command under another {@linkplain #formatVersion() format version}. */
  public Command withFormatVersion(int version) {
    if (version == formatVersion) {
      return this;
    }
    if (version < 0 || version > StateMachine.FORMAT_VERSION_MAX) {
      throw new IllegalArgumentException(
          format(
              "format version is %d; expected 0 to %d", version, StateMachine.FORMAT_VERSION_MAX));
    }
    return new Command(entry, part, applicationVersion, version, knownValid, timeMs);
  }

  /**
   * Returns the group's effective {@linkplain StateMachine#formatVersion() format version} at this
   * command's log index. The commands of change feeds report 0.
   */
  public int formatVersion() {
    return formatVersion;
  }

  /** Returns this command marked as {@linkplain #isValidated() validated}. */
  public Command validated() {
    return new Command(entry, part, applicationVersion, formatVersion, true, timeMs);
  }

  /**
   * Returns the group's effective {@linkplain StateMachine#applicationVersion() application
   * version} at this command's log index. It is the same on every member and in every replay.
   */
  public int applicationVersion() {
    return applicationVersion;
  }

  /**
   * Returns whether a {@linkplain StateMachine#commandValidator() validator} has accepted this
   * command. If so, a state machine that cannot decode it must fail instead of skipping it.
   */
  public boolean isValidated() {
    return knownValid || entry.isValidated();
  }

  /**
   * Returns the command's log index, which is the same on every member. It increases with each
   * command, except that the commands of one {@link RaftNode#applyAll} share an index.
   */
  public long index() {
    return entry.index();
  }

  /** Returns the term in which the command was appended. */
  public long term() {
    return entry.term();
  }

  /** Returns the id of the command's session, or 0 for none. It is the same on every member. */
  public long sessionId() {
    return part == null ? 0 : part.sessionId;
  }

  /**
   * Returns whether this is a notification that session {@link #sessionId()} has expired or was
   * closed, rather than a client's command. Its payload is empty and its reply is ignored. See
   * {@link StateMachine#wantsSessionEnds()}.
   */
  public boolean isSessionEnd() {
    return part != null && part.notice == Notice.SESSION_END;
  }

  /**
   * Returns whether this command only reports that {@linkplain #timeMs() log time} has advanced, as
   * requested by {@link StateMachine#wakeAtMs()}. Its payload is empty and its reply is ignored.
   */
  public boolean isWakeUp() {
    return part != null && part.notice == Notice.WAKE_UP;
  }

  /** Returns whether this is a session end or a wake-up, rather than a client's command. */
  public boolean isNotification() {
    return part != null && part.notice != Notice.NONE;
  }

  /**
   * Returns the log time in milliseconds, which is the same on every member and in every replay.
   *
   * <p>Log time is not the time of day. It starts at 0, never decreases, and never runs faster than
   * the leader's monotonic clock. It does not advance while the group has no working leader.
   *
   * <p>The leader writes it into session commands, commands of {@code applyAll} and wake-ups. A
   * single command without a session has a time that is at most 20 ms older than its append; such
   * commands alone leave log time at 0 until the state machine asks for a wake-up. Commands that
   * are read from a change feed have time 0.
   */
  public long timeMs() {
    return timeMs;
  }

  /** Returns the length of the {@link #payload()} in bytes. */
  public int payloadBytes() {
    return part == null ? entry.payloadBytes() : part.length;
  }

  /** Returns a new copy of the bytes passed to {@link RaftNode#apply}. */
  public Buffer payload() {
    Buffer payload = Buffer.buffer(payloadBytes());
    return part == null
        ? payload.setBytes(0, entry.encoded(), entry.payloadOffset(), entry.payloadBytes())
        : payload.setBytes(0, part.bytes, part.from, part.length);
  }

  /**
   * Returns a read-only view of the {@link #payload()}, from position 0, without copying it. Use it
   * to parse large commands. The content never changes, but a retained view keeps the whole log
   * entry in memory.
   */
  public ByteBuffer payloadView() {
    return part == null
        ? entry.payload()
        : ByteBuffer.wrap(part.bytes, part.from, part.length).slice().asReadOnlyBuffer();
  }

  @Override
  public String toString() {
    if (isWakeUp()) {
      return "Command[wake-up at " + timeMs + " ms]";
    }
    return isSessionEnd() ? "Command[session " + sessionId() + " ended]" : "Command[" + entry + "]";
  }
}
