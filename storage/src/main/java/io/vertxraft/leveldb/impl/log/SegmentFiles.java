package io.vertxraft.leveldb.impl.log;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.logging.Logs;
import io.vertxraft.leveldb.impl.directory.DataDirectory;
import io.vertxraft.leveldb.impl.directory.Presence;
import io.vertxraft.leveldb.impl.directory.ShortageException;
import io.vertxraft.leveldb.impl.directory.Threads;
import io.vertxraft.spi.StorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

/**
 * The files of a {@link Journal}: {@code segment-N} in use, and {@code spare-N} for later use. An
 * fsync costs more if the file has grown, so released segments are recycled. Without one, a file
 * for small writes is filled with zeros in the background.
 *
 * <p>Confined to the writer thread, except for the filling.
 */
public final class SegmentFiles implements AutoCloseable {
  /** The maximum number of spare files: the default size of a log between two snapshots. */
  public static final int SPARES_MAX = 32;

  /** The number of spare files that {@link #trimSpares} keeps. */
  public static final int IDLE_SPARES_MAX = 2;

  private static final System.Logger LOG = Logs.of(SegmentFiles.class);
  private static final String SEGMENT = "segment-";
  private static final String SPARE = "spare-";
  private static final String UNFINISHED = "unfinished";
  private static final String REPLAY = "replay-of-";

  private final Path directory;
  private final int bytes;
  private final boolean directIo;
  private final ExecutorService filling;
  private final ConcurrentLinkedQueue<Path> spares = new ConcurrentLinkedQueue<>();
  private final SortedSet<Long> segments = new TreeSet<>();

  /** Obsolete files that could not be renamed or deleted, as on Windows while they are open. */
  private final List<Path> leftovers = new ArrayList<>();

  /** Earlier segments are deleted instead of recycled. */
  private long firstRecyclable;

  private long lastSpare;
  private Future<?> fillTask;

  /** Whether preallocation has been attempted since the newest segment started. */
  private boolean triedToFill;

  private volatile boolean closed;

  /**
   * Lists the existing files.
   *
   * @param bytes the size of a segment
   * @param directIo whether writes may bypass the page cache
   */
  SegmentFiles(Path directory, int bytes, boolean directIo) throws IOException {
    this.directIo = directIo;
    this.directory = directory;
    this.bytes = bytes;
    this.filling = Threads.single("raft-log-spares " + directory);
    deleteIfPossible(directory.resolve(UNFINISHED));
    for (long spare : numbers(directory, SPARE)) {
      spares.add(directory.resolve(SPARE + spare));
      lastSpare = spare;
    }
    segments.addAll(numbers(directory));
  }

  /** Returns the path of a segment. */
  public static Path segment(Path directory, long number) {
    return directory.resolve(SEGMENT + number);
  }

  /** Returns the numbers of the segments in a directory. */
  public static SortedSet<Long> numbers(Path directory) throws IOException {
    return numbers(directory, SEGMENT);
  }

