package io.vertxraft.runtime.peers;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.RaftStatus;
import io.vertxraft.consensus.Effects;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.ForwardReply;
import io.vertxraft.protocol.ForwardRequest;
import io.vertxraft.protocol.IntroductionReply;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.PeerRpc;
import io.vertxraft.protocol.ReadIndexReply;
import io.vertxraft.protocol.ReadIndexRequest;
import io.vertxraft.protocol.SnapshotReply;
import io.vertxraft.protocol.SnapshotRequest;
import io.vertxraft.protocol.StatusReply;
import io.vertxraft.protocol.StatusRequest;
import io.vertxraft.spi.RaftScheduler;
import io.vertxraft.spi.Transport;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * A member's connection to its peers: sends messages and RPC requests, and matches the replies.
 * Confined to the node's context, on which the replies also arrive.
 *
 * <p>A request id consists of 23 bits chosen at random for each run of the member and a 40-bit
 * counter. A member accepts one sender's forwarded commands only in increasing id order, so that a
 * duplicated or delayed message is not applied twice.
 */
public final class PeerCalls {
  private static final int SEQUENCE_BITS = 40;
  private static final int LIVES_MAX = 64;

  /** The number of times that a status request is sent within its timeout. */
  private static final int REPEATS = 4;

  /** Reports no problems, for a status that is requested before the start. */
  private static final Transport.Endpoint UNBOUND =
      new Transport.Endpoint() {
        @Override
        public void send(String to, Message message) {
          throw new IllegalStateException("the member has not joined the transport yet");
        }

        @Override
        public Future<Void> close() {
          return Future.succeededFuture();
        }
      };

  /** A request in flight. */
  private record Call(
      String peer, Class<? extends PeerRpc> answer, long deadline, Promise<PeerRpc> promise) {}

  private final RaftScheduler scheduler;
  private final long timeoutNanos;
  private final long graceNanos;
  private String leader;
  private final Map<Long, Call> calls = new LinkedHashMap<>();
  private final Map<String, Map<Long, Long>> seen = new LinkedHashMap<>();

  /** The calls that a leader change does not affect, although their reply is a forward reply. */
  private final Set<Long> administrative = new TreeSet<>();

  /** How much longer than the grace period each closing peer may take to answer. */
  private final Map<String, Long> closingNanos = new TreeMap<>();

  private Transport.Endpoint endpoint = UNBOUND;
  private long nextId;
  private Consumer<PeerRpc> requested = request -> {};

  /**
   * Creates an instance without calls.
   *
   * @param timeoutNanos the age after which an unanswered call is discarded
   * @param graceNanos how long a former leader may take to answer the commands forwarded to it
   */
  public PeerCalls(RaftScheduler scheduler, long timeoutNanos, long graceNanos) {
    this.scheduler = scheduler;
    this.timeoutNanos = timeoutNanos;
    this.graceNanos = graceNanos;
  }

  /** Sets the endpoint, which exists only after the member has joined the transport. */
  public void bind(Transport.Endpoint joined) {
    endpoint = joined;
    nextId = scheduler.random(1L << 23) << SEQUENCE_BITS;
  }

  /** Returns whether {@link #bind} has been called. */
  public boolean isBound() {
    return endpoint != UNBOUND;
  }

  public Transport.Endpoint endpoint() {
    return endpoint;
  }

  /** Sends a message that expects no reply. */
  public void send(String to, Message message) {
    endpoint.send(to, message);
  }

  /** Sends a message of the consensus core. */
  public void send(Effects.Outbound outbound) {
    send(outbound.to(), outbound.message());
  }

  /** Sets a listener for the requests that are sent. */
  public void onRequest(Consumer<PeerRpc> listener) {
    requested = listener;
  }

  /** Forwards a command to the leader; the caller enforces the deadline. */
  public void forward(
      String leader,
      long term,
      EntryType type,
      byte[] command,
      BiConsumer<ForwardReply, Throwable> outcome) {
    forward(leader, id -> new ForwardRequest(id, term, type, command), outcome);
  }

  /** Likewise, for a {@link ForwardRequest} that is built from its request id. */
  public void forward(
      String leader, LongFunction<PeerRpc> request, BiConsumer<ForwardReply, Throwable> outcome) {
    ask(leader, ForwardReply.class, request)
        .onComplete(done -> outcome.accept((ForwardReply) done.result(), done.cause()));
  }

