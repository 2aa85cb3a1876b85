package io.vertxraft.testkit.impl.sim;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.protocol.CommitMark;
import io.vertxraft.protocol.CorruptEntryException;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.spi.EventStore;
import io.vertxraft.spi.GroupCatalog;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.spi.Room;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StorageException.Kind;
import io.vertxraft.testkit.impl.DiskImage;
import io.vertxraft.testkit.impl.LogChain;
import io.vertxraft.testkit.impl.snapshot.SnapshotMedium.Step;
import io.vertxraft.testkit.impl.snapshot.SnapshotShelf;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongBinaryOperator;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A machine's disk, which survives crashes. {@link #storage} returns a handle for each life of the
 * node.
 *
 * <p>Writes are durable once an fsync completes. Writes that arrive during an fsync go into the
 * next one. On power loss, each unsynced write is independently kept, lost or torn. The next open
 * truncates the log at the first incomplete write, as a checksummed log does. If only the process
 * ends, the next one reads all writes from the page cache and makes them durable before it reports
 * them.
 */
public final class SimDisk {
  private final SimLoop loop;
  private final SimRandom random;
  private final SimRandom replicaIncarnations;
  private final String name;
  private final int owner;
  private final SimContext fallbackContext;
  private final DiskVolumes volumes = new DiskVolumes();
  private final ArrayDeque<DiskRecord> pending = new ArrayDeque<>();
  private final RecordLog unsynced;
  private final StorageCalls calls;
  private final DiskTime time;
  private final DiskOwner diskOwner;
  private SimStorage lockedBy;
  private boolean syncing;
  private Kind nextFailure;
  private int syncsToKill;
  private Runnable kill;
  private final DiskSnapshots snapshots;
  private long syncs;
  private final DiskRoom room;

  /** The members' event histories, by group. */
  private final Map<String, DiskEvents> events = new TreeMap<>();

  private boolean opensDamaged;
  private int directories;

  /** Distinguishes the directories of a successor group from those of its predecessors. */
  private String generation = "";

  private long incarnation;

  SimDisk(SimLoop loop, String name, int owner) {
    this.loop = loop;
    this.name = name;
    this.owner = owner;
    this.random = loop.random("disk " + name);
    this.replicaIncarnations = loop.random("replicas of " + name);
    this.fallbackContext = new SimContext(loop, owner);
    this.unsynced = new RecordLog(loop, random, owner);
    this.calls = new StorageCalls(loop, WorldMark.CRASH_INSIDE_STORAGE_CALL);
    this.time = new DiskTime(loop, random, owner);
    this.room = new DiskRoom(name);
    this.diskOwner = new DiskOwner(name);
    this.snapshots = new DiskSnapshots(loop, name, owner, room, time, random);
    this.incarnation = newIncarnation();
  }

  private long newIncarnation() {
    directories++;
    return drawIncarnation();
  }

  private long drawIncarnation() {
    String purpose = "directory " + directories + " of " + name + generation;
    return 1 + loop.random(purpose).below(Long.MAX_VALUE - 1);
  }

  /** A point-in-time copy of a disk. */
  public static final class Copy {
    private final DiskVolumes volumes;
    private final GroupIdentity owner;
    private final long incarnation;

    private Copy(DiskVolumes volumes, GroupIdentity owner, long incarnation) {
      this.volumes = volumes;
      this.owner = owner;
      this.incarnation = incarnation;
    }

    /** Returns whether the given node was the first to open the disk. */
    public boolean belongsTo(String nodeId) {
      return owner != null && owner.nodeId().equals(nodeId);
    }
  }

  /** Returns a copy of all durable data, without stopping the node. */
  public Copy copy() {
    volumes.forEach(volume -> volume.mark.writeBack(loop.nowNanos()));
    return new Copy(volumes.copy(), diskOwner.identity(), incarnation);
  }

  /** Returns whether a copy was made of the current directory rather than an earlier one. */
  public boolean isOriginOf(Copy copy) {
    return copy.incarnation == incarnation;
  }

  /**
   * Sets whether the node's release gives directories an incarnation, which is the default. The
   * node must be down.
   */
  public void incarnations(boolean known) {
    incarnation = known ? newIncarnation() : 0;
  }

  /** Makes this unused disk one of a successor group, whose incarnations are all new. */
  public void ofGeneration(int number) {
    generation = " in generation " + number;
    incarnation = drawIncarnation();
  }

  /** Gives the directory the incarnation of an import of a snapshot. The node must be down. */
  public void imported(long startIndex) {
    incarnation = MembershipEntry.Member.imported(startIndex, incarnation);
  }

