package io.vertxraft.leveldb.impl.log;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.logging.Logs;
import io.vertxraft.leveldb.impl.directory.DiskSpaceGuard;
import io.vertxraft.leveldb.impl.directory.ShortageException;
import io.vertxraft.leveldb.impl.directory.StorageSettings;
import io.vertxraft.leveldb.impl.directory.Threads;
import io.vertxraft.spi.StorageException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

/**
 * A database with its {@link Journal}. A change is durable once it is journaled. It is
 * <em>settled</em> later, when a background thread writes it to the database together with others.
 * Acknowledgements therefore never wait for LevelDB's write stalls. For a long run, the database
 * stores only a {@linkplain RunPointer pointer}.
 *
 * <p>Confined to the writer thread.
 */
public final class JournaledDatabase implements AutoCloseable {
  /** A group whose log has grown. */
  public interface Growing {
    /** Reports that the database has the entries up to {@code last}. Called on any thread. */
    void settled(long last);
  }

  /** Changes that are being written to the database. */
  private record Flush(List<ChangeBatch> changes, long bytes, Map<Growing, Long> grown) {}

  private static final System.Logger LOG = Logs.of(JournaledDatabase.class);

  /**
   * How many bytes of changes are collected for one database write, unless they are needed sooner.
   */
  public static final int SETTLE_BYTES = 128 * 1024;

  /** Long runs count with their size divided by this, because the database gets only a pointer. */
  private static final int LONG_RUN_SHARE = 8;

  /** The backlog of unsettled changes at which the writer waits for the database. */
  private static final int BACKLOG_BYTES_MAX = 4 * 1024 * 1024;

  private final Database database;
  private final Journal journal;
  private final SegmentUsage uses;
  private final DiskSpaceGuard room;
  private final SegmentReclaimer reclaimer;
  private final int settleBytes;
  private final int longRunBytes;
  private final ExecutorService flusher;
  private List<ChangeBatch> pending = new ArrayList<>();
  private long pendingBytes;

  /** Whether some pending changes have not been synced to the journal. */
  private boolean pendingUnsynced;

  /** The groups with unsettled entries, and the last index of each. */
  private Map<Growing, Long> growing = new HashMap<>();

  /** The changes of {@link #flushResult}, kept for a retry; null once its outcome is known. */
  private Flush inFlight;

  /** The result of the latest database write. */
  private Future<?> flushResult = CompletableFuture.completedFuture(null);

  private JournaledDatabase(
      Database database,
      Journal journal,
      SegmentUsage uses,
      StorageSettings settings,
      DiskSpaceGuard room) {
    this.room = room;
    this.database = database;
    this.journal = journal;
    this.uses = uses;
    this.reclaimer = new SegmentReclaimer(database, journal, uses);
    this.settleBytes = settings.settleBytes();
    this.longRunBytes = settings.longRunBytes();
    this.flusher = Threads.single("raft-log-filer " + database.files());
  }

  /**
   * Starts a journal for a database that has all changes, and makes them durable in it.
   *
   * @param uses the pointers in the database
   * @param generation the generation of the previous journal, or 0
   */
  public static JournaledDatabase begin(
      Database database,
      SegmentUsage uses,
      StorageSettings settings,
      DiskSpaceGuard room,
      long generation)
      throws IOException {
    Journal journal =
        Journal.begin(
            database.files(),
            new LevelDbLogs(database.files()),
            settings.journalSegmentBytes(),
            settings.directIo(),
            generation,
            database.sequence());
    JournaledDatabase store = new JournaledDatabase(database, journal, uses, settings, room);
    try {
      store.reclaim();
      return store;
    } catch (Throwable e) {
      store.flusher.shutdown();
      journal.close();
      throw e;
    }
  }

  /** Releases the segments that are no longer referenced. */
  public void reclaim() throws IOException {
    if (reclaimer.hasUnused()) {
      // Settle first: every pointer that is visible now or after a power failure must stay valid.
      settle();
      reclaimer.releaseUnused();
    }
  }

  /** Deletes most spare segments if the journal is idle or the last free space was not ample. */
  public void trimSpares() {
    journal.trimSpares(System.nanoTime(), room.isAmple());
  }

  /**
   * If there are many sparsely used segments, moves the live runs of the oldest into the database
   * and releases it.
   *
   * @return whether there was such a segment
   */
  public boolean reclaimSparse() throws IOException {
    OptionalLong segment = reclaimer.sparse();
    if (segment.isEmpty()) {
      return false;
    }
    boolean unused = evacuate(segment.getAsLong());
    return true;
  }

  /** Moves the live runs of a segment into the database; returns false if one is unreadable. */
  private boolean evacuate(long segment) throws IOException {
    settle();
    Optional<ChangeBatch> inside = reclaimer.contents(segment);
    if (inside.isPresent()) {
      // Synced, because the segment will soon be overwritten.
      write(inside.get());
      reclaimer.emptied(segment);
      reclaim();
    }
    return inside.isPresent();
  }

  /** Continues the journal in a new file, and returns its number. No present file is recycled. */
  public long startAfresh() throws IOException {
    settle();
    journal.startAfresh();
    return journal.segment();
  }