  /**
   * Requests a member's status, and fails with {@link Unknown} after {@code timeoutMs}. The request
   * is retried, because it may be lost while the members connect.
   */
  public Future<StatusReply> status(String peer, long timeoutMs) {
    return status(peer, timeoutMs, StatusRequest::new);
  }

  /** Like {@link #status}, with the reply decoded. */
  public Future<RaftStatus> decodedStatus(String peer, long timeoutMs) {
    return status(peer, timeoutMs)
        .map(reply -> new RaftStatus(new JsonObject(Buffer.buffer(reply.json()))));
  }

  /** Like {@link #status}, but requests only the results of the peer's replica checks. */
  public Future<StatusReply> checksums(String peer, long timeoutMs) {
    return status(peer, timeoutMs, id -> new StatusRequest(id, false, true));
  }

  private Future<StatusReply> status(
      String peer, long timeoutMs, LongFunction<StatusRequest> request) {
    Future<PeerRpc> answer = ask(peer, StatusReply.class, request::apply);
    long pauseNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMs) / REPEATS;
    repeat(peer, request.apply(nextId), answer, pauseNanos);
    return within(timeoutMs, peer, answer).map(StatusReply.class::cast);
  }

  /** Sends an administrative request once, and fails with {@link Unknown} after the timeout. */
  public Future<ForwardReply> administer(String peer, long term, byte[] payload, long timeoutMs) {
    Future<PeerRpc> answer =
        ask(
            peer,
            ForwardReply.class,
            id -> new ForwardRequest(id, term, EntryType.ENVELOPE, payload));
    long id = nextId;
    administrative.add(id);
    answer.onComplete(done -> administrative.remove(id));
    return within(timeoutMs, peer, answer).map(ForwardReply.class::cast);
  }

  private void repeat(String peer, StatusRequest question, Future<?> answer, long pauseNanos) {
    RaftScheduler.Timer timer =
        scheduler.schedule(
            pauseNanos,
            () -> {
              endpoint.send(peer, question);
              repeat(peer, question, answer, pauseNanos);
            });
    answer.onComplete(done -> timer.cancel());
  }

  /**
   * Requests a peer's member list. The reply's JSON has at least the status fields {@code members}
   * and {@code membersIndex}.
   */
  public Future<StatusReply> members(String peer, long timeoutMs) {
    return within(timeoutMs, peer, ask(peer, StatusReply.class, id -> new StatusRequest(id, true)))
        .map(StatusReply.class::cast);
  }

  /** Like {@link #members}, but retries the request as {@link #status} does. */
  Future<StatusReply> membersRetried(String peer, long timeoutMs) {
    return status(peer, timeoutMs, id -> new StatusRequest(id, true));
  }

  /** Sends the startup handshake, which asks a peer what it knows of this member. */
  public Future<IntroductionReply> introduce(String peer, LongFunction<PeerRpc> request) {
    return ask(peer, IntroductionReply.class, request).map(IntroductionReply.class::cast);
  }

  /**
   * Requests a ReadIndex from the leader, and fails with {@link Unknown} after {@code timeoutMs}.
   */
  public Future<ReadIndexReply> readIndex(String leader, boolean lease, long timeoutMs) {
    Future<PeerRpc> answer =
        ask(leader, ReadIndexReply.class, id -> new ReadIndexRequest(id, lease));
    return within(timeoutMs, leader, answer).map(ReadIndexReply.class::cast);
  }

  /**
   * Requests a chunk of a snapshot file or manifest; the caller enforces the timeout.
   *
   * @param lastIndex the snapshot's last index
   * @param file the file name, or empty for the manifest
   */
  public Future<SnapshotReply> snapshot(
      String peer, long lastIndex, String file, long offset, int bytesMax, boolean deflate) {
    return ask(
            peer,
            SnapshotReply.class,
            id -> new SnapshotRequest(id, lastIndex, file, offset, bytesMax, deflate))
        .map(SnapshotReply.class::cast);
  }

  private Future<PeerRpc> within(long timeoutMs, String peer, Future<PeerRpc> answer) {
    long id = nextId;
    RaftScheduler.Timer timer =
        scheduler.schedule(
            TimeUnit.MILLISECONDS.toNanos(timeoutMs),
            () -> fail(id, format("%s does not answer within %d ms", peer, timeoutMs)));
    return answer.onComplete(done -> timer.cancel());
  }

  private Future<PeerRpc> ask(
      String peer, Class<? extends PeerRpc> answer, LongFunction<PeerRpc> question) {
    long now = scheduler.nanoTime();
    forgetExpired(now);
    long id = ++nextId;
    Promise<PeerRpc> promise = Promise.promise();
    calls.put(id, new Call(peer, answer, now + timeoutNanos, promise));
    PeerRpc request = question.apply(id);
    requested.accept(request);
    endpoint.send(peer, request);
    return promise.future();
  }

  /** Discards expired calls, oldest first. Their callers have already timed out on their own. */
  private void forgetExpired(long now) {
    while (!calls.isEmpty()) {
      Map.Entry<Long, Call> oldest = calls.entrySet().iterator().next();
      if (oldest.getValue().deadline() - now > 0) {
        return;
      }
      fail(oldest.getKey(), oldest.getValue().peer() + " did not answer");
    }
  }

  /** Completes the call that a reply belongs to; late replies are ignored. */
  public void answered(String from, PeerRpc answer) {
    Call call = calls.get(answer.requestId());
    if (call != null && call.peer().equals(from) && call.answer().isInstance(answer)) {
      calls.remove(answer.requestId());
      call.promise().complete(answer);
    }
  }

  /** Returns whether a command that was forwarded to a peer still awaits its reply. */
  public boolean hasForwardsTo(String peer) {
    return calls.entrySet().stream()
        .anyMatch(
            call ->
                call.getValue().answer() == ForwardReply.class
                    && call.getValue().peer().equals(peer)
                    && !administrative.contains(call.getKey()));
  }

  /** Returns whether a forwarded request is newer than all earlier ones of its sender's run. */
  public boolean isNew(String from, ForwardRequest request) {
    long life = request.requestId() >>> SEQUENCE_BITS;
    Map<Long, Long> newestByLife = seen.computeIfAbsent(from, ignored -> new LinkedHashMap<>());
    long newest = newestByLife.getOrDefault(life, -1L);
    if (request.requestId() <= newest) {
      return false;
    }
    // Reinsert, so that the least recently seen runs are evicted first.
    newestByLife.remove(life);
    newestByLife.put(life, request.requestId());
    if (newestByLife.size() > LIVES_MAX) {
      newestByLife.remove(newestByLife.keySet().iterator().next());
    }
    return true;
  }

  /**
   * Fails the calls to a former leader. Reads fail immediately. Forwarded commands get a grace
   * period, because a leader that has merely stepped down knows their outcome and its replies may
   * be in flight.
   */
  public void leaderChanged(String newLeader) {
    leader = newLeader;
    List<Long> lost = new ArrayList<>();
    List<Long> late = new ArrayList<>();
    calls.forEach(
        (id, call) -> {
          boolean isForLeader =
              call.answer() != StatusReply.class && call.answer() != IntroductionReply.class;
          if (isForLeader && !call.peer().equals(newLeader) && !administrative.contains(id)) {
            (call.answer() == ForwardReply.class ? late : lost).add(id);
          }
        });
    lost.forEach(this::leaderLost);
    if (!late.isEmpty()) {
      scheduler.schedule(graceNanos, () -> late.forEach(id -> graceOver(id, true)));
    }
  }

  /**
   * Records that a peer has announced its shutdown, in which it still answers forwarded commands.
   *
   * @param nanos how long it does so after it has stepped down; 0 if it has started again
   */
  public void peerCloses(String peer, long nanos) {
    if (nanos > 0) {
      closingNanos.put(peer, nanos);
    } else {
      closingNanos.remove(peer);
    }
  }

  private void graceOver(long id, boolean mayExtend) {
    Call call = calls.get(id);
    if (call == null || call.peer().equals(leader)) {
      return;
    }
    if (mayExtend && closingNanos.containsKey(call.peer())) {
      scheduler.schedule(closingNanos.get(call.peer()), () -> graceOver(id, false));
    } else {
      leaderLost(id);
    }
  }

  private void leaderLost(long id) {
    fail(id, "the leader changed before it answered");
  }

  /** Fails all pending calls. */
  public void close() {
    List.copyOf(calls.keySet()).forEach(id -> fail(id, "the node was closed"));
  }

  private void fail(long id, String message) {
    Call call = calls.remove(id);
    if (call != null) {
      call.promise().fail(new Unknown(Unknown.Reason.FORWARD_LOST, message, null));
    }
  }
}
