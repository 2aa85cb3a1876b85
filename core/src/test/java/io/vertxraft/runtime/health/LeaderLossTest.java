package io.vertxraft.runtime.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.RaftEventType;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.runtime.SnapshotFixture;
import io.vertxraft.spi.ClientRequest;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a member reports of the writes that it has received without a leader. */
class LeaderLossTest {
  private static final Buffer COMMAND = Buffer.buffer("x");

  private final SnapshotFixture fixture = new SnapshotFixture();

  @BeforeEach
  void loseTheLeader() {
    fixture.start().commands(1, 1);
    fixture.advanceMs(1_999);
    fixture.advanceMs(1_999);
  }

  private void attempt(long sessionId, long sequence) {
    var unused =
        fixture.node.serve(ClientRequest.commands(false, sessionId, sequence, 0, 0, COMMAND));
    fixture.run();
  }

  private List<String> reported() {
    long term = fixture.node.core().term() + 1;
    fixture.base.receiver.receive("n3", new AppendEntries(term, 1, 1, 1, List.of()));
    fixture.run();
    for (int i = 0; i < 5; i++) {
      fixture.advanceMs(500);
      fixture.base.receiver.receive("n3", new AppendEntries(term, 1, 1, 1, List.of()));
    }
    return fixture.causes(RaftEventType.COMMANDS_DELAYED);
  }

  @Test
  void theRepetitionsOfARejectedCallCountOnce() {
    for (int i = 0; i < 50; i++) {
      var unused = fixture.node.apply(Buffer.buffer("command " + i % 3));
      fixture.run();
    }
    assertThat(reported())
        .containsExactly(
            "while no leader was known, at least 3 writes were rejected, which callers may have retried");
  }

  @Test
  void theRetriesOfASessionCountOnceAndHaveNoKnownOutcome() {
    for (int i = 0; i < 50; i++) {
      attempt(7, 1 + i % 2);
    }
    assertThat(reported())
        .containsExactly(
            "while no leader was known, at least 2 writes of clients were delayed or failed");
  }

  @Test
  void attemptsWithoutASessionMayAllBeOneCall() {
    for (int i = 0; i < 50; i++) {
      attempt(0, 0);
    }
    assertThat(reported())
        .containsExactly(
            "while no leader was known, at least 1 write of a client was delayed or failed");
  }
}
