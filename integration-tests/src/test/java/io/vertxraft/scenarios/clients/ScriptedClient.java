package io.vertxraft.scenarios.clients;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.RaftNode;
import io.vertxraft.SessionOptions;
import io.vertxraft.impl.client.NetworkClient;
import io.vertxraft.scenarios.ApplicationGroup;
import io.vertxraft.spi.ClientChannel;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.RaftScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/** The clock and channel of a remote client of an {@link ApplicationGroup}, on the machine n4. */
final class ScriptedClient implements ClientChannel, RaftScheduler {
  private final ApplicationGroup group;
  private final RaftScheduler scheduler;
  private int turn;

  final List<ClientRequest> sent = new ArrayList<>();

  /** The member that gets all requests, or null to follow the client's choice. */
  String pinned;

  long replyDelayMs;
  long epoch;

  /** Time that has passed without any timer firing, as in a process pause. */
  long pausedMs;

  /** Replaces a member's handling of a request. */
  BiFunction<RaftNode, ClientRequest, Future<ClientReply>> server = RaftNode::serve;

  ScriptedClient(ApplicationGroup group) {
    this.group = group;
    this.scheduler = group.world.machine("n4").boot().scheduler();
  }

  RaftClient connect(SessionOptions options) {
    return new NetworkClient(this, options, this);
  }

  long count(ClientRequest.Kind kind) {
    return sent.stream().filter(request -> request.kind() == kind).count();
  }

  @Override
  public Future<ClientReply> send(String nodeId, ClientRequest request, long timeoutMs) {
    sent.add(request);
    String chosen = nodeId == null ? ApplicationGroup.IDS.get(turn++ % 3) : nodeId;
    RaftNode node = group.node(pinned == null ? chosen : pinned);
    if (node == null) {
      return Future.failedFuture(new Rejected(Rejected.Reason.NOT_LEADER, "it is down", null));
    }
    Promise<ClientReply> answer = Promise.promise();
    after(
        timeoutMs, () -> answer.tryFail(new Unknown(Unknown.Reason.FORWARD_LOST, "silence", null)));
    server
        .apply(node, request)
        .onSuccess(reply -> execute(() -> after(replyDelayMs, () -> answer.tryComplete(reply))));
    return answer.future();
  }

  private void after(long ms, Runnable task) {
    schedule(Math.max(1, TimeUnit.MILLISECONDS.toNanos(ms)), task);
  }

  @Override
  public Future<Void> close() {
    return Future.succeededFuture();
  }

  @Override
  public long nanoTime() {
    return scheduler.nanoTime() + TimeUnit.MILLISECONDS.toNanos(pausedMs);
  }

  @Override
  public long clockEpoch() {
    return epoch;
  }

  @Override
  public long wallMillis() {
    return scheduler.wallMillis();
  }

  @Override
  public long random(long bound) {
    return scheduler.random(bound);
  }

  @Override
  public void execute(Runnable task) {
    scheduler.execute(task);
  }

  @Override
  public boolean inContext() {
    return scheduler.inContext();
  }

  @Override
  public Timer schedule(long delayNanos, Runnable task) {
    return scheduler.schedule(delayNanos, task);
  }

  @Override
  public Executor callerContext() {
    return this;
  }
}
