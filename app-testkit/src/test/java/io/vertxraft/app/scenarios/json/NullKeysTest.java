package io.vertxraft.app.scenarios.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonObject;
import io.vertxraft.Command;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.app.testkit.TestModel;
import io.vertxraft.app.testkit.impl.MemorySnapshot;
import io.vertxraft.app.testkit.impl.RecordedCall;
import java.time.DayOfWeek;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A write that lacks an optional field often stores a null key. */
@SuppressWarnings("deprecation") // the JSON state
class NullKeysTest {
  private static final String RESERVED = "\0null";

  record Id(String value) {}

  record Visit(String referrer) implements Write<Long> {}

  static final class Visits {
    final Map<String, Long> byReferrer = new HashMap<>();
  }

  private static final RaftModel<Visits> VISITS =
      RaftModel.json(Visits.class, Visits::new)
          .write(
              "visit", Visit.class, (s, w, ctx) -> s.byReferrer.merge(w.referrer(), 1L, Long::sum));

  static final class KeyTypes implements ProgramsTest.Program {
    final Map<String, Integer> texts = new LinkedHashMap<>();
    final Map<Long, Integer> numbers = new HashMap<>();
    final Map<Id, Map<UUID, Integer>> nested = new HashMap<>();
    final Map<DayOfWeek, Integer> days = new LinkedHashMap<>();

    @Override
    public Object step(int i) {
      boolean isNull = i % 2 == 1;
      texts.merge(isNull ? null : "null", 1, Integer::sum);
      numbers.merge(isNull ? null : (Long) 7L, 1, Integer::sum);
      nested.computeIfAbsent(isNull ? null : new Id("a"), id -> new HashMap<>()).put(null, i);
      days.merge(isNull ? null : DayOfWeek.MONDAY, 1, Integer::sum);
      return texts + " " + numbers.get(null) + " " + nested.get(null) + " " + days;
    }
  }

  @Test
  void aNullKeyOfAnyTypeSurvivesRestarts() {
    ProgramsTest.run(KeyTypes.class);
  }

  @Test
  void aMigrationKeepsIt() {
    TestModel<Visits> test = TestModel.of(VISITS);
    test.apply(new Visit(null));

    Visits migrated = test.upgradeTo(VISITS.version(1).migrate((from, json) -> json)).state();

    assertThat(migrated.byReferrer).containsOnlyKeys((String) null);
  }

  @Test
  void aMigrationCanAddOne() {
    RaftModel<Visits> adding =
        VISITS
            .version(1)
            .migrate((from, json) -> json.put("byReferrer", new JsonObject().put(RESERVED, 1)));

    assertThat(TestModel.of(VISITS).upgradeTo(adding).state().byReferrer)
        .containsOnlyKeys((String) null);
  }

  @Test
  void aMigrationKeepsTheReservedTextAsText() {
    TestModel<Visits> test = TestModel.of(VISITS);
    test.apply(new Visit(RESERVED));

    Visits migrated = test.upgradeTo(VISITS.version(1).migrate((from, json) -> json)).state();

    assertThat(migrated.byReferrer).containsOnlyKeys(RESERVED);
  }

  @Test
  void itIsSavedOnlyOnceTheUpgradeIsFinalized() {
    var machine = new ModelStateMachine<>(Model.of(VISITS), Worker.INLINE);
    new RecordedCall(1, 0, 1, 0, 2, null, null, List.of()).applyTo(Model.of(VISITS), machine);
    machine.state().byReferrer.put(null, 1L);
    assertThat(machine.saveSnapshot(new MemorySnapshot(1, 0).writer()).cause())
        .hasMessageContainingAll("byReferrer has a null key", "version 3", "finalize-upgrade");

    machine.apply(List.of(Command.wakeUp(2, 0).withFormatVersion(3)));
    MemorySnapshot saved = new MemorySnapshot(2, 0);
    machine.saveSnapshot(saved.writer()).await();

    var loaded = new ModelStateMachine<>(Model.of(VISITS), Worker.INLINE);
    loaded.loadSnapshot(saved.reader()).await();
    assertThat(loaded.state().byReferrer).containsOnlyKeys((String) null);
  }

  @Test
  void earlierReleasesRefuseOnlyASnapshotThatHasOne() {
    assertThat(formatWithKey("search")).isEqualTo(1);
    assertThat(formatWithKey(null)).isEqualTo(3);
  }

  private static int formatWithKey(String key) {
    var machine = new ModelStateMachine<>(Model.of(VISITS), Worker.INLINE);
    machine.state().byReferrer.put(key, 1L);
    MemorySnapshot saved = new MemorySnapshot(1, 0);
    machine.saveSnapshot(saved.writer()).await();
    return saved.reader().read("raft-app.json").await().toJsonObject().getInteger("format");
  }

  static final class Tree {
    final JsonObject byReferrer = new JsonObject();
  }

  @Test
  void aJsonObjectWithOneIsNamed() {
    RaftModel<Tree> model =
        RaftModel.json(Tree.class, Tree::new)
            .write(
                "visit",
                Visit.class,
                (s, w, ctx) -> {
                  s.byReferrer.getMap().put(w.referrer(), 1);
                  return 1L;
                });

    assertThatThrownBy(() -> TestModel.of(model).apply(new Visit(null)))
        .hasMessageContainingAll("byReferrer", "null key");
  }

  @Test
  void theReservedTextIsAnOrdinaryKeyUnlessTheStateHasANullKeyToo() {
    TestModel<Visits> test = TestModel.of(VISITS);
    test.apply(new Visit(RESERVED));
    assertThat(test.restart().state().byReferrer).containsOnlyKeys(RESERVED);

    assertThatThrownBy(() -> test.apply(new Visit(null)))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("byReferrer");
  }
}
