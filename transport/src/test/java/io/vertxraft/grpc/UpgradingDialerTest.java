package io.vertxraft.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.peer.impl.Dialer;
import io.vertxraft.peer.impl.Dialer.Ending;
import io.vertxraft.peer.impl.FrameReader;
import io.vertxraft.peer.impl.Outlet;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The choice of the protocol after an unanswered upgrade request. */
class UpgradingDialerTest {
  private final List<String> events = new ArrayList<>();
  private final Dialer dialer = new UpgradingDialer(new Fake("socket"), new Fake("gRPC"));
  private Dialer.Listener pending;

  @Test
  void aPeerThatWasOnlyBusyGetsAPlainSocketEachTime() {
    for (int restart = 0; restart < 2; restart++) {
      events.clear();
      dial().ended("no answer", Ending.SILENT);
      dial().opened(null);
      pending.opened(null);
      assertThat(events)
          .containsExactly("socket", "SILENT", "gRPC", "hang up gRPC", "socket", "opened");
    }
  }

  @Test
  void aProxyThatNeverAnswersUpgradesGetsOneSecondChance() {
    dial().ended("no answer", Ending.SILENT);
    dial().opened(null);
    events.clear();
    pending.ended("no answer", Ending.SILENT);
    pending.opened(null);
    pending.ended("closed", Ending.BROKEN);
    dial().ended("no answer", Ending.SILENT);
    dial().opened(null);
    assertThat(events)
        .containsExactly("gRPC", "opened", "BROKEN", "socket", "SILENT", "gRPC", "opened");
  }

  private Dialer.Listener dial() {
    dialer.dial(
        null,
        new Dialer.Listener() {
          @Override
          public void opened(Outlet outlet) {
            events.add("opened");
          }

          @Override
          public void ended(String reason, Ending ending) {
            events.add(ending.name());
          }
        });
    return pending;
  }

  private final class Fake implements Dialer {
    private final String name;

    Fake(String name) {
      this.name = name;
    }

    @Override
    public void dial(FrameReader reader, Listener listener) {
      events.add(name);
      pending = listener;
    }

    @Override
    public Future<Void> hangUp() {
      events.add("hang up " + name);
      return Future.succeededFuture();
    }
  }
}
