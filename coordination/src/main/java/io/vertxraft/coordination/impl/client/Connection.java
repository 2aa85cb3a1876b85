package io.vertxraft.coordination.impl.client;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.vertx.core.Future;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftException;
import io.vertxraft.impl.client.NetworkClient;
import io.vertxraft.spi.ClientChannel;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.RaftScheduler;
import java.util.List;

/**
 * A Raft client, which is pinned to the first group that serves it, and what its channel has seen:
 * the last problem, and whether another group has taken the place of the pinned one.
 */
final class Connection implements ClientChannel {
  /** Replaces the voter's rejection, which suits a client that never changes its group. */
  static final String OTHER_GROUP =
      "another group has answered: either the voters' data was deleted or restored, or members lists the wrong voters";

  private static final String READ_ONLY = RaftException.Rejected.Reason.READ_ONLY.name();

  private final RaftScheduler scheduler;
  private final ClientChannel channel;
  private final NetworkClient client;
  private final HistoryCheck check;
  private boolean abandoned;
  private String problem;
  private boolean foreign;
  private long foreignSinceNanos;

  Connection(
      RaftScheduler scheduler,
      ClientSettings settings,
      ClientChannel channel,
      History history,
      HistoryCheck.Results results) {
    this.check = new HistoryCheck(scheduler, settings, history, this::transmit, results);
    this.scheduler = scheduler;
    this.channel = channel;
    this.client = new NetworkClient(scheduler, settings.forClient(), this);
  }

  RaftClient client() {
    return client;
  }

  /** Returns why the last request was not served, or null if it was. */
  String problem() {
    if (foreign) {
      return OTHER_GROUP + "; the node joins that group after sessionTimeoutMs";
    }
    return check.isLost() ? HistoryCheck.LOSS : problem;
  }

  /** Returns whether the state has gone back. */
  boolean isRolledBack() {
    return check.isLost();
  }

  /** Returns whether only another group has answered for this long. */
  boolean isReplaced(long forMs) {
    return foreign && scheduler.nanoTime() - foreignSinceNanos >= MILLISECONDS.toNanos(forMs);
  }

  /** Ends all calls and sessions locally, without waiting for the group. */
  Future<Void> abandon() {
    abandoned = true;
    return client.abandon();
  }

  @Override
  public Future<ClientReply> send(String nodeId, ClientRequest request, long timeoutMs) {
    return check.send(nodeId, request, timeoutMs);
  }

  private Future<ClientReply> transmit(String nodeId, ClientRequest request, long timeoutMs) {
    return channel
        .send(nodeId, request, timeoutMs)
        .transform(
            answer -> {
              if (abandoned) {
                // A late answer must not count for the next history.
                return Future.failedFuture(
                    new RaftException.Unknown(
                        RaftException.Unknown.Reason.FORWARD_LOST,
                        "the connection is closed",
                        null));
              }
              if (answer.failed()) {
                problem = answer.cause().getMessage();
                return Future.failedFuture(answer.cause());
              }
              return Future.succeededFuture(observe(request, answer.result()));
            });
  }

  private ClientReply observe(ClientRequest request, ClientReply reply) {
    boolean isServed = reply.outcome() == ClientReply.Outcome.OK;
    if (request.kind() != ClientRequest.Kind.MEMBERS) {
      problem = isServed ? null : reply.message();
    }
    if (request.group() != 0 && reply.group() != 0) {
      if (reply.group() != request.group() && !foreign) {
        foreign = true;
        foreignSinceNanos = scheduler.nanoTime();
      } else if (reply.group() == request.group()) {
        foreign = false;
      }
    }
    if (isServed || !READ_ONLY.equals(reply.reason())) {
      return reply;
    }
    // A final rejection would break the command stream, and cost the session all its locks.
    return new ClientReply(
        reply.outcome(),
        RaftException.Rejected.Reason.OVERLOADED.name(),
        reply.message(),
        reply.leaderId(),
        reply.term(),
        reply.index(),
        reply.body(),
        reply.group());
  }

  @Override
  public boolean discoversMembers() {
    return channel.discoversMembers();
  }

  @Override
  public void updateMembers(long group, List<PeerAddress> members) {
    channel.updateMembers(group, members);
  }

  @Override
  public Future<Void> close() {
    return channel.close();
  }
}
