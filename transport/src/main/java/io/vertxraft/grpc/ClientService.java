package io.vertxraft.grpc;

import static io.vertxraft.impl.text.Text.format;

import io.netty.channel.Channel;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.grpc.server.GrpcServer;
import io.vertx.grpc.server.GrpcServerRequest;
import io.vertxraft.grpc.proto.ClientCall;
import io.vertxraft.impl.logging.RateLimitedLog;
import io.vertxraft.peer.impl.Acceptor;
import io.vertxraft.peer.impl.Budget;
import io.vertxraft.peer.impl.Caller;
import io.vertxraft.peer.impl.GroupRegistry;
import io.vertxraft.peer.impl.Handshake;
import io.vertxraft.peer.impl.InboundStreams;
import io.vertxraft.peer.impl.JoinedGroup;
import io.vertxraft.peer.impl.PendingConnections;
import io.vertxraft.peer.impl.ProtocolException;
import io.vertxraft.peer.impl.Reasons;
import io.vertxraft.peer.impl.TransportCounters;
import io.vertxraft.peer.impl.TransportParts;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.HostReceiver;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Serves remote clients: accepts their streams up to the limit and forwards their calls to the
 * groups. Confined to the server's context.
 */
final class ClientService {
  private static final int FILES_DIVISOR = 4;
  private static final int HEAP_DIVISOR = 4;

  private final Context context;
  private final GroupIdentity self;
  private final GrpcTransportOptions options;
  private final GroupRegistry groups;
  private final TransportCounters counters;
  private final RateLimitedLog log;
  private final PendingConnections pending;
  private final Set<Caller> streams = new LinkedHashSet<>();

  /** The incomplete or unread calls and the unsent replies of all streams. */
  private final Budget budget;

  private final long bytesMax;

  ClientService(
      Context context, InboundStreams port, GrpcTransportOptions options, TransportParts parts) {
    this.context = context;
    this.self = port.self();
    this.pending = port.pending();
    long oneStream =
        options.getClientLimits().getBytesInFlightMax()
            + 2 * ((long) options.getMessageBytesMax() + options.getStreamWindowBytes());
    this.bytesMax = Math.max(oneStream, Runtime.getRuntime().maxMemory() / HEAP_DIVISOR);
    // The last quarter is for calls and for the replies to writes, which cannot be rejected.
    this.budget =
        new Budget(
            pending.overload(),
            "gRPC client buffers",
            "bytes",
            "raise -Xmx",
            () -> bytesMax / 4 * 3,
            () -> streams.stream().filter(stream -> stream.held() > 0));
    pending.overload().everySecond(this::tick);
    this.options = options;
    this.groups = parts.groups();
    this.counters = parts.counters();
    this.log = parts.log();
  }

  /**
   * Registers the service with a server.
   *
   * @param arriving supplies the HTTP request of the call that is being accepted
   * @param refuse rejects a stream with a reason
   */
  void register(
      GrpcServer server,
      Supplier<HttpServerRequest> arriving,
      BiConsumer<GrpcServerRequest<Buffer, Buffer>, Handshake.Refusal> refuse) {
    server.callHandler(
        ClientMethod.SERVER,
        request -> {
          int streamsMax = options.getClientLimits().getStreamsMax();
          if (streams.size() < Acceptor.withinFileLimit(streamsMax, FILES_DIVISOR)) {
            open(arriving.get(), request);
          } else {
            refuse.accept(
                request,
                new Handshake.Refusal(
                    Handshake.Status.RESOURCE_EXHAUSTED,
                    streams.size() < streamsMax
                        ? format(
                            "too many client streams (%d) for the limit on open files; raise it (ulimit -n)",
                            streams.size())
                        : format(
                            "too many client streams (clientLimits.streamsMax=%d)", streamsMax)));
          }
        });
  }

  private void open(HttpServerRequest below, GrpcServerRequest<Buffer, Buffer> request) {
    Handshake.putResponse(request.response().headers(), self);
    request
        .response()
        .headers()
        .set(Handshake.MESSAGE_BYTES_MAX, Integer.toString(options.getMessageBytesMax()))
        .set(ClientMethod.KIND_MAX, Integer.toString(ClientCodec.KIND_MAX));
    Runnable ended = pending.opened(below.remoteAddress(), below.localAddress());
    Channel channel = pending.acceptor().channel(below.remoteAddress(), below.localAddress());
    ServedStream stream = new ServedStream(context, this, options, below, request, channel);
    streams.add(stream);
    stream.open(
        () -> {
          streams.remove(stream);
          ended.run();
        });
  }

  private void tick() {
    List.copyOf(streams).forEach(Caller::tick);
    budget.tick(stream -> true);
  }

  Budget budget() {
    return budget;
  }

  long bytesMax() {
    return bytesMax;
  }

  /** Serves a call. Never throws, and the future never fails. It completes on any thread. */
  Future<ClientReply> serve(ClientCall call) {
    if (!call.getClusterId().equals(self.clusterId())) {
      return refused(
          format(
              "the call is for cluster %s, this is node '%s' of cluster '%s'",
              Handshake.shown(call.getClusterId()), self.nodeId(), self.clusterId()));
    }
    JoinedGroup group = groups.get(call.getGroupId());
    HostReceiver host = group == null || call.getRouted() ? groups.hostReceiver() : null;
    if (group == null && host == null) {
      return refused(
          format(
              "the call is for group %s, which is not joined by node '%s'",
              Handshake.shown(call.getGroupId()), self.nodeId()));
    }
    ClientRequest request;
    try {
      request = ClientCodec.request(call);
    } catch (ProtocolException e) {
      malformed(e.getMessage());
      return refused(
          format("node '%s' does not understand the call: %s", self.nodeId(), e.getMessage()));
    }
    counters.clientCalls.increment();
    try {
      return (host == null ? group.serve(request) : host.serve(call.getGroupId(), request))
          .otherwise(ClientService::broken);
    } catch (RuntimeException e) {
      return Future.succeededFuture(broken(e));
    }
  }

  private static Future<ClientReply> refused(String why) {
    return Future.succeededFuture(ClientReply.refused(why));
  }

  /** The receiver failed in violation of its contract, so the outcome of the call is unknown. */
  private static ClientReply broken(Throwable e) {
    return new ClientReply(
        ClientReply.Outcome.UNKNOWN,
        "NODE_STOPPED",
        "the member failed while handling the call: " + Reasons.of(e),
        null,
        0,
        0,
        Buffer.buffer());
  }

  void closing(String host, String reason) {
    log.warn("closed client", () -> format("closed a client stream of %s: %s", host, reason));
  }

  /** Counts and logs a malformed or unsupported call. */
  void malformed(String why) {
    counters.droppedMalformed.increment();
    log.warn("malformed client call", () -> "malformed client call: " + why);
  }

  /** Counts and logs a call that exceeded the size limit. */
  void tooLarge() {
    counters.droppedTooLarge.increment();
    log.warn(
        "size of client call",
        () ->
            format(
                "a client's call is larger than messageBytesMax %d: closing its stream",
                options.getMessageBytesMax()));
  }
}
