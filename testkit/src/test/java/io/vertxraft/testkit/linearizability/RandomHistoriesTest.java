package io.vertxraft.testkit.linearizability;

import static io.vertxraft.impl.text.Text.format;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.testkit.linearizability.Histories.Shape;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integration")
class RandomHistoriesTest {
  private static <S, I, O> CheckResult check(
      Model<S, I, O> model, List<Operation<I, O>> operations) {
    return new LinearizabilityChecker().add(model, operations).check();
  }

  /** Gives every operation an answer drawn from those some other operation of its kind saw. */
  private static <I, O> List<Operation<I, O>> shuffleAnswers(
      List<Operation<I, O>> history, int count, SimRandom random) {
    List<Operation<I, O>> mutated = new ArrayList<>(history);
    for (int n = 0; n < count && !history.isEmpty(); n++) {
      int at = (int) random.below(history.size());
      Operation<I, O> donor = history.get((int) random.below(history.size()));
      Operation<I, O> taker = history.get(at);
      if (taker.isKnown()
          && donor.isKnown()
          && taker.input().getClass() == donor.input().getClass()) {
        mutated.set(at, taker.answering(donor.output()));
      }
    }
    return mutated;
  }

  private static <S, I, O> int[] agreement(
      String name, Model<S, I, O> model, Function<SimRandom, I> inputs, int count) {
    SimRandom random = new SimRandom(1, name);
    int[] verdicts = new int[2];
    int explained = 0;
    for (int n = 0; n < count; n++) {
      Shape shape =
          new Shape(
              (int) random.between(4, 10),
              (int) random.between(2, 5),
              random.between(0, 4),
              random.chance(0.5) ? 0.3 : 0);
      List<Operation<I, O>> drawn = Histories.draw(model, inputs, shape, random);
      List<Operation<I, O>> history =
          shuffleAnswers(
              drawn.subList(0, Math.min(7, drawn.size())), 2 * (int) random.below(5), random);
      boolean expected = BruteForce.isLinearizable(model, history);
      assertThat(check(model, history).verdict())
          .as("history %d of %s: %s", n, name, history)
          .isEqualTo(expected ? Verdict.LINEARIZABLE : Verdict.NOT_LINEARIZABLE);
      boolean readsHavePlaces = random.chance(0.5);
      assertThat(
              new LinearizabilityChecker()
                  .add(model, history)
                  .order(asDrawn(model, history, readsHavePlaces))
                  .check()
                  .ok())
          .as("history %d of %s in the order %s: %s", n, name, readsHavePlaces, history)
          .isEqualTo(expected);
      explained += explains(model, history, readsHavePlaces) ? 1 : 0;
      verdicts[expected ? 1 : 0]++;
    }
    assertThat(explained).as("%s explained by the order as drawn", name).isGreaterThan(count / 10);
    return verdicts;
  }

  /** The order in which a history was drawn, which explains it unless answers were exchanged. */
  private static <I, O> ToLongFunction<Operation<?, ?>> asDrawn(
      Model<?, I, O> model, List<Operation<I, O>> history, boolean readsHavePlaces) {
    IdentityHashMap<Operation<?, ?>, Long> positions = new IdentityHashMap<>();
    for (Operation<I, O> operation : history) {
      boolean hasPlace = readsHavePlaces || !model.isReadOnly(operation.input());
      positions.put(operation, hasPlace ? positions.size() : -1L);
    }
    return positions::get;
  }

  private static <S, I, O> boolean explains(
      Model<S, I, O> model, List<Operation<I, O>> history, boolean readsHavePlaces) {
    return GivenOrder.explains(model, history, asDrawn(model, history, readsHavePlaces));
  }

  @Test
  void smallHistoriesGetTheVerdictOfTryingAllOrders() {
    int[][] verdicts = {
      agreement("register", new RegisterModel<>(), Histories.registerInputs(), 2_000),
      agreement("crowded", new RegisterModel<>(0L), Histories.crowdedRegisterInputs(), 4_000),
      agreement("list", new AppendListModel<>(), Histories.listInputs(), 2_000),
      agreement("counter", new CounterModel(), Histories.counterInputs(), 2_000)
    };

    for (int[] verdict : verdicts) {
      assertThat(verdict[0]).as("bad histories among the compared").isGreaterThan(200);
      assertThat(verdict[1]).as("good histories among the compared").isGreaterThan(500);
    }
  }

  @Test
  void linearizableHistoriesAreAccepted() {
    SimRandom random = new SimRandom(2, "good");
    for (int n = 0; n < 300; n++) {
      Shape shape =
          new Shape(
              (int) random.between(1, 300),
              (int) random.between(1, 10),
              random.between(0, 6),
              random.chance(0.5) ? 0.1 : 0);
      good(new RegisterModel<>(), Histories.registerInputs(), shape, random);
      good(new RegisterModel<>(0L), Histories.crowdedRegisterInputs(), shape, random);
      good(new AppendListModel<>(), Histories.listInputs(), shape, random);
      good(new CounterModel(), Histories.counterInputs(), shape, random);
    }
  }

  private static <S, I, O> void good(
      Model<S, I, O> model, Function<SimRandom, I> inputs, Shape shape, SimRandom random) {
    CheckResult result = check(model, Histories.draw(model, inputs, shape, random));
    assertThat(result.ok()).as("%s%n%s", shape, result.report()).isTrue();
  }