  /** Replaces the disk with an empty one. The node must be down. */
  public void empty() {
    replace();
    volumes.clear();
    events.clear();
    diskOwner.forget();
    incarnation = newIncarnation();
    loop.record(TraceKind.FAULT, owner, directories, 0, "a new, empty disk");
  }

  /** Replaces the content with a copy of this or another member's disk. The node must be down. */
  public void restore(Copy copy) {
    replace();
    volumes.replaceBy(copy.volumes);
    diskOwner.forget();
    diskOwner.remember(copy.owner);
    incarnation = copy.incarnation;
    directories++;
    loop.record(TraceKind.FAULT, owner, directories, 0, "a copy takes the place of the disk");
  }

  private void replace() {
    if (lockedBy != null) {
      throw new IllegalStateException(format("disk '%s' is in use", name));
    }
    loseHandles();
    pending.clear();
    unsynced.forget();
  }

  /** Returns how many directories this disk has held. */
  public int directories() {
    return directories;
  }

  /** Returns the random number that distinguishes the disk from its predecessors. */
  public long incarnation() {
    return incarnation;
  }

  /** Returns the storage of a new life of the node. */
  public RaftStorage storage() {
    return storage(() -> 0);
  }

  /**
   * Returns the storage of a new life that knows how long the node was down.
   *
   * @param idleNanos the downtime on the machine's clock
   */
  RaftStorage storage(LongSupplier idleNanos) {
    return new SimStorage(this, time.epoch(), idleNanos);
  }

  /**
   * Sets the source of the {@linkplain io.vertxraft.testkit.impl.ChainHash chain hashes} of
   * snapshots, by index and term of their last entry. Call it before the disk is used.
   */
  public SimDisk chains(LongBinaryOperator chains) {
    return chainsByGroup(groupId -> chains);
  }

  /** Does what {@link #chains} does, with one source per group id. */
  public SimDisk chainsByGroup(Function<String, LongBinaryOperator> chains) {
    volumes.chains(chains);
    return this;
  }

  /** Returns a group's durable entry in the catalogue, or null if it has no replica. */
  public GroupCatalog.Replica replica(String groupId) {
    return catalog().replicas.get(groupId);
  }

  /** Returns the durable tombstones of the catalogue. */
  public List<GroupCatalog.Tombstone> tombstones() {
    return catalog().tombstones();
  }

  CatalogImage catalog() {
    return volumes.catalog();
  }

  /** Enters the groups that plain nodes have written into the catalogue. */
  void adoptGroups() {
    volumes.adopt(incarnation, this::newReplicaIncarnation);
  }

  long newReplicaIncarnation() {
    return 1 + replicaIncarnations.below(Long.MAX_VALUE - 1);
  }

  /** Removes all data of a group. */
  void erase(String groupId) {
    volumes.remove(groupId);
    events.remove(groupId);
  }

  /** Returns the age of the oldest write that is not durable, or 0. */
  long stalledNanos() {
    return pending.isEmpty() ? 0 : loop.nowNanos() - pending.peek().submittedAt;
  }

  /** Returns the data that is certain to survive a power loss now; empty for an unknown group. */
  public DiskImage image(String groupId) {
    return volume(groupId).durable;
  }

  /** Returns the snapshots of a group that would survive a power loss now. */
  public SnapshotShelf snapshots(String groupId) {
    return volume(groupId).shelf.shelf;
  }

  /** Returns the log with all writes accepted so far, synced or not. */
  public LogChain acceptedLog(String groupId) {
    return volume(groupId).accepted.log();
  }

  DiskVolume volume(String groupId) {
    return volumes.of(groupId);
  }

  /** Writes that are not durable yet. */
  public int pendingWrites() {
    return pending.size();
  }

  /** Finished syncs since the start. */
  public long syncs() {
    return syncs;
  }

  /**
   * Sets how long an operation takes: {@code nanos} plus an exponential with mean {@code jitter}.
   */
  public SimDisk latency(long nanos, long jitter) {
    time.latency(nanos, jitter);
    return this;
  }

  /** Sets how long each byte of a snapshot takes; 0 at first. */
  public SimDisk nanosPerSnapshotByte(long nanos) {
    time.perByte(nanos);
    return this;
  }

  /** Makes all operations that start from now on slower by a factor, until set back to 1. */
  public SimDisk latencyFactor(double factor) {
    time.factor(factor);
    return this;
  }

  /** Nothing finishes for {@code nanos} from now. */
  public void stall(long nanos) {
    time.stall(nanos);
    loop.record(TraceKind.FAULT, owner, nanos, 0, "disk stalls for " + nanos + " ns");
  }

