package io.vertxraft.peer.impl;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.peer.impl.Dialer.Ending;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When a node with optional TLS falls back to plain text. */
class OptionalTlsDialerTest {
  private final List<Dialer.Listener> tls = new ArrayList<>();
  private final List<Dialer.Listener> plain = new ArrayList<>();
  private final List<Ending> reported = new ArrayList<>();
  private final Dialer dialer = new OptionalTlsDialer(new Recording(tls), new Recording(plain));

  @Test
  void aRefusalFallsBackAtOnce() {
    failTls(Ending.REFUSED);
    assertThat(plain).hasSize(1);
    assertThat(reported).isEmpty();
  }

  @Test
  void transientFailuresFallBackOnlyAfterThreeInARow() {
    List<Ending> endings =
        List.of(Ending.BROKEN, Ending.BROKEN, Ending.NOBODY_LISTENS, Ending.BROKEN, Ending.SILENT);
    endings.forEach(this::failTls);
    assertThat(reported).isEqualTo(endings);
    assertThat(plain).isEmpty();

    failTls(Ending.BROKEN);
    assertThat(plain).hasSize(1);
  }

  private void failTls(Ending ending) {
    dialer.dial(
        null,
        new Dialer.Listener() {
          @Override
          public void opened(Outlet outlet) {
            throw new AssertionError("no connection opens");
          }

          @Override
          public void ended(String reason, Ending how) {
            reported.add(how);
          }
        });
    tls.get(tls.size() - 1).ended("it failed", ending);
  }

  private record Recording(List<Listener> attempts) implements Dialer {
    @Override
    public void dial(FrameReader reader, Listener listener) {
      attempts.add(listener);
    }

    @Override
    public Future<Void> hangUp() {
      return Future.succeededFuture();
    }
  }
}
