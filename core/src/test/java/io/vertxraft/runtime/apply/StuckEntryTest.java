package io.vertxraft.runtime.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.Command;
import io.vertxraft.CommandFailedException;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import java.util.List;
import org.junit.jupiter.api.Test;

class StuckEntryTest {
  private final Command command =
      new Command(new EntryCodec("default").encode(7, 2, EntryType.COMMAND, new byte[1]));

  @Test
  void aLackOfMemoryNamesNoEntryToSkipHoweverItIsWrapped() {
    OutOfMemoryError exhausted = new OutOfMemoryError("Java heap space");
    Throwable wrapped = new CommandFailedException(command, new IllegalStateException(exhausted));

    for (Throwable cause : List.of(exhausted, wrapped)) {
      StuckEntry stuck = StuckEntry.in(List.of(command), cause, "default");

      assertThat(stuck.index()).isZero();
      assertThat(stuck.detail()).contains("Java heap space", "-Xmx").doesNotContain("skip");
    }
  }

  @Test
  void anotherFailureNamesTheEntry() {
    StuckEntry stuck = StuckEntry.in(List.of(command), new IllegalStateException("bug"), "default");

    assertThat(stuck.index()).isEqualTo(7);
    assertThat(stuck.detail()).contains("raftctl log skip");
  }
}
