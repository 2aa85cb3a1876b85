package io.vertxraft.leveldb;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.impl.context.SharedResource;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.options.ConfiguredPath;
import io.vertxraft.impl.process.Vitals;
import io.vertxraft.leveldb.impl.directory.CommitMarks;
import io.vertxraft.leveldb.impl.directory.DiskFiles;
import io.vertxraft.leveldb.impl.directory.DiskQuota;
import io.vertxraft.leveldb.impl.directory.DiskSpaceGuard;
import io.vertxraft.leveldb.impl.directory.EventFiles;
import io.vertxraft.leveldb.impl.directory.FileCalls;
import io.vertxraft.leveldb.impl.directory.FreeSpace;
import io.vertxraft.leveldb.impl.directory.SafeLog;
import io.vertxraft.leveldb.impl.directory.ShortageException;
import io.vertxraft.leveldb.impl.directory.SnapshotSizes;
import io.vertxraft.leveldb.impl.directory.StorageErrors;
import io.vertxraft.leveldb.impl.directory.Threads;
import io.vertxraft.leveldb.impl.format.RequiredFormat;
import io.vertxraft.leveldb.impl.log.GroupState;
import io.vertxraft.leveldb.impl.log.Keys;
import io.vertxraft.leveldb.impl.snapshot.GroupSnapshots;
import io.vertxraft.leveldb.impl.snapshot.SnapshotPaths;
import io.vertxraft.leveldb.impl.snapshot.SnapshotSpaceGuard;
import io.vertxraft.leveldb.impl.snapshot.SnapshotThread;
import io.vertxraft.leveldb.impl.snapshot.WorkingDirectory;
import io.vertxraft.spi.BootstrapFile;
import io.vertxraft.spi.GroupCatalog;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.spi.Room;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StorageException.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Stores the logs and hard state of all groups of a process in one LevelDB. A dedicated thread
 * writes with group commit: all writes that arrive during an fsync, from any group, form the next
 * batch and share its fsync.
 *
 * <pre>{@code
 * RaftStorage storage =
 *     LevelDbStorage.create(new LevelDbOptions().setDirectory("/var/lib/orders/raft"));
 * vertx.deployVerticle(new RaftVerticle(options, stateMachine, storage, transport));
 * }</pre>
 *
 * <p>Creating a storage performs no I/O. Opening the first group locks the directory, assigns it to
 * that cluster and node, and opens the database, all on the writer thread. Every later group must
 * have the same cluster id and node id. Methods are thread-safe and never block.
 */
public final class LevelDbStorage implements RaftStorage {
  private static final System.Logger LOG = Logs.of(LevelDbStorage.class);

  /**
   * Limits the notifications of a shrinking budget, each of which wakes the contexts of all groups.
   */
  private static final long NOTICE_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final LevelDbOptions options;
  private final FreeSpace freeSpace;
  private final Path home;
  private final DiskQuota quota;
  private final Vitals vitals = new Vitals();
  private final Committer committer;
  private final WriterThread writer;
  private final ExecutorService reader;
  private final ExecutorService compactor;
  private final FileCalls snapshotFiles;
  private final SnapshotThread snapshotThread;
  private final WorkingDirectory working;
  private final Set<LevelDbGroup> handles = ConcurrentHashMap.newKeySet();
  private final Set<String> openGroups = ConcurrentHashMap.newKeySet();
  private final Map<LevelDbGroup, Runnable> closings = new ConcurrentHashMap<>();
  private final Promise<Void> released = Promise.promise();
  private final SharedResource ownership;
  private final Deletions deletions;
  private final EventFiles events;
  private final CommitMarks commitMarks;
  private final SnapshotSizes snapshotSizes = new SnapshotSizes();
  private final AtomicLong bootstrapDeletions = new AtomicLong();
  private volatile boolean closing;

  private volatile Room room = Room.UNLIMITED;
  private volatile long reserveBytes = Long.MAX_VALUE;
  private volatile long volumeBytes;

  /** A format that the directory has durably. It may have a later one. */
  private volatile int durableFormat;

