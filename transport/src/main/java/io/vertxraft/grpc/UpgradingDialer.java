package io.vertxraft.grpc;

import io.vertx.core.Future;
import io.vertxraft.peer.impl.Dialer;
import io.vertxraft.peer.impl.FrameReader;
import io.vertxraft.peer.impl.Outlet;

/**
 * Tries the upgrade to a plain socket, and falls back to gRPC if the peer declines. Every attempt
 * tries again, because the peer may have been upgraded.
 *
 * <p>After an unanswered upgrade request, the next attempt uses gRPC directly. A peer that answers
 * that may merely have been busy, so the upgrade gets a second chance before the stream is used.
 */
final class UpgradingDialer implements Dialer {
  private final Dialer sockets;
  private final Dialer grpc;

  /** Whether the last upgrade request went unanswered, which a proxy can cause. */
  private boolean silent;

  /** Whether the second chance has been given since the last successful upgrade. */
  private boolean retried;

  UpgradingDialer(Dialer sockets, Dialer grpc) {
    this.sockets = sockets;
    this.grpc = grpc;
  }

  @Override
  public void dial(FrameReader reader, Listener listener) {
    if (silent) {
      silent = false;
      grpc.dial(reader, retried ? listener : retrying(reader, listener));
    } else {
      upgrade(reader, listener, false);
    }
  }

  /** Returns a listener that replaces an opened gRPC stream by another upgrade request. */
  private Listener retrying(FrameReader reader, Listener listener) {
    return new Listener() {
      @Override
      public void opened(Outlet unused) {
        retried = true;
        grpc.hangUp();
        upgrade(reader, listener, true);
      }

      @Override
      public void ended(String reason, Ending ending) {
        listener.ended(reason, ending);
      }
    };
  }

  private void upgrade(FrameReader reader, Listener listener, boolean isSecondChance) {
    sockets.dial(
        reader,
        new Listener() {
          @Override
          public void opened(Outlet outlet) {
            retried = false;
            listener.opened(outlet);
          }

          @Override
          public void ended(String reason, Ending ending) {
            // gRPC has just worked, so reporting silence could make optional TLS fall back.
            boolean isIgnored = isSecondChance && ending == Ending.SILENT;
            silent = ending == Ending.SILENT && !isIgnored;
            if (ending == Ending.OTHER_PROTOCOL || isIgnored) {
              grpc.dial(reader, listener);
            } else {
              listener.ended(reason, ending);
            }
          }
        });
  }

  @Override
  public void renewTls() {
    sockets.renewTls();
    grpc.renewTls();
  }

  @Override
  public Future<Void> hangUp() {
    return Future.join(sockets.hangUp(), grpc.hangUp()).mapEmpty();
  }
}
