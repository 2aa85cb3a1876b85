package io.vertxraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.vertx.core.buffer.Buffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChangeBufferTest {
  /** Holds four events of one byte. */
  private final ChangeBuffer<String> buffer = new ChangeBuffer<>(4 * 65);

  private Changes from(long index, int bytesMax) {
    return buffer.changes(index, bytesMax, text -> text.equals("-") ? null : Buffer.buffer(text));
  }

  private static List<String> texts(Changes changes) {
    return changes.events().stream().map(event -> event.data().toString()).toList();
  }

  @Test
  void aPageHoldsWholeIndexesAndAtLeastOne() {
    buffer.add(2, "a", 1);
    buffer.add(2, "b", 1);
    buffer.add(5, "c", 1);
    buffer.add(5, "d", 1);
    for (int bytesMax = 1; bytesMax < 4; bytesMax++) {
      assertThat(texts(from(1, bytesMax))).containsExactly("a", "b");
      assertThat(from(1, bytesMax).isPartial()).isTrue();
    }
    assertThat(texts(from(3, 1))).containsExactly("c", "d");
    assertThat(from(1, 4).isPartial()).isFalse();
    assertThat(from(6, 1)).isSameAs(Changes.NONE);
  }

  @Test
  void anIndexIsGoneOnceOneOfItsEventsIsEvicted() {
    for (int index = 1; index <= 100; index++) {
      buffer.add(index, "a", 1);
      buffer.add(index, "-", 1);
      buffer.add(index, "b", 1);
      assertThat(texts(from(index, 9))).containsExactly("a", "b");
      assertThat(from(index - 1, 9).isGone()).isTrue();
    }
    buffer.add(101, "larger than the buffer", 1_000);
    assertThat(from(101, 9).isGone()).isTrue();
    assertThat(from(102, 9)).isSameAs(Changes.NONE);
  }

  @Test
  void aResetDiscardsEverythingUpToTheState() {
    buffer.add(2, "a", 1);
    buffer.reset(9);
    assertThat(from(9, 9).isGone()).isTrue();
    assertThat(from(10, 9)).isSameAs(Changes.NONE);
    assertThatIllegalArgumentException().isThrownBy(() -> buffer.add(9, "late", 1));
  }
}
