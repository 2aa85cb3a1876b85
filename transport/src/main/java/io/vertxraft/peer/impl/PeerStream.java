package io.vertxraft.peer.impl;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.peer.PeerTransportOptions;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.protocol.StatusReply;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.PeerAddress;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The outgoing stream of one kind to one peer. A permanent stream reconnects with exponential
 * backoff whenever it ends. An {@linkplain StreamKind#onDemand() on-demand} stream opens when a
 * message is queued, closes when it is idle, and uses the same backoff. All work runs on one
 * context.
 */
public final class PeerStream {
  private static final Logger LOGGER = Logs.of(PeerStream.class);

  private static final long NO_TIMER = -1;

  private static final String NO_ADDRESS =
      "its stored address is not used until a running node confirms it, or it is listed in the options";

  private static final String NOT_ADMITTED = "the member is no longer the process at this address";

  /**
   * A connection to a node of another group is kept for this many maximum reconnect delays, so that
   * both sides can exchange introductions and report the mistake.
   */
  private static final int FOREIGN_DELAYS = 4;

  private final Vertx vertx;
  private final Context context;
  private final Function<PeerAddress, Dialer> newDialer;

  /** One per address, because Vert.x retains some state for every client that it creates. */
  private final Map<PeerAddress, Dialer> dialers = new HashMap<>();

  private final PeerFinder finder;
  private final PeerTransportOptions<?> options;
  private final GroupIdentity self;
  private final StreamKind kind;
  private final TransportParts parts;
  private final SendQueue queue;
  private final Backoff backoff;
  private final PeerCrashDetector lost;
  private final PeerLink link;

  private Dialer dialer;

  /** The connection or connection attempt in progress, or null. */
  private Object attempt;

  /** Whether the last attempt failed to reach the peer. */
  private boolean missed;

  /** Whether the current attempt only checks which process answers. */
  private boolean isProbe;

  private int probes;
  private FrameReader reader;
  private long retryTimer = NO_TIMER;
  private long idleTimer = NO_TIMER;
  private long foreignTimer = NO_TIMER;
  private long dialledAtNanos;
  private long openedAtNanos;
  private boolean closed;

  // Written on the context and read by any thread.
  private volatile PeerAddress peer;
  private volatile boolean connected;
  private volatile PeerProcess process;
  private volatile long connects;
  private volatile boolean isAbsent;
  private volatile String lastError = "";

  /** Why the peer ignores this process, or null. */
  private volatile String refusal;

  /** The peer's message size limit; unlimited until its first handshake. */
  private volatile int messageBytesMax = Integer.MAX_VALUE;

  PeerStream(
      Context context,
      Function<PeerAddress, Dialer> newDialer,
      GroupIdentity self,
      PeerAddress peer,
      PeerFinder finder,
      StreamKind kind,
      TransportParts parts,
      PeerLink link) {
    this.link = link;
    this.vertx = context.owner();
    this.context = context;
    this.newDialer = newDialer;
    this.finder = finder;
    this.peer = peer;
    this.dialer = newDialer.apply(peer);
    this.dialers.put(peer, dialer);
    this.options = parts.options();
    this.self = self;
    this.kind = kind;
    this.parts = parts;
    this.backoff = new Backoff(options.getReconnectDelayMinMs(), options.getReconnectDelayMaxMs());
    this.lost = new PeerCrashDetector(options.getReconnectDelayMinMs());
    this.queue =
        new SendQueue(
            context,
            SendQueue.Limits.of(options, kind),
            Bandwidth.unlimited(),
            parts,
            kind + " of " + peer);
  }

  /** Starts to connect, immediately or on demand. Any thread. */
  void open() {
    if (kind.onDemand()) {
      // Synchronously, because a group may send as soon as it has joined.
      queue.hold(this::wanted);
    } else {
      context.runOnContext(v -> connect(false));
    }
  }

  /** Re-evaluates the peer's addresses and identity. Any thread. */
  void review() {
    context.runOnContext(
        v -> {
          List<PeerAddress> known = finder.known(peer.nodeId());
          if (!known.isEmpty() && !known.contains(peer)) {
            // Another node may use the old address by now.
            moveTo(known.get(0));
            hurry();
          } else if (connected && !isAdmitted()) {
            abort(NOT_ADMITTED);
          }
          leaveSoonIfForeign();
        });
  }

  /** Connects to the process that has just been admitted at an address. Any thread. */
  void follow(PeerAddress address) {
    context.runOnContext(
        v -> {
          boolean staysOnCourse =
              connected ? isAdmitted() : attempt != null && address.equals(peer);
          if (!staysOnCourse) {
            moveTo(address);
            hurry();
          }
        });
  }

  /** Shortens the pause before the next attempt of a permanent stream. Any thread. */
  void hurry() {
    context.runOnContext(
        v -> {
          if (!closed && !kind.onDemand() && retryTimer != NO_TIMER) {
            vertx.cancelTimer(retryTimer);
            long sinceMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - dialledAtNanos);
            long pauseMs = Math.max(1, options.getReconnectDelayMinMs() - sinceMs);
            retryTimer = vertx.setTimer(pauseMs, id -> retry());
          }
        });
  }

  /** Opens an idle on-demand stream for a moment, to see which process answers. Any thread. */
  void probe() {
    context.runOnContext(
        v -> {
          if (attempt == null && retryTimer == NO_TIMER) {
            connect(true);
          }
        });
  }

  /** Tries the next address, if this stream is at that of a foreign node. Any thread. */
  void leave(PeerAddress foreign) {
    context.runOnContext(
        v -> {
          if (!closed && connected && peer.equals(foreign) && !process.isConfirmed()) {
            abort("the node there belongs to another group with the same ids: check the address");
            missed = true;
          }
        });
  }

  /** Ends the connection, if there is one, and connects again. Any thread. */
  void reconnect(String reason) {
    context.runOnContext(
        v -> {
          if (connected) {
            abort(reason);
          }
        });
  }

  private void abort(String reason) {
    hangUp();
    ended(reason, Dialer.Ending.BROKEN);
  }

  private boolean isAdmitted() {
    return link.admission().admits(process.speaker());
  }

  /** The real member may be at another address, or its host name may resolve to one by now. */
  private void leaveSoonIfForeign() {
    if (foreignTimer != NO_TIMER || !connected || !process.isForeign()) {
      return;
    }
    foreignTimer =
        vertx.setTimer(
            (long) FOREIGN_DELAYS * options.getReconnectDelayMaxMs(),
            id -> {
              foreignTimer = NO_TIMER;
              if (connected && process.isForeign()) {
                link.leave(peer);
              }
            });
  }

  private void moveTo(PeerAddress address) {
    if (closed) {
      return;
    }
    if (attempt != null) {
      abort(address.equals(peer) ? NOT_ADMITTED : "it has moved to " + address);
    }
    turnTo(address);
    missed = false;
  }

  private void turnTo(PeerAddress address) {
    if (!address.equals(peer)) {
      peer = address;
      dialer = dialers.computeIfAbsent(address, newDialer);
      List<PeerAddress> known = finder.known(address.nodeId());
      for (PeerAddress other : List.copyOf(dialers.keySet())) {
        if (!other.equals(address) && !known.contains(other)) {
          dialers.remove(other).hangUp();
        }
      }
    }
  }

  /**
   * Returns the address to try. After a miss, the control stream tries the next one, and the others
   * follow it. A probe tries those that take precedence over the admitted one, too.
   */
  private PeerAddress likeliest(List<PeerAddress> known) {
    PeerAddress answered = link.admission().address();
    int admitted = answered == null ? -1 : known.indexOf(answered);
    if (isProbe) {
      return known.get(Math.floorMod(probes++, Math.max(1, admitted + 1)));
    }
    if (kind != StreamKind.CONTROL && admitted >= 0) {
      return answered;
    }
    int last = known.indexOf(peer);
    if (missed) {
      return known.get((last + 1) % known.size());
    }
    return last < 0 || finder.hasResolver() ? known.get(0) : peer;
  }

  /** Sends a message, or drops it. Any thread. */
  public void send(String groupId, Origin origin, Message message) {
    queue.offer(groupId, origin, message);
  }

  /** Asks the peer for a group's member list. Any thread. */
  void inquire(JoinedGroup group) {
    send(group.identity().groupId(), group.origin(), MemberInquiry.REQUEST);
  }

  /** Sends a message of the host, and returns false if this stream cannot carry it. Any thread. */
  public boolean sendHost(byte[] payload) {
    return queue.offerHost(payload);
  }

  PeerStatus status() {
    return new PeerStatus(peer, kind, connected, connects, lastError);
  }

  /** Returns the process at the other end, or null if the stream is not connected. */
  public PeerProcess process() {
    return connected ? process : null;
  }

  public int messageBytesMax() {
    return messageBytesMax;
  }

  PeerCrashDetector crashDetector() {
    return lost;
  }

  /** Returns whether the last attempt has shown that no process runs at the peer's address. */
  public boolean isAbsent() {
    return isAbsent;
  }

  /** Returns why the peer is unreachable or ignores this process, or null. */
  String trouble() {
    String ignored = refusal;
    return ignored == null ? link.outage().reason() : ignored;
  }

  /** Returns why the peer ignores this process, or null. */
  String refusal() {
    return refusal;
  }

  /** Makes future connections use the new keys and certificates. Any thread. */
  void renewTls() {
    context.runOnContext(v -> dialers.values().forEach(Dialer::renewTls));
  }

  /** Closes the stream permanently. Any thread; idempotent. */
  Future<Void> close() {
    Promise<Void> done = EventLoops.promise(context);
    context.runOnContext(
        v -> {
          closed = true;
          vertx.cancelTimer(retryTimer);
          connected = false;
          vertx.cancelTimer(idleTimer);
          vertx.cancelTimer(foreignTimer);
          queue.detach();
          attempt = null;
          Future.join(dialers.values().stream().map(Dialer::hangUp).toList())
              .<Void>mapEmpty()
              .onComplete(done);
        });
    return done.future();
  }

  /** Connects on demand, because a message is waiting. */
  private void wanted() {
    if (attempt == null && retryTimer == NO_TIMER) {
      connect(false);
    }
  }

  private void connect(boolean asProbe) {
    isProbe = asProbe;
    dialledAtNanos = System.nanoTime();
    retryTimer = NO_TIMER;
    if (closed) {
      return;
    }
    Object present = new Object();
    attempt = present;
    Future<?> asked = finder.ask(peer.nodeId());
    if (asked.isComplete()) {
      dial();
      return;
    }
    asked.onComplete(
        done ->
            context.runOnContext(
                v -> {
                  if (attempt == present) {
                    dial();
                  }
                }));
  }

  private void dial() {
    if (finder.hasResolver()) {
      link.review();
    }
    List<PeerAddress> known = finder.known(peer.nodeId());
    if (known.isEmpty()) {
      ended(NO_ADDRESS, Dialer.Ending.UNRESOLVED);
      return;
    }
    turnTo(likeliest(known));
    process = new PeerProcess(parts.groups(), 0);
    reader = new FrameReader(parts, peer.nodeId(), kind, true, new Replies());
    dialer.dial(
        reader,
        new Dialer.Listener() {
          @Override
          public void opened(Outlet outlet) {
            PeerStream.this.opened(outlet);
          }

          @Override
          public void ended(String reason, Dialer.Ending ending) {
            if (!connected) {
              refusal = null;
            }
            PeerStream.this.ended(reason, ending);
          }
        });
  }

  /** Learns from the handshake and the replies which process answers. */
  private final class Replies implements FrameReader.Source {
    @Override
    public void answered(MultiMap handshake) {
      process = finder.process(peer.nodeId(), handshake);
      AddressMismatch mismatch = Handshake.mismatch(handshake, self, parts.groups());
      // The groups report a foreign node, which a probe must not prefer to the member.
      boolean isForeign = process.isForeign();
      refusal = mismatch == null || isForeign ? null : mismatch.ignoredBy(peer.nodeId());
      if (!(isProbe && isForeign)) {
        link.answered(peer, process);
      }
    }

    /** Returns whether the process may use the peer's id. */
    private boolean counts() {
      String tooOld = parts.groups().olderPeers().refusal(peer.nodeId(), process.speaker());
      if (tooOld != null) {
        link.reconnect(tooOld);
      }
      return tooOld == null && isAdmitted();
    }

    @Override
    public boolean admitsToHost(boolean fromHost) {
      if (fromHost) {
        process.showedHost();
      }
      return counts() && !process.isForeign();
    }

    @Override
    public boolean admits(JoinedGroup group, Origin origin, Message message) {
      parts.groups().olderPeers().inspect(peer.nodeId(), process, message);
      process.stated(group.identity().groupId(), origin.groupId());
      if (!counts()) {
        return false;
      }
      boolean isForeign = group.origin().isForeignTo(origin);
      if (isForeign) {
        leaveSoonIfForeign();
      }
      if (!MemberInquiry.isAnswer(message)) {
        return true;
      }
      if (!isForeign) {
        parts.groups().addMemberIds(MemberInquiry.memberIds((StatusReply) message));
      }
      return false;
    }
  }

  private void opened(Outlet outlet) {
    if (!isAdmitted()) {
      Object present = attempt;
      context.runOnContext(
          v -> {
            if (attempt == present) {
              abort(NOT_ADMITTED);
            }
          });
      return;
    }
    LOGGER.log(Level.DEBUG, () -> format("%s: %s stream to %s is open", self, kind, peer));
    openedAtNanos = System.nanoTime();
    connects++;
    lost.connected();
    isAbsent = false;
    if (!process.isForeign()) {
      messageBytesMax = outlet.messageBytesMax();
    }
    queue.attach(outlet);
    // Set the flag only now, so that a sender that sees it cannot have its message dropped.
    connected = true;
    leaveSoonIfForeign();
    if (kind.onDemand()) {
      watchIdle(isProbe ? options.getReconnectDelayMinMs() : options.getSnapshotIdleTimeoutMs());
    } else {
      link.outage().opened(kind);
    }
  }

  /** Closes the stream once it has been idle for a while and its queue is empty. */
  private void watchIdle(long idleMs) {
    long before = passed();
    idleTimer =
        vertx.setTimer(
            idleMs,
            id -> {
              if (passed() == before && queue.isEmpty()) {
                closeIdle();
              } else {
                watchIdle(options.getSnapshotIdleTimeoutMs());
              }
            });
  }

  private long passed() {
    return queue.batchesWritten() + reader.framesRead();
  }

  private void closeIdle() {
    LOGGER.log(Level.DEBUG, () -> format("%s: %s stream to %s is idle", self, kind, peer));
    // Hold first, so that a concurrently sent message waits for the next stream.
    queue.hold(this::wanted);
    connected = false;
    hangUp();
    backoff.reset();
  }

  /** Aborts the connection or connection attempt. */
  private Future<Void> hangUp() {
    attempt = null;
    return dialer.hangUp();
  }

  private void ended(String reason, Dialer.Ending ending) {
    attempt = null;
    boolean wasOpen = connected;
    missed = !wasOpen;
    isAbsent = ending == Dialer.Ending.NOBODY_LISTENS || ending == Dialer.Ending.UNRESOLVED;
    if (wasOpen) {
      backoff.lasted(openMs());
      // The end of a foreign process says nothing about the member.
      lost.lost(peer, process.isForeign() ? -1 : openMs());
    } else if (kind == StreamKind.CONTROL && lost.isGone(peer, ending)) {
      parts.groups().gone(peer.nodeId());
    }
    if (ending == Dialer.Ending.REFUSED) {
      backoff.refused();
    }
    boolean reopened = !closed && kind.onDemand() && ending.mayPass();
    vertx.cancelTimer(idleTimer);
    // Messages that were queued for this connection are dropped.
    if (reopened) {
      queue.clearAndHold(this::wanted);
    } else {
      queue.detach();
    }
    lastError = located(reason);
    // Clear the flag last, so that a sender that sees it cannot have its message dropped above.
    connected = false;
    logEnd(lastError, wasOpen);
    if (!closed) {
      retryTimer = vertx.setTimer(lost.pauseMs(backoff.nextPauseMs()), id -> retry());
    }
  }

  /** Adds the address to a reason if the peer has several. */
  private String located(String reason) {
    return finder.known(peer.nodeId()).size() < 2
        ? reason
        : format("at %s:%d: %s", peer.host(), peer.port(), reason);
  }

  private void retry() {
    retryTimer = NO_TIMER;
    if (!kind.onDemand() || !queue.isEmpty()) {
      connect(false);
    } else {
      // Also needed after a refusal, during which messages were not held.
      queue.hold(this::wanted);
    }
  }

  private void logEnd(String reason, boolean wasOpen) {
    LOGGER.log(
        Level.DEBUG,
        () ->
            format(
                "%s: %s stream to %s %s: %s",
                self, kind, peer, wasOpen ? "ended" : "cannot be opened", reason));
    if (!closed && !kind.onDemand()) {
      link.outage().failed(kind, reason);
    }
  }

  private long openMs() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - openedAtNanos);
  }
}
