package io.vertxraft.app.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import java.util.LinkedHashMap;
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

  static class Hall {
    final Map<Seat, Status> seats = new LinkedHashMap<>();
  }

  private static final RaftModel<Hall> MODEL =
      RaftModel.json(Hall.class, Hall::new)
          .write(
              "hold",
              Seat.class,
              (hall, seat, ctx) -> {
                hall.seats.put(seat, Held.INSTANCE);
                return hall.seats.size();
              });

  @Test
  void aDataClassIsAWriteAndAKeyAndAnObjectIsLoadedAsItself() {
    TestModel<Hall> hall = TestModel.of(MODEL);
    hall.apply(new Seat("A", 7));

    assertThat(hall.restart().state().seats.get(new Seat("A", 7))).isSameAs(Held.INSTANCE);
  }

  static class ByPlain {
    final Map<Plain, Long> counts = new LinkedHashMap<>();
  }

  @Test
  void aKeyThatCannotBeCreatedIsRejectedWhenTheModelIsBuilt() {
    assertThatThrownBy(() -> RaftModel.json(ByPlain.class, ByPlain::new))
        .hasMessageContainingAll("ByPlain.counts[key]", "make it a data class");
  }

  @Test
  void anotherClassIsRejectedWithAdviceForKotlin() {
    assertThatThrownBy(() -> MODEL.write("plain", Plain.class, (hall, plain, ctx) -> 0))
        .hasMessageContaining("make it a data class");
  }
}
