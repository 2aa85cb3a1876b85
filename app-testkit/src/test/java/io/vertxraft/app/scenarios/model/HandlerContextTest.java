package io.vertxraft.app.scenarios.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteContext;
import io.vertxraft.app.scenarios.OwnState;
import io.vertxraft.app.scenarios.Shop;
import io.vertxraft.app.scenarios.Shop.Add;
import io.vertxraft.app.scenarios.Shop.Held;
import io.vertxraft.app.scenarios.Shop.Hold;
import io.vertxraft.app.scenarios.Shop.Release;
import io.vertxraft.app.scenarios.Shop.Released;
import io.vertxraft.app.scenarios.Shop.Seats;
import io.vertxraft.app.testkit.TestModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Time, timers, revisions, randomness and events, in virtual time. */
class HandlerContextTest {
  record Tick(long everyMs, int left) implements Write<Void> {}

  record Leak() implements Write<Void> {}

  record Seen(long timeMs, long revision, long index, long sessionId, int random) {}

  static class Clock {
    final List<Seen> seen = new ArrayList<>();
  }

  private static final RaftModel<Clock> CLOCK =
      OwnState.model(Clock.class, Clock::new)
          .writeVoid(
              "tick",
              Tick.class,
              (clock, tick, ctx) -> {
                int random = ctx.random().nextInt(1_000_000);
                clock.seen.add(
                    new Seen(ctx.timeMs(), ctx.revision(), ctx.index(), ctx.sessionId(), random));
                if (tick.left() > 0) {
                  Tick next = new Tick(tick.everyMs(), tick.left() - 1);
                  ctx.schedule(Duration.ofMillis(tick.everyMs()), next);
                }
              });

  private final TestModel<Shop> shop = TestModel.of(Shop.MODEL);

  private static List<Seen> ticksInSteps(int stepMs, boolean restarts) {
    TestModel<Clock> clock = TestModel.of(CLOCK);
    clock.apply(new Tick(30, 5));
    clock.apply(new Tick(45, 5));
    for (int ms = 0; ms < 300; ms += stepMs) {
      clock.advance(Duration.ofMillis(stepMs));
      if (restarts) {
        clock.restart();
      }
    }
    return clock.state().seen;
  }

  @Test
  void theStateDependsOnNeitherTheNumberOfWakeUpsNorSnapshots() {
    List<Seen> atOnce = ticksInSteps(300, false);

    assertThat(atOnce)
        .extracting(Seen::timeMs)
        .containsExactly(0L, 0L, 30L, 45L, 60L, 90L, 90L, 120L, 135L, 150L, 180L, 225L);
    assertThat(atOnce).extracting(Seen::revision).isSorted().doesNotHaveDuplicates();
    assertThat(atOnce).extracting(Seen::random).doesNotHaveDuplicates();
    assertThat(atOnce.subList(2, 12)).extracting(Seen::sessionId).containsOnly(0L);
    assertThat(ticksInSteps(1, false)).isEqualTo(atOnce);
    assertThat(ticksInSteps(20, true)).isEqualTo(atOnce);
  }

