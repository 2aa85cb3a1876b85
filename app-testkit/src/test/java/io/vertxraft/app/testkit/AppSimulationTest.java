package io.vertxraft.app.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import io.vertxraft.app.scenarios.OwnState;
import io.vertxraft.app.scenarios.Shop;
import io.vertxraft.app.scenarios.Shop.Add;
import io.vertxraft.app.scenarios.Shop.Hold;
import io.vertxraft.app.scenarios.Shop.Release;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The simulation passes a correct model, and finds faults without further configuration. */
class AppSimulationTest {
  record Bump() implements Write<Void> {}

  static class Counter {
    long saved;
    transient long forgotten;
  }

  private static <S> AppSimulation<S> brief(RaftModel<S> model) {
    return AppSimulation.of(model).seconds(5).writesPerSecond(30).threads(1);
  }

  private static AppSimulation<Counter> counting(Consumer<Counter> bump) {
    RaftModel<Counter> model =
        OwnState.model(Counter.class, Counter::new)
            .writeVoid("bump", Bump.class, (counter, write, ctx) -> bump.accept(counter));
    return brief(model).writes(random -> new Bump());
  }

  private static Write<?> anyWrite(SimRandom random) {
    String key = "k" + random.below(8);
    return switch ((int) random.below(4)) {
      case 0 -> new Add(key, random.between(-2, 9));
      case 1 -> new Release(key);
      default -> new Hold(key, random.below(800));
    };
  }

  @Test
  @Tag("search")
  void timersEventsRandomnessAndSessionEndsAgreeUnderFaults() {
    AtomicBoolean sawSession = new AtomicBoolean();
    brief(Shop.MODEL.retainEventBytes(2_000))
        .writes(AppSimulationTest::anyWrite)
        .invariant(
            shop -> {
              assertThat(shop.totals.values()).allMatch(total -> total >= 0);
              if (shop.seats.values().stream().anyMatch(holder -> holder.session() != 0)) {
                sawSession.set(true);
              }
            })
        .seeds(1, Long.getLong("sim.seeds", 8))
        .run();

    assertThat(sawSession).isTrue();
  }

  /** This seed draws a disk from another group, whose snapshot no model can load. */
  @Test
  void mountsNoDiskOfAnotherStateMachine() {
    AppSimulation<?> simulation =
        brief(Shop.MODEL.retainEventBytes(2_000)).writes(AppSimulationTest::anyWrite).seeds(43, 43);

    assertThatCode(simulation::run).doesNotThrowAnyException();
  }

  @Test
  void findsStateThatSnapshotsOmitAlthoughNoReplyShowsIt() {
    assertThatThrownBy(counting(counter -> counter.saved = ++counter.forgotten)::run)
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("seed");
  }

  @Test
  void findsAHandlerThatIsNotDeterministic() {
    AtomicLong outside = new AtomicLong();

    assertThatThrownBy(counting(counter -> counter.saved = outside.incrementAndGet())::run)
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("seed");
  }

  @Test
  void reportsAViolatedInvariantAndMissingWrites() {
    AppSimulation<Counter> simulation =
        counting(counter -> counter.saved++)
            .invariant(counter -> assertThat(counter.saved).isLessThan(10));

    assertThatThrownBy(simulation::run).hasMessageContaining("invariant does not hold");
    assertThatThrownBy(AppSimulation.of(Shop.MODEL)::run).hasMessageContaining("call writes");
  }
}
