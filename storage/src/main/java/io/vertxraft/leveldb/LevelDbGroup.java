package io.vertxraft.leveldb;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.leveldb.impl.directory.DataDirectory;
import io.vertxraft.leveldb.impl.directory.ReplicaRecord;
import io.vertxraft.leveldb.impl.directory.ShortageException;
import io.vertxraft.leveldb.impl.directory.StorageErrors;
import io.vertxraft.leveldb.impl.directory.Threads;
import io.vertxraft.leveldb.impl.format.RequiredFormat;
import io.vertxraft.leveldb.impl.log.Database;
import io.vertxraft.leveldb.impl.log.GroupCheck;
import io.vertxraft.leveldb.impl.log.GroupMeta;
import io.vertxraft.leveldb.impl.log.GroupState;
import io.vertxraft.leveldb.impl.log.JournaledDatabase;
import io.vertxraft.leveldb.impl.log.Keys;
import io.vertxraft.leveldb.impl.log.RunCodec;
import io.vertxraft.leveldb.impl.log.RunReader;
import io.vertxraft.leveldb.impl.log.Watermark;
import io.vertxraft.leveldb.impl.snapshot.GroupSnapshots;
import io.vertxraft.protocol.CommitMark;
import io.vertxraft.protocol.CorruptEntryException;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.HardState;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.spi.BootstrapFile;
import io.vertxraft.spi.EventStore;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.RecoveredLog;
import io.vertxraft.spi.RecoveredLog.TermRun;
import io.vertxraft.spi.Room;
import io.vertxraft.spi.SnapshotStorage;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StorageWrite;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * One group of a {@link LevelDbStorage}. Validates and plans each write, which the writer thread
 * then executes. Confined to the group's context unless a method states otherwise.
 */
final class LevelDbGroup implements GroupStorage, JournaledDatabase.Growing {
  /**
   * The identity and history of a group's data.
   *
   * @param incarnation the incarnation of the replica
   * @param groupIdentity the group identity recorded in the directory; 0 if there is none
   * @param metadata the group's metadata when it was opened
   * @param commitMark its commit mark at that time
   * @param idleNanos how long the group is known to have been unused before it was opened
   */
  record Provenance(
      long incarnation,
      long groupIdentity,
      Map<String, Long> metadata,
      CommitMark commitMark,
      LongSupplier idleNanos) {}

  private static final System.Logger LOG = Logs.of(LevelDbGroup.class);

  private final LevelDbStorage storage;
  private final GroupState state;
  private final String groupId;
  private final int number;
  private final Executor context;
  private final RecoveredLog recovered;
  private final Database.Records records;
  private final ArrayList<TermRun> termRuns;
  private final ArrayDeque<WriteJob> removals = new ArrayDeque<>();
  private final GroupSnapshots snapshots;
  private final EventStore events;
  private final Provenance provenance;

  /** Confined to the reader thread, because a codec is not thread-safe. */
  private final EntryCodec codec;

  /** State after the last change that was queued. */
  private GroupMeta queued;

  /** The last readable entry: durable, and not about to be removed. */
  private long readableLast;

  /** Counts removals, so that the reader can distinguish a late read from corruption. */
  private volatile long removalCount;

  /** Why this handle refuses further changes. Confined to the writer thread. */
  private StorageException refusal;

  private Consumer<Room> roomHandler = room -> {};
  private Consumer<Throwable> failureHandler = cause -> {};
  private final Consumer<Throwable> failureWatcher = this::reportFailure;
  private Future<Void> closed;

  /** The last entry that is in the database. Written by the writer thread. */
  private volatile long settledLast;

