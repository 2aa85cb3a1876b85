package io.vertxraft;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.LogEntry;
import java.util.Objects;

/** A committed command on its way into the state machine. */
public final class Command {
  /** Where a command stands that is not just the payload of its entry. */
  private static final class Part {
    final byte[] bytes;
    final int from;
    final int length;
    final long sessionId;
    final boolean sessionEnded;

    Part(byte[] bytes, int from, int length, long sessionId, boolean sessionEnded) {
      this.bytes = bytes;
      this.from = from;
      this.length = length;
      this.sessionId = sessionId;
      this.sessionEnded = sessionEnded;
    }
  }

  private final LogEntry entry;

  /** Null for a plain command, which most are. */
  private final Part part;

  /** Wraps a committed entry of type {@code COMMAND}. */
  public Command(LogEntry entry) {
    this(Objects.requireNonNull(entry, "entry"), null);
  }

  /**
   * One of the commands of a committed entry.
   *
   * @param entry the entry
   * @param bytes holds the command
   * @param from where it begins
   * @param length how long it is
   * @param sessionId the session it came in, 0 for none
   */
  public Command(LogEntry entry, byte[] bytes, int from, int length, long sessionId) {
    this(entry, new Part(bytes, from, length, sessionId, false));
  }

  private Command(LogEntry entry, Part part) {
    this.entry = entry;
    this.part = part;
  }

  /**
   * A command without a history, for unit tests of state machines.
   *
   * @param index where in a log it would stand, 1 or more
   * @param payload the bytes that {@link RaftNode#apply} would have been given
   */
  public static Command of(long index, Buffer payload) {
    return new Command(
        new EntryCodec("test").encode(index, 1, EntryType.COMMAND, payload.getBytes()));
  }

  /** The news that a session has ended, right before {@code entry} takes effect. */
  public static Command sessionEnded(LogEntry entry, long sessionId) {
    return new Command(entry, new Part(new byte[0], 0, 0, sessionId, true));
  }

  /**
   * The command's log index, the same on every member. It rises from command to command, except
   * that commands which were applied together ({@link RaftNode#applyAll}) share one.
   */
  public long index() {
    return entry.index();
  }

  /** The term in which the command was appended. */
  public long term() {
    return entry.term();
  }

  /** The session the command came in, 0 for none; the same on every member. */
  public long sessionId() {
    return part == null ? 0 : part.sessionId;
  }

  /**
   * Whether this is no command of a client, but the news that {@link #sessionId()} has expired or
   * was closed; see {@link StateMachine#wantsSessionEnds()}. The payload is empty, and the reply
   * goes nowhere.
   */
  public boolean isSessionEnd() {
    return part != null && part.sessionEnded;
  }

  /** Length of the {@link #payload()} in bytes. */
  public int payloadBytes() {
    return part == null ? entry.payloadBytes() : part.length;
  }

  /** The bytes given to {@link RaftNode#apply}; a fresh buffer at each call. */
  public Buffer payload() {
    Buffer payload = Buffer.buffer(payloadBytes());
    return part == null
        ? payload.setBytes(0, entry.encoded(), entry.payloadOffset(), entry.payloadBytes())
        : payload.setBytes(0, part.bytes, part.from, part.length);
  }

  @Override
  public String toString() {
    return isSessionEnd() ? "Command[session " + sessionId() + " ended]" : "Command[" + entry + "]";
  }
}
