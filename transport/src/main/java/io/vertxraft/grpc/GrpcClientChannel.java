package io.vertxraft.grpc;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertxraft.RaftException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.logging.RateLimitedLog;
import io.vertxraft.impl.tls.CertsDirectory;
import io.vertxraft.peer.impl.CertificateWatch;
import io.vertxraft.peer.impl.DenyList;
import io.vertxraft.peer.impl.EventLoops;
import io.vertxraft.peer.impl.KeysInUse;
import io.vertxraft.peer.impl.ProtobufRuntime;
import io.vertxraft.spi.ClientChannel;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.HostChannel;
import io.vertxraft.spi.PeerAddress;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;

/**
 * Connects a remote client to the members of a group over gRPC: {@code RaftClient.create(vertx, new
 * SessionOptions(), GrpcClientChannel.create(vertx, options))}. The members must enable {@link
 * GrpcTransportOptions#setServeClients}.
 *
 * <p>Passed to {@link io.vertxraft.RaftHostClient#create} instead, it carries the calls of all
 * groups of a cluster of hosts, and the option {@code groupId} is not used. A channel serves one
 * client.
 *
 * <p>The channel connects to the seeds in its options and to the members that its client discovers.
 * A call goes to the requested member if that is connected and serving, and otherwise to any other.
 * A call that was certainly not delivered fails as {@link Rejected}: {@code NOT_LEADER} if no
 * member is reachable, {@code OVERLOADED} beyond the channel's limits, {@code TOO_LARGE} if it
 * exceeds the message size limit, and {@code SHUTTING_DOWN} after {@link #close()}. A call that may
 * have been delivered fails as {@link Unknown}.
 *
 * <p>Thread-safe. Futures complete on the caller's Vert.x context.
 */
public final class GrpcClientChannel implements ClientChannel, HostChannel {
  private final Vertx vertx;
  private final GrpcClientChannelOptions options;
  private final Context context;
  private final Runnable onMessage;
  private final MemberLinks links;
  private final Promise<Void> closed;
  private final CertificateWatch certificates;
  private final DenyList denyList;

  // Confined to the context.
  private final Set<OutgoingCall> calls = new LinkedHashSet<>();
  private final Set<OutgoingCall> waiting = new LinkedHashSet<>();
  private long bytesInFlight;

  /** The poll for the members, which does not count against the limits; null if there is none. */
  private OutgoingCall poll;

  private boolean redispatchScheduled;
  private boolean closing;

  private GrpcClientChannel(Vertx vertx, GrpcClientChannelOptions options) {
    this.vertx = vertx;
    this.options = new GrpcClientChannelOptions(options).validate();
    KeysInUse.replace(
        this.options.getCerts(),
        this.options.getKeyCertOptions(),
        this.options.getTrustOptions(),
        this.options::setKeyCertOptions,
        this.options::setTrustOptions);
    KeysInUse.select(this.options.getKeyCertOptions(), CertsDirectory.CLIENT);
    this.context = EventLoops.newLastingContext(vertx);
    this.onMessage = BusyPolling.onMessage(context, this.options.isBusyPolling());
    this.closed = EventLoops.promise(context);
    HttpLayer http = new HttpLayer(vertx, this.options.connections());
    RateLimitedLog log = new RateLimitedLog(Logs.of(GrpcClientChannel.class));
    LinkOwner owner = new LinkOwner();
    this.links =
        new MemberLinks(
            this.options.getMembers().stream()
                .map(seed -> new PeerAddress(seed.getNodeId(), seed.getHost(), seed.getPort()))
                .toList(),
            address -> new MemberLink(vertx, http, this.options, address, log, owner));
    this.certificates =
        new CertificateWatch(
            vertx,
            context,
            this.options.getKeyCertOptions(),
            this.options.getTrustOptions(),
            () -> {
              links.renewTls();
              return EventLoops.succeededFuture(context);
            },
            trouble -> log.warn("certificates", () -> trouble));
    this.denyList = new DenyList(this.options.getDenyListPath());
    context.runOnContext(
        v -> {
          // Links check the list with each ping. It logs why it is unusable.
          denyList.start(context, () -> {});
          certificates.start();
        });
  }

  /**
   * Creates a channel, which connects on the first call.
   *
   * @param vertx provides the event loops
   * @param options copied; later changes have no effect
   * @throws IllegalArgumentException naming the option that is missing or out of range
   */
  public static GrpcClientChannel create(Vertx vertx, GrpcClientChannelOptions options) {
    ProtobufRuntime.require();
    return new GrpcClientChannel(vertx, options);
  }

  @Override
  public Future<ClientReply> send(String nodeId, ClientRequest request, long timeoutMs) {
    return submit(nodeId, null, request, timeoutMs);
  }

  @Override
  public Future<ClientReply> send(
      String nodeId, String groupId, ClientRequest request, long timeoutMs) {
    return submit(nodeId, Objects.requireNonNull(groupId, "groupId"), request, timeoutMs);
  }

  private Future<ClientReply> submit(
      String nodeId, String groupId, ClientRequest request, long timeoutMs) {
    OutgoingCall call =
        new OutgoingCall(
            nodeId, groupId, request, Math.max(1, timeoutMs), EventLoops.callerPromise(vertx));
    try {
      context.runOnContext(v -> accept(call));
    } catch (RejectedExecutionException e) {
      call.promise.fail(closedAlready());
    }
    return call.promise.future();
  }

  @Override
  public int requestBytesMax() {
    return options.getMessageBytesMax();
  }

  @Override
  public int requestBytesMax(String groupId) {
    return requestBytesMax();
  }

  @Override
  public boolean discoversMembers() {
    return options.isDiscoverMembers();
  }

  @Override
  public boolean discoversNodes() {
    return discoversMembers();
  }

