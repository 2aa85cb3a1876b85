package io.vertxraft.leveldb.impl.directory;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.impl.bytes.Digests;
import io.vertxraft.logging.Logs;
import io.vertxraft.protocol.UnknownFormatException;
import io.vertxraft.spi.EventStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/**
 * Stores a member's event history in two alternating files: when one is full, the older one is
 * overwritten. Each has a header (magic and version, then a generation number) and records (length,
 * CRC32C, bytes). The mark is in a third file of the same format, or in the {@link MarkFile} that
 * groups share.
 *
 * <p>Nothing is synced, so events survive a process crash, but a power failure may lose the newest.
 * One background thread serves all groups of the process. Events are dropped if writing fails, disk
 * space is low, or they arrive faster than they can be written.
 */
public final class EventFiles implements EventStore {
  /** The maximum size of a member's event history. */
  public static final int BYTES_MAX = 1 << 20;

  /** The name of the directory that holds the events of all groups. */
  public static final String DIRECTORY = "events";

  private static final System.Logger LOG = Logs.of(EventFiles.class);
  private static final int MAGIC_AND_VERSION = 0x52455601;
  private static final int HEADER_BYTES = 12;
  private static final int RECORD_HEADER_BYTES = 8;

  /** Limits the events that wait for the writer. Each group adds at most a mark and its reads. */
  private static final int WAITING_BYTES_MAX = 16 << 20;

  private static final int TASK_BYTES = 64;
  private static final AtomicLong WAITING_BYTES = new AtomicLong();

  private static final ThreadPoolExecutor WRITER =
      new ThreadPoolExecutor(
          0,
          1,
          5,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          task -> {
            Thread thread = new Thread(task, "raft-events");
            thread.setDaemon(true);
            return thread;
          });

  /** The content of a file. {@code turn} is 0 if the file is missing or has no valid header. */
  private record Content(long turn, long end, List<byte[]> events) {}

  private final Path directory;
  private final List<Path> files;
  private final int group;
  private final Path markFile;
  private final AtomicReference<byte[]> waitingMark = new AtomicReference<>();
  private final Queue<byte[]> waiting = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean scheduled = new AtomicBoolean();
  private final int fileBytesMax;
  private final Executor context;
  private final BooleanSupplier isDiskSpaceLow;

  /**
   * The current file, or -1 before the files are read. Confined to the writer, like the next two
   * fields.
   */
  private int present = -1;

  private long turn;
  private long end;

  /**
   * Creates the event store of one group.
   *
   * @param home the storage directory
   * @param group the group's number in that directory
   * @param context the context on which {@link #read} completes
   * @param isDiskSpaceLow whether disk space must be saved for essential writes
   */
  public EventFiles(Path home, int group, Executor context, BooleanSupplier isDiskSpaceLow) {
    this(home, group, BYTES_MAX, context, isDiskSpaceLow);
  }

  EventFiles(Path home, int group, int bytesMax, Executor context, BooleanSupplier isDiskSpaceLow) {
    this.directory = home.resolve(DIRECTORY);
    this.files = List.of(directory.resolve(group + ".a"), directory.resolve(group + ".b"));
    this.markFile = directory.resolve(group + ".mark");
    this.group = group;
    this.fileBytesMax = bytesMax / 2;
    this.context = context;
    this.isDiskSpaceLow = isDiskSpaceLow;
  }

  @Override
  public void append(byte[] event) {
    if (event.length + HEADER_BYTES + RECORD_HEADER_BYTES > fileBytesMax
        || isDiskSpaceLow.getAsBoolean()) {
      return;
    }
    if (WAITING_BYTES.get() > WAITING_BYTES_MAX) {
      LOG.log(
          System.Logger.Level.DEBUG,
          "the disk is too slow for the event history: dropping an event");
      return;
    }
    WAITING_BYTES.addAndGet(TASK_BYTES + (long) event.length);
    waiting.add(event);
    if (scheduled.compareAndSet(false, true)) {
      WRITER.execute(this::writeWaiting);
    }
  }

  private void writeWaiting() {
    scheduled.set(false);
    for (byte[] event = waiting.poll(); event != null; event = waiting.poll()) {
      WAITING_BYTES.addAndGet(-TASK_BYTES - (long) event.length);
      write(event);
    }
  }

  @Override
  public void mark(byte[] record) {
    if (!isDiskSpaceLow.getAsBoolean() && waitingMark.getAndSet(record) == null) {
      WRITER.execute(() -> writeMark(waitingMark.getAndSet(null)));
    }
  }

  /** Deletes the events of a closed group, after those that are still waiting. Blocks. */
  public static void delete(Path home, int group) {
    EventFiles events = new EventFiles(home, group, Runnable::run, () -> false);
    CompletableFuture.runAsync(events::deleteFiles, WRITER).join();
  }