  /**
   * Evacuates and deletes the oldest segment before the one that {@link #startAfresh} has begun.
   *
   * @return false if there is none
   * @throws StorageException if it must stay
   */
  public boolean releaseOneBefore(long fresh) throws IOException {
    SortedSet<Long> old = journal.settledSegments().headSet(fresh);
    if (old.isEmpty()) {
      journal.requireNoLeftovers();
    } else if (!evacuate(old.first())) {
      throw new StorageException(
          StorageException.Kind.CORRUPT,
          format(
              "segment %d of the journal in '%s' is unreadable: restart the member",
              old.first(), database.files()));
    }
    return !old.isEmpty();
  }

  /** Writes a record, or its absence, to the database again. */
  public void rewrite(byte[] key) throws IOException {
    settle();
    byte[] record = ShortageException.repeatable(() -> database.get(key));
    ChangeBatch same = new ChangeBatch();
    if (record == null) {
      same.delete(key);
    } else {
      same.noteRemoved(key, record);
      same.putInside(key, record);
    }
    write(same);
    settle();
  }

  /**
   * Returns the database for reading. It lacks the changes that are not {@linkplain #settle
   * settled}.
   */
  public Database database() {
    return database;
  }

  /** Makes changes durable. */
  public void write(ChangeBatch changes) throws IOException {
    write(changes, true);
  }

  /**
   * Journals changes.
   *
   * @param sync whether to make them durable now; otherwise a power failure can lose them, but no
   *     earlier synced change
   */
  public void write(ChangeBatch changes, boolean sync) throws IOException {
    if (changes.count() == 0) {
      return;
    }
    if (!journal.hasRoomFor(changes)) {
      settle();
      journal.nextSegment();
      reclaim();
    }
    long at = journal.append(changes, sync);
    pendingUnsynced = !sync;
    ChangeBatch placed = changes.withPointers(journal.segment(), at, longRunBytes);
    placed.noteIn(uses);
    pending.add(placed);
    pendingBytes += Math.max(placed.encodedBytes(), changes.encodedBytes() / LONG_RUN_SHARE);
  }

  /** Registers a group to be notified when its entries up to {@code last} are readable. */
  public void grown(Growing group, long last) {
    growing.put(group, last);
  }

  /** Returns whether enough changes are pending for a database write. */
  public boolean isDue() {
    return pendingBytes >= settleBytes;
  }

  /** Starts a database write if one is due. Blocks only if the backlog is at its limit. */
  public void settleIfDue() throws IOException {
    if (!isDue()) {
      return;
    }
    if (flushResult.isDone() || pendingBytes >= BACKLOG_BYTES_MAX) {
      awaitFlush();
      startFlush();
    }
  }

  /** Returns whether {@link #settle} has changes to write. */
  public boolean hasUnsettled() {
    return !pending.isEmpty();
  }

  /**
   * Writes all pending changes to the database and waits for it; they are durable afterwards. This
   * is allowed after a journal failure, because pending changes were acknowledged. It keeps failing
   * after a database failure, which may have applied a part of them.
   *
   * @throws ShortageException if the database has taken none of the remaining changes; a later call
   *     retries them
   */
  public void settle() throws IOException {
    awaitFlush();
    if (!pending.isEmpty() || !growing.isEmpty()) {
      startFlush();
      awaitFlush();
    }
  }

  private void startFlush() throws IOException {
    // LevelDB must never be ahead of the durable journal: recovery uses LevelDB's sequence number
    // to decide whether the journal is complete.
    if (pendingUnsynced) {
      journal.sync();
      pendingUnsynced = false;
    }
    Flush flush = new Flush(pending, pendingBytes, growing);
    pending = new ArrayList<>();
    growing = new HashMap<>();
    pendingBytes = 0;
    inFlight = flush;
    flushResult =
        flusher.submit(
            () -> {
              if (!flush.changes().isEmpty()) {
                room.requireFloor();
                database.write(flush.changes());
              }
              flush.grown().forEach(Growing::settled);
              return null;
            });
  }

  /** Puts changes that the database has refused back in front of the pending ones. */
  private void takeBack() {
    pending.addAll(0, inFlight.changes());
    pendingBytes += inFlight.bytes();
    inFlight.grown().forEach(growing::putIfAbsent);
    inFlight = null;
    flushResult = CompletableFuture.completedFuture(null);
  }

  private void awaitFlush() throws IOException {
    boolean interrupted = false;
    while (true) {
      try {
        Object unused = flushResult.get();
        inFlight = null;
        break;
      } catch (InterruptedException e) {
        interrupted = true;
      } catch (ExecutionException e) {
        if (e.getCause() instanceof ShortageException shortage) {
          takeBack();
          throw shortage;
        }
        throw new IOException(e.getCause().getMessage(), e.getCause());
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Makes the database durable by itself, empties the journal and closes both. */
  public void closeSettled() throws IOException {
    try (this) {
      settle();
      journal.restart();
    } catch (ShortageException e) {
      LOG.log(System.Logger.Level.DEBUG, "the next start resets the journal", e);
    }
  }

  /** Closes both without settling. */
  @Override
  public void close() throws IOException {
    flusher.shutdown();
    Threads.awaitEnd(flusher);
    try (database;
        journal) {
      pending.clear();
    }
  }
}
