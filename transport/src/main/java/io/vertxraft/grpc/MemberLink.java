package io.vertxraft.grpc;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.streams.WriteStream;
import io.vertx.grpc.common.GrpcMessage;
import io.vertx.grpc.common.ServiceMethod;
import io.vertxraft.RaftException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.grpc.proto.ClientAnswer;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.logging.RateLimitedLog;
import io.vertxraft.peer.impl.Backoff;
import io.vertxraft.peer.impl.DenyList;
import io.vertxraft.peer.impl.Dialer.Ending;
import io.vertxraft.peer.impl.Handshake;
import io.vertxraft.peer.impl.PeerCertificate;
import io.vertxraft.peer.impl.ProtocolException;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.PeerAddress;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * A client's connection to one member, with one stream. It opens on demand, with backoff after a
 * failure. Confined to the channel's context.
 */
final class MemberLink {
  private static final Logger LOGGER = Logs.of(MemberLink.class);
  private static final String IDENTITY = "identity";

  /**
   * Beyond this many unwritten bytes, calls stay in this link, where they are known to be
   * undelivered if the connection fails. The stream's own limit counts messages of any size.
   */
  private static final long WRITING_BYTES_MAX = 64L * 1024;

  /** Upper bound of the headers around a page of a feed. */
  private static final int PAGE_OVERHEAD_BYTES = 1024;

  private final Vertx vertx;
  private final GrpcClientChannelOptions options;
  private final PeerAddress member;
  private final RateLimitedLog log;
  private final Owner owner;
  private final Backoff backoff;
  private final CallClient client;
  private final LinkHealth health;
  private final Map<Long, OutgoingCall> sent = new HashMap<>();
  private final Set<OutgoingCall> unsent = new LinkedHashSet<>();

  private OutboundCall connection;
  private WriteStream<Buffer> stream;
  private long callBytesMax;
  private long writingBytes;
  private boolean draining;
  private long lastSentAs;
  private long openedAtNanos;
  private long notBeforeNanos = System.nanoTime();
  private String lastError = "not tried yet";
  private boolean isStale;
  private boolean lastAttemptFailed;
  private boolean closed;

  /** Whether the link carries the calls of a host client. */
  private boolean servesGroups;

  /** The member that last answered at this address; initially the expected one. */
  private String nodeId;

  /** Receives the events of the link and its calls. */
  interface Owner {
    /** The link is open. */
    void opened();

    /**
     * The link has closed or could not be opened.
     *
     * @param unsent the calls that were certainly not delivered
     */
    void closed(List<OutgoingCall> unsent);

    /** A member has answered. */
    void answered(OutgoingCall call, ClientReply reply);

    /** A call has failed without a reply. */
    void failed(OutgoingCall call, RaftException why);

    /** Returns the member certificates to refuse. */
    DenyList denyList();

    /** See {@link MemberLinks#isMember}. */
    boolean isMember(String nodeId);

    /** See {@link MemberLinks#expectedGroup}. */
    long expectedGroup(PeerAddress address);
  }

  MemberLink(
      Vertx vertx,
      HttpLayer http,
      GrpcClientChannelOptions options,
      PeerAddress member,
      RateLimitedLog log,
      Owner owner) {
    this.vertx = vertx;
    this.client = new CallClient(() -> http.createClient(options.getMessageBytesMax()));
    this.options = options;
    this.member = member;
    this.nodeId = member.nodeId();
    this.health = new LinkHealth(options);
    this.log = log;
    this.owner = owner;
    this.backoff = new Backoff(options.getReconnectDelayMinMs(), options.getReconnectDelayMaxMs());
  }

  boolean isOpen() {
    return stream != null;
  }

  boolean isConnecting() {
    return connection != null && stream == null;
  }

  /** Returns whether the link is connecting, and its previous attempt has not failed. */
  boolean isLikelyToOpen() {
    return isConnecting() && !lastAttemptFailed;
  }

  boolean leadsTo(String id) {
    return nodeId.equals(id);
  }

  LinkHealth health() {
    return health;
  }

  /** Returns why the member was last unreachable. */
  String lastError() {
    return lastError;
  }