  /** Confined to the writer thread. */
  private OpenStorage opened;

  private LevelDbStorage(LevelDbOptions options, FreeSpace freeSpace, FileCalls snapshotFiles) {
    this.options = options;
    this.freeSpace = freeSpace;
    this.snapshotFiles = snapshotFiles;
    this.home =
        ConfiguredPath.parse("directory", options.getDirectory()).toAbsolutePath().normalize();
    this.quota = new DiskQuota(home, options.settings(), freeSpace, System::nanoTime);
    this.committer = new Committer(new WriterHost(), options);
    this.writer = new WriterThread("raft-log-writer " + home, options, committer, vitals);
    this.reader = Threads.vital("raft-log-reader " + home, vitals);
    this.compactor = Threads.single("raft-log-compactor " + home);
    this.snapshotThread = new SnapshotThread("raft-snapshots " + home, vitals);
    this.working = new WorkingDirectory(snapshotFiles, home);
    this.events = new EventFiles(home, () -> room.low());
    this.commitMarks = new CommitMarks(home);
    this.deletions = new Deletions(this, snapshotFiles);
    this.ownership =
        SharedResource.ofCaller(() -> !openGroups.isEmpty(), this::beginClose, released.future());
  }

  /**
   * Creates a storage; its directory is opened with the first group. A storage that a verticle
   * creates is closed when that verticle is undeployed or fails to start, as soon as no group uses
   * it.
   *
   * @param options copied; later changes have no effect
   * @throws IllegalArgumentException naming the option that is not valid
   */
  public static LevelDbStorage create(LevelDbOptions options) {
    return create(options, FreeSpace.ofFileSystem());
  }

  /** Creates a storage with a custom source of free disk space; for tests. */
  static LevelDbStorage create(LevelDbOptions options, FreeSpace freeSpace) {
    return create(options, freeSpace, new DiskFiles());
  }

  /** Creates a storage with a custom file system for snapshots; for fault injection. */
  static LevelDbStorage create(
      LevelDbOptions options, FreeSpace freeSpace, FileCalls snapshotFiles) {
    return new LevelDbStorage(new LevelDbOptions(options).validate(), freeSpace, snapshotFiles);
  }

  @Override
  public Future<GroupStorage> open(GroupIdentity identity, Executor context) {
    Promise<GroupStorage> promise = Promise.promise();
    GroupOpener opener = new GroupOpener(this, identity, context, promise);
    boolean accepted =
        writer.enqueue(new WriterThread.Step(null, () -> openOnWriter(identity, opener)));
    if (!accepted) {
      Threads.post(context, () -> promise.fail(closedFailure()));
    }
    return promise.future();
  }

  private void openOnWriter(GroupIdentity identity, GroupOpener opener) {
    String groupId = identity.groupId();
    try {
      openDirectory(identity.clusterId(), identity.nodeId());
      if (!openGroups.add(groupId)) {
        throw new StorageException(
            Kind.LOCKED,
            format(
                "group '%s' in storage directory '%s' is already open: close it first",
                groupId, home));
      }
    } catch (Throwable e) {
      opener.fail(e);
      ownership.released();
      return;
    }
    GroupState group;
    try {
      group = usable().groups().open(groupId);
    } catch (Throwable e) {
      opener.refuse(e);
      return;
    }
    committer.afterFlush(
        failure -> {
          if (failure == null) {
            opener.open(opened, group);
          } else {
            opener.refuse(failure);
          }
        });
  }

  /** Opens the directory unless it is open, and checks its owner. Runs on the writer thread. */
  private void openDirectory(String clusterId, String nodeId) {
    if (opened == null) {
      ConfiguredPath.resolveUrl("directory", options.getDirectory());
      DiskSpaceGuard guard =
          new DiskSpaceGuard(home, options.settings(), freeSpace, quota, snapshotSizes);
      opened =
          OpenStorage.open(home, options, guard, events, vitals, clusterId, nodeId, () -> closing);
      durableFormat = opened.directory().formatVersion();
      opened.checkDiskSpace();
      room = opened.room();
      reserveBytes = opened.reserveBytes();
      volumeBytes = opened.volumeBytes();
    }
    opened.directory().requireOwner(clusterId, nodeId);
  }

