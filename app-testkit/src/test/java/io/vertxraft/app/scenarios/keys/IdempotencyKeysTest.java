package io.vertxraft.app.scenarios.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonObject;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Idempotent;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.browse.RowBrowser;
import io.vertxraft.app.impl.member.HttpOutcome;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.app.impl.state.StateRecord;
import io.vertxraft.app.scenarios.keys.Till.Add;
import io.vertxraft.app.scenarios.keys.Till.Balance;
import io.vertxraft.app.testkit.AppSimulation;
import io.vertxraft.app.testkit.TestModel;
import io.vertxraft.app.testkit.impl.RecordedCall;
import io.vertxraft.impl.rows.RowFilter;
import io.vertxraft.impl.rows.RowIndex;
import io.vertxraft.impl.state.EvaluatingState.Moment;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a key guarantees, in virtual time. */
class IdempotencyKeysTest {
  private final TestModel<Till> till = TestModel.of(Till.MODEL);

  private long add(String key, long amount) {
    return till.apply(Idempotent.of(key, new Add("request", amount)));
  }

  private static Consumer<Throwable> isRefusal(String kind) {
    return thrown ->
        assertThat(thrown)
            .isInstanceOfSatisfying(
                CommandRefusedException.class, each -> assertThat(each.kind()).isEqualTo(kind));
  }

  @Test
  void aRepetitionGetsTheFirstReplyAlsoAfterARestart() {
    assertThat(add("a", 5)).isEqualTo(5);
    assertThat(add("b", 5)).isEqualTo(10);
    till.restart();

    assertThat(add("a", 5)).isEqualTo(5);
    assertThat(till.read(new Balance())).isEqualTo(10);
  }

  @Test
  void aRefusalIsRetainedWithoutTheChangesOfItsHandler() {
    assertThatThrownBy(() -> add("a", -5)).satisfies(isRefusal("OVERDRAWN"));
    assertThat(till.state().effects()).isEmpty();
    add("b", 100);

    assertThatThrownBy(() -> add("a", -5)).hasMessage("the balance would be -5");
    assertThat(till.read(new Balance())).isEqualTo(100);
  }