  /** Makes future connections use the new keys and certificates. */
  void renewTls() {
    isStale = true;
  }

  /**
   * Starts to connect, unless the link is in use or backing off. A failure may be reported to the
   * owner before this returns.
   */
  void connectIfDue() {
    if (closed || connection != null || System.nanoTime() - notBeforeNanos < 0) {
      return;
    }
    if (isStale) {
      isStale = false;
      client.close();
    }
    connection =
        new OutboundCall(
            vertx,
            client,
            options.connections(),
            owner.denyList(),
            member,
            new MemberDialogue(),
            new OutboundCall.Listener() {
              @Override
              public void opened(WriteStream<Buffer> opened, MultiMap said) {
                MemberLink.this.opened(opened);
              }

              @Override
              public void ended(String reason, Ending ending) {
                MemberLink.this.ended(reason, ending);
              }
            });
    connection.start();
  }

  private void opened(WriteStream<Buffer> opened) {
    openedAtNanos = System.nanoTime();
    health.connected();
    connection.flushOncePerTurn();
    stream = opened;
    writingBytes = 0;
    owner.opened();
  }

  /** Sends a call on the open link, subject to flow control. */
  void send(OutgoingCall call) {
    if (call.bytes > callBytesMax) {
      owner.failed(
          call,
          new Rejected(
              Rejected.Reason.TOO_LARGE,
              format(
                  "a call of %d bytes is larger than the %d that member '%s' accepts"
                      + " (messageBytesMax)",
                  call.bytes, callBytesMax, nodeId),
              null));
      return;
    }
    call.link = this;
    servesGroups |= call.isRouted();
    if (call.isKeepAlive()) {
      transmit(call);
    } else {
      unsent.add(call);
      drain();
    }
  }

  private void drain() {
    if (draining) {
      return;
    }
    draining = true;
    while (stream != null && !unsent.isEmpty() && writingBytes < WRITING_BYTES_MAX) {
      OutgoingCall call = unsent.iterator().next();
      unsent.remove(call);
      transmit(call);
    }
    draining = false;
  }

  private void transmit(OutgoingCall call) {
    call.sentAs = ++lastSentAs;
    sent.put(call.sentAs, call);
    ClientRequest request = adapted(call.request);
    String groupId = call.isRouted() ? call.groupId : options.getGroupId();
    write(
        Buffer.buffer(
            ClientCodec.encode(
                    options.getClusterId(), groupId, call.isRouted(), call.sentAs, request)
                .toByteArray()));
  }

  /** Returns a request with the group and the page size that apply to this link. */
  private ClientRequest adapted(ClientRequest request) {
    long pageBytesMax = callBytesMax - PAGE_OVERHEAD_BYTES;
    boolean isPaged =
        request.kind() == ClientRequest.Kind.FEED || request.kind() == ClientRequest.Kind.WATCH;
    ClientRequest bounded =
        isPaged && request.acknowledged() > pageBytesMax
            ? request.withPageBytesMax(pageBytesMax)
            : request;
    return request.group() == 0 ? bounded.ofGroup(owner.expectedGroup(member)) : bounded;
  }

  private void write(Buffer bytes) {
    WriteStream<Buffer> to = stream;
    writingBytes += bytes.length();
    try {
      to.write(bytes)
          .onComplete(
              written -> {
                if (to == stream) {
                  writingBytes -= bytes.length();
                  drain();
                }
              });
    } catch (IllegalStateException e) {
      // The stream has just failed. Its handlers fail the calls that were sent.
      LOGGER.log(Level.TRACE, "the stream to a member ended before a call was written", e);
    }
  }

  /** Forgets a call that has timed out. */
  void forget(OutgoingCall call) {
    if (sent.remove(call.sentAs) != null) {
      health.timedOut();
    }
    unsent.remove(call);
  }

