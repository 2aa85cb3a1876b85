package io.vertxraft.peer.impl;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Context;
import io.vertx.core.MultiMap;
import io.vertx.core.net.SocketAddress;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.protocol.IntroductionRequest;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.protocol.PeerRpc;
import io.vertxraft.protocol.StatusRequest;
import io.vertxraft.spi.PeerAddress;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;

/**
 * A stream that a process has opened to this node. It carries that process's messages, and the
 * replies to them, only while {@link Peers#admits} the process. Timers decide when the process is
 * told that it is ignored, but never whether it counts. Confined to the listening port's context,
 * unless stated otherwise.
 *
 * <pre>
 *   NEW      -> ADMITTED  the process has answered at the member's address, or its id has none
 *   NEW      -> WAITING   that takes longer than the longest reconnect delay, or much has arrived
 *   WAITING  -> ADMITTED  as from NEW
 *   ADMITTED -> WAITING   another process has answered, or the member's addresses have changed
 *   WAITING  -> CLOSED    a control stream has waited for the connect timeout
 *   REFUSED  -> CLOSED    the process is admitted, or the member's addresses have changed
 *   any      -> CLOSED    the stream has ended, or the process has opened a newer one
 * </pre>
 */
public final class InboundStream {
  private static final Logger LOGGER = Logs.of(InboundStream.class);

  /** Unanswered introduction and status requests that are remembered. */
  private static final int REQUESTS_MAX = 256;

  private static final int HELD_BYTES_MAX = 256 * 1024;
  private static final long NO_TIMER = -1;

  enum State {
    /** Messages are held, while this node dials the member's address to see who answers. */
    NEW,
    /** Messages are dropped, except those of another group. */
    WAITING,
    /** The process counts under its id. */
    ADMITTED,
    /**
     * Like {@link #WAITING}, for a control stream whose process has waited in vain before. The
     * handshake response has told it so, and only that of a further stream can tell it otherwise.
     */
    REFUSED,
    CLOSED
  }

  /** A request whose reply must return to the process that has sent it. */
  record Request(String groupId, long requestId) {}

  private final Context context;
  private final TransportParts parts;
  private final Peers peers;
  private final InboundStreams all;
  private final String peerId;
  private final StreamKind kind;
  private final PeerProcess process;
  private final SocketAddress caller;
  private final SendQueue replies;
  private final FrameReader reader;
  private final Queue<Request> requests = new LinkedBlockingQueue<>(REQUESTS_MAX);

  /** The member's addresses when the stream was accepted. */
  private final List<PeerAddress> expected;

  private final Queue<Runnable> held = new ArrayDeque<>();
  private long heldBytes;
  private volatile State state;
  private Consumer<String> end;
  private long timer = NO_TIMER;

  InboundStream(
      Context context,
      TransportParts parts,
      Peers peers,
      InboundStreams all,
      MultiMap hello,
      StreamKind kind,
      SocketAddress caller) {
    this.context = context;
    this.parts = parts;
    this.peers = peers;
    this.all = all;
    this.peerId = hello.get(Handshake.FROM);
    this.kind = kind;
    this.caller = caller;
    this.process = peers.finder().process(peerId, hello);
    this.expected = peers.finder().known(peerId);
    this.state =
        kind == StreamKind.CONTROL && process.isOverdue() && !counts() ? State.REFUSED : State.NEW;
    this.replies =
        new SendQueue(
            context,
            SendQueue.Limits.of(parts.options(), kind),
            all.bandwidth(kind),
            parts,
            kind + " replies to " + peerId);
    this.reader = new FrameReader(parts, peerId, kind, false, new Requests());
  }

  /** Returns the reader for the peer's messages. */
  public FrameReader reader() {
    return reader;
  }

  /** Adds the handshake response. */
  public void putResponse(MultiMap headers) {
    Handshake.putResponse(headers, all.self());
    Handshake.putProcess(headers, parts.groups(), null);
    if (state == State.REFUSED) {
      Handshake.putExpected(headers, expected);
    }
  }

  /**
   * Starts the stream, after the handshake response was sent.
   *
   * @param outlet the outlet for replies
   * @param endIt ends the stream with a reason
   */
  public void open(Outlet outlet, Consumer<String> endIt) {
    LOGGER.log(
        Level.DEBUG, () -> format("%s: %s stream from '%s' is open", all.self(), kind, peerId));
    end = endIt;
    replies.attach(outlet);
    all.add(this);
    review();
    if (state == State.NEW || state == State.REFUSED) {
      verify();
    }
  }

