package io.vertxraft.app.testkit;

import io.vertx.core.Future;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.RaftNode;
import io.vertxraft.spi.ClientChannel;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Passes a client's requests to the members of a test cluster that it can reach. */
final class DirectChannel implements ClientChannel {
  private final Supplier<List<RaftNode>> reachable;
  private int next;

  DirectChannel(Supplier<List<RaftNode>> reachable) {
    this.reachable = reachable;
  }

  @Override
  public Future<ClientReply> send(String nodeId, ClientRequest request, long timeoutMs) {
    List<RaftNode> nodes = reachable.get();
    if (nodes.isEmpty()) {
      return Future.failedFuture(
          new Rejected(
              Rejected.Reason.NOT_LEADER, "no member is reachable: call restart or heal", null));
    }
    RaftNode target =
        nodes.stream()
            .filter(node -> node.nodeId().equals(nodeId))
            .findFirst()
            .orElseGet(() -> nodes.get(Math.floorMod(next++, nodes.size())));
    return target
        .serve(request)
        .timeout(Math.max(1, timeoutMs), TimeUnit.MILLISECONDS)
        .transform(
            reply ->
                reply.succeeded() && reachable.get().contains(target)
                    ? Future.succeededFuture(reply.result())
                    : Future.failedFuture(
                        new Unknown(
                            Unknown.Reason.FORWARD_LOST,
                            "no reply from " + target.nodeId(),
                            null)));
  }

  @Override
  public Future<Void> close() {
    return Future.succeededFuture();
  }
}
