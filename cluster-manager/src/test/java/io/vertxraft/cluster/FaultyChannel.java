package io.vertxraft.cluster;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertxraft.RaftException;
import io.vertxraft.spi.ClientChannel;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A node's channel to the voters, which a test can partition or make hold back replies. */
final class FaultyChannel {
  private record Held(ClientRequest.Kind kind, Runnable delivery) {}

  private final List<Held> held = new ArrayList<>();
  private final Map<ClientRequest.Kind, Integer> sent = new ConcurrentHashMap<>();
  private Set<ClientRequest.Kind> holding = Set.of();
  private volatile boolean partitioned;

  ClientChannel around(ClientChannel real) {
    return new ClientChannel() {
      @Override
      public Future<ClientReply> send(String nodeId, ClientRequest request, long timeoutMs) {
        if (partitioned) {
          return unreachable();
        }
        sent.merge(request.kind(), 1, Integer::sum);
        Context context = Vertx.currentContext();
        Promise<ClientReply> reply = Promise.promise();
        real.send(nodeId, request, timeoutMs)
            .transform(
                done ->
                    partitioned
                        ? unreachable()
                        : Future.<ClientReply>future(same -> same.handle(done)))
            .onComplete(
                done ->
                    pass(
                        request.kind(), () -> context.runOnContext(ignored -> reply.handle(done))));
        return reply.future();
      }

      @Override
      public Future<Void> close() {
        return real.close();
      }
    };
  }

  private static Future<ClientReply> unreachable() {
    return Future.failedFuture(
        new RaftException.Rejected(
            RaftException.Rejected.Reason.NOT_LEADER, "partitioned by the test", null));
  }

  private synchronized void pass(ClientRequest.Kind kind, Runnable delivery) {
    if (holding.contains(kind)) {
      held.add(new Held(kind, delivery));
    } else {
      delivery.run();
    }
  }

  void partition(boolean on) {
    partitioned = on;
  }

  /** Holds back the replies of exactly these kinds, and delivers the others that were held. */
  synchronized void hold(ClientRequest.Kind... newKinds) {
    holding = Set.of(newKinds);
    List<Held> all = List.copyOf(held);
    held.clear();
    all.forEach(each -> pass(each.kind, each.delivery));
  }

  synchronized boolean isHolding(ClientRequest.Kind kind) {
    return held.stream().anyMatch(each -> each.kind == kind);
  }

  int sent(ClientRequest.Kind kind) {
    return sent.getOrDefault(kind, 0);
  }
}