  /**
   * Creates the handle.
   *
   * @param state confined to the writer thread; only its immutable fields are read here
   * @param meta the current meta record, from a database that contains every earlier write
   */
  LevelDbGroup(
      LevelDbStorage storage,
      Database.Records records,
      GroupState state,
      GroupMeta meta,
      RecoveredLog recovered,
      GroupSnapshots snapshots,
      Executor context,
      Provenance provenance) {
    this.provenance = provenance;
    this.storage = storage;
    this.records = records;
    this.state = state;
    this.groupId = state.groupId;
    this.number = state.number;
    this.context = context;
    this.recovered = recovered;
    this.snapshots = snapshots;
    this.events = storage.events().of(state.number, context);
    this.codec = new EntryCodec(groupId);
    this.queued = meta;
    this.readableLast = queued.last();
    this.settledLast = queued.last();
    this.termRuns = new ArrayList<>(recovered.termRuns());
  }

  /** Returns the writer's state of this group. Call only on the writer thread. */
  GroupState state() {
    return state;
  }

  /** Returns the group id. Thread-safe. */
  String groupId() {
    return groupId;
  }

  /** Returns why changes are refused, or null. Call only on the writer thread. */
  StorageException refusal() {
    return refusal;
  }

  /**
   * Refuses further changes, because a failed write has left this handle ahead of the disk. Call
   * only on the writer thread.
   */
  void refuse(StorageException cause) {
    refusal = cause;
  }

  /** Records that the database contains all entries up to {@code last}. Thread-safe. */
  @Override
  public void settled(long last) {
    settledLast = last;
  }

  @Override
  public RecoveredLog recovered() {
    return recovered;
  }

  @Override
  public Future<Void> requireVoters(Set<String> voters) {
    Set<String> ids = Set.copyOf(voters);
    return inDirectory((directory, record) -> directory.requireVoters(record, ids));
  }

  /** Changes the group's record durably, in order with its writes. */
  private Future<Void> inDirectory(BiConsumer<DataDirectory, ReplicaRecord> change) {
    if (closed != null) {
      return Future.failedFuture(storage.closedFailure());
    }
    return storage.change(
        this,
        context,
        opened -> {
          change.accept(opened.directory(), opened.directory().record(number, groupId));
          return null;
        });
  }

  @Override
  public long incarnation() {
    return provenance.incarnation();
  }

  @Override
  public long idleNanos() {
    return provenance.idleNanos().getAsLong();
  }

  @Override
  public long groupIdentity() {
    return provenance.groupIdentity();
  }

  @Override
  public Future<Void> rememberGroup(long identity) {
    return inDirectory((directory, record) -> directory.rememberGroup(record, identity));
  }

  @Override
  public Map<String, Long> metadata() {
    return provenance.metadata();
  }

  @Override
  public Future<Void> putMetadata(String key, long value) {
    return inDirectory(
        (directory, record) -> {
          directory.raiseFormat(RequiredFormat.ofMetadata(key));
          directory.putMetadata(record, key, value);
        });
  }

  @Override
  public CommitMark commitMark() {
    return provenance.commitMark();
  }

  /** Uses the reader thread, which the closing waits for. On the writer it would split a batch. */
  @Override
  public void markCommitted(CommitMark mark) {
    if (closed == null) {
      storage.read(() -> storage.commitMarks().write(number, incarnation(), mark));
    }
  }

  @Override
  public Future<Void> write(StorageWrite write) {
    if (closed != null) {
      return Future.failedFuture(storage.closedFailure());
    }
    WriteJob job;
    try {
      job = plan(write);
    } catch (IllegalArgumentException e) {
      return Future.failedFuture(e);
    }
    return submit(job, () -> updateTermRuns(write));
  }

  private Future<Void> submit(WriteJob job, Runnable updateTerms) {
    updateTerms.run();
    long removedFrom = removedFrom(job);
    if (removedFrom <= queued.last()) {
      removals.add(job);
      readableLast = Math.min(readableLast, removedFrom - 1);
    }
    if (removedFrom <= queued.last() || job.meta().first() > queued.first()) {
      removalCount++;
    }
    queued = job.meta();
    // Enqueue last: the job may complete before this returns. If it is rejected, so are all later
    // ones.
    return storage.enqueue(job)
        ? job.promise().future()
        : Future.failedFuture(storage.closedFailure());
  }

