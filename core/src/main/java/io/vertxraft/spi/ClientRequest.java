package io.vertxraft.spi;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;

/**
 * A client's request to a group, which any member can serve.
 *
 * @param kind the operation
 * @param sessionId the session, or 0 for none
 * @param sequence the command's sequence number in the session; for {@link Kind#OPEN_SESSION}, the
 *     session timeout
 * @param acknowledged the client has the replies for all sequence numbers below this one
 * @param consistency the level of a read, in the text form of {@link io.vertxraft.Consistency}. For
 *     a session's command, the milliseconds that remain for all its attempts as a decimal number,
 *     which permits the reply of an earlier attempt; otherwise empty
 * @param timeoutMs the timeout in milliseconds; 0 for the member's default
 * @param body the command, the commands or the query
 * @param after the sequence number of the command that must precede this one in the log. If it is
 *     missing, the request is rejected and may be retried. The first command of an ordered series
 *     has its own number, and an unordered command has 0
 * @param term for {@link Kind#COMMAND_IN_TERM} and {@link Kind#COMMANDS_IN_TERM}, the only term in
 *     which the leader may append; otherwise 0
 * @param group the random identity of the group that the client is pinned to, which distinguishes
 *     groups of the same name; 0 for any
 */
public record ClientRequest(
    Kind kind,
    long sessionId,
    long sequence,
    long acknowledged,
    String consistency,
    long timeoutMs,
    Buffer body,
    long after,
    long term,
    long group) {
  private static final Buffer NO_BYTES = Buffer.buffer(0);

  /** Creates a request that is not pinned to a group identity. */
  public ClientRequest(
      Kind kind,
      long sessionId,
      long sequence,
      long acknowledged,
      String consistency,
      long timeoutMs,
      Buffer body,
      long after,
      long term) {
    this(kind, sessionId, sequence, acknowledged, consistency, timeoutMs, body, after, term, 0);
  }

  /** Creates a request without an expected term. */
  public ClientRequest(
      Kind kind,
      long sessionId,
      long sequence,
      long acknowledged,
      String consistency,
      long timeoutMs,
      Buffer body,
      long after) {
    this(kind, sessionId, sequence, acknowledged, consistency, timeoutMs, body, after, 0);
  }

  /** Creates a request without an ordering constraint. */
  public ClientRequest(
      Kind kind,
      long sessionId,
      long sequence,
      long acknowledged,
      String consistency,
      long timeoutMs,
      Buffer body) {
    this(kind, sessionId, sequence, acknowledged, consistency, timeoutMs, body, 0, 0);
  }

  /** The client operations. The names and their order are part of the wire format. */
  public enum Kind {
    /** Applies the command in the body. */
    COMMAND,
    /** Applies the commands in the body together. Each is prefixed with its length as u32. */
    COMMANDS,
    /**
     * Opens a session with a timeout of {@code sequence} milliseconds. The reply is its id as u64.
     */
    OPEN_SESSION,
    /** Keeps the session alive. */
    KEEP_ALIVE,
    /** Closes the session. */
    CLOSE_SESSION,
    /** Passes the query in the body to the state machine. */
    READ,
    /**
     * Resolves the outcome of the command appended in term {@code sequence} at index {@code
     * acknowledged}. The reply is the name of a {@link io.vertxraft.CommandFate}.
     */
    RESOLVE,
    /**
     * Fetches a page of applied commands, starting at index {@code sequence}. If there are none
     * within half of {@code timeoutMs}, the page is empty. Index 0 requests the state, which is the
     * state machine's result for the query in the body.
     *
     * <p>The reply starts with a type byte and an index as u64. The types are:
     *
     * <ol>
     *   <li>Commands. The index is the next one to request. Each command follows as index, term and
     *       session (all u64), length (u32) and bytes.
     *   <li>State. The index is the last one that the state reflects. The query result follows.
     *   <li>Compacted. The index is the first available one. The member's id follows in UTF-8.
     *   <li>State chunk. The index is that of the state. It is followed by the transfer id, the
     *       length of the state and the offset of the chunk (all u64), the member's id prefixed
     *       with its length (u8), and the bytes.
     *   <li>Like type 1, with each command's application version (u16) before its length.
     * </ol>
     *
     * <p>A client that supports types 4 and 5 puts the maximum reply size in {@code acknowledged}.
     * It requests the next chunk from the same member, with the transfer id in {@code sessionId}
     * and the offset in {@code after}. A member that does not know the transfer treats the request
     * as a first request.
     */
    FEED,
    /** Like {@link #COMMAND}, with an expected term. */
    COMMAND_IN_TERM,
    /** Like {@link #COMMANDS}, with an expected term. */
    COMMANDS_IN_TERM,
    /**
     * Lists the members, as soon as the version of the list is at least {@code sequence}. The
     * version is the log index of the committed configuration, or 0 if there is none. After half of
     * {@code timeoutMs} without such a list, the answer is empty. A node that is out of touch with
     * its group rejects the request instead of waiting.
     *
     * <p>The answer is the version as u64, followed by one line {@code id=host:port} per member in
     * UTF-8.
     */
    MEMBERS,
    /**
     * Fetches the events that match the query in the body, starting at index {@code sequence}. If
     * there are none within half of {@code timeoutMs}, the page is empty. {@code acknowledged} is
     * the maximum reply size.
     *
     * <p>The reply is the type byte 6 and the next index to request (u64), or 0 if events are no
     * longer available. Each event follows as index (u64), length (u32) and bytes.
     *
     * <p>Index 0 requests the state as for {@link #FEED}, but from a linearizable read.
     */
    WATCH
  }

  /** Creates a request for one or several commands, with or without a session. */
  public static ClientRequest commands(
      boolean several,
      long sessionId,
      long sequence,
      long acknowledged,
      long timeoutMs,
      Buffer body) {
    Kind kind = several ? Kind.COMMANDS : Kind.COMMAND;
    return new ClientRequest(kind, sessionId, sequence, acknowledged, "", timeoutMs, body);
  }

  /** Creates a request for a session that expires after {@code keptMs} of idle log time. */
  public static ClientRequest openSession(long keptMs, long timeoutMs) {
    return new ClientRequest(Kind.OPEN_SESSION, 0, keptMs, 0, "", timeoutMs, NO_BYTES);
  }

  /** Creates a keep-alive request. */
  public static ClientRequest keepAlive(long sessionId, long acknowledged, long timeoutMs) {
    return new ClientRequest(Kind.KEEP_ALIVE, sessionId, 0, acknowledged, "", timeoutMs, NO_BYTES);
  }

  /** Creates a request to close a session. */
  public static ClientRequest closeSession(long sessionId, long timeoutMs) {
    return new ClientRequest(Kind.CLOSE_SESSION, sessionId, 0, 0, "", timeoutMs, NO_BYTES);
  }

  /** Creates a read request. */
  public static ClientRequest read(String consistency, long timeoutMs, Buffer query) {
    return new ClientRequest(Kind.READ, 0, 0, 0, consistency, timeoutMs, query);
  }

  /** Creates a request to resolve a command with an unknown outcome. */
  public static ClientRequest resolve(long term, long index, long timeoutMs) {
    return new ClientRequest(Kind.RESOLVE, 0, term, index, "", timeoutMs, NO_BYTES);
  }

  /**
   * Creates a request for a page of the change feed.
   *
   * @param fromIndex the first index, or 0 for the state
   * @param query the query that produces the state; otherwise empty
   */
  public static ClientRequest feed(long fromIndex, long timeoutMs, Buffer query) {
    return new ClientRequest(Kind.FEED, 0, fromIndex, 0, "", timeoutMs, query);
  }

  /**
   * Returns this feed request with a limit for the size of its answer, which permits chunks.
   *
   * @param bytesMax exceeded only by a header or by a single log entry
   */
  public ClientRequest withPageBytesMax(long bytesMax) {
    return new ClientRequest(
        kind, sessionId, sequence, bytesMax, consistency, timeoutMs, body, after, term, group);
  }

  /** Creates a request for a further chunk of the state; see {@link Kind#FEED}. */
  public static ClientRequest stateChunk(long transferId, long offset, Buffer query) {
    return new ClientRequest(Kind.FEED, transferId, 0, 0, "", 0, query, offset);
  }

  /**
   * Creates a request for the events of a watch; see {@link Kind#WATCH}.
   *
   * @param fromIndex the first index, or 0 for the state
   */
  public static ClientRequest watch(long fromIndex, long timeoutMs, Buffer query) {
    return new ClientRequest(Kind.WATCH, 0, fromIndex, 0, "", timeoutMs, query);
  }

  /** Creates a request for the member list, in version {@code versionMin} or later. */
  public static ClientRequest members(long versionMin, long timeoutMs) {
    return new ClientRequest(Kind.MEMBERS, 0, versionMin, 0, "", timeoutMs, NO_BYTES);
  }

  /** Returns a copy with the given timeout. */
  public ClientRequest within(long newTimeoutMs) {
    return new ClientRequest(
        kind,
        sessionId,
        sequence,
        acknowledged,
        consistency,
        newTimeoutMs,
        body,
        after,
        term,
        group);
  }

  /** Returns a copy that must follow the given command of its session. */
  public ClientRequest behind(long newAfter) {
    return new ClientRequest(
        kind,
        sessionId,
        sequence,
        acknowledged,
        consistency,
        timeoutMs,
        body,
        newAfter,
        term,
        group);
  }

  /**
   * Returns a copy of this command request with an expected term.
   *
   * @param newTerm the term, or 0 for any
   */
  public ClientRequest inTerm(long newTerm) {
    if (newTerm == 0) {
      return this;
    }
    Kind inTerm = kind == Kind.COMMANDS ? Kind.COMMANDS_IN_TERM : Kind.COMMAND_IN_TERM;
    return new ClientRequest(
        inTerm,
        sessionId,
        sequence,
        acknowledged,
        consistency,
        timeoutMs,
        body,
        after,
        newTerm,
        group);
  }

  /** Returns a copy that is pinned to the given group identity. */
  public ClientRequest ofGroup(long newGroup) {
    return newGroup == group
        ? this
        : new ClientRequest(
            kind,
            sessionId,
            sequence,
            acknowledged,
            consistency,
            timeoutMs,
            body,
            after,
            term,
            newGroup);
  }

  /** Returns the kind, session and size, without the body. */
  @Override
  public String toString() {
    return format(
        "ClientRequest[%s, session=%d, sequence=%d, %dB]",
        kind, sessionId, sequence, body.length());
  }
}
