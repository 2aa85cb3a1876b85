package io.vertxraft.peer.impl;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.peer.impl.Dialer.Ending;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.Transport;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** When the exit of a peer's process is known, and when a group learns of it. */
class ExitReportTest {
  private static final PeerAddress N1 = new PeerAddress("n1", TestNode.HOST, 1);
  private static final PeerAddress N2 = new PeerAddress("n2", TestNode.HOST, 2);

  @Test
  void anExitIsKnownUntilTheNextConnection() {
    PeerCrashDetector detector = new PeerCrashDetector(50);
    detector.lost(N2, 50);
    assertThat(detector.isGone(N2, Ending.BROKEN)).isFalse();
    assertThat(detector.hasEnded()).isFalse();

    assertThat(detector.isGone(N2, Ending.NOBODY_LISTENS)).isTrue();
    assertThat(detector.isGone(N2, Ending.NOBODY_LISTENS)).isFalse();
    assertThat(detector.hasEnded()).isTrue();

    detector.connected();
    assertThat(detector.hasEnded()).isFalse();
  }

  @Test
  void theReportDoesNotOvertakeABacklog() {
    Queue<Runnable> tasks = new ArrayDeque<>();
    List<String> seen = new ArrayList<>();
    Transport.Receiver receiver =
        new Transport.Receiver() {
          @Override
          public void receive(String from, Message message) {
            seen.add("message");
          }

          @Override
          public void gone(String member) {
            seen.add("gone");
          }
        };
    JoinedGroup group =
        new JoinedGroup(
            new GroupIdentity("c", "g", "n1"),
            List.of(N1, N2),
            null,
            tasks::add,
            receiver,
            new InboundBudget(1_000_000),
            new TransportCounters());

    for (int i = 0; i < 1_000; i++) {
      group.deliver("n2", Origin.NONE, MemberInquiry.REQUEST, 10);
    }
    group.gone("n2");
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }

    assertThat(seen).hasSize(1_001).endsWith("gone");
  }
}
