package io.vertxraft.runtime.host.backup;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Backup;
import io.vertxraft.Consistency;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.impl.backup.ChunkReader;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.runtime.host.replica.HostAccess;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.Replica;
import io.vertxraft.runtime.host.replica.ReplicaTable;
import io.vertxraft.runtime.host.wire.BackupMessages.BackupChunk;
import io.vertxraft.runtime.host.wire.BackupMessages.BackupOffset;
import io.vertxraft.runtime.host.wire.BackupMessages.OpenBackup;
import io.vertxraft.runtime.host.wire.BackupMessages.OpenedBackup;
import io.vertxraft.runtime.node.NodeRuntime;
import io.vertxraft.spi.RaftScheduler;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Serves the backups of this host's replicas to other hosts. Confined to the host's context. */
public final class BackupServer {
  /** A little longer than a backup may stay unread. */
  private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(6);

  /** A backup with its last chunk, whose request may be repeated. */
  private static final class Session {
    private final Backup backup;
    private final JsonObject overrides;
    private final ChunkReader reader;
    private long offset = -1;
    private Future<Buffer> chunk;
    private RaftScheduler.Timer expiry;

    Session(GroupBackup opened) {
      this.backup = opened.backup();
      this.overrides = opened.overrides();
      this.reader = new ChunkReader(backup);
    }
  }

  private final HostParts parts;
  private final Map<Long, Session> sessions = new HashMap<>();

  public BackupServer(HostParts parts) {
    this.parts = parts;
  }

  /** Opens the backup of a local replica. Thread-safe. */
  public static Future<GroupBackup> openLocal(HostParts parts, String groupId, boolean isLocal) {
    Replica replica = parts.replicas().get(HostAccess.requireGroupId(groupId));
    NodeRuntime node = replica == null ? null : replica.node();
    if (node == null) {
      parts.scheduler().execute(() -> parts.replicas().need(groupId, ReplicaTable.Need.CALL));
      return Future.failedFuture(
          new Rejected(
              Rejected.Reason.RECOVERING,
              format("%s runs no replica of group '%s'", parts.nodeId(), groupId),
              null));
    }
    return node.backup(isLocal ? Consistency.LOCAL : Consistency.LINEARIZABLE)
        .map(backup -> new GroupBackup(backup, replica.record().charter().overrides().copy()));
  }

  public Future<OpenedBackup> open(OpenBackup request) {
    Session known = sessions.get(request.token());
    Future<Session> opened =
        known != null
            ? Future.succeededFuture(known)
            : CallerFutures.completeOn(
                    parts.scheduler(), openLocal(parts, request.groupId(), request.isLocal()))
                .map(Session::new)
                .onSuccess(session -> keep(request.token(), session));
    return opened
        .map(one -> new OpenedBackup(one.backup.lastIndex(), one.backup.bytes(), one.overrides))
        .recover(
            cause ->
                Future.failedFuture(
                    cause instanceof UnsupportedOperationException
                        ? new IllegalArgumentException(cause.getMessage(), cause)
                        : cause));
  }

  private void keep(long token, Session session) {
    if (session.expiry != null) {
      session.expiry.cancel();
    }
    sessions.put(token, session);
    session.expiry =
        parts.scheduler().schedule(IDLE_NANOS, () -> close(new BackupOffset(token, 0)));
  }

  /** A delayed request for an earlier chunk is refused; its caller has had the answer. */
  public Future<BackupChunk> read(String from, BackupOffset request) {
    Session session = sessions.get(request.token());
    if (session == null || request.offset() < session.offset) {
      throw new IllegalStateException(
          parts.nodeId() + " has restarted or closed the backup: start another");
    }
    if (request.offset() > session.offset) {
      keep(request.token(), session);
      session.offset = request.offset();
      session.chunk = session.reader.next(parts.calls().chunkBytes(from));
    }
    return session.chunk.map(BackupChunk::new);
  }

  public Future<Void> close(BackupOffset request) {
    Session session = sessions.remove(request.token());
    if (session != null) {
      session.expiry.cancel();
      session.backup.close();
    }
    return Future.succeededFuture();
  }
}
