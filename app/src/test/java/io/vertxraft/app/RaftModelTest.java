package io.vertxraft.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.Codec;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Mistakes in a model are reported when it is built, with the type and the property. */
@SuppressWarnings("deprecation") // the JSON state
class RaftModelTest {
  static class State {
    long count;
  }

  record Add(long amount) implements Write<Long> {}

  record Subtract(long amount) implements Write<Long> {}

  record Count() implements Query<Long> {}

  interface Shape {}

  record Draw(List<Shape> shapes) implements Write<Void> {}

  static final class Money {
    final long cents;

    Money(long cents) {
      this.cents = cents;
    }
  }

  record Price() implements Query<Map<String, Money>> {}

  record Dice(Random random) {}

  record Grid(Map<Money, String> cells) {}

  record Untyped(Map<String, Object> values) {}

  record Maybe(Optional<Random> name) {}

  sealed interface Step {}

  record Nested(Shape shape) implements Step {}

  record Plan(Step first) {}

  record Ranked(Set<String> names) {}

  private static final RaftModel<State> EMPTY = RaftModel.json(State.class, State::new);
  private static final RaftModel<State> MODEL =
      EMPTY.write("add", Add.class, (s, add, ctx) -> s.count += add.amount());

  @Test
  void aTagOrClassIsRegisteredOnce() {
    assertThatThrownBy(() -> MODEL.query("add", Count.class, (s, q) -> 0L))
        .hasMessageContainingAll(Count.class.getName(), "already used by " + Add.class.getName());
    assertThatThrownBy(() -> MODEL.write("plus", Add.class, (s, w, ctx) -> 0L))
        .hasMessageContaining("already registered as write 'add'");
    assertThatThrownBy(() -> MODEL.write("take away", Subtract.class, (s, w, ctx) -> 0L))
        .hasMessageContaining("the tag is invalid");
    assertThatThrownBy(() -> MODEL.event("step", Step.class))
        .hasMessageContaining("register each implementation");
  }

  @Test
  void extendingAModelLeavesItUnchanged() {
    MODEL.write("subtract", Subtract.class, (s, w, ctx) -> 0L);

    assertThat(MODEL.write("subtract", Subtract.class, (s, w, ctx) -> 1L)).isNotSameAs(MODEL);
  }

  @Test
  void aWriteOrReplyThatCannotBeReadBackIsNamedWithItsProperty() {
    assertThatThrownBy(() -> MODEL.writeVoid("draw", Draw.class, (s, w, ctx) -> {}))
        .hasMessageContainingAll("write 'draw'", "Draw.shapes[*]", "Shape", "sealed interface");
    assertThatThrownBy(() -> MODEL.query("price", Price.class, (s, q) -> Map.of()))
        .hasMessageContainingAll("the reply of query 'price'", "Money", "make it a record");
  }

  @Test
  void aStateThatCannotBeReadBackIsNamedWithItsProperty() {
    assertThatThrownBy(() -> RaftModel.json(Grid.class, () -> new Grid(Map.of())))
        .hasMessageContainingAll("Grid.cells", "cannot be written as text");
    assertThatThrownBy(
            () -> RaftModel.json(Untyped.class, () -> new Untyped(Map.of("a", new int[] {1}))))
        .hasMessageContainingAll("Untyped.values[*]", "declare its exact type");
    assertThatThrownBy(() -> RaftModel.json(Maybe.class, () -> new Maybe(Optional.empty())))
        .hasMessageContainingAll("Maybe.name is", "WriteContext.random()");
    assertThatThrownBy(() -> RaftModel.json(Plan.class, () -> new Plan(null)))
        .hasMessageContaining("Plan.first(Nested).shape");
    assertThatThrownBy(
            () ->
                RaftModel.json(
                    Ranked.class,
                    () -> new Ranked(new TreeSet<>(Comparator.comparing(String::length)))))
        .hasMessageContainingAll("Ranked.names has a comparator", "static final");
    assertThatThrownBy(() -> RaftModel.json(Dice.class, () -> new Dice(null)))
        .hasMessageContainingAll("Dice.random", "use WriteContext.random()");
  }

  @Test
  void anIncompleteModelIsRejectedAtItsFirstUse() {
    assertThatThrownBy(() -> new RaftApp<>(MODEL.since(2)))
        .hasMessageContaining("write 'add' needs version 2, but the model has version 0");
    assertThatThrownBy(() -> new RaftApp<>(RaftModel.of(State::new)))
        .hasMessageContaining("call snapshots(save, load)");
  }

  @Test
  void settingsInTheWrongPlaceAreExplained() {
    assertThatThrownBy(() -> MODEL.query("count", Count.class, (s, q) -> 0L).since(1))
        .hasMessageContaining("since(1) follows query 'count'");
    assertThatThrownBy(() -> MODEL.codec(Add.class, Codec.json(Add.class)))
        .hasMessageContaining("call codec before");
    assertThatThrownBy(() -> EMPTY.version(-1)).hasMessageContaining("expected 0 to 65535");
    assertThatThrownBy(() -> RaftModel.of(State::new).migrate((from, json) -> json))
        .hasMessageContaining("in the load function");
  }
}
