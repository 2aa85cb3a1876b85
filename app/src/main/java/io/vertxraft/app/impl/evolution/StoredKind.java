package io.vertxraft.app.impl.evolution;

import io.vertxraft.app.impl.types.TypePath;
import java.util.Map;

/**
 * What a transactional state has recorded for one path.
 *
 * @param kind see {@link ValueType#kind}; null if it is discarded
 */
record StoredKind(Status status, String kind) {
  enum Status {
    /** A leader has declared it. */
    DECLARED,

    /** This member has taken it over from its managed model, and no leader has declared it yet. */
    INHERITED,

    /** No row has a value there, because a leader has deleted them or has never had any. */
    DISCARDED
  }

  static final StoredKind DISCARDED = new StoredKind(Status.DISCARDED, null);

  private static final String DISCARDED_TEXT = "discarded";
  private static final String INHERITED_PREFIX = "inherited ";

  /** Parses the form of snapshots and of the log. */
  static StoredKind parse(String text) {
    if (text.equals(DISCARDED_TEXT)) {
      return DISCARDED;
    }
    return text.startsWith(INHERITED_PREFIX)
        ? new StoredKind(Status.INHERITED, text.substring(INHERITED_PREFIX.length()))
        : new StoredKind(Status.DECLARED, text);
  }

  /** Returns the form that {@link #parse} reads. */
  String text() {
    return switch (status) {
      case DECLARED -> kind;
      case INHERITED -> INHERITED_PREFIX + kind;
      case DISCARDED -> DISCARDED_TEXT;
    };
  }

  /** Returns whether rows may have values at a path, given the kinds of all stored paths. */
  static boolean hasValues(Map<TypePath, StoredKind> stored, TypePath path) {
    return stored.getOrDefault(path, DISCARDED).hasValues();
  }

  boolean hasValues() {
    return status != Status.DISCARDED;
  }

  boolean isInherited() {
    return status == Status.INHERITED;
  }
}