  /** Returns whether the disk is stalled now. */
  public boolean isStalled() {
    return time.isStalled();
  }

  /** Ends stalls, slowness, a pending fsync failure and lack of space. Corruption remains. */
  public void heal() {
    time.heal();
    nextFailure = null;
    snapshots.clear();
    freeSpace();
  }

  /**
   * The next sync fails. The next life may still read its writes, from the page cache; whether they
   * reached the disk stays open until a power cut. The storage takes no more calls in this life.
   */
  public void failNextSync(Kind kind) {
    nextFailure = kind;
  }

  /** Injects a fault into the next snapshot step to which it applies. The log is unaffected. */
  public void failNextSnapshotStep(SnapshotFault fault) {
    snapshots.add(fault);
  }

  /**
   * Sets the free space. Below one mebibyte the disk is {@linkplain Room#low() low} on space. A
   * change that does not fit, or an open with no free space, fails with {@link Kind#DISK_FULL} and
   * writes nothing.
   */
  public SimDisk freeBytes(long bytes) {
    loop.record(TraceKind.FAULT, owner, bytes, 0, bytes + " bytes free");
    tellRoom(room.set(bytes));
    return this;
  }

  /**
   * Limits the size of the disk. Its logs and snapshots then decide its free space, and it gives
   * its members a {@link io.vertxraft.spi.DiskBudget}.
   */
  public SimDisk capacity(long bytes) {
    loop.record(TraceKind.FAULT, owner, bytes, 0, "a capacity of " + bytes + " bytes");
    room.capacity(bytes, volumes::content);
    tellRoom(room.use(0));
    return this;
  }

  /** Returns the free space in bytes. */
  public long freeBytes() {
    return room.freeBytes();
  }

  /** Fills the disk, until {@link #freeSpace}. */
  public void fill() {
    freeBytes(0);
  }

  /** Leaves space only for small changes, until {@link #freeSpace}. */
  public void runLow() {
    freeBytes(DiskRoom.LOW_BYTES - 1);
  }

  /** Makes the free space unlimited. */
  public void freeSpace() {
    freeBytes(Long.MAX_VALUE);
  }

  /** Returns the state of the free space. */
  public Room room() {
    return room.room();
  }

  private void tellRoom(boolean changed) {
    if (changed && lockedBy != null) {
      lockedBy.tell(room.room());
    }
  }

  /**
   * Sets how a group with a corrupt entry is opened. By default, opening fails with {@link
   * Kind#CORRUPT}. Otherwise the group opens with the entries before the corruption and {@linkplain
   * io.vertxraft.spi.RecoveredLog.Health reports it}.
   */
  public SimDisk opensDamaged(boolean opens) {
    opensDamaged = opens;
    return this;
  }

  boolean opensDamaged() {
    return opensDamaged;
  }

  /**
   * Flips a bit of a random durable entry at rest. Reading the entry fails with {@link
   * Kind#CORRUPT} from now on, until the entry is removed; of opening its log see {@link
   * #opensDamaged}. Returns the entry's index, or 0 if the disk has no entry.
   */
  public long flipBit(SimRandom draw) {
    String groupId = volumes.drawOneWithEntries(draw);
    if (groupId == null) {
      return 0;
    }
    LogChain log = volume(groupId).durable.log();
    long index = log.firstIndex() + draw.below(log.lastIndex() - log.firstIndex() + 1);
    flipBit(groupId, index, draw);
    return index;
  }

  /**
   * Flips a random bit of one durable entry at rest.
   *
   * @throws IndexOutOfBoundsException if the group has no such durable entry
   */
  public void flipBit(String groupId, long index, SimRandom draw) {
    volume(groupId).flipBit(index, draw);
    loop.record(TraceKind.DISK_FAULT, owner, index, 0, "bit flipped in entry " + index);
  }

  /**
   * Flips one bit of a random published snapshot of a group, so that opening it fails with {@link
   * Kind#CORRUPT}. Returns its last index, or 0 if there is no snapshot.
   */
  public long flipSnapshotBit(String groupId, SimRandom draw) {
    DiskShelf shelf = volume(groupId).shelf;
    long index = shelf.isEmpty() ? 0 : shelf.flipBit(draw);
    loop.record(TraceKind.DISK_FAULT, owner, index, 1, "bit flipped in snapshot " + index);
    return index;
  }

  /** Returns whether corruption has ever destroyed durable entries of a group. */
  public boolean hasLostEntries(String groupId) {
    return volume(groupId).hasLostEntries();
  }

