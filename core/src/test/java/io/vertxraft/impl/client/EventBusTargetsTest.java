package io.vertxraft.impl.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.spi.ClientReply;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Which member a client addresses over the event bus. */
class EventBusTargetsTest {
  private static final ClientReply OK = Replies.ok("n1", Buffer.buffer());

  private long seconds;
  private final EventBusTargets targets =
      new EventBusTargets(() -> TimeUnit.SECONDS.toNanos(seconds));

  @Test
  void aSilentLeaderIsBypassedThroughAMemberThatServes() {
    assertThat(targets.choose("n1")).isEqualTo("n1");
    targets.failed("n1", true);
    assertThat(targets.choose("n1")).isNull();
    targets.answered(null, "n2", OK);

    seconds = 9;
    assertThat(targets.choose("n1")).isEqualTo("n2");
    seconds = 10;
    assertThat(targets.choose("n1")).isEqualTo("n1");
  }

  @Test
  void aMemberThatBecomesUnavailableIsAvoidedUntilItServesAgain() {
    targets.answered(null, "n1", OK);
    assertThat(targets.choose(null)).isEqualTo("n1");
    targets.answered("n1", "n1", ClientReply.refused("n1 was removed"));
    assertThat(targets.choose(null)).isNull();
    assertThat(targets.choose("n1")).isNull();

    targets.answered(null, "n1", OK);
    assertThat(targets.choose("n1")).isEqualTo("n1");
  }
}