  private static SortedSet<Long> numbers(Path directory, String prefix) throws IOException {
    SortedSet<Long> numbers = new TreeSet<>();
    if (Presence.isDirectory(directory)) {
      try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, prefix + "*")) {
        for (Path file : files) {
          long number = number(file, prefix);
          if (number >= 0) {
            numbers.add(number);
          }
        }
      }
    }
    return numbers;
  }

  private static long number(Path file, String prefix) {
    String name = file.getFileName().toString();
    String digits = name.startsWith(prefix) ? name.substring(prefix.length()) : "";
    return digits.matches("\\d{1,18}") ? Long.parseLong(digits) : -1;
  }

  /**
   * Durably marks that a generation is about to be replayed, which gives its changes new sequence
   * numbers in the database.
   */
  public static void markReplay(Path directory, long generation) throws IOException {
    Path mark = directory.resolve(REPLAY + generation);
    if (!Presence.exists(mark)) {
      Files.createFile(mark);
      DataDirectory.sync(directory);
    }
  }

  /** Returns whether a generation has a replay mark. */
  public static boolean isReplayMarked(Path directory, long generation) {
    return Presence.exists(directory.resolve(REPLAY + generation));
  }

  /** Removes the replay marks of earlier generations. */
  void removeReplayMarks() throws IOException {
    try (DirectoryStream<Path> marks = Files.newDirectoryStream(directory, REPLAY + "*")) {
      marks.forEach(this::discard);
    }
  }

  /** Returns the numbers of the segments. */
  SortedSet<Long> segments() {
    return new TreeSet<>(segments);
  }

  /** Returns a number above that of every segment. */
  long nextNumber() {
    return segments.isEmpty() ? 1 : segments.last() + 1;
  }

  /**
   * Creates the file of a new segment, from a spare if there is one.
   *
   * @param pages see {@link SegmentFile}
   */
  SegmentFile create(long number, ByteBuffer pages) throws IOException {
    leftovers.removeIf(SegmentFiles::deleteIfPossible);
    Path file = segment(directory, number);
    FileChannel channel = ShortageException.repeatable(() -> openNew(file));
    try {
      syncNames();
      SegmentFile created = new SegmentFile(file, channel, pages, bytes, directIo);
      segments.add(number);
      triedToFill = false;
      return created;
    } catch (Throwable e) {
      channel.close();
      throw e;
    }
  }

  private FileChannel openNew(Path file) throws IOException {
    Path spare = spares.poll();
    if (spare != null) {
      recycle(spare, file);
    }
    return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
  }

  private void syncNames() throws IOException {
    try {
      DataDirectory.sync(directory);
    } catch (IOException e) {
      throw ShortageException.isFileLimit(e) ? new ShortageException(e) : e;
    }
  }

  /** Turns an obsolete segment into a spare, or deletes it. */
  void release(long number) {
    segments.remove(number);
    Path file = segment(directory, number);
    if (number >= firstRecyclable && spares.size() < SPARES_MAX && fitsASpare(file)) {
      Path spare = directory.resolve(SPARE + ++lastSpare);
      if (recycle(file, spare)) {
        spares.add(spare);
      }
    } else {
      discard(file);
    }
  }

  /** Deletes the spares, and keeps the present segments from becoming spares. */
  void retireAll() {
    firstRecyclable = nextNumber();
    while (!spares.isEmpty()) {
      discard(spares.remove());
    }
  }

  /** Fails if an obsolete file cannot be deleted. */
  void requireNoLeftovers() {
    leftovers.removeIf(SegmentFiles::deleteIfPossible);
    if (!leftovers.isEmpty()) {
      throw new StorageException(
          StorageException.Kind.IO_ERROR,
          format("'%s' cannot be deleted: close the programs that use it", leftovers.get(0)));
    }
  }

  private boolean fitsASpare(Path file) {
    try {
      return Files.size(file) <= bytes;
    } catch (IOException e) {
      LOG.log(System.Logger.Level.DEBUG, "cannot measure " + file, e);
      return false;
    }
  }

  /** Renames an obsolete file, or else discards it. The journal works without recycling. */
  private boolean recycle(Path from, Path to) {
    try {
      Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
      return true;
    } catch (IOException e) {
      LOG.log(System.Logger.Level.DEBUG, "cannot recycle " + from, e);
      discard(from);
      return false;
    }
  }

  private void discard(Path obsolete) {
    if (!deleteIfPossible(obsolete)) {
      leftovers.add(obsolete);
    }
  }

  /** Deletes the spares that only a busy journal needs, and the files that were in use before. */
  void trimSpares() {
    leftovers.removeIf(SegmentFiles::deleteIfPossible);
    while (spares.size() > IDLE_SPARES_MAX) {
      discard(spares.remove());
    }
  }

  /** Deletes those that a killed process has left, because a start may need their space. */
  public static void trimSpares(Path directory) throws IOException {
    numbers(directory, SPARE).stream()
        .skip(IDLE_SPARES_MAX)
        .forEach(spare -> deleteIfPossible(directory.resolve(SPARE + spare)));
  }

  /** Starts to preallocate a spare for the next segment, unless there is one. */
  void prepare() {
    if (!triedToFill && spares.isEmpty() && (fillTask == null || fillTask.isDone())) {
      triedToFill = true;
      Path spare = directory.resolve(SPARE + ++lastSpare);
      fillTask = filling.submit(() -> fill(spare));
    }
  }

  /** Preallocates a spare. If this fails, the next segment simply grows as it is written. */
  private void fill(Path spare) {
    Path unfinished = directory.resolve(UNFINISHED);
    try {
      new ZeroFile(unfinished, bytes, () -> closed).write(directIo);
      if (closed) {
        Files.delete(unfinished);
      } else {
        Files.move(unfinished, spare, StandardCopyOption.ATOMIC_MOVE);
        spares.add(spare);
      }
    } catch (IOException | RuntimeException | Error e) {
      LOG.log(System.Logger.Level.WARNING, "cannot prepare " + spare, e);
      deleteIfPossible(unfinished);
    }
  }

  private static boolean deleteIfPossible(Path file) {
    try {
      Files.deleteIfExists(file);
      return true;
    } catch (IOException e) {
      LOG.log(System.Logger.Level.DEBUG, "cannot delete " + file, e);
      return false;
    }
  }

  /** Writes the remaining bytes of a buffer. */
  static void writeFully(FileChannel channel, ByteBuffer bytes, long at) throws IOException {
    long next = at;
    while (bytes.hasRemaining()) {
      next += channel.write(bytes, next);
    }
  }

  @Override
  public void close() {
    closed = true;
    filling.shutdown();
    Threads.awaitEnd(filling);
    trimSpares();
  }
}