  /** Returns the first index that a write truncates from the end of the log. */
  private static long removedFrom(WriteJob job) {
    if (job.discardsLog()) {
      return 0;
    }
    return job.truncateFrom() == 0 ? Long.MAX_VALUE : job.truncateFrom();
  }

  /** Validates a write against the queued state and computes the resulting meta record. */
  private WriteJob plan(StorageWrite write) {
    HardState hardState = write.hardState() == null ? queued.hardState() : write.hardState();
    requireHardState(hardState);
    long first = queued.first();
    long prevTerm = queued.prevTerm();
    long last = queued.last();
    long lastTerm = queued.lastTerm();
    long from = write.truncateFrom();
    if (write.newStart() != null) {
      first = write.newStart().firstIndex();
      prevTerm = write.newStart().prevTerm();
      last = first - 1;
      lastTerm = prevTerm;
    } else if (from != 0) {
      if (from < first || from > last + 1) {
        throw refused(format("truncateFrom %d is not in the log %d to %d", from, first, last));
      }
      last = from - 1;
      lastTerm = termAt(last);
    }
    long bytes = GroupMeta.FIXED_BYTES;
    for (LogEntry entry : write.entries()) {
      if (entry.index() != last + 1 || entry.term() < lastTerm) {
        throw refused(
            format(
                "entry %d of term %d does not follow entry %d of term %d",
                entry.index(), entry.term(), last, lastTerm));
      }
      last = entry.index();
      lastTerm = entry.term();
      bytes += Keys.BYTES + RunCodec.LENGTH_BYTES + entry.encodedBytes();
    }
    boolean appendsOnly =
        write.newStart() == null
            && from == 0
            && hardState.equals(queued.hardState())
            && !write.entries().isEmpty();
    GroupMeta meta =
        appendsOnly
            ? queued.grown(last, lastTerm)
            : queued.next(hardState, first, last, lastTerm, prevTerm, queued.damaged());
    return new WriteJob(
        this, meta, write.newStart() != null, from, write.entries(), bytes, Promise.promise());
  }

  private void requireHardState(HardState hardState) {
    if (hardState.term() < queued.hardState().term()) {
      throw refused(format("term %d is before %d", hardState.term(), queued.hardState().term()));
    }
    String vote = hardState.votedFor();
    if (vote != null && vote.getBytes(StandardCharsets.UTF_8).length > Watermark.ID_BYTES_MAX) {
      throw refused(
          format(
              "votedFor '%s' has more than %d bytes: use a node id", vote, Watermark.ID_BYTES_MAX));
    }
  }

  @Override
  public Future<Void> truncatePrefix(long firstIndex) {
    if (closed != null) {
      return Future.failedFuture(storage.closedFailure());
    }
    if (firstIndex > queued.last() + 1) {
      return Future.failedFuture(
          refused(format("the log ends at %d, before index %d", queued.last(), firstIndex)));
    }
    long first = Math.max(queued.first(), firstIndex);
    GroupMeta meta =
        queued.next(
            queued.hardState(),
            first,
            queued.last(),
            queued.lastTerm(),
            termAt(first - 1),
            queued.damaged());
    return submit(change(meta), () -> forgetTermsBefore(first));
  }

  @Override
  public Future<Boolean> purge(long index) {
    if (closed != null) {
      return Future.failedFuture(storage.closedFailure());
    }
    return snapshots
        .purge(index)
        .compose(
            areGone ->
                areGone
                    ? storage.change(this, context, opened -> opened.groups().purge(state, index))
                    : Future.succeededFuture(false));
  }

  @Override
  public Future<Void> scrub() {
    return storage.scrub(context);
  }

  @Override
  public Future<Void> healed() {
    if (closed != null) {
      return Future.failedFuture(storage.closedFailure());
    }
    GroupMeta meta =
        queued.next(
            queued.hardState(),
            queued.first(),
            queued.last(),
            queued.lastTerm(),
            queued.prevTerm(),
            false);
    return submit(change(meta), () -> {});
  }

