package io.vertxraft.protocol;

import static io.vertxraft.impl.text.Text.format;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * The payload of an {@link EntryType#ENVELOPE} entry: commands with client session data (thesis
 * 6.3), or a control operation such as opening a session.
 *
 * <p>Format, version 1, all numbers big-endian:
 *
 * <pre>
 *  0  u8   format version (1)
 *  1  u8   kind
 *  2  u8   flags: 1 several commands, 2 deflated, 4 evaluated
 *  3  u8   0
 *  4  u64  log time in milliseconds, written by the leader that appends it
 * 12  u64  session id, 0 for none
 * 20  u64  sequence number of the command within its session
 * 28  u64  the lowest sequence number whose reply the client still waits for
 * 36  i64  base, only if evaluated
 *          body
 * </pre>
 *
 * <p>The body is a single command, or several commands that are each prefixed by a u32 length. A
 * deflated body is the uncompressed length as u32, followed by the compressed data. The body of
 * {@link Kind#OPEN_SESSION} is {@link SessionTerms}.
 *
 * @param kind the operation
 * @param several whether the body holds several commands
 * @param deflated whether the body is deflated
 * @param logTimeMs the leader's log time at the append, in milliseconds
 * @param sessionId the session, 0 for none
 * @param sequence the command's sequence number within the session
 * @param acknowledged the client has received the replies to all lower sequence numbers
 * @param base for the effects of commands that the leader has evaluated, the index of the evaluated
 *     entry whose result they have read (for the first, that of the switch to evaluation, or 0), or
 *     {@link #NO_BASE}; otherwise {@link #NOT_EVALUATED}
 * @param bytes the array that contains the body
 * @param bodyAt offset of the body, which extends to the end of {@code bytes}
 */
@SuppressWarnings("ArrayRecordComponent")
public record Envelope(
    Kind kind,
    boolean several,
    boolean deflated,
    long logTimeMs,
    long sessionId,
    long sequence,
    long acknowledged,
    long base,
    byte[] bytes,
    int bodyAt) {
  /** Position of the format version in the sequence of an {@link Kind#APPLICATION_VERSION}. */
  public static final int FORMAT_VERSION_SHIFT = 16;

  /** Bytes that precede the body. */
  public static final int HEADER_BYTES = 36;

  /** Offset of the body in an unsealed entry. */
  public static final int BODY_AT = EntryCodec.HEADER_BYTES + HEADER_BYTES;

  /** Format version written. */
  public static final byte VERSION = 1;

  /** The base of an entry that never takes effect; it only obtains a cached reply. */
  public static final long NO_BASE = -1;

  /** The base of an entry that has none. */
  public static final long NOT_EVALUATED = Long.MIN_VALUE;

  /** Bytes that the base adds. */
  public static final int BASE_BYTES = Long.BYTES;

  private static final long PURGE_SEQUENCE = -1;
  private static final int SEVERAL = 1;
  private static final int DEFLATED = 2;
  private static final int EVALUATED = 4;
  private static final int FLAGS_AT = 2;
  private static final int LOG_TIME_AT = 4;
  private static final List<Kind> KINDS = List.of(Kind.values());

  /** Creates an envelope that is not evaluated. */
  public Envelope(
      Kind kind,
      boolean several,
      boolean deflated,
      long logTimeMs,
      long sessionId,
      long sequence,
      long acknowledged,
      byte[] bytes,
      int bodyAt) {
    this(
        kind,
        several,
        deflated,
        logTimeMs,
        sessionId,
        sequence,
        acknowledged,
        NOT_EVALUATED,
        bytes,
        bodyAt);
  }

  /** The operation in an envelope. The ordinal is part of the disk and wire format. */
  public enum Kind {
    /** One or several commands for the state machine. */
    COMMAND,
    /** A client opens a session; the entry's index becomes the session's id. */
    OPEN_SESSION,
    /** Renews the session. Without a session it is a {@linkplain Envelope#tick tick}. */
    KEEP_ALIVE,
    /** Closes the session. */
    CLOSE_SESSION,
    /**
     * The entry at index {@code sequence}, of term {@code acknowledged}, is not applied on any
     * member. Always the first entry of its term. A version that does not know this kind stops here
     * instead of diverging.
     */
    SKIP,
    /**
     * The group's effective application version rises to the low 16 bits of {@code sequence}, and
     * its format version to the bits above, which earlier releases take for a version that they do
     * not support. Releases that do not know this kind support only version 0, so the leader never
     * appends it while one is a member.
     */
    APPLICATION_VERSION,
    /**
     * Leaders accept commands from here on if {@code sequence} is 0, and otherwise reject them. It
     * is 1 for an operator's switch. For a copy of a group it is the code of a {@link CopyCause},
     * and {@code acknowledged} is the entry's term.
     */
    READ_ONLY,
    /**
     * The group ends here. No member applies this entry or a later one, so no snapshot covers it.
     * It is appended only while all connected members run on hosts.
     */
    DESTROY
  }

  /**
   * The parameters of a new session. They include the limits of the session table, so that all
   * members apply the same ones.
   *
   * @param timeoutMs the session expires after this much log time without activity, in milliseconds
   * @param sessionsMax maximum number of sessions; the one closest to expiry is evicted
   * @param replyBytesMax maximum size of the cached replies
   */
  public record SessionTerms(long timeoutMs, int sessionsMax, long replyBytesMax) {
    private static final int BYTES = 20;

    byte[] encoded() {
      return ByteBuffer.allocate(BYTES)
          .putLong(timeoutMs)
          .putInt(sessionsMax)
          .putLong(replyBytesMax)
          .array();
    }
  }

  /** Returns an unsealed entry that opens a session. */
  public static byte[] openSession(SessionTerms terms) {
    byte[] body = terms.encoded();
    byte[] entry = allocate(Kind.OPEN_SESSION, false, false, 0, 0, 0, body.length);
    System.arraycopy(body, 0, entry, BODY_AT, body.length);
    return entry;
  }

  /** Returns an unsealed {@link Kind#SKIP} entry for the entry with the given index and term. */
  public static byte[] skip(long index, long term) {
    return allocate(Kind.SKIP, false, false, 0, index, term, 0);
  }

  /** Returns an unsealed entry that raises the group's effective application version. */
  public static byte[] applicationVersion(int version) {
    return allocate(Kind.APPLICATION_VERSION, false, false, 0, version, 0, 0);
  }

  /**
   * Returns an unsealed entry that only advances log time. It is a keep-alive without a session, so
   * every release expires the same sessions at it.
   *
   * @param wakesUp whether the state machine receives a wake-up; {@code sequence} is then 1
   */
  public static byte[] tick(boolean wakesUp) {
    return allocate(Kind.KEEP_ALIVE, false, false, 0, wakesUp ? 1 : 0, 0, 0);
  }

  /**
   * Returns an unsealed {@linkplain #tick tick} with which the leader of a term records a copy that
   * stays writable. Its fields are those of {@link #readOnlyCopy}; earlier releases ignore them.
   */
  public static byte[] writableCopy(CopyCause cause, long term) {
    return allocate(Kind.KEEP_ALIVE, false, false, 0, cause.code(), term, 0);
  }

  /**
   * Returns an unsealed {@linkplain #tick tick} that discards the cached replies of all sessions.
   * Earlier releases would keep them, so it needs a finalized upgrade.
   */
  public static byte[] purge() {
    return allocate(Kind.KEEP_ALIVE, false, false, 0, PURGE_SEQUENCE, 0, 0);
  }

  /** Returns whether this is the entry of a {@linkplain #purge purge}. */
  public boolean purges() {
    return isTick() && sequence == PURGE_SEQUENCE;
  }

  /** Returns whether this is a {@linkplain #tick tick}. */
  public boolean isTick() {
    return kind == Kind.KEEP_ALIVE && sessionId == 0;
  }

  /** Returns whether this is a {@linkplain #tick tick} that wakes the state machine. */
  public boolean wakesUp() {
    return isTick() && sequence == 1;
  }

  /** Returns an unsealed entry that turns read-only mode on or off. */
  public static byte[] readOnly(boolean isReadOnly) {
    return allocate(Kind.READ_ONLY, false, false, 0, isReadOnly ? 1 : 0, 0, 0);
  }

  /** Returns an unsealed entry with which the leader of a term makes a copy read-only. */
  public static byte[] readOnlyCopy(CopyCause cause, long term) {
    return allocate(Kind.READ_ONLY, false, false, 0, cause.code(), term, 0);
  }

  /** Returns whether an entry is of kind {@link Kind#READ_ONLY}, without parsing the rest. */
  public static boolean switchesReadOnly(LogEntry entry) {
    return entry.type() == EntryType.ENVELOPE
        && isOf(Kind.READ_ONLY, entry.encoded(), entry.payloadOffset());
  }

  /** Returns whether an entry sets the application version or read-only mode, and nothing else. */
  public static boolean changesOnlySettings(LogEntry entry) {
    return switchesReadOnly(entry)
        || (entry.type() == EntryType.ENVELOPE
            && isOf(Kind.APPLICATION_VERSION, entry.encoded(), entry.payloadOffset()));
  }

  /** Returns an unsealed entry that destroys the group. */
  public static byte[] destroy() {
    return allocate(Kind.DESTROY, false, false, 0, 0, 0, 0);
  }

  /** Returns whether an entry is of kind {@link Kind#DESTROY}, without parsing the rest. */
  public static boolean destroys(LogEntry entry) {
    return entry.type() == EntryType.ENVELOPE
        && isOf(Kind.DESTROY, entry.encoded(), entry.payloadOffset());
  }

  /** Returns whether an unsealed entry of any type is a keep-alive. */
  public static boolean isKeepAlive(byte[] entry) {
    return EntryCodec.typeOf(entry) == EntryType.ENVELOPE
        && entry.length == BODY_AT
        && entry[EntryCodec.HEADER_BYTES] == VERSION
        && entry[EntryCodec.HEADER_BYTES + 1] == KINDS.indexOf(Kind.KEEP_ALIVE);
  }

  /** Returns the kind of a validated, unsealed envelope, without parsing the rest. */
  public static Kind kindOfUnsealed(byte[] entry) {
    return KINDS.get(entry[EntryCodec.HEADER_BYTES + 1]);
  }

  /**
   * Allocates an unsealed entry and writes the envelope header.
   *
   * @param bodyBytes size of the body, which begins at {@link #BODY_AT}
   */
  public static byte[] allocate(
      Kind kind,
      boolean several,
      boolean deflated,
      long sessionId,
      long sequence,
      long acknowledged,
      int bodyBytes) {
    byte[] entry = EntryCodec.allocate(HEADER_BYTES + bodyBytes, EntryType.ENVELOPE);
    ByteBuffer.wrap(entry, EntryCodec.HEADER_BYTES, HEADER_BYTES)
        .put(VERSION)
        .put((byte) kind.ordinal())
        .put((byte) ((several ? SEVERAL : 0) | (deflated ? DEFLATED : 0)))
        .put((byte) 0)
        .putLong(0)
        .putLong(sessionId)
        .putLong(sequence)
        .putLong(acknowledged);
    return entry;
  }

  /** Returns an unsealed entry of the type {@code COMMAND} in an envelope without a session. */
  public static byte[] wrap(byte[] plain) {
    int bodyBytes = plain.length - EntryCodec.HEADER_BYTES;
    byte[] entry = allocate(Kind.COMMAND, false, false, 0, 0, 0, bodyBytes);
    System.arraycopy(plain, EntryCodec.HEADER_BYTES, entry, BODY_AT, bodyBytes);
    return entry;
  }

  /** Returns a copy of an unsealed command envelope whose body is effects, with a base. */
  public static byte[] evaluated(byte[] entry, long base) {
    byte[] copy = Arrays.copyOf(entry, entry.length + BASE_BYTES);
    System.arraycopy(entry, BODY_AT, copy, BODY_AT + BASE_BYTES, entry.length - BODY_AT);
    copy[EntryCodec.HEADER_BYTES + FLAGS_AT] |= EVALUATED;
    ByteBuffer.wrap(copy).putLong(BODY_AT, base);
    return copy;
  }

  /** Returns whether the body holds effects instead of commands. */
  public boolean isEvaluated() {
    return base != NOT_EVALUATED;
  }

  /**
   * Sets the sequence number of the command that must precede an unsealed entry: its own for the
   * first of a chain, or 0 for none. The value uses the log time field, so it never reaches the
   * log; leaders that do not support it simply overwrite it.
   */
  public static void follow(byte[] entry, long sequence) {
    stamp(entry, sequence);
  }

  /** Returns the sequence number set by {@link #follow}. */
  public static long followed(byte[] entry) {
    return ByteBuffer.wrap(entry).getLong(EntryCodec.HEADER_BYTES + LOG_TIME_AT);
  }

  /** Writes the leader's log time into an unsealed entry. */
  public static void stamp(byte[] entry, long logTimeMs) {
    ByteBuffer.wrap(entry).putLong(EntryCodec.HEADER_BYTES + LOG_TIME_AT, logTimeMs);
  }

  /**
   * Returns whether an {@link EntryType#ENVELOPE} payload is a {@link Kind#SKIP}, without parsing
   * the rest.
   *
   * @param from offset of the payload
   */
  public static boolean isSkip(byte[] bytes, int from) {
    return isOf(Kind.SKIP, bytes, from);
  }

  private static boolean isOf(Kind kind, byte[] bytes, int from) {
    return bytes.length - from >= HEADER_BYTES
        && bytes[from] == VERSION
        && bytes[from + 1] == kind.ordinal();
  }

  /**
   * Parses a payload without an entry header.
   *
   * @throws CorruptEntryException if it is not an envelope that this version supports
   */
  public static Envelope ofPayload(byte[] payload) {
    return parse(payload, 0);
  }

  /**
   * Parses the payload of an entry.
   *
   * @throws CorruptEntryException if it is not an envelope that this version supports
   */
  public static Envelope of(LogEntry entry) {
    return parse(entry.encoded(), entry.payloadOffset());
  }

  /**
   * Parses an unsealed entry, such as one that another member has forwarded.
   *
   * @param entry an array from {@link EntryCodec#allocate(int, EntryType)}
   * @throws CorruptEntryException if its payload is not an envelope that this version supports
   */
  public static Envelope ofUnsealed(byte[] entry) {
    return parse(entry, EntryCodec.HEADER_BYTES);
  }

  private static Envelope parse(byte[] bytes, int from) {
    if (bytes.length - from < HEADER_BYTES) {
      throw new CorruptEntryException("envelope shorter than its header");
    }
    ByteBuffer header = ByteBuffer.wrap(bytes, from, HEADER_BYTES);
    byte version = header.get();
    if (version != VERSION) {
      throw new CorruptEntryException("envelope format version " + version + " is not known");
    }
    int kind = header.get();
    if (kind < 0 || kind >= KINDS.size()) {
      throw new CorruptEntryException("unknown envelope kind code " + kind);
    }
    int flags = header.getShort() >> Byte.SIZE;
    if ((flags & ~(SEVERAL | DEFLATED | EVALUATED)) != 0) {
      throw new CorruptEntryException("unknown envelope flags " + flags);
    }
    boolean isEvaluated = (flags & EVALUATED) != 0;
    int bodyAt = from + HEADER_BYTES + (isEvaluated ? BASE_BYTES : 0);
    if (bodyAt > bytes.length) {
      throw new CorruptEntryException("evaluated envelope without a base");
    }
    return new Envelope(
        KINDS.get(kind),
        (flags & SEVERAL) != 0,
        (flags & DEFLATED) != 0,
        header.getLong(),
        header.getLong(),
        header.getLong(),
        header.getLong(),
        isEvaluated ? ByteBuffer.wrap(bytes).getLong(from + HEADER_BYTES) : NOT_EVALUATED,
        bytes,
        bodyAt);
  }

  /** Views an unsealed entry of the type {@code COMMAND} as an envelope without a session. */
  public static Envelope ofPlainCommand(byte[] entry) {
    return new Envelope(Kind.COMMAND, false, false, 0, 0, 0, 0, entry, EntryCodec.HEADER_BYTES);
  }

  /** Returns the stored length of the body in bytes. */
  public int bodyBytes() {
    return bytes.length - bodyAt;
  }

  /**
   * Parses the body of a {@link Kind#OPEN_SESSION} envelope.
   *
   * @throws CorruptEntryException if the body is too short
   */
  public SessionTerms terms() {
    if (bodyBytes() < SessionTerms.BYTES) {
      throw new CorruptEntryException("an open-session envelope has no session parameters");
    }
    ByteBuffer body = ByteBuffer.wrap(bytes, bodyAt, SessionTerms.BYTES);
    return new SessionTerms(body.getLong(), body.getInt(), body.getLong());
  }

  /** Returns the kind, session and size, but never the commands. */
  @Override
  public String toString() {
    return format(
        "Envelope[%s, session=%d, sequence=%d, acknowledged=%d, %dB]",
        kind, sessionId, sequence, acknowledged, bodyBytes());
  }
}
