package io.vertxraft.leveldb.impl.log;

import io.vertxraft.leveldb.impl.directory.DataDirectory;
import io.vertxraft.leveldb.impl.directory.Presence;
import io.vertxraft.leveldb.impl.directory.ShortageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.SortedSet;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32C;

/**
 * The write-ahead journal of a database. Every change is appended and synced here before it is
 * acknowledged, and written to LevelDB later without an fsync. Journal files are mostly
 * preallocated, so their fsync is several times cheaper than that of LevelDB's growing,
 * memory-mapped log.
 *
 * <p>The newest {@linkplain JournalSegment segments} hold the changes that LevelDB can lose in a
 * power failure. Before a segment leaves that window, all its changes are made durable in LevelDB,
 * which has usually flushed them to tables by then. Older segments are kept only for the
 * {@linkplain RunPointer long runs} that are stored nowhere else.
 *
 * <p>Confined to the writer thread.
 */
public final class Journal implements AutoCloseable {
  /** The default size of a segment. A single larger record extends its segment. */
  public static final int SEGMENT_BYTES = 8 * 1024 * 1024;

  /** Records up to this size are encoded in a reused buffer. */
  private static final int KEPT_RECORD_BYTES_MAX = 2_000_000;

  /** How long the journal counts as busy after it has filled a segment. */
  static final long BUSY_NANOS = TimeUnit.MINUTES.toNanos(1);

  /**
   * A full segment that is still in the replay window.
   *
   * @param end the sequence number of its last change
   * @param logs the LevelDB logs that existed when LevelDB had received that change
   */
  private record Full(long number, long end, SortedSet<Long> logs) {}

  private final SegmentFiles files;
  private final LevelDbLogs logs;
  private final int segmentBytes;
  private final ArrayDeque<Full> recent = new ArrayDeque<>();
  private ByteBuffer pages = SegmentFile.pages();

  /**
   * A separate buffer for the next segment, so that a failed switch leaves the current one intact.
   */
  private ByteBuffer pagesOfNext = SegmentFile.pages();

  private ByteBuffer keptRecord = ByteBuffer.allocate(0);
  private JournalSegment segment;
  private SegmentFile file;
  private long end;

  /** Whether a segment has been filled since the last call of {@link #trimSpares}. */
  private boolean hasFilledSegment;

  /** When that was last noticed; null if it never was. */
  private Long filledAt;

  private Journal(SegmentFiles files, LevelDbLogs logs, int segmentBytes) {
    this.files = files;
    this.logs = logs;
    this.segmentBytes = segmentBytes;
  }

  /**
   * Returns the journal directory of a database. It is inside, because each depends on the other.
   */
  public static Path in(Path database) {
    return database.resolve("journal");
  }

  /**
   * Makes the content of the database durable and starts a new generation.
   *
   * @param generation the generation of the previous journal
   * @param end the sequence number of the last change in the database
   */
  public static Journal begin(
      Path database,
      LevelDbLogs logs,
      int segmentBytes,
      boolean directIo,
      long generation,
      long end)
      throws IOException {
    Path directory = in(database);
    if (!Presence.exists(directory)) {
      Files.createDirectory(directory);
      DataDirectory.sync(database);
    }
    SegmentFiles files = new SegmentFiles(directory, segmentBytes, directIo);
    Journal journal = new Journal(files, logs, segmentBytes);
    try {
      journal.restart(generation + 1, end);
      files.removeReplayMarks();
      return journal;
    } catch (Throwable e) {
      journal.close();
      throw e;
    }
  }

  /** Returns the sequence number of the last change. */
  public long end() {
    return end;
  }

  /** Syncs the logs of the database, which must have all changes, and starts a new generation. */
  void restart() throws IOException {
    sync();
    if (hasRecords()) {
      // Nothing more is appended to this segment.
      file.truncate();
    }
    restart(segment.generation() + 1, end);
  }

  /** Starts a new generation in a file that was never used. The database must have all changes. */
  void startAfresh() throws IOException {
    files.retireAll();
    restart(segment.generation() + 1, end);
  }

  /** See {@link SegmentFiles#requireNoLeftovers}. */
  void requireNoLeftovers() {
    files.requireNoLeftovers();
  }

  private void restart(long generation, long sequence) throws IOException {
    SortedSet<Long> present = logs.numbers();
    logs.sync(present);
    long newest = present.isEmpty() ? 0 : present.last();
    // An empty log will hold only later changes.
    boolean later = !present.isEmpty() && logs.isEmpty(newest);
    end = sequence;
    open(
        new JournalSegment(
            generation, files.nextNumber(), sequence, sequence, later ? newest - 1 : newest));
    recent.clear();
  }

  /** Returns whether a record fits into the current segment. */
  public boolean hasRoomFor(ChangeBatch changes) {
    long after = file.position() + JournalSegment.RECORD_HEADER_BYTES + changes.encodedBytes();
    return after <= segmentBytes || !hasRecords();
  }

  private boolean hasRecords() {
    return file.position() > JournalSegment.HEADER_BYTES;
  }

