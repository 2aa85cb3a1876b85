package io.vertxraft.runtime.host.lifecycle;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Member;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.impl.backup.ChunkReader;
import io.vertxraft.impl.backup.RestoreClock;
import io.vertxraft.impl.backup.Upload;
import io.vertxraft.impl.host.ShardSet;
import io.vertxraft.runtime.calls.GuardedCalls;
import io.vertxraft.runtime.host.model.GroupCharter;
import io.vertxraft.runtime.host.model.LifecycleErrors;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.LifecycleCalls;
import io.vertxraft.runtime.host.wire.BackupMessages.Fill;
import io.vertxraft.runtime.host.wire.GroupRef;
import io.vertxraft.runtime.host.wire.HostProtocol;
import io.vertxraft.spi.SnapshotManifest;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Creates a group from the {@link Upload} of a snapshot. It is a {@link RegisteredCreation} whose
 * prepared replicas receive the snapshot first. Confined to the host's context.
 *
 * <p>Invariant: the creation is committed only after every replica that its charter binds has the
 * verified snapshot on disk. The group has a new identity, and continues beyond an {@link
 * io.vertxraft.protocol.IndexGap}.
 */
final class GroupRestore implements RegisteredCreation.Call {
  /** A silent sender must not hold the group's id for ever. */
  private static final long SILENCE_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** The last request waits until the whole snapshot is synced and verified. */
  private static final long WRITE_MS = TimeUnit.HOURS.toMillis(1);

  private final HostParts parts;
  private final LifecycleCalls calls;
  private final String groupId;
  private final Supplier<List<Member>> founders;
  private final ChunkReader content;
  private final long since;
  private boolean hasRead;
  private boolean isCommitting;

  GroupRestore(
      HostParts parts,
      LifecycleCalls calls,
      String groupId,
      Supplier<List<Member>> founders,
      ChunkReader content) {
    this.parts = parts;
    this.calls = calls;
    this.groupId = groupId;
    this.founders = founders;
    this.content = content;
    this.since = parts.scheduler().nanoTime();
  }

  /** Repeats an attempt only while the content is unread. */
  Future<Void> run(Supplier<Future<Void>> attempt) {
    return calls
        .repeat(() -> GuardedCalls.guarded(attempt).map(true).recover(this::retryOrFail))
        .mapEmpty();
  }

  private Future<Boolean> retryOrFail(Throwable cause) {
    if (isCommitting && cause instanceof Rejected) {
      return Future.failedFuture(
          LifecycleErrors.undecided(format("group '%s' may have been restored", groupId), cause));
    }
    boolean isTransient =
        LifecycleErrors.is(cause, Rejected.Reason.MEMBERSHIP_BUSY)
            || LifecycleErrors.is(cause, Rejected.Reason.NODE_UNAVAILABLE);
    boolean hasTime = parts.scheduler().nanoTime() - since < calls.patienceNanos();
    return isTransient && hasTime && !hasRead
        ? Future.succeededFuture()
        : Future.failedFuture(cause);
  }

  @Override
  public boolean isEarly() {
    return !calls.hasWaitedForNode(since);
  }

  @Override
  public List<Member> place() {
    return founders.get();
  }

  @Override
  public void requireRepeatable() {
    throw LifecycleErrors.existsBeforeRestore(groupId);
  }

  @Override
  public void committing() {
    isCommitting = true;
  }

  @Override
  public Future<Void> fill(GroupCharter charter, List<String> nodes) {
    hasRead = true;
    Sender sender = new Sender(new GroupRef(groupId, charter.identity()), nodes);
    return read(Integer.BYTES)
        .compose(start -> read(Upload.manifestBytes(start)))
        .map(encoded -> Upload.head(successor(SnapshotManifest.decode(encoded), charter)))
        .compose(head -> sender.copy(new ChunkReader(head)::next))
        .compose(sent -> sender.copy(this::read))
        .compose(sent -> sender.send(Buffer.buffer()));
  }

  private Future<Buffer> read(int length) {
    Future<Buffer> next = content.next(length);
    return calls
        .atMost(SILENCE_NANOS, next)
        .map(
            waited -> {
              if (!next.succeeded()) {
                throw new IllegalStateException(
                    format(
                        "the upload has broken off, so group '%s' was not restored: retry",
                        groupId),
                    next.cause());
              }
              return next.result();
            });
  }

  /** The identity takes part in the gap, so two restores of one backup use different indexes. */
  private SnapshotManifest successor(SnapshotManifest backup, GroupCharter charter) {
    ShardSet store = parts.roster().intent().store();
    if (store != null
        && !backup.groupId().equals(groupId)
        && ShardSet.groupIds(store.shards()).contains(groupId)) {
      throw new IllegalArgumentException(
          format(
              "'%s' is a shard of the store, but the backup has the keys of '%s': use a backup of that shard",
              groupId, backup.groupId()));
    }
    long nowMs = parts.scheduler().wallMillis();
    String wrongClock = new RestoreClock(nowMs, backup.savedAtMs()).error();
    if (wrongClock != null) {
      throw new IllegalArgumentException(format("on %s, %s", parts.nodeId(), wrongClock));
    }
    SnapshotManifest next =
        backup.restoredAs(
            Long.toHexString(charter.identity()), groupId, Set.copyOf(charter.founderIds()), nowMs);
    return new SnapshotManifest(
        parts.options().getClusterId(),
        groupId,
        next.lastIndex(),
        next.lastTerm(),
        next.term(),
        charter.firstEntry().configuration(),
        next.sessions(),
        next.savedAtMs(),
        next.files(),
        charter.firstEntry(),
        next.skippedIndexes());
  }

  /** Sends one chunk at a time to all replicas. */
  private final class Sender {
    private final GroupRef group;
    private final List<String> nodes;
    private final int chunkBytes;
    private long offset;

    Sender(GroupRef group, List<String> nodes) {
      this.group = group;
      this.nodes = nodes;
      this.chunkBytes = nodes.stream().mapToInt(parts.calls()::chunkBytes).min().orElseThrow();
    }

    Future<Void> copy(IntFunction<Future<Buffer>> source) {
      return Future.future(copied -> copy(source, copied));
    }

    private void copy(IntFunction<Future<Buffer>> source, Promise<Void> copied) {
      source
          .apply(chunkBytes)
          .onComplete(
              data -> {
                if (data.length() == 0) {
                  copied.complete();
                } else {
                  send(data).onComplete(sent -> copy(source, copied), copied::fail);
                }
              },
              copied::fail);
    }

    Future<Void> send(Buffer data) {
      Fill request = new Fill(group, offset, data);
      offset += data.length();
      return Future.join(nodes.stream().map(node -> send(node, request)).toList()).mapEmpty();
    }

    private Future<Void> send(String node, Fill request) {
      return parts
          .calls()
          .call(node, HostProtocol.FILL, request, WRITE_MS, () -> parts.liveness().isUp(node))
          .recover(
              cause ->
                  Future.failedFuture(
                      new IllegalStateException(
                          format(
                              "group '%s' was not restored, because %s has not stored it: %s",
                              groupId, node, cause.getMessage()),
                          cause)));
    }
  }
}
