package io.vertxraft.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.logging.Logs;
import io.vertxraft.peer.LogCapture;
import io.vertxraft.peer.RateLimitedLog;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClientBudgetTest {
  private final ClientBudget budget =
      new ClientBudget(100, new RateLimitedLog(Logs.of(ClientBudgetTest.class)));
  private final List<String> closed = new ArrayList<>();

  private ClientBudget.Share holds(String host, long bytes) {
    ClientBudget.Share share = budget.new Share(host, () -> closed.add(host));
    share.hold(bytes);
    return share;
  }

  @Test
  void theStreamThatHasBeenStalledLongestIsClosed() {
    try (LogCapture log = new LogCapture(ClientBudgetTest.class)) {
      holds("idle", 0);
      ClientBudget.Share busy = holds("busy", 50);
      ClientBudget.Share trickling = holds("trickling", 20);
      busy.progressed();
      trickling.hold(21);
      assertThat(budget.hasSpare(1)).isFalse();

      holds("new", 40);

      assertThat(closed).containsExactly("trickling");
      log.await("more than 100 bytes", "from trickling");
    }
  }
}
