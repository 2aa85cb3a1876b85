package io.vertxraft.runtime.host.backup;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.wire.BackupMessages.BackupOffset;
import io.vertxraft.runtime.host.wire.BackupMessages.OpenBackup;
import io.vertxraft.runtime.host.wire.BackupMessages.OpenedBackup;
import io.vertxraft.runtime.host.wire.HostCall;
import io.vertxraft.runtime.host.wire.HostProtocol;
import io.vertxraft.runtime.snapshot.BackupStream;
import java.util.Iterator;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Reads a backup from the {@link BackupServer} of another host. Confined to the host's context. */
public final class RemoteBackup implements BackupStream.Source {
  /** The snapshot may have to be taken first, after those that wait already. */
  private static final long PREPARE_MS = TimeUnit.HOURS.toMillis(1);

  private static final long READ_MS = TimeUnit.MINUTES.toMillis(1);

  private final HostParts parts;
  private final String node;
  private final long token;
  private OpenedBackup opened;
  private long offset;
  private boolean isComplete;

  private RemoteBackup(HostParts parts, String node) {
    this.parts = parts;
    this.node = node;
    this.token = parts.scheduler().random(Long.MAX_VALUE);
  }

  /**
   * Opens a backup on the first of some nodes that can take one.
   *
   * @param reader runs the handlers of the stream
   * @param failure the result if no node is left
   */
  public static Future<GroupBackup> open(
      HostParts parts,
      Iterator<String> nodes,
      String groupId,
      boolean isLocal,
      Executor reader,
      Throwable failure) {
    if (!nodes.hasNext()) {
      return Future.failedFuture(failure);
    }
    RemoteBackup source = new RemoteBackup(parts, nodes.next());
    return source
        .call(HostProtocol.OPEN_BACKUP, new OpenBackup(source.token, groupId, isLocal), PREPARE_MS)
        .map(opened -> source.stream(opened, reader))
        .recover(cause -> open(parts, nodes, groupId, isLocal, reader, cause));
  }

  private GroupBackup stream(OpenedBackup answer, Executor reader) {
    opened = answer;
    return new GroupBackup(
        new BackupStream(parts.scheduler(), this, reader, stream -> {}), answer.overrides());
  }

  private <Q, R> Future<R> call(HostCall<Q, R> kind, Q request, long timeoutMs) {
    return parts.calls().call(node, kind, request, timeoutMs, () -> parts.liveness().isUp(node));
  }

  @Override
  public long lastIndex() {
    return opened.lastIndex();
  }

  @Override
  public long bytes() {
    return opened.bytes();
  }

  @Override
  public Future<Buffer> next() {
    return call(HostProtocol.READ_BACKUP, new BackupOffset(token, offset), READ_MS)
        .map(
            chunk -> {
              offset += chunk.data().length();
              isComplete = chunk.data().length() == 0;
              return chunk.data();
            });
  }

  @Override
  public boolean isComplete() {
    return isComplete;
  }

  @Override
  public void release() {
    Future<Void> unused = call(HostProtocol.CLOSE_BACKUP, new BackupOffset(token, offset), READ_MS);
  }
}
