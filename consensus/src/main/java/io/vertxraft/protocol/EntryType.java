package io.vertxraft.protocol;

/** The type of a {@link LogEntry}. The code is part of the disk and wire format. */
public enum EntryType {
  /**
   * Changes no state. Appended by each new leader so that entries of earlier terms can commit
   * (§5.4.2, §8), and with a payload as a {@link ReplicaCheckEntry}.
   */
  NO_OP(0),
  /** A command for the state machine. */
  COMMAND(1),
  /** A membership configuration (§6). */
  CONFIGURATION(2),
  /** An {@link Envelope}: commands with session data, or a control operation. */
  ENVELOPE(3),
  /**
   * An intact entry of a type that only a newer version knows. It is stored and replicated
   * unchanged, with its original code, and a member that would have to apply it fails. Never
   * appended by this version.
   */
  UNKNOWN(-1);

  private final byte code;

  EntryType(int code) {
    this.code = (byte) code;
  }

  /** Returns the stable one-byte code of this type in the entry format. */
  public byte code() {
    return code;
  }

  /**
   * Returns the type with the given code.
   *
   * @throws CorruptEntryException if no type has this code
   */
  public static EntryType ofCode(byte code) {
    return switch (code) {
      case 0 -> NO_OP;
      case 1 -> COMMAND;
      case 2 -> CONFIGURATION;
      case 3 -> ENVELOPE;
      default -> throw new CorruptEntryException("unknown entry type code " + code);
    };
  }

  /** Returns the type of a verified entry; {@link #UNKNOWN} if no type has this code. */
  static EntryType ofVerified(byte code) {
    return code >= NO_OP.code && code <= ENVELOPE.code ? ofCode(code) : UNKNOWN;
  }
}