  private OpenStorage usable() {
    if (opened.hasFailed()) {
      throw opened.failure();
    }
    return opened;
  }

  /**
   * {@inheritDoc}
   *
   * <p>The first {@code create}, {@code bury} or {@code discard} converts the directory to format 7
   * or later, which older releases refuse. Opening the catalogue and updating records do not.
   */
  @Override
  public Future<GroupCatalog> catalog(String clusterId, String nodeId, Executor context) {
    Promise<GroupCatalog> promise = Promise.promise();
    step(
        null,
        () -> {
          openDirectory(
              GroupIdentity.requireId("clusterId", clusterId),
              GroupIdentity.requireId("nodeId", nodeId));
          return new LevelDbCatalog(this, usable(), context);
        },
        (catalog, failure) -> Threads.post(context, () -> promise.complete(catalog, failure)));
    return promise.future();
  }

  BootstrapFile bootstrapFile(Executor context) {
    return new LevelDbBootstrapFile(this, bootstrapDeletions, bootstrapDeletions.get(), context);
  }

  Deletions deletions() {
    return deletions;
  }

  EventFiles events() {
    return events;
  }

  CommitMarks commitMarks() {
    return commitMarks;
  }

  boolean isOpen(String groupId) {
    return openGroups.contains(groupId);
  }

  /** Implements {@link GroupCatalog#stalledNanos}. */
  long stalledNanos() {
    return vitals.failure() != null
        ? Long.MAX_VALUE
        : Math.max(writer.busyNanos(), committer.blockedNanos());
  }

  /** Returns the record of a permanent failure, whose watchers run on the writer thread. */
  Vitals vitals() {
    return vitals;
  }

  /** Implements {@link GroupCatalog#reserveBytes}. */
  long reserveBytes() {
    return committer.blockedNanos() > 0 ? 0 : reserveBytes;
  }

  /** Implements {@link GroupStorage#volumeBytes}. */
  long volumeBytes() {
    return volumeBytes;
  }

  boolean isClosing() {
    return closing;
  }

  /** Creates the snapshot storage of a group, without reading the disk. */
  GroupSnapshots snapshots(GroupIdentity identity, Executor context) {
    return new GroupSnapshots(
        snapshotFiles,
        new SnapshotPaths(home, identity.groupId()),
        identity.clusterId(),
        snapshotThread,
        working,
        new SnapshotSpaceGuard(home, options.settings(), freeSpace, quota, this::room),
        bytes -> snapshotSizes.put(identity.groupId(), bytes),
        manifest -> raiseFormat(RequiredFormat.of(manifest), context),
        context);
  }

  /** Completes on {@code context} once the directory durably has at least the given format. */
  private Future<Void> raiseFormat(int required, Executor context) {
    if (required <= durableFormat) {
      return Future.succeededFuture();
    }
    Change<Integer> raise =
        storage -> {
          storage.directory().raiseFormat(required);
          return storage.directory().formatVersion();
        };
    return change(null, context, raise).onSuccess(format -> durableFormat = format).mapEmpty();
  }

  /** Runs a task on the snapshot thread. Returns false after {@link #close}. */
  boolean onSnapshotThread(Runnable task) {
    return snapshotThread
        .lane()
        .add(
            cancelled -> {
              task.run();
              return true;
            });
  }

  /** Registers a group that is about to be returned to the caller. */
  void remember(LevelDbGroup group) {
    handles.add(group);
  }

  /** Allows a group to be opened again after a failed attempt. */
  void notOpened(String groupId) {
    snapshotSizes.remove(groupId);
    openGroups.remove(groupId);
    ownership.released();
  }

  void forget(LevelDbGroup group) {
    handles.remove(group);
    snapshotSizes.remove(group.groupId());
    openGroups.remove(group.groupId());
    ownership.released();
  }

  /** Gives the committer access to this storage. */
  private final class WriterHost implements Committer.Host {
    /** The largest headroom since the groups were last notified. */
    private long peakBytes;

