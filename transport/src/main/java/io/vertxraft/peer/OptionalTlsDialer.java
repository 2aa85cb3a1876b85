package io.vertxraft.peer;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;

/**
 * Tries TLS, and then plain text if the peer was reached but TLS failed. Every attempt starts with
 * TLS, because the peer may have been restarted with it.
 */
record OptionalTlsDialer(Dialer tls, Dialer plain) implements Dialer {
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
            if (wasOpen || !mayConcernTls(ending)) {
              listener.ended(reason, ending);
            } else {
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