  /** Returns the indexes of a group's entries that are corrupt at rest. */
  public NavigableSet<Long> damaged(String groupId) {
    return volume(groupId).damaged();
  }

  /**
   * Power cut: each write that was not synced is kept, lost or torn, which shows at the next
   * opening; all handles are dead.
   */
  public void crash() {
    loseHandles();
    unsynced.addWritten(pending);
    pending.clear();
    unsynced.powerCut();
    events.values().forEach(DiskEvents::powerCut);
    volumes.forEach(volume -> volume.mark.powerCut(loop.nowNanos()));
    volumes.forEach(volume -> volume.shelf.powerCut(random, loop));
  }

  /** The process ends but the machine stays up: what was written survives, synced or not. */
  void processExit() {
    loseHandles();
    unsynced.addWritten(pending);
    pending.clear();
    volumes.forEach(volume -> volume.shelf.processExit());
  }

  /** See {@link SimMachine#crashAtStorageCall}. */
  void powerCutAtCall(int n, StorageCallMoment moment, Runnable powerCut) {
    calls.powerCutAtCall(n, moment, powerCut);
  }

  /** See {@link SimMachine#crashAtSnapshotStep}. */
  void powerCutAtSnapshotStep(int n, StorageCallMoment moment, Runnable powerCut) {
    snapshots.steps().powerCutAtCall(n, moment, powerCut);
  }

  /** See {@link SimMachine#killInSync}. */
  void killInSync(int n, Runnable newKill) {
    syncsToKill = n;
    kill = newKill;
  }

  /** Cancels the faults scheduled by the three methods above. */
  void cancelOrders() {
    syncsToKill = 0;
    calls.cancel();
    snapshots.steps().cancel();
  }

  private void loseHandles() {
    time.nextEpoch();
    syncing = false;
    lockedBy = null;
  }

  // --- calls of SimStorage; a call of an earlier life is ignored there ---

  /** Returns a group's event store for one life of its member. */
  EventStore events(String groupId, long handleEpoch, Executor context) {
    return events
        .computeIfAbsent(groupId, id -> new DiskEvents(loop))
        .of(context, () -> isCurrent(handleEpoch) && !room().low());
  }

  boolean isCurrent(long handleEpoch) {
    return handleEpoch == time.epoch();
  }

  /** Executes a call of the life {@code handleEpoch}, during which the power may fail. */
  <T> Future<T> call(long handleEpoch, Supplier<Future<T>> operation) {
    return isCurrent(handleEpoch) ? calls.call(operation) : operation.get();
  }

  /** Checks and takes the lock and the ownership; returns null or why not. */
  StorageException claim(SimStorage handle, GroupIdentity identity) {
    if (lockedBy != null && lockedBy != handle) {
      return new StorageException(
          Kind.LOCKED, format("disk '%s' is in use: close the other storage first", name));
    }
    StorageException stranger = diskOwner.refusal(identity);
    if (stranger != null) {
      return stranger;
    }
    room.use(0);
    if (room.freeBytes() <= 0) {
      loop.reached(WorldMark.DISK_FULL_REFUSED);
      return room.refusal();
    }
    diskOwner.remember(identity);
    lockedBy = handle;
    return null;
  }

  /** Returns the index up to which a group may be read: durable, and not about to be removed. */
  long readableLast(DiskVolume volume) {
    long last = volume.durable.lastIndex();
    for (DiskRecord record : pending) {
      if (record.volume == volume && record.change != null) {
        last = Math.min(last, record.change.truncateFrom() - 1);
      }
    }
    return last;
  }

  /** Reports a corrupt entry. */
  StorageException corrupt(GroupIdentity identity, long index, CorruptEntryException cause) {
    loop.reached(WorldMark.DAMAGE_DETECTED);
    return new StorageException(
        Kind.CORRUPT,
        format(
            "%s: entry %d on disk '%s' is corrupt: %s", identity, index, name, cause.getMessage()),
        cause);
  }

  /**
   * Recovers the unsynced writes of the last life. Data in the page cache only is written again.
   *
   * @param opened null for the catalogue
   * @return completes when all that a reader finds is durable, or the storage has failed
   */
  Future<Void> recover(DiskVolume opened, Executor context) {
    for (DiskRecord batch : unsynced.recover()) {
      loop.reached(WorldMark.PAGE_CACHE_WRITTEN_AGAIN);
      submit(batch.volume, batch.change, context);
    }
    return pending.isEmpty() && (opened == null || !opened.shelf.shelf.isUnsure())
        ? Future.succeededFuture()
        : submit(opened, null, context).promise.future();
  }

