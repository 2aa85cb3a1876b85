package io.vertxraft.leveldb.impl.directory;

import io.vertxraft.impl.logging.Logs;
import io.vertxraft.protocol.CommitMark;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The commit marks of all groups of a directory, in a {@link MarkFile} that earlier releases
 * ignore. A mark that is missing, outdated or corrupt only protects fewer entries, so no failure
 * stops the storage. Thread-safe; all methods block.
 *
 * <pre>
 *   u64 incarnation of the replica, u64 index, u64 term, u64 id of the term
 * </pre>
 */
public final class CommitMarks implements AutoCloseable {
  /** The name of the file. */
  public static final String NAME = "committed";

  private static final System.Logger LOG = Logs.of(CommitMarks.class);
  private static final int MARK_BYTES = 4 * Long.BYTES;

  private final Path file;
  private final MarkFile slots;
  private boolean isWritten;
  private boolean hasWarned;

  /** Creates the store without reading the disk. */
  public CommitMarks(Path home) {
    this.file = home.resolve(NAME);
    this.slots = new MarkFile(file);
  }

  /** Returns the mark of a replica. That of a deleted replica of the same group does not count. */
  public synchronized CommitMark read(int group, long incarnation) {
    try {
      byte[] stored = Files.exists(file) ? slots.read(group) : null;
      ByteBuffer in = stored == null || stored.length < MARK_BYTES ? null : ByteBuffer.wrap(stored);
      if (in != null && in.getLong() == incarnation) {
        return new CommitMark(in.getLong(), in.getLong(), in.getLong());
      }
    } catch (IOException e) {
      warn(e);
    }
    return CommitMark.NONE;
  }

  /** Replaces the mark of a replica, without an fsync. */
  public synchronized void write(int group, long incarnation, CommitMark mark) {
    ByteBuffer out = ByteBuffer.allocate(MARK_BYTES).putLong(incarnation);
    out.putLong(mark.index()).putLong(mark.term()).putLong(mark.termId());
    try {
      isWritten |= slots.write(group, out.array());
    } catch (IOException e) {
      warn(e);
    }
  }

  /** Makes the marks durable, and closes the file. */
  @Override
  public synchronized void close() {
    try (slots) {
      if (isWritten) {
        slots.sync();
      }
    } catch (IOException e) {
      warn(e);
    }
  }

  private void warn(IOException cause) {
    if (!hasWarned) {
      hasWarned = true;
      SafeLog.log(
          LOG,
          System.Logger.Level.WARNING,
          "cannot use '"
              + file
              + "', so a restart may forget which entries are committed: check the disk",
          cause);
    }
  }
}
