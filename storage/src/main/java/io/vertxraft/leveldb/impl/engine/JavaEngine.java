package io.vertxraft.leveldb.impl.engine;

import io.vertxraft.impl.logging.Logs;
import io.vertxraft.leveldb.impl.directory.ShortageException;
import io.vertxraft.leveldb.impl.directory.Threads;
import io.vertxraft.leveldb.impl.engine.LevelDbLogReader.Ending;
import io.vertxraft.leveldb.impl.engine.Levels.Compaction;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiPredicate;
import java.util.function.Consumer;

/**
 * LevelDB in Java, with the file format of the native library.
 *
 * <p>It maps no files into memory, so a full disk is an exception and not a SIGBUS. A write, flush
 * or compaction that runs out of disk space or file descriptors has no effect and can be retried.
 * After any other I/O error, writes fail until the database is reopened.
 *
 * <p>It has no block cache and no LOCK file: reads rely on the page cache, and the caller must hold
 * the lock of the data directory.
 */
public final class JavaEngine implements Engine {
  private static final System.Logger LOG = Logs.of(JavaEngine.class);

  /** A change of the {@link TableSet}. Returns whether there was anything to do. */
  @FunctionalInterface
  private interface Step {
    boolean run() throws IOException;
  }

  private final Path directory;
  private final int writeBufferBytes;
  private final TableSet tables;
  private final ExecutorService background;

  /** Guards {@link #log} and additions to the memtable. Taken before {@link #tableLock}. */
  private final Object writeLock = new Object();

  /** Held for each {@link Step}. Fair, so that a writer waits for at most one compaction. */
  private final ReentrantLock tableLock = new ReentrantLock(true);

  private LogWriter log;

  /** The active memtable, followed by the one that waits to be flushed, if any. Guarded by this. */
  private List<MemTable> memTables;

  private volatile long sequence;
  private volatile Throwable failure;
  private volatile boolean closing;

  private JavaEngine(Path directory, int writeBufferBytes, TableSet tables) {
    this.directory = directory;
    this.writeBufferBytes = writeBufferBytes;
    this.tables = tables;
    this.sequence = tables.lastSequence();
    this.background = Threads.single("raft-leveldb-compaction " + directory);
  }

  /**
   * Opens a database and writes the content of its logs to tables. A torn log counts as corrupt.
   *
   * @param create whether to create it if it has no CURRENT file
   */
  public static Engine open(Path directory, boolean create, int writeBufferBytes)
      throws IOException {
    JavaEngine engine = recovered(directory, create, writeBufferBytes);
    engine.background.execute(engine::maintain);
    return engine;
  }

  /** Opens an existing database that starts no compaction, so corrupt tables fail only reads. */
  public static Engine openWithoutCompaction(Path directory) throws IOException {
    return recovered(directory, false, Integer.MAX_VALUE);
  }

  private static JavaEngine recovered(Path directory, boolean create, int writeBufferBytes)
      throws IOException {
    JavaEngine engine =
        new JavaEngine(directory, writeBufferBytes, new TableSet(directory, create));
    try {
      engine.recover();
      return engine;
    } catch (Throwable e) {
      engine.close();
      throw e;
    }
  }

  private void recover() throws IOException {
    List<Table> flushed = new ArrayList<>();
    for (long number : tables.liveLogs()) {
      flushed.addAll(tables.write(replay(number)));
    }
    MemTable active = new MemTable(tables.newNumber());
    log = new LogWriter(logFile(active.log));
    memTables = List.of(active);
    tables.add(flushed, active.log, sequence);
    tables.deleteObsolete();
  }

  private MemTable replay(long number) throws IOException {
    MemTable memTable = new MemTable(number);
    Path file = logFile(number);
    try {
      LevelDbLogReader.Scan scan =
          LevelDbLogReader.scan(file, batch -> MemTable.decode(batch).forEach(memTable::add));
      if (scan.ending() != Ending.CLEAN) {
        throw new CorruptionException(file, scan.nature());
      }
      sequence = Math.max(sequence, scan.lastSequence());
      return memTable;
    } catch (BufferUnderflowException e) {
      throw new CorruptionException(file, "malformed batch", e);
    }
  }

  private Path logFile(long number) {
    return directory.resolve(LevelDbManifest.name(number, "log"));
  }

  @Override
  public void write(Consumer<Batch> changes) throws IOException {
    synchronized (writeLock) {
      requireHealthy();
      List<Cell> cells = collect(changes, sequence + 1);
      if (cells.isEmpty()) {
        return;
      }
      if (memTables().get(0).bytes() > writeBufferBytes) {
        switchMemTable();
      }
      try {
        log.append(MemTable.encode(cells));
      } catch (IOException e) {
        throw e instanceof ShortageException ? e : fail(e);
      }
      cells.forEach(memTables().get(0)::add);
      // Readers ignore the cells until here, which makes the batch atomic.
      sequence = cells.get(cells.size() - 1).sequence();
    }
  }

  private static List<Cell> collect(Consumer<Batch> changes, long firstSequence) {
    List<Cell> cells = new ArrayList<>();
    changes.accept(
        new Batch() {
          @Override
          public void put(byte[] key, byte[] value) {
            cells.add(new Cell(key, firstSequence + cells.size(), Cell.VALUE, value));
          }

          @Override
          public void delete(byte[] key) {
            cells.add(new Cell(key, firstSequence + cells.size(), Cell.DELETION, Cell.NO_BYTES));
          }
        });
    return cells;
  }