  private static List<Long> idsWith(int events, int timers) {
    record Submit() implements Write<List<Long>> {}
    TestModel<Shop> model =
        TestModel.of(
            Shop.MODEL.write(
                "submit",
                Submit.class,
                (state, write, ctx) -> {
                  IntStream.range(0, events).forEach(i -> ctx.emit(new Held("x")));
                  long timer = ctx.schedule(Duration.ofMillis(1), new Release("x"));
                  IntStream.range(0, timers)
                      .forEach(i -> ctx.schedule(Duration.ofMillis(1), new Release("x")));
                  return List.of(ctx.revision(), timer);
                }));
    List<Long> ids = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      ids.addAll(model.apply(new Submit()));
      model.advance(Duration.ofSeconds(1)).restart();
    }
    return ids;
  }

  @Test
  void idsDoNotDependOnTheNumberOfEventsOrTimers() {
    assertThat(idsWith(5_000, 100)).isEqualTo(idsWith(0, 0)).isSorted().doesNotHaveDuplicates();
  }

  private static List<Long> idsOfScheduledWrites(boolean reminds) {
    record Plan() implements Write<Void> {}
    record Start() implements Write<Void> {}
    List<Long> ids = new ArrayList<>();
    TestModel<Shop> model =
        TestModel.of(
            Shop.MODEL
                .writeVoid("start", Start.class, (state, write, ctx) -> ids.add(ctx.revision()))
                .writeVoid(
                    "plan",
                    Plan.class,
                    (state, write, ctx) -> {
                      ctx.schedule(Duration.ofSeconds(10), new Start());
                      if (reminds) {
                        ctx.schedule(Duration.ofSeconds(5), new Release("x"));
                      }
                    }));
    model.apply(new Plan());
    model.apply(new Plan());
    model.advance(Duration.ofSeconds(11));
    // Each handler has also run on a loaded copy.
    return ids.stream().distinct().toList();
  }

  @Test
  void theIdsOfScheduledWritesDoNotDependOnTimersThatTakeNone() {
    assertThat(idsOfScheduledWrites(true))
        .isEqualTo(idsOfScheduledWrites(false))
        .hasSize(2)
        .doesNotHaveDuplicates();
  }

  @Test
  void aTimerWithoutADelayFiresAMillisecondLater() {
    TestModel<Clock> clock = TestModel.of(CLOCK);
    clock.apply(new Tick(-5, Integer.MAX_VALUE));
    clock.apply(new Tick(Long.MAX_VALUE, 1));

    clock.advance(Duration.ofMillis(2));

    assertThat(clock.state().seen).extracting(Seen::timeMs).containsExactly(0L, 0L, 1L, 2L);
  }

  @Test
  void aCancelledTimerDoesNotFire() {
    shop.apply(new Hold("A1", 100));
    shop.apply(new Release("A1"));
    shop.apply(new Hold("A1", 500));

    assertThat(shop.advance(Duration.ofMillis(499)).read(new Seats())).containsOnlyKeys("A1");
    assertThat(shop.advance(Duration.ofMillis(1)).read(new Seats())).isEmpty();
  }

  @Test
  void aRefusedWriteLeavesNoTimerEventOrCancellationBehind() {
    shop.apply(new Hold("A1", 500));

    assertThatThrownBy(() -> shop.apply(new Hold("A1", 100)))
        .isInstanceOf(CommandRefusedException.class);

    assertThat(shop.advance(Duration.ofMillis(499)).takeEvents()).containsExactly(new Held("A1"));
    assertThat(shop.advance(Duration.ofMillis(1)).takeEvents()).containsExactly(new Released("A1"));
  }

  @Test
  void theEndOfASessionReachesItsHandler() {
    shop.session(7).apply(new Hold("A1", 500));
    shop.session(8).apply(new Hold("A2", 500));

    assertThat(shop.endSession(7).read(new Seats())).containsOnlyKeys("A2");
  }

  @Test
  void aReplySharesNothingWithTheState() {
    shop.apply(new Hold("A1", 500));

    shop.read(new Seats()).clear();

    assertThat(shop.state().seats).containsOnlyKeys("A1");
  }

  @Test
  void aContextCannotBeUsedAfterItsHandler() {
    List<WriteContext> leaked = new ArrayList<>();
    TestModel.of(CLOCK.writeVoid("leak", Leak.class, (s, w, ctx) -> leaked.add(ctx)))
        .apply(new Leak());

    assertThatThrownBy(() -> leaked.get(0).cancel(1)).hasMessageContaining("only inside");
  }

  @Test
  void anUnregisteredEventOrTimerIsNamed() {
    TestModel<Clock> emits =
        TestModel.of(CLOCK.writeVoid("leak", Leak.class, (s, w, ctx) -> ctx.emit(new Held("x"))));
    TestModel<Clock> schedules =
        TestModel.of(
            CLOCK.writeVoid(
                "leak", Leak.class, (s, w, ctx) -> ctx.schedule(Duration.ZERO, new Add("a", 1))));

    assertThatThrownBy(() -> emits.apply(new Leak()))
        .hasMessageContainingAll("write 'leak'", "add .event(tag, Held.class)");
    assertThatThrownBy(() -> schedules.apply(new Leak()))
        .hasMessageContaining("add .write(tag, Add.class, handler)");
  }

  @Test
  void aTimerThatThrowsNamesItsWriteAndItsOrigin() {
    TestModel<Shop> model =
        TestModel.of(
            Shop.MODEL.writeVoid(
                "leak", Leak.class, (s, w, ctx) -> ctx.schedule(Duration.ZERO, new Shop.Crash())));
    model.apply(new Leak());

    assertThatThrownBy(() -> model.advance(Duration.ofSeconds(1)))
        .hasMessageContainingAll("write 'crash', scheduled at log index 1", "a bug in the handler");
  }
}
