package io.vertxraft.impl.client;

import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.SessionOptions;
import io.vertxraft.impl.context.CallStages;
import io.vertxraft.spi.ClientChannel;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.RaftScheduler;
import java.util.concurrent.TimeUnit;

/**
 * A host client's state for one group: the leader, the identity and the sessions. It has a timer
 * only while it is in use. Confined to the client's context, except where stated.
 */
final class GroupLink implements RequestSender {
  final String groupId;

  /** Thread-safe. */
  final NetworkClient client;

  /** Whether a call has requested the link lately. Guarded by the owner's cache. */
  boolean wasRequested;

  /** Whether new calls use another link. Guarded by the owner's cache. */
  boolean isEvicted;

  /** Whether the own session stays open while it is idle. Thread-safe. */
  volatile boolean keepsSession;

  private final RaftScheduler scheduler;
  private final HostClient owner;
  private final ClientRouter router;
  private final long checkNanos;
  private RaftScheduler.Timer timer;
  private volatile boolean pinned;

  /** Creates a link; may be called on any thread. */
  GroupLink(RaftScheduler scheduler, SessionOptions options, HostClient owner, String groupId) {
    this.scheduler = scheduler;
    this.owner = owner;
    this.groupId = groupId;
    this.router = new ClientRouter(new Channel());
    // Two checks find a session idle, before its first keep-alive is due.
    this.checkNanos = TimeUnit.MILLISECONDS.toNanos(KeepAlives.intervalMs(options)) / 3;
    this.client = new NetworkClient(scheduler, options, this, session -> {});
  }

  /** Returns whether the link is bound to one identity of the group; thread-safe. */
  boolean isPinned() {
    return pinned;
  }

  @Override
  public PendingBytes pendingBytes() {
    return owner.pendingBytes;
  }

  @Override
  public Future<Buffer> execute(ClientRequest request) {
    return execute(request, null);
  }

  @Override
  public Future<Buffer> execute(ClientRequest request, String memberId) {
    return execute(request, memberId, CallStages.NONE);
  }

  @Override
  public Future<Buffer> execute(ClientRequest request, String memberId, CallStages stages) {
    if (owner.isDisconnected()) {
      scheduler.execute(this::abandon);
      return Future.failedFuture(
          new Rejected(Rejected.Reason.SHUTTING_DOWN, HostClient.CLOSED, null));
    }
    if (timer == null) {
      router.assumeLeader(owner.activate(this));
      timer = scheduler.schedule(checkNanos, this::check);
    }
    return router.execute(request, memberId, stages).andThen(this::answered);
  }

  private void answered(AsyncResult<Buffer> answer) {
    if (!pinned && router.group() != 0) {
      pinned = true;
    }
    if (answer.cause() instanceof Rejected rejected
        && (rejected.reason() == Rejected.Reason.GROUP_DESTROYED
            || rejected.reason() == Rejected.Reason.GROUP_NOT_FOUND)) {
      // Session ids mean nothing in a later group of the same id.
      owner.evict(this);
      scheduler.execute(this::evicted);
    }
  }

  private void check() {
    if (!keepsSession) {
      client.retireSession(false);
    }
    boolean isReleased = client.isIdle() && owner.release(this, router.leaderId());
    timer = isReleased ? null : scheduler.schedule(checkNanos, this::check);
  }

  /** Releases what it can at once, because new calls use another link. */
  void evicted() {
    keepsSession = false;
    client.retireSession(true);
    if (timer != null && client.isIdle() && owner.release(this, null)) {
      cancelTimer();
    }
  }

  void abandon() {
    cancelTimer();
    client.abandon(HostClient.CLOSED);
  }

  private void cancelTimer() {
    if (timer != null) {
      timer.cancel();
      timer = null;
    }
  }

  /** The group's view of the shared channel. */
  private final class Channel implements ClientChannel {
    @Override
    public Future<ClientReply> send(String nodeId, ClientRequest request, long timeoutMs) {
      return owner.send(nodeId, groupId, request, timeoutMs);
    }

    @Override
    public Future<Void> close() {
      return Future.succeededFuture();
    }
  }
}