  /** Starts a new memtable and log, after the previous full memtable has been flushed. */
  private void switchMemTable() throws IOException {
    if (memTables().size() > 1) {
      run(this::flush);
    }
    MemTable next = new MemTable(tables.newNumber());
    LogWriter full = log;
    log = ShortageException.repeatable(() -> new LogWriter(logFile(next.log)));
    synchronized (this) {
      memTables = List.of(next, memTables.get(0));
    }
    try {
      full.close();
    } catch (IOException e) {
      // A network file system reports lost writes here.
      throw fail(e);
    }
    background.execute(this::maintain);
  }

  private synchronized List<MemTable> memTables() {
    return memTables;
  }

  /** Flushes and compacts until nothing is due. The next full memtable retries after a shortage. */
  private void maintain() {
    try {
      boolean busy = true;
      while (busy && !closing) {
        boolean flushed = run(this::flush);
        busy = (!closing && run(() -> compact(tables.levels().due()))) || flushed;
      }
    } catch (ShortageException e) {
      LOG.log(System.Logger.Level.DEBUG, "compaction is postponed", e);
    } catch (IOException e) {
      LOG.log(System.Logger.Level.WARNING, "compaction of '" + directory + "' failed", e);
    }
  }

  private boolean flush() throws IOException {
    List<MemTable> current = memTables();
    if (current.size() == 1) {
      return false;
    }
    tables.add(tables.write(current.get(1)), current.get(0).log, sequence);
    synchronized (this) {
      memTables = List.of(current.get(0));
    }
    return true;
  }

  private boolean compact(Compaction compaction) throws IOException {
    if (compaction != null) {
      tables.compact(compaction);
    }
    return compaction != null;
  }

  @Override
  public void compact(byte[] from, byte[] to) throws IOException {
    synchronized (writeLock) {
      // The tombstones are usually still in the memtable.
      if (memTables().get(0).bytes() > 0) {
        switchMemTable();
      }
    }
    run(this::flush);
    for (int level = 0; level < Math.max(1, tables.levels().highestLevel(from, to)); level++) {
      // Only the tables that are there now, so that this ends while writes continue.
      for (Table table : tables.levels().overlapping(level, from, to)) {
        int source = level;
        run(
            () ->
                tables.levels().level(source).contains(table)
                    && compact(tables.levels().merge(source, table)));
      }
    }
  }

  private boolean run(Step step) throws IOException {
    tableLock.lock();
    boolean changed = true;
    try {
      requireHealthy();
      changed = step.run();
      return changed;
    } catch (IOException e) {
      IOException cause = failure == null ? ShortageException.of(e) : e;
      throw cause instanceof ShortageException ? cause : fail(cause);
    } catch (RuntimeException | Error e) {
      // Recorded before anything is allocated, because the tables may be half changed.
      fail(e);
      throw new IOException(e.toString(), e);
    } finally {
      try {
        if (changed) {
          tables.deleteObsolete();
        }
      } finally {
        tableLock.unlock();
      }
    }
  }

  private void requireHealthy() throws IOException {
    if (failure != null) {
      throw new IOException(failure.getMessage(), failure);
    }
  }

  private synchronized <T extends Throwable> T fail(T cause) {
    failure = failure == null ? cause : failure;
    return cause;
  }

  @Override
  public byte[] get(byte[] key) throws IOException {
    try (Snapshot snapshot = new Snapshot();
        Cursor cells = snapshot.cursor(key, false)) {
      Cell cell = cells.next();
      return cell == null || cell.isDeletion() || cell.compareKeyTo(key) != 0 ? null : cell.value;
    }
  }

  @Override
  public void scan(
      byte[] from, boolean orBefore, boolean fillCache, BiPredicate<byte[], byte[]> visitor)
      throws IOException {
    try (Snapshot snapshot = new Snapshot();
        Cursor cells = snapshot.cursor(orBefore ? snapshot.floor(from) : from, false)) {
      Cell cell = nextValue(cells);
      while (cell != null && visitor.test(cell.key, cell.value)) {
        cell = nextValue(cells);
      }
    }
  }

  private static Cell nextValue(Cursor cells) throws IOException {
    Cell cell = cells.next();
    while (cell != null && cell.isDeletion()) {
      cell = cells.next();
    }
    return cell;
  }

  /** Waits for the flush or compaction in progress. Unflushed changes stay in the logs. */
  @Override
  public void close() throws IOException {
    closing = true;
    background.shutdown();
    Threads.awaitEnd(background);
    if (log != null) {
      log.close();
    }
  }

  /** One consistent state of the database. */
  private final class Snapshot implements AutoCloseable {
    private final List<MemTable> inMemory;
    private final Levels onDisk;
    private final long visible;

    Snapshot() {
      // The monitor keeps the memtables from changing. A flush adds its table before it drops its
      // memtable, and the sequence number is read last, so it covers everything in the tables.
      synchronized (JavaEngine.this) {
        inMemory = memTables;
        onDisk = tables.pin();
        visible = sequence;
      }
    }

    Cursor cursor(byte[] from, boolean backward) {
      List<Cursor> sources = onDisk.cursors(directory, from, backward);
      inMemory.forEach(memTable -> sources.add(memTable.cursor(from, backward)));
      return new MergingCursor(sources, backward, visible);
    }

    /** Returns the greatest key with a value up to {@code key}, or {@code key} if there is none. */
    byte[] floor(byte[] key) throws IOException {
      try (Cursor cells = cursor(key, true)) {
        Cell cell = nextValue(cells);
        return cell == null ? key : cell.key;
      }
    }

    @Override
    public void close() {
      tables.unpin(onDisk);
    }
  }
}