  /** Reads a volume's log, including unsynced writes. */
  void read(DiskVolume volume) {
    volume.accepted.copyFrom(volume.durable);
    for (DiskRecord record : pending) {
      if (record.volume == volume && record.change != null) {
        record.change.apply(volume.accepted);
      }
    }
  }

  void release(SimStorage handle) {
    if (lockedBy == handle) {
      lockedBy = null;
      volumes.forEach(volume -> volume.mark.sync());
    }
  }

  void markCommitted(DiskVolume volume, CommitMark mark) {
    volume.mark.write(mark, loop.nowNanos());
  }

  /** Queues a change, or a mark if {@code change} is null. */
  DiskRecord submit(DiskVolume volume, DiskChange change, Executor context) {
    DiskRecord operation = new DiskRecord(volume, change, context, loop.nowNanos());
    if (change != null) {
      loop.record(TraceKind.DISK_WRITE, owner, change.hash(), change.entries(), change);
    }
    pending.add(operation);
    startSync();
    return operation;
  }

  /** Runs {@code action} after the time an operation takes, unless the machine crashes. */
  void afterLatency(TraceKind kind, Runnable action) {
    time.after(kind, action);
  }

  DiskSnapshots snapshotSteps() {
    return snapshots;
  }

  void snapshotStepDone(Step step, long bytes) {
    tellRoom(room.use(step == Step.APPEND ? bytes : step == Step.REMOVE ? -bytes : 0));
  }

  /** Where a future completes whose caller named no context. */
  Executor callerContext() {
    return loop.current() == null ? fallbackContext : loop.current();
  }

  private void startSync() {
    if (!syncing && !pending.isEmpty()) {
      syncing = true;
      int batch = pending.size();
      afterLatency(TraceKind.DISK_SYNC, () -> finishSync(batch));
    }
  }

  private void finishSync(int batch) {
    syncing = false;
    syncs++;
    if (syncsToKill > 0 && --syncsToKill == 0) {
      loop.reached(WorldMark.KILLED_IN_SYNC);
      kill.run();
      return;
    }
    if (nextFailure != null) {
      failSync();
      return;
    }
    List<DiskRecord> done = new ArrayList<>(batch);
    long bytes = 0;
    for (DiskRecord operation : pending) {
      if (done.size() < batch) {
        done.add(operation);
        bytes += operation.bytes;
      }
    }
    if (bytes > room.freeBytes()) {
      refusePending();
      return;
    }
    for (DiskRecord operation : done) {
      pending.poll();
      if (operation.change != null) {
        operation.change.makeDurable(operation.volume);
      }
    }
    tellRoom(room.use(bytes));
    complete(done, null);
    startSync();
  }

  private void failSync() {
    loop.reached(WorldMark.SYNC_FAILED);
    StorageException cause =
        new StorageException(
            nextFailure,
            format(
                "disk '%s' failed to sync %d writes: restart the node after a check of the disk",
                name, pending.size()));
    nextFailure = null;
    unsynced.addFailed(pending);
    failAll(cause);
  }

  /**
   * Fails the pending changes for lack of space. Nothing was written, but the handles are ahead of
   * the disk.
   */
  private void refusePending() {
    loop.reached(WorldMark.DISK_FULL_REFUSED);
    StorageException cause = room.refusal();
    for (DiskRecord operation : pending) {
      if (operation.change != null && lockedBy != null) {
        lockedBy.refuse(operation.volume, cause);
      }
    }
    failPending(cause);
  }

  private void failAll(StorageException cause) {
    if (lockedBy != null) {
      lockedBy.latch(cause);
    }
    failPending(cause);
  }

  private void failPending(StorageException cause) {
    loop.record(TraceKind.DISK_FAULT, owner, pending.size(), 0, cause.kind());
    List<DiskRecord> failed = new ArrayList<>(pending);
    pending.clear();
    complete(failed, cause);
  }

  /** Completes the promises, in order, with one task per run of operations of one context. */
  private static void complete(List<DiskRecord> operations, StorageException cause) {
    int from = 0;
    while (from < operations.size()) {
      Executor context = operations.get(from).context;
      int to = from + 1;
      while (to < operations.size() && operations.get(to).context == context) {
        to++;
      }
      List<DiskRecord> run = operations.subList(from, to);
      context.execute(() -> run.forEach(operation -> complete(operation, cause)));
      from = to;
    }
  }

  private static void complete(DiskRecord operation, StorageException cause) {
    if (cause == null || operation.change == null) {
      operation.promise.complete();
    } else {
      operation.promise.fail(cause);
    }
  }
}