  private void ended(String reason, Ending ending) {
    boolean wasOpen = isOpen();
    lastAttemptFailed = !wasOpen;
    connection = null;
    stream = null;
    lastError =
        ending == Ending.UNKNOWN_KIND
            ? "it does not serve clients: enable serveClients in its transport options"
            : reason;
    if (wasOpen) {
      backoff.lasted(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - openedAtNanos));
    }
    if (!ending.mayPass()) {
      backoff.refused();
      log.warn("refused " + member, () -> format("cannot use %s: %s", member, lastError));
    }
    notBeforeNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(backoff.nextPauseMs());
    releaseCalls();
  }

  /** Closes the link to an address that the group no longer lists. */
  void retire() {
    close();
    lastError = "the group no longer lists it at this address";
    releaseCalls();
  }

  private void releaseCalls() {
    List<OutgoingCall> lost = new ArrayList<>(sent.values());
    List<OutgoingCall> left = new ArrayList<>(unsent);
    sent.clear();
    unsent.clear();
    for (OutgoingCall call : lost) {
      owner.failed(call, lost("the connection to member '%s' was lost: %s", nodeId, lastError));
    }
    owner.closed(left);
  }

  private static Unknown lost(String text, Object... arguments) {
    return new Unknown(
        Unknown.Reason.FORWARD_LOST, String.format(Locale.ROOT, text, arguments), null);
  }

  /** Closes the link permanently. The owner must fail its calls. */
  Future<Void> close() {
    closed = true;
    if (connection != null) {
      connection.close();
      connection = null;
    }
    stream = null;
    return client.close();
  }

  /** The client side of the handshake and the stream. */
  private final class MemberDialogue implements OutboundCall.Dialogue {
    @Override
    public ServiceMethod<Buffer, Buffer> method() {
      return ClientMethod.CLIENT;
    }

    @Override
    public void introduce(MultiMap headers) {
      // An answer that is too large to read could not be matched with its call.
      headers.set(Handshake.MESSAGE_BYTES_MAX, Integer.toString(options.getMessageBytesMax()));
    }

    @Override
    public String mismatch(MultiMap headers, HttpConnection http2) {
      // A successor may have taken over the address, or a load balancer may be in between.
      String claimed = headers.get(Handshake.NODE);
      String expected = claimed != null && owner.isMember(claimed) ? claimed : member.nodeId();
      String mismatch = Handshake.checkResponse(headers, options.getClusterId(), expected);
      if (mismatch == null && options.isTls()) {
        mismatch =
            PeerCertificate.mismatch(http2::peerCertificates, options.getClusterId(), expected);
      }
      if (mismatch != null) {
        return mismatch;
      }
      nodeId = expected;
      return readLimit(headers.get(Handshake.MESSAGE_BYTES_MAX));
    }

    private String readLimit(String announced) {
      try {
        callBytesMax = Math.min(options.getMessageBytesMax(), Long.parseLong(announced));
        return null;
      } catch (NumberFormatException e) {
        return format(
            "it does not announce its message size limit (no valid %s)",
            Handshake.MESSAGE_BYTES_MAX);
      }
    }

    @Override
    public Ending whenUnknown() {
      return Ending.UNKNOWN_KIND;
    }

    @Override
    public void read(GrpcMessage message) {
      ClientAnswer answer;
      try {
        if (!message.encoding().equals(IDENTITY)) {
          throw new ProtocolException("it is compressed with " + message.encoding());
        }
        answer = ClientCodec.parseAnswer(message.payload().getBytes());
      } catch (ProtocolException e) {
        warn("malformed", "cannot be read: " + e.getMessage());
        return;
      }
      // Null if the call has timed out.
      OutgoingCall call = sent.remove(answer.getCallId());
      ClientReply reply;
      try {
        reply = ClientCodec.reply(answer);
      } catch (ProtocolException e) {
        if (call != null) {
          owner.failed(
              call, lost("the reply of member '%s' is invalid: %s", nodeId, e.getMessage()));
        }
        return;
      }
      // One group's trouble must not divert the calls of the other groups that a host leads.
      health.answered(reply, servesGroups || (call != null && !leadsTo(call.preferredId)));
      if (call != null) {
        owner.answered(call, reply);
      }
    }

    @Override
    public void tooLarge() {
      warn(
          "size",
          format("is larger than messageBytesMax %d and dropped", options.getMessageBytesMax()));
    }

    private void warn(String key, String what) {
      log.warn(key + " " + member, () -> format("a reply from %s %s", member, what));
    }
  }
}
