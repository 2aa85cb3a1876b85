package io.vertxraft.leveldb.impl.directory;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.impl.bytes.Digests;
import io.vertxraft.impl.files.FileModes;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.leveldb.impl.directory.EventLog.Event;
import io.vertxraft.protocol.UnknownFormatException;
import io.vertxraft.spi.EventStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;

/**
 * Stores the event histories of all groups of a directory: events in one {@link EventLog}, and
 * marks in the {@link MarkFile}. The {@link GroupEventFiles} of earlier releases are still read.
 *
 * <p>Appends are not synced, so events survive a process crash, but a power failure may lose the
 * newest. A background thread does all I/O. Events are dropped if writing fails, disk space is low,
 * or they arrive faster than they can be written. Thread-safe.
 *
 * <p>Earlier releases keep the events of group number N in {@code events/N.a} and {@code
 * events/N.b}. These files are read until the group loses events in a rewrite. After a rollback, an
 * earlier release ignores {@code events/history}.
 */
public final class EventFiles implements AutoCloseable {
  /** The name of the directory that holds the events of all groups. */
  public static final String DIRECTORY = "events";

  private static final System.Logger LOG = Logs.of(EventFiles.class);

  /** The maximum size of the event log per group. */
  private static final int GROUP_BYTES_MAX = 1 << 20;

  /** The maximum size of the event log. Its rewrite fits the {@link DiskSpaceGuard}'s reserve. */
  private static final int BYTES_MAX = 64 << 20;

  /** Limits the events that wait for the writer. Each group adds at most a mark and its reads. */
  private static final int WAITING_BYTES_MAX = 16 << 20;

  /** The first groups keep their marks in files of their own, which older releases read. */
  private static final int OWN_FILES = 16;

  private static final int EVENT_OVERHEAD_BYTES = 64;

  @FunctionalInterface
  private interface Task {
    void run() throws IOException;
  }

  private final Path directory;
  private final BooleanSupplier isDiskSpaceLow;
  private final ExecutorService writer;

  /** The numbers of the groups that exist. */
  private final Set<Integer> live = ConcurrentHashMap.newKeySet();

  /** Confined to the writer, like the next four fields. */
  private final EventLog log;

  private final MarkFile marks;
  private final GroupEventFiles groupFiles;
  private final Set<Integer> replaced = new HashSet<>();
  private boolean isOpen;

  /** Guarded by {@code this}, like the next two fields. */
  private List<Event> waitingEvents = new ArrayList<>();

  private Map<Integer, byte[]> waitingMarks = new LinkedHashMap<>();
  private long waitingBytes;

  /**
   * Creates the store without reading the disk.
   *
   * @param home the storage directory
   * @param isDiskSpaceLow whether disk space must be saved for essential writes
   */
  public EventFiles(Path home, BooleanSupplier isDiskSpaceLow) {
    this(home, GROUP_BYTES_MAX, BYTES_MAX, isDiskSpaceLow);
  }

  EventFiles(Path home, int groupBytesMax, int bytesMax, BooleanSupplier isDiskSpaceLow) {
    this.directory = home.resolve(DIRECTORY);
    this.isDiskSpaceLow = isDiskSpaceLow;
    this.writer = Threads.single("raft-events " + home);
    this.groupFiles = new GroupEventFiles(directory);
    this.log = new EventLog(directory, groupBytesMax, bytesMax, groupFiles::deleteEvents);
    this.marks = new MarkFile(directory.resolve(MarkFile.NAME));
  }

  /** Names the groups whose stored events are kept. Call before {@link #of}. */
  public void retain(Collection<Integer> groups) {
    live.addAll(groups);
  }

  /**
   * Returns the event store of one group.
   *
   * @param group the group's number in the directory, or 0 for the host
   * @param context the context on which {@link EventStore#read} completes
   */
  public EventStore of(int group, Executor context) {
    live.add(group);
    return new EventStore() {
      @Override
      public void append(byte[] event) {
        enqueue(new Event(group, event));
      }

      @Override
      public void replace(List<byte[]> events) {
        replaceEvents(group, events);
      }

      @Override
      public void mark(byte[] record) {
        enqueueMark(group, record);
      }

      @Override
      public Future<List<byte[]>> read() {
        Promise<List<byte[]>> promise = Promise.promise();
        Task read =
            () -> {
              List<byte[]> found = new ArrayList<>();
              attempt(() -> readInto(found, group));
              Threads.post(context, () -> promise.complete(found));
            };
        return submit(read) ? promise.future() : Future.succeededFuture(List.of());
      }
    };
  }

