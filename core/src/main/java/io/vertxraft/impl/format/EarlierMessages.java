package io.vertxraft.impl.format;

import java.util.Locale;

/** Recognizes the texts in the stored events of earlier releases. */
public final class EarlierMessages {
  private EarlierMessages() {}

  /** Returns whether the cause of a leader's loss, which may be null, is a refused connection. */
  public static boolean isConnectionRefused(String cause) {
    return cause != null && cause.toLowerCase(Locale.ROOT).contains("refused");
  }
}
