package io.vertxraft;

import io.vertx.core.buffer.Buffer;
import java.util.List;

/**
 * A log entry, decoded for inspection.
 *
 * @param index the log index
 * @param term the term in which the entry was appended
 * @param kind the type of the entry
 * @param bytes the encoded size, which is the size that limits apply to
 * @param sessionId the entry's session, or 0 for none
 * @param commands the commands as passed to {@code apply}; empty unless {@code kind} is {@link
 *     Kind#COMMAND}
 */
public record LogRecord(
    long index, long term, Kind kind, int bytes, long sessionId, List<Buffer> commands) {
  /** The types of log entries. */
  public enum Kind {
    /** Changes no state: the first entry of a leader's term, or the position of a replica check. */
    NO_OP,
    /** A command for the state machine, or several that are applied together. */
    COMMAND,
    /** A membership configuration. */
    CONFIGURATION,
    /** Opens, keeps alive or closes a session. */
    SESSION,
    /** Marks another entry as skipped; see {@link RaftNode#skipEntry}. */
    SKIP,
    /** A type that only a newer release knows. */
    UNKNOWN,
    /** Raises the group's effective application version. */
    APPLICATION_VERSION,
    /** Advances log time, to expire sessions or to wake the state machine. */
    TICK,
    /** Turns read-only mode on or off. */
    READ_ONLY,
    /** Ends the group; see {@link RaftHost#destroyGroup}. */
    DESTROY
  }

  /** Copies the list. */
  public LogRecord {
    commands = List.copyOf(commands);
  }
}