  private synchronized void enqueue(Event event) {
    if (waitingBytes > WAITING_BYTES_MAX) {
      LOG.log(
          System.Logger.Level.DEBUG,
          "the disk is too slow for the event history: dropping an event");
    } else if (scheduleWrite()) {
      waitingBytes += EVENT_OVERHEAD_BYTES + (long) event.bytes().length;
      waitingEvents.add(event);
    }
  }

  private synchronized void enqueueMark(int group, byte[] record) {
    if (scheduleWrite()) {
      waitingMarks.put(group, record);
    }
  }

  /** Returns whether the writer will take what is added while the caller holds the lock. */
  private boolean scheduleWrite() {
    boolean isScheduled = !waitingEvents.isEmpty() || !waitingMarks.isEmpty();
    return !isDiskSpaceLow.getAsBoolean() && (isScheduled || submit(this::writeWaiting));
  }

  private void writeWaiting() throws IOException {
    List<Event> events;
    Map<Integer, byte[]> newMarks;
    synchronized (this) {
      events = waitingEvents;
      newMarks = waitingMarks;
      waitingEvents = new ArrayList<>();
      waitingMarks = new LinkedHashMap<>();
      waitingBytes = 0;
    }
    open();
    events.removeIf(event -> !live.contains(event.group()));
    attempt(() -> log.append(events));
    for (Map.Entry<Integer, byte[]> mark : newMarks.entrySet()) {
      int group = mark.getKey();
      if (live.contains(group) && (group <= OWN_FILES || !marks.write(group, mark.getValue()))) {
        groupFiles.writeMark(group, mark.getValue());
      }
    }
  }

  private void replaceEvents(int group, List<byte[]> events) {
    boolean unused =
        submit(
            () -> {
              replaced.add(group);
              open();
              log.remove(group);
              log.append(events.stream().map(event -> new Event(group, event)).toList());
            });
  }

  /** Removes the bytes of replaced and deleted events from the files. Blocks. */
  public void rewrite() throws IOException {
    FutureTask<Void> task =
        new FutureTask<>(
            () -> {
              open();
              for (int group : replaced) {
                groupFiles.deleteEvents(group);
              }
              log.rewrite();
              DataDirectory.sync(directory);
              replaced.clear();
              return null;
            });
    writer.execute(task);
    try {
      task.get();
    } catch (ExecutionException e) {
      throw new IOException(e.getCause().getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  private void readInto(List<byte[]> found, int group) throws IOException {
    open();
    attempt(() -> found.addAll(groupFiles.events(group)));
    found.addAll(log.read(group));
    byte[] shared = group <= OWN_FILES ? null : marks.read(group);
    found.addAll(shared == null ? groupFiles.mark(group) : List.of(shared));
  }

  private void open() throws IOException {
    if (!isOpen) {
      Files.createDirectories(directory, FileModes.of(directory, "rwx------"));
      groupFiles.list();
      log.open(live);
      isOpen = true;
    }
  }

  /** Deletes the events of a closed group, including those that are still waiting. Blocks. */
  public void delete(int group) {
    live.remove(group);
    CompletableFuture<Void> done = new CompletableFuture<>();
    Task delete =
        () -> {
          try {
            log.remove(group);
            groupFiles.delete(group);
          } finally {
            done.complete(null);
          }
          if (isOpen && !isDiskSpaceLow.getAsBoolean()) {
            log.rewriteIfDue();
          }
        };
    if (submit(delete)) {
      done.join();
    }
  }

  /** Runs a task on the writer. Returns false after {@link #close}. */
  private boolean submit(Task task) {
    try {
      writer.execute(() -> attempt(task));
      return true;
    } catch (RejectedExecutionException e) {
      return false;
    }
  }

  private void attempt(Task task) {
    try {
      task.run();
    } catch (IOException | RuntimeException e) {
      LOG.log(System.Logger.Level.DEBUG, "events in " + directory + " are dropped", e);
    }
  }

  /** Writes the waiting events and closes the files. Blocks. */
  @Override
  public void close() {
    writer.shutdown();
    Threads.awaitEnd(writer);
    attempt(log::close);
    attempt(marks::close);
  }

  /**
   * Checks the version of a file in {@link #DIRECTORY}, which a running group would overwrite.
   *
   * @throws UnknownFormatException if a later release has written it
   */
  public static void requireKnownFormat(Path file) {
    try {
      if (file.endsWith(MarkFile.NAME)) {
        MarkFile.requireKnownFormat(file, Files.readAllBytes(file));
      } else if (file.endsWith(EventLog.NAME)) {
        EventLog.requireKnownFormat(file);
      } else {
        GroupEventFiles.requireKnownFormat(file);
      }
    } catch (IOException e) {
      LOG.log(System.Logger.Level.DEBUG, "cannot read " + file, e);
    }
  }

  static int checksum(byte[] event) {
    return Digests.crc32c(event, 0, event.length);
  }
}
