package io.vertxraft;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.LogEntry;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class CommandTest {
  private static final byte[] BYTES = {1, 2, 3, 4};

  @Test
  void theViewOfAWholeEntryIsItsPayload() {
    assertViews(Command.of(7, Buffer.buffer(BYTES)), BYTES);
  }

  @Test
  void theViewOfACommandInAnEnvelopeIsOnlyThatCommand() {
    LogEntry entry = new EntryCodec("g").encode(7, 1, EntryType.ENVELOPE, BYTES);
    assertViews(new Command(entry, BYTES, 1, 2, 0), new byte[] {2, 3});
  }

  private static void assertViews(Command command, byte[] expected) {
    command.payloadView().get();
    ByteBuffer view = command.payloadView();
    assertThat(view).isEqualTo(ByteBuffer.wrap(expected));
    assertThat(view.position()).isZero();
    assertThat(view.capacity()).isEqualTo(expected.length);
    assertThat(view.isReadOnly()).isTrue();
  }
}