  private void deleteFiles() {
    try {
      for (Path file : List.of(files.get(0), files.get(1), markFile)) {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      LOG.log(System.Logger.Level.WARNING, "could not delete events in " + directory, e);
    }
  }

  /** Overwrites in place, because a crash after a truncation would leave no mark. */
  private void writeMark(byte[] record) {
    try {
      if (MarkFile.write(directory, group, record)) {
        return;
      }
    } catch (IOException e) {
      leftOut(e);
      return;
    }
    ByteBuffer bytes = ByteBuffer.allocate(HEADER_BYTES + RECORD_HEADER_BYTES + record.length);
    bytes.putInt(MAGIC_AND_VERSION).putLong(1);
    bytes.putInt(record.length).putInt(checksum(record)).put(record).flip();
    try (FileChannel channel =
        FileChannel.open(markFile, StandardOpenOption.WRITE, StandardOpenOption.CREATE)) {
      while (bytes.hasRemaining()) {
        channel.write(bytes);
      }
    } catch (IOException e) {
      leftOut(e);
    }
  }

  @Override
  public Future<List<byte[]>> read() {
    Promise<List<byte[]>> promise = Promise.promise();
    WRITER.execute(
        () -> {
          List<byte[]> found = readAll();
          Threads.post(context, () -> promise.complete(found));
        });
    return promise.future();
  }

  private List<byte[]> readAll() {
    List<byte[]> all = new ArrayList<>();
    try {
      Content a = content(files.get(0));
      Content b = content(files.get(1));
      all.addAll((a.turn() < b.turn() ? a : b).events());
      all.addAll((a.turn() < b.turn() ? b : a).events());
      byte[] shared = MarkFile.read(directory, group);
      all.addAll(shared == null ? content(markFile).events() : List.of(shared));
    } catch (IOException | RuntimeException e) {
      leftOut(e);
    }
    return all;
  }

  private void write(byte[] event) {
    try {
      if (present < 0) {
        find();
      }
      if (end + RECORD_HEADER_BYTES + event.length > fileBytesMax) {
        begin(1 - present);
      }
      ByteBuffer record = ByteBuffer.allocate(RECORD_HEADER_BYTES + event.length);
      record.putInt(event.length).putInt(checksum(event)).put(event).flip();
      put(record, end);
      end += record.limit();
    } catch (IOException | RuntimeException e) {
      // Read the files again before the next event.
      present = -1;
      leftOut(e);
    }
  }

  private void leftOut(Exception cause) {
    LOG.log(System.Logger.Level.DEBUG, "events in " + directory + " are dropped", cause);
  }

  /** Resumes after the last intact record, or starts the first file. */
  private void find() throws IOException {
    if (!Files.isDirectory(directory)) {
      Files.createDirectories(directory);
    }
    Content a = content(files.get(0));
    Content b = content(files.get(1));
    Content newest = a.turn() >= b.turn() ? a : b;
    turn = newest.turn();
    if (turn == 0) {
      begin(0);
      return;
    }
    present = newest == a ? 0 : 1;
    end = newest.end();
    try (FileChannel channel = open()) {
      // Remove a torn record, which would hide the following ones.
      channel.truncate(end);
    }
  }

  private void begin(int next) throws IOException {
    present = next;
    turn++;
    try (FileChannel channel = open()) {
      channel.truncate(0);
    }
    put(ByteBuffer.allocate(HEADER_BYTES).putInt(MAGIC_AND_VERSION).putLong(turn).flip(), 0);
    end = HEADER_BYTES;
  }

  private FileChannel open() throws IOException {
    return FileChannel.open(
        files.get(present), StandardOpenOption.WRITE, StandardOpenOption.CREATE);
  }

  private void put(ByteBuffer bytes, long position) throws IOException {
    try (FileChannel channel = open()) {
      long at = position;
      while (bytes.hasRemaining()) {
        at += channel.write(bytes, at);
      }
    }
  }

  /**
   * Checks the version of a file in {@link #DIRECTORY}, which a running group would overwrite.
   *
   * @throws UnknownFormatException if a later release has written it
   */
  public static void requireKnownFormat(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      if (file.endsWith(MarkFile.NAME)) {
        MarkFile.requireKnownFormat(file, in.readAllBytes());
        return;
      }
      byte[] start = in.readNBytes(Integer.BYTES);
      int magic = start.length < Integer.BYTES ? 0 : ByteBuffer.wrap(start).getInt();
      if (Magic.isLater(magic, MAGIC_AND_VERSION) && !content(file, magic).events().isEmpty()) {
        Magic.requireNotLater("'" + file + "'", magic, MAGIC_AND_VERSION);
      }
    } catch (IOException e) {
      LOG.log(System.Logger.Level.DEBUG, "cannot read " + file, e);
    }
  }

  private static Content content(Path file) throws IOException {
    return content(file, MAGIC_AND_VERSION);
  }

  /** Reads the records of a file up to the first corrupt one. */
  private static Content content(Path file, int magic) throws IOException {
    if (!Files.exists(file)) {
      return new Content(0, 0, List.of());
    }
    ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
    if (bytes.remaining() < HEADER_BYTES || bytes.getInt() != magic) {
      return new Content(0, 0, List.of());
    }
    long turn = bytes.getLong();
    List<byte[]> events = new ArrayList<>();
    int end = bytes.position();
    while (bytes.remaining() >= RECORD_HEADER_BYTES) {
      int length = bytes.getInt();
      int checksum = bytes.getInt();
      if (length < 0 || length > bytes.remaining()) {
        break;
      }
      byte[] event = new byte[length];
      bytes.get(event);
      if (checksum(event) != checksum) {
        break;
      }
      events.add(event);
      end = bytes.position();
    }
    return new Content(turn, end, events);
  }

  static int checksum(byte[] event) {
    return Digests.crc32c(event, 0, event.length);
  }
}
