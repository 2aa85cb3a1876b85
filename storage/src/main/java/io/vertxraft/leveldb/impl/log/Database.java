package io.vertxraft.leveldb.impl.log;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.logging.Logs;
import io.vertxraft.leveldb.impl.directory.ShortageException;
import io.vertxraft.leveldb.impl.directory.StorageErrors;
import io.vertxraft.leveldb.impl.directory.StorageSettings;
import io.vertxraft.leveldb.impl.engine.CorruptionException;
import io.vertxraft.leveldb.impl.engine.Engine;
import io.vertxraft.leveldb.impl.engine.JavaEngine;
import io.vertxraft.leveldb.impl.engine.NativeEngine;
import io.vertxraft.protocol.CorruptEntryException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * The LevelDB of a storage, on either {@link Engine}. Using a closed native database crashes the
 * JVM, so every call holds the read half of a lock that {@link #close} takes exclusively.
 */
public final class Database implements AutoCloseable {
  /** The read access that a group needs. */
  @FunctionalInterface
  public interface Records {
    /**
     * Visits records, starting with the last one at or before {@code at}, until the visitor returns
     * false.
     */
    void scanFrom(byte[] at, boolean fillCache, Visitor visitor) throws IOException;
  }

  /** Receives records in key order. */
  public interface Visitor {
    /** Returns whether to continue. */
    boolean visit(byte[] key, byte[] value);
  }

  private static final System.Logger LOG = Logs.of(Database.class);

  private final Path home;
  private final Path files;
  private final Path journal;
  private final Engine db;
  private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();
  private boolean closed;
  private long sequence;

  private Database(Path home, Path files, Path journal, Engine db, long sequence) {
    this.home = home;
    this.files = files;
    this.journal = journal;
    this.db = db;
    this.sequence = sequence;
  }

  /** Opens a database with its journal. */
  public static Database open(
      Path home, Path path, boolean create, long sequence, StorageSettings settings)
      throws IOException {
    return open(home, path, Journal.in(path), create, sequence, settings);
  }

  /**
   * Opens the database in {@code path}.
   *
   * @param home the storage directory, for messages
   * @param journal the directory that holds its long runs
   * @param create whether it may be created. Must be false for an existing database: if CURRENT is
   *     lost, LevelDB would create a new one and delete the tables
   * @param sequence the sequence number of LevelDB's last change; 0 if it is new
   * @throws IOException if LevelDB cannot open it
   */
  public static Database open(
      Path home, Path path, Path journal, boolean create, long sequence, StorageSettings settings)
      throws IOException {
    return new Database(home, path, journal, engine(path, create, settings), sequence);
  }

  private static Engine engine(Path path, boolean create, StorageSettings settings)
      throws IOException {
    if (settings.nativeEngine()) {
      try {
        return NativeEngine.open(path, create, settings.writeBufferBytes(), settings.cacheBytes());
      } catch (CorruptionException e) {
        LOG.log(
            System.Logger.Level.WARNING,
            "using the Java storage engine for ''{0}'': {1}",
            path,
            e.getMessage());
      }
    }
    return JavaEngine.open(path, create, settings.writeBufferBytes());
  }

  /**
   * Closes this database, and opens it again for a rebuild or an inspection. It then accepts writes
   * although it has corrupt tables, on which a compaction would fail.
   */
  public Database reopenWithoutCompaction() throws IOException {
    close();
    return new Database(home, files, journal, JavaEngine.openWithoutCompaction(files), sequence);
  }

  /** Returns the directory of the database. */
  public Path files() {
    return files;
  }

  /** Returns the sequence number of the last change. Call only on the writing thread. */
  public long sequence() {
    return sequence;
  }

  /**
   * Writes changes atomically and in order. A power failure can lose them until they are flushed to
   * tables or the {@link LevelDbLogs} are synced.
   *
   * @throws ShortageException if nothing was written and the call can be retried
   */
  public void write(List<ChangeBatch> changes) throws IOException {
    enter();
    try {
      db.write(batch -> changes.forEach(some -> some.addTo(batch)));
      for (ChangeBatch some : changes) {
        sequence += some.count();
      }
    } finally {
      lock.readLock().unlock();
    }
  }

  /** Returns the value of a key, or null. */
  public byte[] get(byte[] key) throws IOException {
    enter();
    try {
      return db.get(key);
    } finally {
      lock.readLock().unlock();
    }
  }

  /**
   * Visits records from {@code from} on, until the visitor returns false. Resolves pointers to long
   * runs only for the group of {@code from}.
   */
  public void scan(byte[] from, boolean fillCache, Visitor visitor) throws IOException {
    try (LongRunReader runs = new LongRunReader(journal)) {
      scan(from, false, fillCache, runs, visitor);
    }
  }

  /** Scans like {@link #scan}, starting with the last record at or before {@code at}. */
  public void scanFrom(byte[] at, boolean fillCache, Visitor visitor) throws IOException {
    try (LongRunReader runs = new LongRunReader(journal)) {
      scan(at, true, fillCache, runs, visitor);
    }
  }

  /** Scans like {@link #scan}, without resolving {@linkplain RunPointer pointers}. */
  public void scanPointers(byte[] from, Visitor visitor) throws IOException {
    scan(from, false, false, null, visitor);
  }

  /** Scans like {@link #scanFrom}, without resolving {@linkplain RunPointer pointers}. */
  public void scanPointersFrom(byte[] at, Visitor visitor) throws IOException {
    scan(at, true, false, null, visitor);
  }

  /** Returns the run of a record, from the journal if the record is a pointer. */
  public byte[] run(byte[] key, byte[] record) throws IOException {
    enter();
    try (LongRunReader runs = new LongRunReader(journal)) {
      return run(key, record, runs);
    } finally {
      lock.readLock().unlock();
    }
  }

  /**
   * Resolves a record. Returns null if it was deleted concurrently, together with its segment.
   *
   * @throws CorruptEntryException if it points to a missing run
   */
  private byte[] run(byte[] key, byte[] record, LongRunReader runs) throws IOException {
    byte[] now = record;
    while (RunPointer.is(key, now)) {
      RunPointer place = RunPointer.decode(now);
      byte[] run = runs.read(place);
      if (run != null && place.holds(run)) {
        return RunPointer.requireKnown(key, run);
      }
      runs.forget();
      byte[] before = now;
      now = db.get(key);
      if (now == null) {
        return null;
      }
      if (Arrays.equals(now, before)) {
        if (run == null) {
          String file = SegmentFiles.segment(journal, place.segment()).toString();
          throw new CorruptEntryException(
              format(
                  "'%s' lacks the expected %d bytes at offset %d",
                  file, place.length(), place.at()));
        }
        // The checksums of the entries show which of them are intact.
        return run;
      }
    }
    return RunPointer.requireKnown(key, now);
  }

  private void scan(
      byte[] from, boolean orBefore, boolean fillCache, LongRunReader runs, Visitor visitor)
      throws IOException {
    enter();
    try {
      db.scan(
          from,
          orBefore,
          fillCache,
          (key, record) -> {
            byte[] value =
                runs != null && Keys.isSameLog(key, from)
                    ? runUnchecked(key, record, runs)
                    : record;
            return value != null && visitor.visit(key, value);
          });
    } catch (UncheckedIOException e) {
      throw e.getCause();
    } finally {
      lock.readLock().unlock();
    }
  }

  private byte[] runUnchecked(byte[] key, byte[] record, LongRunReader runs) {
    try {
      return run(key, record, runs);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Frees the disk space of deleted records between two keys. Blocks until done. */
  public void compact(byte[] from, byte[] to) throws IOException {
    enter();
    try {
      db.compact(from, to);
    } finally {
      lock.readLock().unlock();
    }
  }

  /** Waits for calls in progress, then closes. Idempotent. */
  @Override
  public void close() throws IOException {
    lock.writeLock().lock();
    try {
      if (!closed) {
        closed = true;
        db.close();
      }
    } finally {
      lock.writeLock().unlock();
    }
  }

  private void enter() {
    lock.readLock().lock();
    if (closed) {
      lock.readLock().unlock();
      throw StorageErrors.closed(home);
    }
  }
}