  @Override
  public Future<Void> discardDamaged(String detail) {
    if (closed != null) {
      return Future.failedFuture(storage.closedFailure());
    }
    LOG.log(
        System.Logger.Level.ERROR,
        "group ''{0}'' in ''{1}'' discards its log: {2}",
        groupId,
        storage.home(),
        detail);
    GroupMeta meta = queued.next(queued.hardState(), 1, 0, 0, 0, true);
    WriteJob job =
        new WriteJob(this, meta, true, 0, List.of(), GroupMeta.FIXED_BYTES, Promise.promise());
    return submit(job, termRuns::clear);
  }

  @Override
  public SnapshotStorage snapshots() {
    return snapshots;
  }

  @Override
  public EventStore events() {
    return events;
  }

  @Override
  public Optional<BootstrapFile> bootstrapFile() {
    return Optional.of(storage.bootstrapFile(context));
  }

  /** Returns a write that changes only the meta record. */
  private WriteJob change(GroupMeta meta) {
    return new WriteJob(this, meta, false, 0, List.of(), GroupMeta.FIXED_BYTES, Promise.promise());
  }

  private long termAt(long index) {
    if (index < queued.first()) {
      return queued.prevTerm();
    }
    return GroupCheck.termAt(termRuns, index);
  }

  private void forgetTermsBefore(long first) {
    while (!termRuns.isEmpty()
        && first > (termRuns.size() > 1 ? termRuns.get(1).firstIndex() - 1 : queued.last())) {
      termRuns.remove(0);
    }
  }

  private void updateTermRuns(StorageWrite write) {
    if (write.newStart() != null) {
      termRuns.clear();
    }
    long from = write.truncateFrom();
    while (from != 0
        && !termRuns.isEmpty()
        && termRuns.get(termRuns.size() - 1).firstIndex() >= from) {
      termRuns.remove(termRuns.size() - 1);
    }
    List<LogEntry> entries = write.entries();
    // Terms never decrease, so the last entry shows whether any of them starts a run.
    for (int i = 0; i < entries.size() && startsRun(entries.get(entries.size() - 1)); i++) {
      if (startsRun(entries.get(i))) {
        termRuns.add(new TermRun(entries.get(i).index(), entries.get(i).term()));
      }
    }
  }

  private boolean startsRun(LogEntry entry) {
    return termRuns.isEmpty() || termRuns.get(termRuns.size() - 1).term() != entry.term();
  }

  private IllegalArgumentException refused(String why) {
    return new IllegalArgumentException(
        format("group '%s': write refused, nothing changed: %s", groupId, why));
  }

  /**
   * Completes the writes of one batch, in order, in one task on the context. Called on the writer
   * thread.
   */
  void complete(List<WriteJob> jobs, StorageException failure) {
    onContext(() -> completeOnContext(jobs, failure));
  }

  private void completeOnContext(List<WriteJob> jobs, StorageException failure) {
    Throwable thrown = null;
    for (WriteJob job : jobs) {
      if (removals.peek() == job) {
        removals.poll();
      }
      try {
        if (failure != null) {
          job.promise().tryFail(failure);
        } else {
          readableLast = readableLast(job.meta().last());
          job.promise().complete();
        }
      } catch (Throwable e) {
        // A failing listener must not prevent the other writes from completing.
        thrown = thrown == null ? e : thrown;
      }
    }
    if (thrown instanceof Error error) {
      throw error;
    }
    if (thrown != null) {
      throw thrown instanceof RuntimeException e ? e : new IllegalStateException(thrown);
    }
  }

  private long readableLast(long durableLast) {
    long last = durableLast;
    for (WriteJob removal : removals) {
      last = Math.min(last, removedFrom(removal) - 1);
    }
    return last;
  }

