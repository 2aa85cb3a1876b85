package io.vertxraft.runtime.node;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.NodeState;
import io.vertxraft.impl.calls.CallObservers;
import io.vertxraft.impl.client.PendingBytes;
import io.vertxraft.impl.client.RequestSender;
import io.vertxraft.impl.context.CallStages;
import io.vertxraft.impl.reads.ReadGate;
import io.vertxraft.runtime.GroupMember;
import io.vertxraft.spi.ClientRequest;
import java.util.function.Supplier;

/** Sends the requests of a session to the node in the same process. */
final class LocalSender implements RequestSender {
  private final ClientRequests requests;
  private final Supplier<GroupMember> member;
  private final int commandBytesMax;
  private final PendingBytes pendingBytes = new PendingBytes();
  private final CallObservers observers = CallObservers.ofMember();

  LocalSender(ClientRequests requests, Supplier<GroupMember> member, int commandBytesMax) {
    this.commandBytesMax = commandBytesMax;
    this.requests = requests;
    this.member = member;
  }

  @Override
  public Future<Buffer> execute(ClientRequest request) {
    return execute(request, null, CallStages.NONE);
  }

  @Override
  public Future<Buffer> execute(ClientRequest request, String memberId, CallStages stages) {
    // No connection can be lost here, so only the node's own timeout limits a read.
    boolean isRead = request.kind() == ClientRequest.Kind.READ;
    return requests.execute(isRead ? request.within(Integer.MAX_VALUE) : request, stages);
  }

  @Override
  public CallObservers callObservers() {
    return observers;
  }

  @Override
  public PendingBytes pendingBytes() {
    return pendingBytes;
  }

  @Override
  public int commandBytesMax() {
    return commandBytesMax;
  }

  @Override
  public ReadGate gate() {
    GroupMember running = member.get();
    return running == null ? null : running.systems().reads().gate();
  }

  @Override
  public boolean hasLeftGroup() {
    GroupMember running = member.get();
    return running != null && running.systems().membership().removal().state() == NodeState.REMOVED;
  }
}
