package io.vertxraft.examples.guide;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.Codec;
import io.vertxraft.Command;
import io.vertxraft.StateMachine;
import java.util.List;
import org.junit.jupiter.api.Test;

class PresenceTest {
  private static final Codec<String> USER = Codec.of(Buffer::buffer, Buffer::toString);

  private final StateMachine presence =
      StateMachine.typed(USER, TypedCounter.AMOUNT, new Presence());

  private int checkIn(long index, long timeMs, String user) {
    Command command = Command.of(index, Buffer.buffer(user)).withTimeMs(timeMs);
    return presence.apply(List.of(command)).result().get(0).getInt(0);
  }

  @Test
  void aWakeUpExpiresDueEntries() {
    checkIn(1, 1_000, "ann");
    checkIn(2, 5_000, "bob");
    assertThat(presence.wakeAtMs()).isEqualTo(31_000);

    presence.apply(List.of(Command.wakeUp(3, 31_000)));
    assertThat(presence.wakeAtMs()).isEqualTo(35_000);
  }

  @Test
  void aCommandThatOvertakesTheWakeUpSeesTheSameState() {
    checkIn(1, 1_000, "ann");
    assertThat(checkIn(2, 30_999, "bob")).isEqualTo(2);
    assertThat(checkIn(3, 31_000, "bob")).isEqualTo(1);
  }
}