  @Override
  public Future<List<LogEntry>> read(long fromIndex, long toIndex, long bytesMax) {
    if (closed != null) {
      return Future.failedFuture(storage.closedFailure());
    }
    if (fromIndex < queued.first() || toIndex < fromIndex || toIndex > readableLast) {
      return Future.failedFuture(
          new IllegalArgumentException(
              format(
                  "group '%s': entries %d to %d are not within the durable log %d to %d",
                  groupId, fromIndex, toIndex, queued.first(), readableLast)));
    }
    Promise<List<LogEntry>> promise = Promise.promise();
    long removalsSeen = removalCount;
    Consumer<StorageException> refused = cause -> onContext(() -> promise.fail(cause));
    Runnable read =
        new Runnable() {
          @Override
          public void run() {
            List<LogEntry> entries;
            try {
              entries = readNow(fromIndex, toIndex, bytesMax, removalsSeen);
            } catch (Throwable e) {
              if (!ShortageException.isFileLimit(e) || !readLater(this, e, refused)) {
                Throwable failure = readFailure(e);
                onContext(() -> promise.fail(failure));
              }
              return;
            }
            onContext(() -> promise.complete(entries));
          }
        };
    boolean accepted =
        toIndex <= settledLast ? storage.read(read) : storage.readSettled(this, read, refused);
    return accepted ? promise.future() : Future.failedFuture(storage.closedFailure());
  }

  private boolean readLater(Runnable read, Throwable cause, Consumer<StorageException> refused) {
    return storage.readLater(
        this, read, ShortageException.toStorageException(storage.home(), cause), refused);
  }

  /** Runs on the reader thread. */
  private List<LogEntry> readNow(long fromIndex, long toIndex, long bytesMax, long removalsSeen)
      throws IOException {
    RunReader run = new RunReader(number, codec, fromIndex, toIndex, bytesMax);
    try {
      records.scanFrom(Keys.of(Keys.RUN, number, fromIndex), true, run);
    } catch (CorruptEntryException e) {
      throw StorageErrors.corruptWhileOpen(
          storage.home(),
          format("group '%s': entry %d is corrupt (%s)", groupId, run.nextIndex(), e.getMessage()));
    }
    if (run.entries().isEmpty()) {
      String nature = format("group '%s': entry %d is missing", groupId, fromIndex);
      if (removalsSeen != removalCount) {
        throw new IllegalArgumentException(nature + ": it was removed before it was read");
      }
      throw StorageErrors.corruptWhileOpen(storage.home(), nature);
    }
    return run.entries();
  }

  private Throwable readFailure(Throwable cause) {
    return cause instanceof IllegalArgumentException
        ? cause
        : StorageErrors.whileOpen(storage.home(), "A read", cause);
  }

  @Override
  public Room room() {
    return storage.room();
  }

  @Override
  public long reserveBytes() {
    return storage.reserveBytes();
  }

  @Override
  public long volumeBytes() {
    return storage.volumeBytes();
  }

  @Override
  public void roomHandler(Consumer<Room> handler) {
    roomHandler = handler;
  }

  @Override
  public void failureHandler(Consumer<Throwable> handler) {
    failureHandler = handler;
    if (closed == null) {
      storage.vitals().watch(failureWatcher);
    }
  }

  private void reportFailure(Throwable cause) {
    StorageException failure = StorageErrors.ofTask(storage.home(), cause);
    onContext(
        () -> {
          if (closed == null) {
            failureHandler.accept(failure);
          }
        });
  }

  /** Notifies the group that disk space has become low or has recovered. Thread-safe. */
  void reportDiskSpace(Room room) {
    onContext(
        () -> {
          if (closed == null) {
            roomHandler.accept(room);
          }
        });
  }

  @Override
  public Future<Void> close() {
    if (closed == null) {
      storage.vitals().unwatch(failureWatcher);
      closed = storage.closeGroup(this, snapshots);
    }
    return closed;
  }

  /** Runs a task on the group's context. Thread-safe. */
  void onContext(Runnable task) {
    Threads.post(context, task);
  }
}