    private long notifiedAt = System.nanoTime() - NOTICE_PAUSE_NANOS;

    @Override
    public OpenStorage opened() {
      return opened;
    }

    @Override
    public void report(Room now) {
      boolean changed = room.low() != now.low();
      room = now;
      reserveBytes = opened.reserveBytes();
      volumeBytes = opened.volumeBytes();
      if (hasHalved(now) || changed) {
        handles.forEach(group -> group.reportDiskSpace(now));
      }
      if (changed) {
        if (now.low()) {
          SafeLog.log(LOG, System.Logger.Level.WARNING, now.reason(), null);
        } else {
          String text = "storage directory '" + home + "' accepts entries again";
          SafeLog.log(LOG, System.Logger.Level.INFO, text, null);
        }
      }
    }

    /** A group that applies entries checks the budget by itself, but an idle one does not. */
    private boolean hasHalved(Room now) {
      long headroom = now.budget() == null ? peakBytes : Math.max(0, now.budget().headroomBytes());
      peakBytes = Math.max(peakBytes, headroom);
      if (headroom >= peakBytes / 2 || System.nanoTime() - notifiedAt < NOTICE_PAUSE_NANOS) {
        return false;
      }
      peakBytes = headroom;
      notifiedAt = System.nanoTime();
      return true;
    }

    @Override
    public void compact(GroupState group) {
      LevelDbStorage.this.compact(group.number, group.compactedTo, group.meta.clearedTo());
      group.compactedTo = group.meta.clearedTo();
    }
  }

  /** Compacts on the compactor thread, which {@link #release} waits for. */
  private void compact(int number, long fromIndex, long toIndex) {
    OpenStorage storage = opened;
    compactor.execute(
        () -> {
          try {
            storage.compact(
                Keys.of(Keys.RUN, number, fromIndex), Keys.of(Keys.RUN, number, toIndex));
          } catch (ShortageException e) {
            LOG.log(System.Logger.Level.DEBUG, "a later compaction frees the disk space", e);
          } catch (IOException | RuntimeException | Error e) {
            LOG.log(System.Logger.Level.WARNING, "compaction in " + home + " failed", e);
          }
        });
  }

  /** Runs a {@link Scrub} on the compactor thread, and completes on {@code context}. */
  Future<Void> scrub(Executor context) {
    Promise<Void> promise = Promise.promise();
    Runnable task =
        () -> {
          try {
            new Scrub(this).run();
            working.deleteRemains();
            Threads.post(context, promise::complete);
          } catch (IOException | RuntimeException | Error e) {
            Threads.post(context, () -> promise.fail(StorageErrors.of(home, "Purging", e)));
          }
        };
    try {
      compactor.execute(task);
      return promise.future();
    } catch (RejectedExecutionException e) {
      return Future.failedFuture(closedFailure());
    }
  }

  /** A change of the groups or their records, made in memory on the writer thread. */
  @FunctionalInterface
  interface Change<T> {
    T apply(OpenStorage opened) throws IOException;
  }

  /**
   * Applies a change, and completes on {@code context} when it is durable. Thread-safe.
   *
   * @param group the group with whose writes the change stays in order, or null
   */
  <T> Future<T> change(LevelDbGroup group, Executor context, Change<T> change) {
    Promise<T> promise = Promise.promise();
    change(
        group,
        change,
        (result, failure) -> Threads.post(context, () -> promise.complete(result, failure)));
    return promise.future();
  }

  /** Applies a change, and calls {@code done} on any thread when it is durable or has failed. */
  <T> void change(LevelDbGroup group, Change<T> change, BiConsumer<T, Throwable> done) {
    step(group, () -> change.apply(usable()), done);
  }

  private <T> void step(LevelDbGroup group, Callable<T> body, BiConsumer<T, Throwable> done) {
    Runnable step =
        () -> {
          try {
            T result = body.call();
            committer.afterFlush(failure -> done.accept(failure == null ? result : null, failure));
          } catch (RuntimeException e) {
            done.accept(null, e);
          } catch (ShortageException e) {
            done.accept(null, ShortageException.toStorageException(home, e));
          } catch (Throwable e) {
            done.accept(null, opened == null ? e : opened.fail(e));
          }
        };
    if (!writer.enqueue(new WriterThread.Step(group, step))) {
      done.accept(null, closedFailure());
    }
  }

