package io.vertxraft.leveldb.impl.directory;

import io.vertxraft.protocol.UnknownFormatException;

/** The four bytes that begin a file or sector: three letters and a format version. */
public final class Magic {
  private static final int VERSION = 0xff;

  private Magic() {}

  /** Returns whether {@code found} has the letters of {@code known} and a higher version. */
  static boolean isLater(int found, int known) {
    return (found & ~VERSION) == (known & ~VERSION) && found > known;
  }

  /**
   * Checks the version of data that has passed its checksum.
   *
   * @throws UnknownFormatException if a later release has written it
   */
  public static void requireNotLater(String what, int found, int known) {
    if (isLater(found, known)) {
      throw new UnknownFormatException(what, found & VERSION, known & VERSION);
    }
  }
}
