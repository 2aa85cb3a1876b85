package io.vertxraft.runtime.host.routing;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.RaftException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.RaftOptions;
import io.vertxraft.impl.client.Replies;
import io.vertxraft.runtime.host.liveness.PeerHost;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.RaftScheduler;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/**
 * Carries client requests to the replicas of other hosts, on the bulk stream. Confined to the
 * host's context.
 *
 * <p>A request is executed at most once, so a rejection means that it had no effect. It names the
 * process that may execute it, and that process remembers the ids that it has seen. Duplicates, and
 * requests for an earlier process, get no reply.
 */
final class RequestRelay {
  private static final int CALLS_MAX = 16_384;
  private static final long BYTES_MAX = 32L * 1024 * 1024;
  private static final long TIMEOUT_MS_MAX = TimeUnit.DAYS.toMillis(1);

  private record Pending(
      String node,
      long epoch,
      boolean changesState,
      int bytes,
      RaftScheduler.Timer timer,
      Promise<ClientReply> reply) {}

  private final HostParts parts;
  private final BiFunction<String, ClientRequest, Future<ClientReply>> localReplica;
  private final Map<Long, Pending> pending = new LinkedHashMap<>();
  private final SeenCalls seen = new SeenCalls();
  private long bytes;
  private long lastId;
  private boolean isClosed;

  /**
   * Creates the relay.
   *
   * @param localReplica serves the requests of other hosts; completes on any thread
   */
  RequestRelay(
      HostParts parts, BiFunction<String, ClientRequest, Future<ClientReply>> localReplica) {
    this.parts = parts;
    this.localReplica = localReplica;
    // A restarted host must not mistake a reply to its predecessor for its own.
    this.lastId = parts.scheduler().random(1L << 62);
    parts.calls().handleBytes(this::receive);
    parts.liveness().onChange(this::peerChanged);
  }

  /** Sends a request to a peer that is up. The future never fails. */
  Future<ClientReply> send(PeerHost peer, String groupId, ClientRequest request) {
    long id = ++lastId;
    long epoch = peer.epoch();
    byte[] message =
        RelayCodec.encode(
            new RelayCodec.Call(id, parts.liveness().ownEpoch(), epoch, groupId, request));
    Rejected refusal = refusal(peer.nodeId(), message.length, request);
    if (refusal != null) {
      return Future.succeededFuture(Replies.failed(null, refusal));
    }
    long timeoutMs = timeoutMs(request);
    RaftScheduler.Timer timer =
        parts
            .scheduler()
            .schedule(
                TimeUnit.MILLISECONDS.toNanos(timeoutMs),
                () -> abort(id, format("did not answer within %d ms", timeoutMs)));
    Pending call =
        new Pending(
            peer.nodeId(), epoch, changesState(request), message.length, timer, Promise.promise());
    pending.put(id, call);
    bytes += message.length;
    parts.calls().sendBytes(peer.nodeId(), message);
    return call.reply().future();
  }

  private Rejected refusal(String node, int size, ClientRequest request) {
    if (isClosed) {
      return new Rejected(Rejected.Reason.SHUTTING_DOWN, parts.nodeId() + " is closed", null);
    }
    if (size > parts.calls().bytesMax(node)) {
      return new Rejected(Rejected.Reason.TOO_LARGE, tooLarge("request", size, node), null);
    }
    boolean isFull = pending.size() >= CALLS_MAX || (bytes > 0 && bytes + size > BYTES_MAX);
    // A session has at most one keep-alive in flight, and must not expire because of other callers.
    if (isFull && request.kind() != ClientRequest.Kind.KEEP_ALIVE) {
      return new Rejected(
          Rejected.Reason.OVERLOADED,
          format(
              "%s is forwarding %d calls of %d bytes to other nodes; retry with backoff",
              parts.nodeId(), pending.size(), bytes),
          null);
    }
    return null;
  }

  private String tooLarge(String what, int size, String node) {
    return format(
        "a %s of %d bytes exceeds the %d that %s can send to %s: raise messageBytesMax",
        what, size, parts.calls().bytesMax(node), parts.nodeId(), node);
  }

  /** Leaves the replica time to report its own timeout. */
  private long timeoutMs(ClientRequest request) {
    RaftOptions defaults = parts.options().getGroupDefaults();
    long ownMs =
        request.timeoutMs() > 0
            ? Math.min(request.timeoutMs(), TIMEOUT_MS_MAX)
            : Math.max(defaults.getApplyTimeoutMs(), defaults.getReadTimeoutMs());
    return ownMs + defaults.getHeartbeatIntervalMs();
  }

  private static boolean changesState(ClientRequest request) {
    return switch (request.kind()) {
      case READ, RESOLVE, FEED, WATCH, MEMBERS -> false;
      default -> true;
    };
  }

  private void receive(String from, byte[] message) {
    RelayCodec.Relayed relayed = RelayCodec.decode(message);
    if (relayed instanceof RelayCodec.Call call) {
      execute(from, call);
    } else if (relayed instanceof RelayCodec.Answer answer) {
      Pending call = pending.get(answer.id());
      if (call != null && call.node().equals(from)) {
        remove(answer.id()).reply().complete(answer.reply());
      }
    }
  }

  private void execute(String from, RelayCodec.Call call) {
    if (call.receiverEpoch() != parts.liveness().ownEpoch()
        || !seen.add(call.senderEpoch(), call.id())) {
      return;
    }
    localReplica
        .apply(call.groupId(), call.request())
        .onSuccess(reply -> parts.scheduler().execute(() -> answer(from, call, reply)));
  }

  private void answer(String to, RelayCodec.Call call, ClientReply reply) {
    byte[] message = RelayCodec.encode(new RelayCodec.Answer(call.id(), reply));
    if (message.length > parts.calls().bytesMax(to)) {
      String text = tooLarge("reply", message.length, to);
      RaftException failure =
          changesState(call.request())
              ? new Unknown(Unknown.Reason.REPLY_FORGOTTEN, text, null)
              : new Rejected(Rejected.Reason.TOO_LARGE, text, null);
      message =
          RelayCodec.encode(
              new RelayCodec.Answer(call.id(), Replies.failed(reply.leaderId(), failure)));
    }
    parts.calls().sendBytes(to, message);
  }

  private void peerChanged(PeerHost peer) {
    for (long id : List.copyOf(pending.keySet())) {
      Pending call = pending.get(id);
      if (call != null
          && call.node().equals(peer.nodeId())
          && (!peer.isUp() || call.epoch() != peer.epoch())) {
        abort(id, "stopped answering");
      }
    }
  }

  private void abort(long id, String what) {
    Pending call = remove(id);
    if (call != null) {
      String text =
          format("%s forwarded the call to %s, which %s", parts.nodeId(), call.node(), what);
      RaftException failure =
          call.changesState()
              ? new Unknown(Unknown.Reason.FORWARD_LOST, text, null)
              : new Rejected(Rejected.Reason.TIMEOUT, text, null);
      call.reply().complete(Replies.failed(null, failure));
    }
  }

  private Pending remove(long id) {
    Pending call = pending.remove(id);
    if (call != null) {
      call.timer().cancel();
      bytes -= call.bytes();
    }
    return call;
  }

  void close() {
    isClosed = true;
    List.copyOf(pending.keySet()).forEach(id -> abort(id, "did not answer before the host closed"));
  }
}