  Room room() {
    return room;
  }

  /** Queues a write. Returns false after {@link #close}. Thread-safe. */
  boolean enqueue(WriteJob job) {
    return writer.enqueue(job);
  }

  /**
   * Runs a read on the reader thread once the database contains every earlier write. Thread-safe.
   *
   * @param refused called instead, on any thread, if the read cannot be run
   * @return false after {@link #close}
   */
  boolean readSettled(LevelDbGroup group, Runnable task, Consumer<StorageException> refused) {
    Committer.Read read = new Committer.Read(group, orRefused(task, refused), refused);
    return writer.enqueue(new WriterThread.Task(() -> committer.read(read)));
  }

  /**
   * Queues a read like {@link #readSettled}, to be retried when file descriptors are available.
   *
   * @param cause the shortage
   */
  boolean readLater(
      LevelDbGroup group,
      Runnable task,
      StorageException cause,
      Consumer<StorageException> refused) {
    Committer.Read read = new Committer.Read(group, orRefused(task, refused), refused);
    return writer.enqueue(new WriterThread.Task(() -> committer.hold(read, cause)));
  }

  private Runnable orRefused(Runnable task, Consumer<StorageException> refused) {
    return () -> {
      if (!read(task)) {
        refused.accept(closedFailure());
      }
    };
  }

  /** Runs a read on the reader thread. Returns false after {@link #close}. Thread-safe. */
  boolean read(Runnable task) {
    try {
      reader.execute(task);
      return true;
    } catch (RejectedExecutionException e) {
      return false;
    }
  }

  /** Releases a group once its pending writes, reads and snapshot tasks have ended. */
  Future<Void> closeGroup(LevelDbGroup group, GroupSnapshots snapshots) {
    Promise<Void> promise = Promise.promise();
    Runnable release =
        () -> {
          forget(group);
          closings.remove(group);
          group.onContext(promise::tryComplete);
        };
    Runnable afterReads =
        () -> {
          if (!read(release)) {
            release.run();
          }
        };
    closings.put(group, release);
    snapshots.close(
        () -> {
          Runnable afterWrites =
              () -> {
                committer.failWaiting(group);
                afterReads.run();
              };
          if (!writer.enqueue(new WriterThread.Task(afterWrites))) {
            released.future().onComplete(done -> release.run());
          }
        });
    return promise.future();
  }

  Path home() {
    return home;
  }

  StorageException closedFailure() {
    return StorageErrors.closed(home);
  }

  /**
   * Returns the bytes of entries, across all groups, that wait for the writer or for disk space.
   * The batch being written is not included. The members' in-flight limits bound this value.
   */
  public long queuedBytes() {
    return writer.queuedBytes() + committer.waitingBytes();
  }

  @Override
  public Future<Void> close() {
    beginClose();
    return CallerFutures.bind(released.future());
  }

  private void beginClose() {
    closing = true;
    writer.close(this::release);
  }

  /** Closes all resources. Runs on the writer thread after the last write. */
  private void release() {
    if (opened != null) {
      committer.failWaiting(null);
    }
    if (snapshotThread.close(options.snapshotsEndNanos())) {
      working.close();
    } else {
      LOG.log(
          System.Logger.Level.WARNING,
          "the disk is unresponsive: abandoning the snapshot I/O in ''{0}''",
          home);
    }
    reader.shutdown();
    compactor.shutdown();
    Threads.awaitEnd(reader);
    Threads.awaitEnd(compactor);
    commitMarks.close();
    events.close();
    try {
      if (opened != null) {
        opened.close();
      }
    } catch (Throwable e) {
      released.fail(StorageErrors.of(home, "Closing", e));
      return;
    }
    released.complete();
    // Release the groups whose closing still waits for an unresponsive disk.
    closings.values().forEach(Runnable::run);
  }
}
