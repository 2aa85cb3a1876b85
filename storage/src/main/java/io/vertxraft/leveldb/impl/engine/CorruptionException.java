package io.vertxraft.leveldb.impl.engine;

import java.io.IOException;
import java.nio.file.Path;

/** A database file is corrupt or missing. The message starts like that of the native library. */
public final class CorruptionException extends IOException {
  private static final long serialVersionUID = 1L;

  CorruptionException(Path file, String problem) {
    this(file, problem, null);
  }

  CorruptionException(Path file, String problem, Throwable cause) {
    super("Corruption: " + problem + ": " + file, cause);
  }
}
