package io.vertxraft.runtime.host.replica;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.HardState;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.MembershipCodec;
import io.vertxraft.runtime.host.model.ReplicaRecord;
import io.vertxraft.runtime.node.ReplicaControl;
import io.vertxraft.spi.DelegatingGroupStorage;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.spi.RecoveredLog;
import io.vertxraft.spi.StorageWrite;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Opens the storage of a replica that a host has created. Such a replica knows its group's identity
 * from the start, and a founder's log begins with the charter's entry, so that no election ever
 * bootstraps the group. A restored replica is the exception: it starts like any imported member.
 */
final class ReplicaStorage implements RaftStorage {
  /** The term of the first entry. No node leads it. */
  private static final long FIRST_TERM = 1;

  private final RaftStorage storage;
  private final ReplicaRecord record;

  ReplicaStorage(RaftStorage storage, ReplicaRecord record) {
    this.storage = storage;
    this.record = record;
  }

  @Override
  public Future<GroupStorage> open(GroupIdentity identity, Executor context) {
    return storage.open(identity, context).compose(opened -> found(identity, opened));
  }

  private Future<GroupStorage> found(GroupIdentity identity, GroupStorage opened) {
    RecoveredLog log = opened.recovered();
    boolean hasNeverRun =
        log.hardState().term() == 0 && log.lastIndex() == 0 && !log.health().damaged();
    if (record.stage() != ReplicaRecord.Stage.FOUNDER || !hasNeverRun) {
      return Future.succeededFuture(new Opened(opened, log, opened.idleNanos()));
    }
    byte[] payload = MembershipCodec.encode(record.charter().firstEntry());
    List<LogEntry> first =
        List.of(
            new EntryCodec(identity.groupId())
                .encode(1, FIRST_TERM, EntryType.CONFIGURATION, payload));
    HardState hardState = new HardState(FIRST_TERM, null);
    RecoveredLog founded =
        new RecoveredLog(
            hardState,
            1,
            1,
            0,
            List.of(new RecoveredLog.TermRun(1, FIRST_TERM)),
            RecoveredLog.Health.OK,
            first);
    // A replica that has never run has made no lease promise that it would have to wait out.
    long idleNanos = TimeUnit.DAYS.toNanos(1);
    return opened
        .write(new StorageWrite(hardState, 0, first))
        .<GroupStorage>map(written -> new Opened(opened, founded, idleNanos))
        .recover(cause -> opened.close().transform(closed -> Future.failedFuture(cause)));
  }

  /** Does nothing, because the replicas share the storage. */
  @Override
  public Future<Void> close() {
    return Future.succeededFuture();
  }

  private final class Opened extends DelegatingGroupStorage {
    private final RecoveredLog log;
    private final long idleNanos;

    Opened(GroupStorage opened, RecoveredLog log, long idleNanos) {
      super(opened);
      this.log = log;
      this.idleNanos = idleNanos;
    }

    @Override
    public RecoveredLog recovered() {
      return log;
    }

    @Override
    public long idleNanos() {
      return idleNanos;
    }

    /**
     * The log alone defines the members, but a restored group needs them all for its first entry.
     */
    @Override
    public Future<Void> requireVoters(Set<String> voters) {
      if (!voters.containsAll(record.restoredOn())) {
        return Future.failedFuture(
            new IllegalStateException(
                format(
                    "it was restored with the members %s, of which this host knows only %s, so its options must list the others",
                    record.restoredOn(), new TreeSet<>(voters))));
      }
      return Future.succeededFuture();
    }

    /** The storage knows the identity only if a forced recovery has changed it. */
    @Override
    public long groupIdentity() {
      long stored = super.groupIdentity();
      return stored == 0 ? record.identity() : stored;
    }

    /** A joiner must not take an unbound seat in old entries for its own. */
    @Override
    public Map<String, Long> metadata() {
      Map<String, Long> values = new TreeMap<>(super.metadata());
      if (record.stage() == ReplicaRecord.Stage.JOINER) {
        values.put(ReplicaControl.EXISTING_GROUP, record.identity());
      }
      return values;
    }
  }
}
