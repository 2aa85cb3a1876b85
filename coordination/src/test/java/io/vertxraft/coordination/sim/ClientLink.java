package io.vertxraft.coordination.sim;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.coordination.impl.codec.In;
import io.vertxraft.spi.ClientChannel;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.RaftScheduler;
import io.vertxraft.testkit.impl.run.SimNode;
import io.vertxraft.testkit.impl.sim.SimScheduler;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A client's channel. It loses, delays and reorders messages, and can be cut in each direction. It
 * reaches only the voters that it was configured with or has discovered.
 */
final class ClientLink implements ClientChannel {
  private static final double LOSS = 0.005;
  private static final double LONG_DELAY = 0.01;

  private record CommandId(long session, long sequence) {}

  private final Run run;
  private final SimScheduler scheduler;
  private final SimRandom random;
  private final List<SimNode> seeds;
  private final Map<Long, Long> renewedNanos = new HashMap<>();
  private final Map<CommandId, Long> firstSentNanos = new HashMap<>();
  private List<SimNode> known;

  /** The voter that gets the requests for any voter, until it fails to serve one. */
  private SimNode preferred;

  private long requestsCutUntil;
  private long repliesCutUntil;

  ClientLink(Run run, SimScheduler scheduler, SimRandom random) {
    this.run = run;
    this.scheduler = scheduler;
    this.random = random;
    this.seeds = run.voters;
    this.known = seeds;
    this.preferred = Run.pick(random, seeds);
  }

  void cut(boolean requests, boolean replies, long untilNanos) {
    requestsCutUntil = Math.max(requestsCutUntil, requests ? untilNanos : 0);
    repliesCutUntil = Math.max(repliesCutUntil, replies ? untilNanos : 0);
  }

  /** Returns when the last answered request of a session was first sent. */
  long renewedNanos(long session) {
    return renewedNanos.getOrDefault(session, 0L);
  }

  boolean hasLostAllSeeds() {
    return Collections.disjoint(seeds, run.voters);
  }

  @Override
  public Future<ClientReply> send(String nodeId, ClientRequest request, long timeoutMs) {
    SimNode to =
        known.stream().filter(node -> node.nodeId().equals(nodeId)).findAny().orElse(preferred);
    long sentNanos = firstSentNanos(request);
    Promise<ClientReply> answer = Promise.promise();
    RaftScheduler.Timer timer =
        scheduler.schedule(
            Run.nanos(timeoutMs),
            () -> answer.tryFail(new Unknown(Unknown.Reason.FORWARD_LOST, "no answer", null)));
    if (passes(requestsCutUntil)) {
      run.loop.after(delay(), () -> deliver(to, request, answer));
    }
    return answer
        .future()
        .andThen(
            done -> {
              timer.cancel();
              if (done.failed() || done.result().isMemberUnavailable()) {
                avoid(to);
              }
              if (done.succeeded()) {
                observe(request, done.result(), sentNanos);
              }
            });
  }

  /** A retry that gets the reply of an earlier attempt does not renew the session again. */
  private long firstSentNanos(ClientRequest request) {
    return switch (request.kind()) {
      case COMMAND, COMMANDS ->
          firstSentNanos.computeIfAbsent(
              new CommandId(request.sessionId(), request.sequence()), id -> run.now());
      default -> run.now();
    };
  }

  private void deliver(SimNode to, ClientRequest request, Promise<ClientReply> answer) {
    if (to.machine().isUp()) {
      to.runtime().serve(request).onSuccess(reply -> reply(() -> answer.tryComplete(reply)));
    } else if (random.chance(0.5)) {
      reply(() -> answer.tryFail(new Rejected(Rejected.Reason.NOT_LEADER, "refused", null)));
    }
  }

  private void reply(Runnable arrival) {
    if (passes(repliesCutUntil)) {
      scheduler.after(delay(), arrival);
    }
  }

  private boolean passes(long cutUntil) {
    return run.now() >= cutUntil && !random.chance(LOSS);
  }

  private long delay() {
    return 1 + random.exponential(Run.nanos(random.chance(LONG_DELAY) ? 60 : 2));
  }

  private void avoid(SimNode voter) {
    if (voter == preferred) {
      preferred = known.get((known.indexOf(voter) + 1) % known.size());
    }
  }

  private void observe(ClientRequest request, ClientReply reply, long sentNanos) {
    run.reachedIf(Rejected.Reason.SESSIONS_FULL.name().equals(reply.reason()), Mark.SESSIONS_FULL);
    if (reply.outcome() != ClientReply.Outcome.OK) {
      return;
    }
    switch (request.kind()) {
      case OPEN_SESSION -> renewedNanos.put(reply.body().getLong(0), sentNanos);
      case KEEP_ALIVE, COMMAND, COMMANDS ->
          renewedNanos.merge(request.sessionId(), sentNanos, Math::max);
      case READ -> run.reachedIf(hasNextPage(reply), Mark.SEVERAL_PAGES);
      default -> {}
    }
  }

  private static boolean hasNextPage(ClientReply reply) {
    In page = new In(reply.body());
    page.number();
    page.number();
    return page.optionalBytes() != null;
  }

  @Override
  public boolean discoversMembers() {
    return true;
  }

  @Override
  public void updateMembers(long group, List<PeerAddress> members) {
    known = members.stream().map(member -> run.cluster.node(member.nodeId())).toList();
    if (!known.contains(preferred)) {
      preferred = Run.pick(random, known);
    }
  }

  @Override
  public Future<Void> close() {
    return Future.succeededFuture();
  }
}
