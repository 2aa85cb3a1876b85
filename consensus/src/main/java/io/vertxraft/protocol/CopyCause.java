package io.vertxraft.protocol;

/**
 * Why a group may be a copy of one that has gone on without it. The order is part of the disk and
 * wire format.
 */
public enum CopyCause {
  /** It was restored from a backup. */
  RESTORE,
  /** A forced recovery has re-created it from one member. */
  RECOVERY,
  /** Its members have started with data that places all of them at other addresses. */
  RELOCATION;

  /** The codes 0 and 1 stand for an operator's switch; see {@link Envelope.Kind#READ_ONLY}. */
  private static final int FIRST_CODE = 2;

  /** Returns the number that stands for this cause in an entry, a snapshot and the metadata. */
  public int code() {
    return FIRST_CODE + ordinal();
  }

  /** Returns the cause with a code, or null if there is none. */
  public static CopyCause ofCode(long code) {
    for (CopyCause cause : values()) {
      if (cause.code() == code) {
        return cause;
      }
    }
    return null;
  }
}
