package io.vertxraft.peer.impl;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;

/**
 * Tries TLS, and then plain text if the peer was reached but TLS failed. Every attempt starts with
 * TLS, because the peer may have been restarted with it.
 *
 * <p>It falls back to plain text if TLS is refused or fails three times in a row.
 */
public final class OptionalTlsDialer implements Dialer {
  /**
   * After this many timeouts or broken handshakes in a row, TLS counts as unavailable. A single one
   * may come from a peer that is starting, and plain text would stay for as long as the connection.
   */
  private static final int TRANSIENT_FAILURES_MAX = 3;

  private final Dialer tls;
  private final Dialer plain;
  private int failures;

  public OptionalTlsDialer(Dialer tls, Dialer plain) {
    this.tls = tls;
    this.plain = plain;
  }

  @Override
  public void dial(FrameReader reader, Listener listener) {
    tls.dial(
        reader,
        new Listener() {
          private boolean wasOpen;

          @Override
          public void opened(Outlet outlet) {
            wasOpen = true;
            listener.opened(outlet);
          }

          @Override
          public void ended(String reason, Ending ending) {
            failures = wasOpen || !mayConcernTls(ending) ? 0 : failures + 1;
            if (failures == 0 || (ending.mayPass() && failures < TRANSIENT_FAILURES_MAX)) {
              listener.ended(reason, ending);
            } else {
              failures = 0;
              plain.dial(reader, new Fallback(listener, reason, ending));
            }
          }
        });
  }

  private static boolean mayConcernTls(Ending ending) {
    return ending == Ending.REFUSED || ending == Ending.BROKEN || ending == Ending.SILENT;
  }

  @Override
  public void renewTls() {
    tls.renewTls();
  }

  @Override
  public Future<Void> hangUp() {
    return Future.join(tls.hangUp(), plain.hangUp()).mapEmpty();
  }

  /** Reports both failures if plain text fails too. */
  private static final class Fallback implements Listener {
    private final Listener listener;
    private final String tlsReason;
    private final Ending tlsEnding;
    private boolean wasOpen;

    Fallback(Listener listener, String tlsReason, Ending tlsEnding) {
      this.listener = listener;
      this.tlsReason = tlsReason;
      this.tlsEnding = tlsEnding;
    }

    @Override
    public void opened(Outlet outlet) {
      wasOpen = true;
      listener.opened(outlet);
    }

    @Override
    public void ended(String reason, Ending ending) {
      if (wasOpen || !mayConcernTls(ending) || reason.equals(tlsReason)) {
        listener.ended(reason, ending);
      } else {
        listener.ended(
            format("with TLS: %s; in plain text: %s", tlsReason, reason),
            ending.mayPass() ? tlsEnding : ending);
      }
    }
  }
}