  @Override
  public void updateNodes(List<PeerAddress> nodes) {
    updateMembers(0, nodes);
  }

  @Override
  public void updateMembers(long group, List<PeerAddress> members) {
    List<PeerAddress> copy = List.copyOf(members);
    context.runOnContext(
        v -> {
          if (!closing) {
            links.update(group, copy);
          }
        });
  }

  private void accept(OutgoingCall call) {
    Rejected refusal = refusal(call);
    if (refusal != null) {
      call.promise.fail(refusal);
      return;
    }
    if (isExempt(call)) {
      poll = call;
    } else {
      calls.add(call);
      bytesInFlight += call.bytes;
    }
    call.timer = vertx.setTimer(call.timeoutMs, id -> expired(call));
    dispatch(call);
  }

  private boolean isExempt(OutgoingCall call) {
    return poll == null && call.isMemberPoll();
  }

  private Rejected refusal(OutgoingCall call) {
    if (closing) {
      return closedAlready();
    }
    if (call.bytes > options.getMessageBytesMax()) {
      return new Rejected(
          Rejected.Reason.TOO_LARGE,
          format(
              "a call of %d bytes is larger than messageBytesMax %d",
              call.bytes, options.getMessageBytesMax()),
          null);
    }
    boolean isFull =
        calls.size() >= options.getCallsInFlightMax()
            || bytesInFlight + call.bytes > options.getBytesInFlightMax();
    if (isFull && !isExempt(call) && !call.isKeepAlive()) {
      return new Rejected(
          Rejected.Reason.OVERLOADED,
          format(
                  "too many calls in flight: %d calls of %d bytes (callsInFlightMax=%d,",
                  calls.size(), bytesInFlight, options.getCallsInFlightMax())
              + format(" bytesInFlightMax=%d); retry with backoff", options.getBytesInFlightMax()),
          null);
    }
    return null;
  }

  private static Rejected closedAlready() {
    return new Rejected(Rejected.Reason.SHUTTING_DOWN, "the client's channel is closed", null);
  }

  private void dispatch(OutgoingCall call) {
    MemberLink link = links.choose(call);
    if (link == null) {
      fail(call, unreachable(nobody(call) + " can be reached"));
    } else if (link.isOpen()) {
      onMessage.run();
      link.send(call);
    } else {
      waiting.add(call);
      scheduleRedispatch();
    }
  }

  /**
   * Retries periodically, because the backoff of one address may end while another is still
   * connecting.
   */
  private void scheduleRedispatch() {
    if (!redispatchScheduled) {
      redispatchScheduled = true;
      vertx.setTimer(
          options.getReconnectDelayMinMs(),
          id -> {
            redispatchScheduled = false;
            redispatch(List.of());
          });
    }
  }

  private void redispatch(List<OutgoingCall> unsent) {
    List<OutgoingCall> again = new ArrayList<>(unsent);
    again.addAll(waiting);
    waiting.clear();
    again.forEach(this::dispatch);
  }

  private String nobody(OutgoingCall call) {
    return call.isRouted()
        ? format("no node of cluster '%s'", options.getClusterId())
        : format("no member of group '%s'", options.getGroupId());
  }

  private Rejected unreachable(String what) {
    return new Rejected(Rejected.Reason.NOT_LEADER, what + ": " + links.troubles(), null);
  }

  private void expired(OutgoingCall call) {
    waiting.remove(call);
    if (call.link != null) {
      call.link.forget(call);
    }
    String text = format("within %d ms", call.timeoutMs);
    fail(
        call,
        call.sentAs == 0
            ? unreachable(nobody(call) + " accepted the call " + text)
            : new Unknown(Unknown.Reason.FORWARD_LOST, "no answer " + text, null));
  }

  private void fail(OutgoingCall call, RaftException why) {
    if (ended(call)) {
      call.promise.fail(why);
    }
  }

  private boolean ended(OutgoingCall call) {
    if (call.equals(poll)) {
      poll = null;
    } else if (calls.remove(call)) {
      bytesInFlight -= call.bytes;
    } else {
      return false;
    }
    vertx.cancelTimer(call.timer);
    return true;
  }

  @Override
  public Future<Void> close() {
    if (closed.future().isComplete()) {
      return Future.succeededFuture();
    }
    Promise<Void> done = EventLoops.callerPromise(vertx);
    context.runOnContext(
        v -> {
          if (!closing) {
            closing = true;
            certificates.stop();
            denyList.stop();
            waiting.clear();
            String why = "the client's channel was closed before a reply arrived";
            for (OutgoingCall call : List.copyOf(calls)) {
              fail(call, new Unknown(Unknown.Reason.FORWARD_LOST, why, null));
            }
            if (poll != null) {
              fail(poll, closedAlready());
            }
            links.close().onComplete(closed);
          }
          closed.future().onComplete(done);
        });
    return done.future();
  }

  /** Handles the events of the links. */
  private final class LinkOwner implements MemberLink.Owner {
    @Override
    public void opened() {
      redispatch(List.of());
    }

    @Override
    public void closed(List<OutgoingCall> unsent) {
      redispatch(unsent);
    }

    @Override
    public DenyList denyList() {
      return denyList;
    }

    @Override
    public boolean isMember(String nodeId) {
      return links.isMember(nodeId);
    }

    @Override
    public long expectedGroup(PeerAddress address) {
      return links.expectedGroup(address);
    }

    @Override
    public void answered(OutgoingCall call, ClientReply reply) {
      onMessage.run();
      if (call.isRouted() && reply.isMemberUnavailable()) {
        links.leave(call.link);
      }
      if (ended(call)) {
        call.promise.complete(reply);
      }
    }

    @Override
    public void failed(OutgoingCall call, RaftException why) {
      fail(call, why);
    }
  }
}