  /**
   * Switches to the next segment. The database must have all changes, durable or not.
   *
   * @throws ShortageException if the call must be retried later
   */
  public void nextSegment() throws IOException {
    Full full = new Full(segment.number(), end, logs.numbers());
    long durable = segment.durable();
    long durableLog = segment.durableLog();
    boolean settles = recent.size() + 1 == JournalSegment.RECENT;
    if (settles) {
      Full oldest = recent.getFirst();
      logs.sync(oldest.logs());
      durable = oldest.end();
      durableLog = oldest.logs().isEmpty() ? durableLog : oldest.logs().last();
    }
    open(new JournalSegment(segment.generation(), segment.number() + 1, end, durable, durableLog));
    recent.addLast(full);
    hasFilledSegment = true;
    if (settles) {
      recent.removeFirst();
    }
  }

  /** Returns the number of the current segment. */
  long segment() {
    return segment.number();
  }

  /** Returns the segments that are kept only for their long runs. */
  SortedSet<Long> settledSegments() {
    return files.segments().headSet(oldestRecent());
  }

  /** Returns the oldest segment with changes that may not be durable in the database. */
  long oldestRecent() {
    return recent.isEmpty() ? segment.number() : recent.getFirst().number();
  }

  /** Returns the size of a segment. */
  int segmentBytes() {
    return segmentBytes;
  }

  /** Releases a {@linkplain #settledSegments settled} segment that is no longer needed. */
  void release(long number) {
    files.release(number);
  }

  /**
   * Deletes most spare files unless the journal is busy and may keep them. A compaction releases
   * many segments at once, and a busy journal overwrites them before the next one.
   *
   * @param nowNanos the time on a monotonic clock
   * @param mayKeep whether there is enough disk space for them
   */
  void trimSpares(long nowNanos, boolean mayKeep) {
    if (hasFilledSegment) {
      hasFilledSegment = false;
      filledAt = nowNanos;
    }
    if (!mayKeep || filledAt == null || nowNanos - filledAt >= BUSY_NANOS) {
      files.trimSpares();
    }
  }

  private void open(JournalSegment next) throws IOException {
    if (file != null) {
      // Sync before the next segment starts, because records after a gap cannot be replayed.
      sync();
    }
    SegmentFile created = files.create(next.number(), pagesOfNext);
    try {
      ShortageException.repeatable(() -> begin(created, next));
      created.sync();
    } catch (Throwable e) {
      created.close();
      throw e;
    }
    if (file != null) {
      file.close();
    }
    ByteBuffer free = pages;
    pages = pagesOfNext;
    pagesOfNext = free;
    file = created;
    segment = next;
  }

  private static Void begin(SegmentFile file, JournalSegment segment) throws IOException {
    file.begin(JournalSegment.HEADER_BYTES);
    file.put(segment.encode().array());
    file.end();
    return null;
  }

  /**
   * Appends changes.
   *
   * @param sync whether to make them durable now; otherwise the next fsync does
   * @return their offset in the segment
   * @throws ShortageException if the journal is unchanged and the call can be retried
   */
  public long append(ChangeBatch changes, boolean sync) throws IOException {
    long at = file.position() + JournalSegment.RECORD_HEADER_BYTES;
    ByteBuffer record = record(changes);
    try {
      file.begin(record.position());
      file.put(record.array(), record.position());
      file.end();
    } catch (IOException e) {
      IOException cause = ShortageException.of(e);
      if (cause instanceof ShortageException) {
        file.undo();
      }
      throw cause;
    }
    if (sync) {
      sync();
    }
    end += changes.count();
    if (file.position() > segmentBytes / 2 && !file.hasLargeWrites()) {
      files.prepare();
    }
    return at;
  }

  /**
   * Encodes a record, which ends at the buffer's position. The buffer is valid until the next call.
   */
  private ByteBuffer record(ChangeBatch changes) {
    int bytes = Math.toIntExact(JournalSegment.RECORD_HEADER_BYTES + changes.encodedBytes());
    ByteBuffer record = recordBuffer(bytes);
    record.putInt(0).putInt((int) changes.encodedBytes()).putLong(end).putInt(changes.count());
    changes.encode(record);
    CRC32C crc = segment.recordChecksum();
    crc.update(record.array(), JournalSegment.LENGTH_AT, bytes - JournalSegment.LENGTH_AT);
    return record.putInt(0, (int) crc.getValue());
  }

  private ByteBuffer recordBuffer(int bytes) {
    if (bytes > KEPT_RECORD_BYTES_MAX) {
      return ByteBuffer.allocate(bytes);
    }
    if (bytes > keptRecord.capacity()) {
      keptRecord = ByteBuffer.allocate(Math.min(2 * bytes, KEPT_RECORD_BYTES_MAX));
    }
    return keptRecord.clear();
  }

  /** Makes all changes durable. */
  void sync() throws IOException {
    file.sync();
  }

  @Override
  public void close() throws IOException {
    try (files) {
      if (file != null) {
        file.close();
      }
    }
  }
}
