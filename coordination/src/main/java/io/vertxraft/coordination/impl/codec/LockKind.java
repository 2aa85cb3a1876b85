package io.vertxraft.coordination.impl.codec;

import java.util.Locale;

/** What a lock is used for. Each kind has its own namespace. */
public enum LockKind {
  LOCK,
  ELECTION,
  SINGLETON;

  private final String word = name().toLowerCase(Locale.ROOT);

  /** Returns the kind in lower case, for messages. */
  public String word() {
    return word;
  }
}
