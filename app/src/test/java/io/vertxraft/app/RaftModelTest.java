package io.vertxraft.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertxraft.Codec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Mistakes in a model are reported when it is built, with the type and the property. */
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

  record Maybe(Optional<Random> name) {}

  sealed interface Step {}

  record Nested(Shape shape) implements Step {}

  record Plan(Step first) {}

  private static final RaftModel<State> EMPTY =
      RaftModel.of(State::new)
          .snapshots(
              (state, writer) -> Future.succeededFuture(),
              reader -> Future.succeededFuture(new State()));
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
  void anEventThatCannotBeReadBackIsNamedWithItsProperty() {
    assertThatThrownBy(() -> MODEL.event("grid", Grid.class))
        .hasMessageContainingAll("Grid.cells", "cannot be written as text");
    assertThatThrownBy(() -> MODEL.event("maybe", Maybe.class))
        .hasMessageContainingAll("Maybe.name is", "WriteContext.random()");
    assertThatThrownBy(() -> MODEL.event("plan", Plan.class))
        .hasMessageContaining("Plan.first(Nested).shape");
    assertThatThrownBy(() -> MODEL.event("dice", Dice.class))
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
  }
}