  @Test
  void oneImpossibleAnswerSpoilsAnyHistory() {
    SimRandom random = new SimRandom(3, "bad");
    for (int n = 0; n < 60; n++) {
      Shape shape = new Shape((int) random.between(20, 200), 8, 5, 0.05);
      bad(new RegisterModel<>(), Histories.registerInputs(), -1L, shape, random);
      bad(new CounterModel(), Histories.counterInputs(), -1L, shape, random);
      bad(new AppendListModel<>(), Histories.listInputs(), List.of(-1L), shape, random);
    }
  }

  private static <S, I, O> void bad(
      Model<S, I, O> model,
      Function<SimRandom, I> inputs,
      O impossible,
      Shape shape,
      SimRandom random) {
    List<Operation<I, O>> history = Histories.draw(model, inputs, shape, random);
    List<Integer> reads = new ArrayList<>();
    for (int i = 0; i < history.size(); i++) {
      if (history.get(i).isKnown() && model.isReadOnly(history.get(i).input())) {
        reads.add(i);
      }
    }
    if (reads.isEmpty()) {
      return;
    }
    int at = reads.get((int) random.below(reads.size()));
    Operation<I, O> mutated = history.get(at).answering(impossible);
    history.set(at, mutated);
    CheckResult result = check(model, history);
    assertThat(result.verdict()).isEqualTo(Verdict.NOT_LINEARIZABLE);
    assertThat(result.report()).contains(format("%s -> %s,", mutated.input(), impossible));
  }

  @Test
  @Tag("search")
  void tensOfThousandsOfOperationsOnOneKeyNeitherOverflowTheStackNorTheBudget() {
    SimRandom random = new SimRandom(4, "long");
    Shape shape = new Shape(60_000, 5, 2, 0.0002);
    List<Operation<RegisterModel.Input<Long>, Object>> history =
        Histories.draw(new RegisterModel<>(), Histories.registerInputs(), shape, random);
    assertThat(history.size()).isGreaterThan(20_000);

    assertThat(check(new RegisterModel<>(), history).verdict()).isEqualTo(Verdict.LINEARIZABLE);

    int last = history.size() - 1;
    while (!history.get(last).isKnown()
        || !(history.get(last).input() instanceof RegisterModel.Read)) {
      last--;
    }
    history.set(last, history.get(last).answering(1L));
    assertThat(check(new RegisterModel<>(), history).verdict()).isEqualTo(Verdict.NOT_LINEARIZABLE);
  }

  @Test
  @Tag("search")
  void anOperationMayOverlapHundredsAndHundredsMayGoUnanswered() {
    List<Operation<RegisterModel.Input<Long>, Object>> history = new ArrayList<>();
    history.add(new Operation<>(0, "k", new RegisterModel.Write<>(-7L), null, 1, 5_000));
    for (long i = 1; i <= 300; i++) {
      history.add(Operation.unknown(1, "k", new RegisterModel.Write<>(i), 10 * i));
      // Every third of the unanswered writes is seen, by three reads in a row.
      history.add(
          new Operation<>(2, "k", new RegisterModel.Read<>(), seenAt(i), 10 * i + 1, 10 * i + 2));
    }
    history.add(new Operation<>(2, "k", new RegisterModel.Read<>(), -7L, 4_000, 4_001));
    history.add(new Operation<>(2, "k", new RegisterModel.Read<>(), 299L, 4_002, 4_003));
    assertThat(check(new RegisterModel<>(), history).verdict()).isEqualTo(Verdict.LINEARIZABLE);

    history.add(new Operation<>(2, "k", new RegisterModel.Read<>(), 300L, 4_004, 4_005));
    assertThat(check(new RegisterModel<>(), history).verdict()).isEqualTo(Verdict.NOT_LINEARIZABLE);
  }

  private static Long seenAt(long i) {
    return i < 3 ? null : Long.valueOf(i - i % 3);
  }

  @Test
  void theLogOrderDecidesHistoriesThatTheSearchCannot() {
    List<Operation<CounterModel.Input, Long>> history = new ArrayList<>();
    SimRandom random = new SimRandom(5, "sums");
    long sum = 0;
    for (int i = 0; i < 60; i++) {
      long addend = random.between(1L << 40, 1L << 41);
      history.add(Operation.unknown(i, "k", new CounterModel.Add(addend), 1));
      sum += i < 30 ? addend : 0;
    }
    history.add(30, new Operation<>(99, "k", new CounterModel.Read(), sum, 2, 3));
    LinearizabilityChecker search =
        new LinearizabilityChecker().budgetMax(20_000).add(new CounterModel(), history);
    assertThat(search.check().verdict()).isEqualTo(Verdict.BUDGET);

    LinearizabilityChecker helped =
        new LinearizabilityChecker()
            .budgetMax(20_000)
            .add(new CounterModel(), history)
            .order(asDrawn(new CounterModel(), history, true));
    assertThat(helped.check().verdict()).isEqualTo(Verdict.LINEARIZABLE);
  }

  @Test
  void aHistoryTooConcurrentForTheBudgetIsNotTakenForRight() {
    List<Operation<CounterModel.Input, Long>> history = new ArrayList<>();
    for (int i = 0; i < 40; i++) {
      history.add(new Operation<>(i, "k", new CounterModel.Add(1L << i), null, 1, 2));
    }
    history.add(new Operation<>(99, "k", new CounterModel.Read(), 7L, 3, 4));

    CheckResult result =
        new LinearizabilityChecker().budgetMax(50_000).add(new CounterModel(), history).check();

    assertThat(result.verdict()).isEqualTo(Verdict.BUDGET);
    assertThat(result.ok()).isFalse();
    assertThat(result.report()).contains("key 'k': no verdict on 41 operations");
  }
}
