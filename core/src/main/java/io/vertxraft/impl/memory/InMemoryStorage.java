package io.vertxraft.impl.memory;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.protocol.CommitMark;
import io.vertxraft.protocol.CorruptEntryException;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.spi.GroupCatalog;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.spi.RecoveredLog;
import io.vertxraft.spi.Room;
import io.vertxraft.spi.SnapshotStorage;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StorageException.Kind;
import io.vertxraft.spi.StorageWrite;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * An in-memory storage. Its data is lost when the process ends.
 *
 * <p>{@link #reopen()} simulates a restart by creating a new storage over the same data. Safe for
 * use from several contexts.
 */
public final class InMemoryStorage implements RaftStorage {
  private final Data data;
  private final Map<String, MemoryGroup> groups = new HashMap<>();
  private boolean closed;

  /** Creates an empty storage. */
  public InMemoryStorage() {
    this(new Data());
  }

  private InMemoryStorage(Data data) {
    this.data = data;
  }

  /** The data that survives {@link #reopen()}. Its monitor guards all state. */
  private static final class Data {
    final MemoryGroups stored = new MemoryGroups();
    String owner;
    InMemoryStorage lockedBy;
  }

  /** Returns a new storage over the same data. It can be opened once this one is closed. */
  public InMemoryStorage reopen() {
    return new InMemoryStorage(data);
  }

  @Override
  public Future<GroupStorage> open(GroupIdentity identity, Executor context) {
    synchronized (data) {
      try {
        lock(identity.clusterId(), identity.nodeId());
        if (groups.containsKey(identity.groupId())) {
          throw new StorageException(
              Kind.LOCKED, format("%s is already open: close it first", identity));
        }
        MemoryGroup group =
            new MemoryGroup(identity, context, data.stored.open(identity.groupId()));
        groups.put(identity.groupId(), group);
        return succeeded(group, context);
      } catch (StorageException e) {
        return failed(e, context);
      }
    }
  }

  @Override
  public Future<GroupCatalog> catalog(String clusterId, String nodeId, Executor context) {
    synchronized (data) {
      try {
        lock(
            GroupIdentity.requireId("clusterId", clusterId),
            GroupIdentity.requireId("nodeId", nodeId));
        return succeeded(new Catalog(context), context);
      } catch (StorageException | IllegalArgumentException e) {
        return failed(e, context);
      }
    }
  }

  private void lock(String clusterId, String nodeId) {
    if (closed) {
      throw closed("the storage");
    }
    String owner = format("node '%s' of cluster '%s'", nodeId, clusterId);
    if (data.owner != null && !data.owner.equals(owner)) {
      throw new StorageException(
          Kind.WRONG_OWNER,
          format(
              "this in-memory storage belongs to %s and cannot be opened as %s: use another"
                  + " storage",
              data.owner, owner));
    }
    if (data.lockedBy != null && data.lockedBy != this) {
      throw new StorageException(
          Kind.LOCKED, format("the storage of %s is already open: close it first", owner));
    }
    data.owner = owner;
    data.lockedBy = this;
  }

  @Override
  public Future<Void> close() {
    synchronized (data) {
      closed = true;
      groups.values().forEach(MemoryGroup::end);
      groups.clear();
      if (data.lockedBy == this) {
        data.lockedBy = null;
      }
      return Future.succeededFuture();
    }
  }

  private static StorageException closed(String what) {
    return new StorageException(Kind.CLOSED, what + " is closed: open it again");
  }

  private static <T> Future<T> succeeded(T result, Executor context) {
    Promise<T> promise = Promise.promise();
    context.execute(() -> promise.complete(result));
    return promise.future();
  }

  private static <T> Future<T> failed(Throwable cause, Executor context) {
    Promise<T> promise = Promise.promise();
    context.execute(() -> promise.fail(cause));
    return promise.future();
  }

  /** An open catalogue. */
  private final class Catalog implements GroupCatalog {
    private final Executor context;
    private final List<Replica> replicas = data.stored.replicas();
    private final List<Tombstone> tombstones = data.stored.tombstones();
    private final byte[] hostRecord = data.stored.hostRecord;

    Catalog(Executor context) {
      this.context = context;
    }

    @Override
    public List<Replica> replicas() {
      return replicas;
    }

    @Override
    public List<Tombstone> tombstones() {
      return tombstones;
    }

    @Override
    public byte[] hostRecord() {
      return hostRecord;
    }

    @Override
    public Future<Replica> create(String groupId, byte[] record) {
      return call(() -> data.stored.create(groupId, record));
    }

    @Override
    public Future<Void> update(String groupId, byte[] record) {
      return change(() -> data.stored.update(groupId, record));
    }

    @Override
    public Future<Void> putHostRecord(byte[] record) {
      return change(() -> data.stored.hostRecord = GroupCatalog.requireRecord(record));
    }

    @Override
    public Future<Void> bury(String groupId, byte[] tombstone) {
      return change(() -> data.stored.bury(groupId, tombstone));
    }

    @Override
    public Future<Void> delete(String groupId) {
      return change(() -> data.stored.delete(requireClosed(groupId)));
    }

    @Override
    public Future<Void> discard(String groupId) {
      return change(() -> data.stored.discard(requireClosed(groupId)));
    }

    @Override
    public Future<Void> scrub() {
      return Future.succeededFuture();
    }

    @Override
    public long stalledNanos() {
      return 0;
    }

    private String requireClosed(String groupId) {
      if (groups.containsKey(groupId)) {
        throw new IllegalStateException(format("group '%s' is open: close it first", groupId));
      }
      return groupId;
    }

    private Future<Void> change(Runnable change) {
      return call(
          () -> {
            change.run();
            return null;
          });
    }

    private <T> Future<T> call(Supplier<T> operation) {
      synchronized (data) {
        if (closed) {
          return failed(closed("the storage"), context);
        }
        try {
          return succeeded(operation.get(), context);
        } catch (IllegalArgumentException | IllegalStateException e) {
          return failed(e, context);
        }
      }
    }
  }

  /** An open group. */
  private final class MemoryGroup implements GroupStorage {
    private final GroupIdentity identity;
    private final Executor context;
    private final MemoryLog log;
    private final long incarnation;
    private final RecoveredLog recovered;
    private final EntryCodec codec;
    private final MemorySnapshots snapshots;
    private boolean open = true;

    MemoryGroup(GroupIdentity identity, Executor context, MemoryGroups.Stored stored) {
      this.identity = identity;
      this.context = context;
      this.log = stored.log;
      this.incarnation = stored.incarnation;
      this.recovered = log.recovered();
      this.codec = new EntryCodec(identity.groupId());
      this.snapshots = new MemorySnapshots(stored.files, this::call);
    }

    void end() {
      open = false;
    }

    @Override
    public SnapshotStorage snapshots() {
      return snapshots;
    }

    @Override
    public RecoveredLog recovered() {
      return recovered;
    }

    @Override
    public Future<Void> requireVoters(Set<String> voters) {
      return change(() -> log.requireVoters(identity, voters));
    }

    @Override
    public long incarnation() {
      return incarnation;
    }

    @Override
    public long groupIdentity() {
      return log.groupIdentity();
    }

    @Override
    public Future<Void> rememberGroup(long identity) {
      return change(() -> log.rememberGroup(identity));
    }

    @Override
    public Map<String, Long> metadata() {
      synchronized (data) {
        return log.metadata();
      }
    }

    @Override
    public Future<Void> putMetadata(String key, long value) {
      return change(() -> log.putMetadata(key, value));
    }

    @Override
    public CommitMark commitMark() {
      synchronized (data) {
        return log.commitMark();
      }
    }

    @Override
    public void markCommitted(CommitMark mark) {
      synchronized (data) {
        log.markCommitted(mark);
      }
    }

    @Override
    public Future<Void> write(StorageWrite write) {
      return change(() -> log.apply(write));
    }

    @Override
    public Future<Void> truncatePrefix(long firstIndex) {
      return change(() -> log.truncatePrefix(firstIndex));
    }

    @Override
    public Future<Void> healed() {
      return change(log::healed);
    }

    @Override
    public Future<Void> discardDamaged(String detail) {
      return change(() -> log.discardDamaged(detail));
    }

    private Future<Void> change(Runnable change) {
      synchronized (data) {
        if (!open) {
          return failed(InMemoryStorage.closed(identity.toString()), context);
        }
        try {
          change.run();
        } catch (StorageException e) {
          return failed(e, context);
        } catch (IllegalStateException e) {
          return failed(new IllegalArgumentException(identity + ": " + e.getMessage(), e), context);
        }
        return succeeded(null, context);
      }
    }

    @Override
    public Room room() {
      return Room.UNLIMITED;
    }

    /** There are no files. */
    @Override
    public Future<Boolean> purge(long index) {
      return Future.succeededFuture(true);
    }

    @Override
    public Future<Void> scrub() {
      return Future.succeededFuture();
    }

    /** Never calls the handler, because this storage never runs low on space. */
    @Override
    public void roomHandler(Consumer<Room> handler) {}

    @Override
    public Future<List<LogEntry>> read(long fromIndex, long toIndex, long bytesMax) {
      synchronized (data) {
        if (!open) {
          return failed(InMemoryStorage.closed(identity.toString()), context);
        }
        long firstIndex = log.firstIndex();
        if (fromIndex < firstIndex || toIndex < fromIndex || toIndex > log.lastIndex()) {
          return failed(
              new IllegalArgumentException(
                  format(
                      "%s: %d..%d is not within the log %d..%d",
                      identity, fromIndex, toIndex, firstIndex, log.lastIndex())),
              context);
        }
        return verified(select(fromIndex, toIndex, bytesMax));
      }
    }

    private List<LogEntry> select(long fromIndex, long toIndex, long bytesMax) {
      List<LogEntry> entries = new ArrayList<>();
      long bytes = 0;
      for (long index = fromIndex; index <= toIndex; index++) {
        LogEntry entry = log.entryAt(index);
        bytes += entry.encodedBytes();
        if (bytes > bytesMax && !entries.isEmpty()) {
          break;
        }
        entries.add(entry);
      }
      return entries;
    }

    /** Decodes copies, so that a modified shared array is detected as corruption. */
    private Future<List<LogEntry>> verified(List<LogEntry> stored) {
      List<LogEntry> entries = new ArrayList<>(stored.size());
      for (LogEntry entry : stored) {
        try {
          entries.add(codec.decode(entry.encoded().clone()));
        } catch (CorruptEntryException e) {
          return failed(
              new StorageException(
                  Kind.CORRUPT,
                  format(
                      "%s: entry %d is corrupt in memory: %s",
                      identity, entry.index(), e.getMessage()),
                  e),
              context);
        }
      }
      return succeeded(entries, context);
    }

    @Override
    public Future<Void> close() {
      synchronized (data) {
        end();
        groups.remove(identity.groupId(), this);
        return succeeded(null, context);
      }
    }

    /** Runs an operation on the snapshots, and completes on the group's context. */
    private <T> Future<T> call(boolean needsOpen, Supplier<T> operation) {
      synchronized (data) {
        if (!open) {
          return needsOpen
              ? failed(InMemoryStorage.closed(identity.toString()), context)
              : succeeded(null, context);
        }
        try {
          return succeeded(operation.get(), context);
        } catch (StorageException | IllegalArgumentException e) {
          return failed(e, context);
        }
      }
    }
  }
}