  @Test
  void aFailedHandlerLeavesTheKeyUnused() {
    add("a", 1);
    assertThatThrownBy(() -> add("b", Long.MAX_VALUE)).hasMessageContaining("overflow");
    add("c", -1);

    assertThat(add("b", Long.MAX_VALUE)).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void anotherWriteWithTheKeyIsRefusedAndChangesNothing() {
    add("a", 5);

    assertThatThrownBy(() -> add("a", 6))
        .satisfies(isRefusal(Idempotent.KEY_REUSED))
        .satisfies(refusal -> assertThat(HttpOutcome.of(refusal).status()).isEqualTo(422));
    assertThat(add("a", 5)).isEqualTo(5);
  }

  @Test
  void aKeyIsRetainedForItsWholeTimeAndThenRemoved() {
    till.advance(Duration.ofMillis(999));
    add("day", 1);
    Idempotent<Long> brief =
        Idempotent.of("brief", new Add("", 1)).retainedFor(Duration.ofHours(1));
    till.apply(brief);

    assertThat(till.advance(Duration.ofHours(1)).apply(brief)).isEqualTo(2);
    assertThat(till.advance(Duration.ofSeconds(150)).apply(brief)).isEqualTo(3);
    till.advance(Duration.ofHours(23).minusSeconds(150));
    assertThat(add("day", 1)).isEqualTo(1);
    till.advance(Duration.ofHours(1));
    assertThat(add("day", 1)).isEqualTo(4);
  }

  @Test
  void moreKeysThanOneEntryHoldsAreRemovedTogether() {
    IntStream.range(0, 100).forEach(i -> add("ä".repeat(250) + i, 1));

    till.advance(Duration.ofHours(25));

    assertThat(add("ä".repeat(250) + 99, 1)).isEqualTo(101);
  }

  @Test
  void anInvalidKeyIsTheCallersFault() {
    for (String key : Arrays.asList(null, "", "k".repeat(256))) {
      assertThatThrownBy(() -> add(key, 1))
          .hasMessageContaining("expected 1 to 255 characters")
          .satisfies(failure -> assertThat(HttpOutcome.of(failure).status()).isEqualTo(400));
    }
    assertThat(add("\0\ud800" + "k".repeat(253), 1))
        .isEqualTo(add("\0\ud800" + "k".repeat(253), 1));
    assertThatThrownBy(() -> Idempotent.of("a", new Add("", 1)).retainedFor(Duration.ZERO))
        .hasMessageContaining("expected 1 second to 3650 days");
  }

  record Patch(Integer limit, Map<String, Long> counts, JsonObject document)
      implements Write<Long> {}

  record WiderPatch(
      List<String> more,
      JsonObject document,
      long version,
      boolean urgent,
      Optional<String> note,
      Map<String, Long> counts,
      Integer limit)
      implements Write<Long> {}

  private static <W extends Write<Long>> RaftModel<Till> counting(Class<W> write) {
    return RaftModel.transactional(Till.class)
        .write("patch", write, (s, w, ctx) -> s.balance().merge(1L, Long::sum));
  }

  @Test
  void aWriteIsTheSameInAnotherOrderAndWithFurtherUnsetComponents() {
    TestModel<Till> first = TestModel.of(counting(Patch.class));
    Map<String, Long> counts = Map.of("a", 1L, "b", 0L);
    first.apply(Idempotent.of("k", new Patch(7, counts, JsonObject.of("x", 1, "y", 2))));
    TestModel<Till> next = first.upgradeTo(counting(WiderPatch.class));
    JsonObject reversed = JsonObject.of("y", 2, "x", 1);

    WiderPatch same =
        new WiderPatch(null, reversed, 0, false, Optional.empty(), new TreeMap<>(counts), 7);
    WiderPatch other = new WiderPatch(null, reversed, 0, true, Optional.empty(), counts, 7);

    assertThat(next.apply(Idempotent.of("k", same))).isOne();
    assertThatThrownBy(() -> next.apply(Idempotent.of("k", other)))
        .satisfies(isRefusal(Idempotent.KEY_REUSED));
  }

  @Test
  void aZeroInAMapDistinguishesWrites() {
    TestModel<Till> test = TestModel.of(counting(Patch.class));
    test.apply(Idempotent.of("k", new Patch(null, Map.of("a", 1L), JsonObject.of("x", 1))));

    for (Patch other :
        List.of(
            new Patch(null, Map.of("a", 1L, "b", 0L), JsonObject.of("x", 1)),
            new Patch(null, Map.of("a", 1L), JsonObject.of("x", 1, "y", false)))) {
      assertThatThrownBy(() -> test.apply(Idempotent.of("k", other)))
          .satisfies(isRefusal(Idempotent.KEY_REUSED));
    }
  }

  record Edit(String nick, Set<String> tags) implements Write<Long> {}

  @Test
  void aSetHasNoOrder() {
    TestModel<Till> test = TestModel.of(counting(Edit.class));
    test.apply(Idempotent.of("set", new Edit("?", new LinkedHashSet<>(List.of("a", "b")))));
    Set<String> reversed = new LinkedHashSet<>(List.of("b", "a"));

    assertThat(test.apply(Idempotent.of("set", new Edit("?", reversed)))).isOne();
    assertThatThrownBy(() -> test.apply(Idempotent.of("set", new Edit("\ud83d", reversed))))
        .satisfies(isRefusal(Idempotent.KEY_REUSED));
  }

  @Test
  void scopesShareNoKeyAndAMissingKeyStaysMissing() {
    Add add = new Add("request", 1);
    till.apply(Idempotent.of("a/b", "c", add));

    assertThat(till.apply(Idempotent.of("a", "b/c", add))).isEqualTo(2);
    assertThat(till.apply(Idempotent.of("a/b", "c", add))).isOne();
    assertThatThrownBy(() -> till.apply(Idempotent.of("a", null, add)))
        .hasMessageContaining("is missing");
    assertThatThrownBy(() -> till.apply(Idempotent.of("a", "", add)))
        .hasMessageContaining("has 0 characters");
  }

  @Test
  void aRefusalOfTheDataIsRetained() {
    RaftModel<Till> sized =
        Till.MODEL.write(
            "edit",
            Edit.class,
            (s, w, ctx) ->
                s.effects()
                    .merge("k".repeat(s.balance().get() == null ? 5_000 : 1), 1L, Long::sum));
    TestModel<Till> test = TestModel.of(sized);
    Idempotent<Long> edit = Idempotent.of("k", new Edit(null, null));
    assertThatThrownBy(() -> test.apply(edit)).hasMessageContaining("invalid key for effects");
    test.apply(new Add("", 1));

    assertThatThrownBy(() -> test.apply(edit)).hasMessageContaining("invalid key for effects");
  }

  @Test
  void aWriteWaitsForTheRemovalOfOnlySomeKeys() {
    Model<Till> model = Model.of(Till.MODEL);
    ModelStateMachine<Till> leader = new ModelStateMachine<>(model, Worker.INLINE);
    int format = leader.formatVersion();
    for (int i = 0; i < 300; i++) {
      Write<Long> write = Idempotent.of("key" + (100 + i), new Add("request", 1));
      Frame frame = Frame.of(model.writeOf(write), write);
      new RecordedCall(i + 1, 0, 0, 1, 0, format, frame, null, List.of()).applyTo(model, leader);
    }
    leader.evaluation().restart();
    Supplier<String> removedInOneMoment =
        () -> {
          Moment at =
              new Moment(1, Duration.ofDays(2).toMillis(), 0, format, 1 << 20, 0, 0, 0, 0, false);
          return Stream.generate(() -> leader.evaluation().evaluateDue(at))
              .takeWhile(Objects::nonNull)
              .map(RecordedCall::text)
              .collect(Collectors.joining());
        };

    assertThat(removedInOneMoment.get()).contains("key100").doesNotContain("key399");
    assertThat(removedInOneMoment.get()).contains("key399");
  }

  @Test
  void anOperatorCanListAndFindKeys() {
    add("a", 1);
    add("b", 1);
    RowBrowser rows =
        new RowBrowser(StateRecord.rowsOf(Model.of(Till.MODEL).schema(), till.state()), List.of());

    assertThat(rows.page(RowIndex.KEY_EXPIRIES, RowFilter.of(new JsonObject())).encode())
        .contains("000000090000000a", "000000090000000b");
    assertThat(
            rows.page(RowIndex.KEYS, RowFilter.of(JsonObject.of("key", "b"))).getJsonArray("rows"))
        .hasSize(1);
  }

  @Test
  void theReleaseCheckSeesTheHandlersOfKeyedWrites() {
    add("a", 5);
    till.read(new Balance());
    record Reduced(StateMap<String, Long> effects) {}

    till.release().check(Till.MODEL).assertSafe();
    assertThat(till.release().check(RaftModel.transactional(Reduced.class)).toString())
        .contains("reads .balance in query 'balance'")
        .doesNotContain("$keyed");
  }

  @Test
  void noKeyTakesEffectTwiceThroughCrashesAndPartitions() {
    AppSimulation.of(Till.MODEL)
        .writes(
            random -> {
              String key = "k" + random.below(200);
              return Idempotent.of(key, new Add(key, random.below(4) == 0 ? -3 : 1));
            })
        .invariant(state -> assertThat(state.effects().values()).allMatch(count -> count == 1))
        .seeds(1, 3)
        .run();
  }
}
