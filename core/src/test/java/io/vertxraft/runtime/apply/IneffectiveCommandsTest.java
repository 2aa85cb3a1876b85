package io.vertxraft.runtime.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.protocol.UnknownFormatException;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Which entries had no effect, remembered in little room. */
class IneffectiveCommandsTest {
  private final IneffectiveCommands ineffective = IneffectiveCommands.none();

  private static IneffectiveCommands copy(IneffectiveCommands original) {
    Buffer encoded = Buffer.buffer();
    original.encode(encoded);
    return IneffectiveCommands.decode(ByteBuffer.wrap(encoded.getBytes()));
  }

  private static Set<Long> withoutEffect(IneffectiveCommands ineffective, long last) {
    Set<Long> found = new TreeSet<>();
    for (long index = 1; index <= last; index++) {
      if (!ineffective.hadEffect(index)) {
        found.add(index);
      }
    }
    return found;
  }

  @Test
  void aSnapshotPreservesTheRecordedCommands() {
    Set<Long> expected = new TreeSet<>();
    for (long index = 1; index < 3_000; index++) {
      if (index % 7 < 3 || index / 500 == 3) {
        ineffective.add(index);
        expected.add(index);
      }
    }

    IneffectiveCommands copy = copy(ineffective);

    assertThat(withoutEffect(ineffective, 3_010)).isEqualTo(expected);
    assertThat(withoutEffect(copy, 3_010)).isEqualTo(expected);
    assertThat(copy.knownFrom()).isEqualTo(1);
    copy.add(3_000);
    copy.add(3_005);
    assertThat(copy.hadEffect(3_001)).isTrue();
    assertThat(copy.hadEffect(3_005)).isFalse();
  }

  /** A client that sends a thousand commands again costs a few bytes. */
  @Test
  void aRunCostsAsMuchAsASingleOne() {
    for (long index = 1_000_000; index < 1_001_000; index++) {
      ineffective.add(index);
    }
    Buffer encoded = Buffer.buffer();
    ineffective.encode(encoded);

    assertThat(encoded.length()).isLessThan(20);
  }

  @Test
  void ofVeryManyTheOldestAreForgottenAndNotGuessed() {
    long last = 0;
    for (int run = 0; run < 3 * IneffectiveCommands.RUNS_MAX; run++) {
      last += 10;
      ineffective.add(last);
    }

    long forgotten = last - 10L * IneffectiveCommands.RUNS_MAX;
    assertThat(ineffective.knownFrom()).isEqualTo(forgotten + 1);
    assertThat(ineffective.hadEffect(forgotten + 10)).isFalse();
    assertThat(ineffective.hadEffect(forgotten + 11)).isTrue();
    assertThat(withoutEffect(copy(ineffective), last)).hasSize(IneffectiveCommands.RUNS_MAX);
  }

  @Test
  void aSnapshotWithoutTheRecordIsKnownOnlyFromItsLastIndex() {
    IneffectiveCommands untold = IneffectiveCommands.decode(ByteBuffer.allocate(0));

    untold.seenFrom(51);

    assertThat(untold.knownFrom()).isEqualTo(51);
    assertThat(copy(untold).knownFrom()).isEqualTo(51);
  }

  @Test
  void theRecordOfALaterReleaseIsRefused() {
    assertThatThrownBy(() -> IneffectiveCommands.decode(ByteBuffer.wrap(new byte[] {9})))
        .isInstanceOf(UnknownFormatException.class)
        .hasMessageContaining("format version 9");
  }
}
