package io.vertxraft.app.scenarios.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.scenarios.OwnState;
import io.vertxraft.app.testkit.TestModel;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import kotlin.Metadata;
import org.junit.jupiter.api.Test;

/** Classes with the members that Kotlin's compiler generates. */
class KotlinClassesTest {
  /** {@code data class Seat(val row: String, val number: Int) : Write<Int>}. */
  @Metadata
  static final class Seat implements Write<Integer> {
    private final String row;
    private final int number;

    Seat(String first, int second) {
      row = first;
      number = second;
    }

    String component1() {
      return row;
    }

    Seat copy(String first, int second) {
      return new Seat(first, second);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Seat seat && row.equals(seat.row) && number == seat.number;
    }

    @Override
    public int hashCode() {
      return Objects.hash(row, number);
    }

    @Override
    public String toString() {
      return "Seat(row=" + row + ", number=" + number + ")";
    }
  }

  /** No data class. */
  @Metadata
  static final class Plain implements Write<Integer> {
    final String text;

    Plain(String first, boolean isUpper) {
      text = isUpper ? first.toUpperCase(Locale.ROOT) : first;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Plain plain && text.equals(plain.text);
    }

    @Override
    public int hashCode() {
      return text.hashCode();
    }
  }

  sealed interface Status {}

  /** {@code object Held : Status}. */
  @Metadata
  static final class Held implements Status {
    static final Held INSTANCE = new Held();

    private Held() {}
  }

  private static final RaftModel<String> MODEL = OwnState.none();

  @Test
  void aDataClassIsAWriteAndAKeyAndAnObjectArrivesAsItself() {
    record Hold(Map<Seat, Status> seats) implements Write<Hold> {}
    TestModel<String> hall =
        TestModel.of(
            MODEL
                .write("seat", Seat.class, (s, seat, ctx) -> seat.number)
                .write("hold", Hold.class, (s, hold, ctx) -> hold));
    Seat seat = new Seat("A", 7);

    assertThat(hall.apply(seat)).isEqualTo(7);
    assertThat(hall.apply(new Hold(Map.of(seat, Held.INSTANCE))).seats().get(seat))
        .isSameAs(Held.INSTANCE);
  }

  @Test
  void aKeyThatCannotBeCreatedIsRejectedWhenTheModelIsBuilt() {
    record ByPlain(Map<Plain, Long> counts) {}

    assertThatThrownBy(() -> MODEL.event("counted", ByPlain.class))
        .hasMessageContainingAll("ByPlain.counts[key]", "make it a data class");
  }

  @Test
  void anotherClassIsRejectedWithAdviceForKotlin() {
    assertThatThrownBy(() -> MODEL.write("plain", Plain.class, (hall, plain, ctx) -> 0))
        .hasMessageContaining("make it a data class");
  }

  /** {@code sealed class Door(val label: String)}. */
  @Metadata
  abstract static sealed class Door {
    final String label;

    Door(String label) {
      this.label = label;
    }
  }

  /** {@code object Open : Door("open"), Write<Door>}. */
  @Metadata
  static final class Open extends Door implements Write<Door> {
    static final Open INSTANCE = new Open();

    private Open() {
      super("open");
    }
  }

  @Test
  void anObjectThatInheritsAFieldStaysSingleAndUnchanged() {
    TestModel<String> house =
        TestModel.of(MODEL.write("open", Open.class, (state, open, ctx) -> open));

    assertThat(house.apply(Open.INSTANCE)).isSameAs(Open.INSTANCE);

    assertThat(Open.INSTANCE.label).isSameAs("open");
  }

  /** {@code data class Tag internal constructor(internal val text: String) : Write<Tag>}. */
  @Metadata
  static final class Tag implements Write<Tag> {
    private final String text;

    Tag(String first) {
      text = first;
    }

    String component1$shop() {
      return text;
    }

    Tag copy$shop(String first) {
      return new Tag(first);
    }
  }

  @Test
  void aDataClassMayHaveInternalMembers() {
    TestModel<String> hall = TestModel.of(MODEL.write("tag", Tag.class, (state, tag, ctx) -> tag));

    assertThat(hall.apply(new Tag("new")).text).isEqualTo("new");
  }

  interface DefaultConstructorMarker {}

  /** {@code data class Card(val owner: String, val limit: Int = 100)}. */
  @Metadata
  static final class Card {
    private final String owner;
    private final int limit;

    Card(String first, int second) {
      owner = first;
      limit = second;
    }

    Card(String first, int second, int absent, DefaultConstructorMarker unused) {
      this(first, (absent & 2) == 0 ? second : 100);
    }

    String component1() {
      return owner;
    }

    Card copy(String first, int second) {
      return new Card(first, second);
    }
  }

  record OldCard(String owner) {}

  @Test
  void aPropertyThatAnEventLacksGetsItsDefaultValue() {
    Buffer older =
        Model.of(MODEL.event("card", OldCard.class))
            .tagged(Kind.EVENT, "card")
            .encode(new OldCard("Ada"));

    Card card =
        (Card) Model.of(MODEL.event("card", Card.class)).tagged(Kind.EVENT, "card").decode(older);

    assertThat(card.owner).isEqualTo("Ada");
    assertThat(card.limit).isEqualTo(100);
  }
}