  /** Applies the transitions that follow from the admission of processes. */
  void review() {
    if ((state == State.NEW || state == State.WAITING) && counts()) {
      admit();
    } else if (state == State.ADMITTED && !counts()) {
      state = State.WAITING;
      verify();
    } else if (state == State.REFUSED && counts()) {
      close("the process is admitted");
    }
  }

  private void admit() {
    state = State.ADMITTED;
    context.owner().cancelTimer(timer);
    process.overdue(false);
    peers.inboundOpened(peerId);
    all.admitted(this);
    release();
  }

  private void stopHolding() {
    if (state == State.NEW) {
      state = State.WAITING;
      release();
    }
  }

  private void release() {
    for (Runnable delivery = held.poll(); delivery != null; delivery = held.poll()) {
      delivery.run();
    }
  }

  private void verify() {
    peers.called(peerId, process);
    after(parts.options().getReconnectDelayMaxMs(), this::probe);
  }

  /** An open connection to the member's address may have outlived its process. */
  private void probe() {
    if (kind == StreamKind.CONTROL) {
      peers.probe(peerId, process);
      after(parts.options().getConnectTimeoutMs(), this::overdue);
    }
    stopHolding();
  }

  private void overdue() {
    process.overdue(true);
    if (state == State.REFUSED && expected.equals(peers.finder().known(peerId))) {
      probe();
    } else {
      close("the process does not answer at the member's address");
    }
  }

  private void after(long delayMs, Runnable step) {
    timer = context.owner().setTimer(delayMs, id -> step.run());
  }

  /** Returns whether the process counts under its id at this moment. Any thread. */
  boolean counts() {
    return peers.admits(peerId, process);
  }

  State state() {
    return state;
  }

  String peerId() {
    return peerId;
  }

  StreamKind kind() {
    return kind;
  }

  PeerProcess process() {
    return process;
  }

  SendQueue replies() {
    return replies;
  }

  /** Returns whether a request has arrived on this stream, and forgets it. Any thread. */
  boolean takes(Request request) {
    return requests.remove(request);
  }

  /** Explains why the process of a refused stream is ignored. Any thread. */
  String refusal() {
    boolean isHost = parts.groups().host() != null;
    return new AddressMismatch(peerId, process.advertised(), expected, isHost)
        .callsFrom(caller.host());
  }

  /** Ends the stream with a reason. */
  void close(String why) {
    forget();
    end.accept(why);
  }

  /** Unregisters the stream after it has ended. Idempotent. */
  public void forget() {
    State before = state;
    if (before == State.CLOSED) {
      return;
    }
    state = State.CLOSED;
    context.owner().cancelTimer(timer);
    held.clear();
    all.remove(this);
    replies.detach();
    // A running peer closes an on-demand stream whenever that is idle.
    if (before == State.ADMITTED && !kind.onDemand()) {
      peers.inboundEnded(peerId);
    }
  }

  /** Decides which of the peer's messages are delivered. */
  private final class Requests implements FrameReader.Source {
    @Override
    public void schedule(long bytes, Runnable delivery) {
      review();
      if (state == State.NEW && heldBytes + bytes <= HELD_BYTES_MAX) {
        heldBytes += bytes;
        held.add(delivery);
      } else {
        stopHolding();
        delivery.run();
      }
    }

    @Override
    public boolean admits(JoinedGroup group, Origin origin, Message message) {
      String groupId = group.identity().groupId();
      if (process.stated(groupId, origin.groupId())) {
        peers.review(peerId);
      }
      // The group rejects such a message, reports the other group, and answers only introductions.
      boolean isForeign = group.origin().isForeignTo(origin);
      if (!isAdmitted() && !(isForeign && process.isForeign() && state != State.CLOSED)) {
        parts.counters().droppedForeign.increment();
        return false;
      }
      if (message instanceof IntroductionRequest
          || (message instanceof StatusRequest && !isForeign)) {
        Request request = new Request(groupId, ((PeerRpc) message).requestId());
        while (!requests.offer(request)) {
          requests.poll();
        }
      } else if (!isForeign) {
        all.sentOn(InboundStream.this);
      }
      return true;
    }

    @Override
    public boolean admitsToHost(boolean fromHost) {
      if (fromHost) {
        process.showedHost();
      }
      if (!isAdmitted() || process.isForeign()) {
        return false;
      }
      all.sentOn(InboundStream.this);
      return true;
    }

    private boolean isAdmitted() {
      String tooOld = parts.groups().olderPeers().refusal(peerId, process.speaker());
      if (tooOld != null && state != State.CLOSED) {
        close(tooOld);
      }
      return state == State.ADMITTED;
    }
  }
}
