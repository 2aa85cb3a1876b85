package io.vertxraft.leveldb.impl.directory;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Renames that the storage cannot do without. Windows refuses one while another program, such as a
 * virus scanner or a backup agent, has either file open, so it is retried there for some seconds.
 */
public final class Renames {
  private static final int WINDOWS_ATTEMPTS = 100;
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** One attempt. */
  interface Rename {
    void run() throws IOException;
  }

  private Renames() {}

  /** Renames a file or directory atomically, and replaces an existing file. Blocks. */
  public static void atomically(Path from, Path to) throws IOException {
    patiently(() -> Files.move(from, to, StandardCopyOption.ATOMIC_MOVE));
  }

  /** Runs an operation that removes a name, and retries it on Windows. Blocks. */
  static void patiently(Rename operation) throws IOException {
    retry(
        operation,
        DataDirectory.isWindows() ? WINDOWS_ATTEMPTS : 1,
        () -> LockSupport.parkNanos(PAUSE_NANOS));
  }

  static void retry(Rename rename, int attempts, Runnable pause) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        rename.run();
        return;
      } catch (FileSystemException e) {
        // A sharing violation has no subclass of its own, unlike a missing or an existing file.
        boolean mayBeOpen =
            e instanceof AccessDeniedException || e.getClass() == FileSystemException.class;
        if (!mayBeOpen || attempt == attempts) {
          throw e;
        }
        pause.run();
      }
    }
  }
}
