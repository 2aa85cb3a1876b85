package io.vertxraft.peer.impl;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Vertx;
import io.vertxraft.peer.PeerTransportOptions;

/**
 * The lifecycle of an outgoing connection. It ends exactly once: on the connect timeout, after
 * unanswered pings, or on request. Confined to the context on which it is started.
 */
public final class CallLife {
  /** Pings per idle timeout, so that two can be lost in a long pause without harm. */
  private static final int PINGS_PER_TIMEOUT = 3;

  private static final long NO_TIMER = -1;

  /** The protocol-specific operations of a call. */
  public interface Call {
    /**
     * Sends a ping, or ends a call that is no longer allowed. The response must be reported to
     * {@link CallLife#heard()}.
     */
    void ping();

    /** Releases the resources of the call. */
    void release();

    /** Reports that the call has ended for a reason other than {@link CallLife#close()}. */
    void ended(String reason, Dialer.Ending ending);
  }

  private final Vertx vertx;
  private final PeerTransportOptions<?> options;
  private final Call call;
  private long connectTimer = NO_TIMER;
  private long pingTimer = NO_TIMER;
  private int unansweredPings;
  private boolean established;
  private boolean ended;

  /** Creates a lifecycle that has not started. */
  public CallLife(Vertx vertx, PeerTransportOptions<?> options, Call call) {
    this.vertx = vertx;
    this.options = options;
    this.call = call;
  }

  /** Starts the connect timeout. */
  public void begin() {
    connectTimer =
        vertx.setTimer(
            options.getConnectTimeoutMs(),
            id -> end("no answer within connectTimeoutMs " + options.getConnectTimeoutMs()));
  }

  /**
   * Records that the peer has been verified, and starts the pings.
   *
   * @param opened runs before the connect timeout is cancelled, so that the call still times out
   *     and is retried if it throws
   */
  public void established(Runnable opened) {
    established = true;
    schedulePing();
    opened.run();
    vertx.cancelTimer(connectTimer);
  }

  /** Records that data has arrived from the peer. */
  public void heard() {
    unansweredPings = 0;
  }

  // Count pings instead of time, and schedule one at a time: after a pause of this process, the
  // pending responses are read before the next ping is due.
  private void schedulePing() {
    long intervalMs = Math.max(1, options.getPeerIdleTimeoutMs() / PINGS_PER_TIMEOUT);
    pingTimer = vertx.setTimer(intervalMs, id -> ping());
  }

  private void ping() {
    if (unansweredPings >= PINGS_PER_TIMEOUT) {
      end(
          format(
              "no data or ping response within peerIdleTimeoutMs %d",
              options.getPeerIdleTimeoutMs()));
      return;
    }
    unansweredPings++;
    call.ping();
    if (!ended) {
      schedulePing();
    }
  }

  /** Returns whether the call has ended. */
  public boolean hasEnded() {
    return ended;
  }

  /** Ends the call without reporting it. */
  public void close() {
    if (!ended) {
      ended = true;
      vertx.cancelTimer(connectTimer);
      vertx.cancelTimer(pingTimer);
      call.release();
    }
  }

  /** Ends the call with a transient failure. */
  public void end(String reason) {
    end(reason, Dialer.Ending.BROKEN);
  }

  /** Ends the call because the peer closed the connection without a reason. */
  public void closed() {
    if (established) {
      end("the connection was closed");
    } else if (options.isTls()) {
      end(
          "the connection was closed during the handshake: the peer is stopping, or does"
              + " not accept this node's certificate");
    } else {
      end(
          "the connection was closed during the handshake: the peer is stopping, or"
              + " speaks TLS, which is not configured on this node");
    }
  }

  /** Ends the call because of an exception. */
  public void end(Throwable cause) {
    Failure failure = Failure.of(cause);
    end(failure.reason(), failure.ending());
  }

  /** Ends the call. */
  public void end(String reason, Dialer.Ending ending) {
    if (!ended) {
      close();
      call.ended(reason, ending);
    }
  }
}
