package io.vertxraft.app.scenarios.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.EventQuery;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.app.scenarios.Shop;
import io.vertxraft.app.scenarios.Shop.Add;
import io.vertxraft.app.scenarios.Shop.Hold;
import io.vertxraft.app.scenarios.Warnings;
import io.vertxraft.app.testkit.TestModel;
import io.vertxraft.app.testkit.impl.MemorySnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Snapshots and checksums are canonical and consistent, and keep their format. */
@SuppressWarnings("deprecation") // the JSON state
class SnapshotTest {
  private static final Path GOLDEN = Path.of("src/test/resources/format-1");
  private static final String STATE = "raft-app-state.json";
  private static final String HEAD = "raft-app.json";

  enum Color {
    RED,
    GREEN,
    BLUE
  }

  record Cell(int x, Set<Color> colors) {}

  static class Hashed {
    final Map<String, Set<Long>> groups = new HashMap<>();
    final Set<Cell> cells = new HashSet<>();
    final Map<UUID, Map<Color, Integer>> counts = new HashMap<>();
  }

  static class Ordered {
    final Map<String, Integer> arrival = new LinkedHashMap<>();
    final Map<LocalDate, Set<String>> days = new TreeMap<>();
    final Queue<String> queue = new ArrayDeque<>();
  }

  static class Animal {}

  static class Dog extends Animal {
    String name = "rex";
  }

  static class Zoo {
    final List<Animal> animals = new ArrayList<>();
  }

  private static <S> ModelStateMachine<S> machine(RaftModel<S> model) {
    return new ModelStateMachine<>(Model.of(model), Worker.INLINE);
  }

  /** Returns a state machine of a group that has switched to the current format version. */
  private static <S> ModelStateMachine<S> current(RaftModel<S> model) {
    ModelStateMachine<S> machine = machine(model);
    machine.apply(List.of(Command.wakeUp(1, 0).withFormatVersion(machine.formatVersion())));
    return machine;
  }

  private static MemorySnapshot save(ModelStateMachine<?> machine) {
    MemorySnapshot snapshot = new MemorySnapshot(9, 0);
    machine.saveSnapshot(snapshot.writer()).await();
    return snapshot;
  }

  private static String text(MemorySnapshot snapshot, String file) {
    return snapshot.reader().read(file).result().toString();
  }

  private static List<Command> batch(long index, long timeMs, Write<?> write) {
    Frame frame = Frame.of(Model.of(Shop.MODEL).registered(Kind.WRITE, write), write);
    return List.of(Command.of(index, frame.toBuffer()).withTimeMs(timeMs));
  }

  /** The keys collide, so their iteration order depends on the order of insertion. */
  private static void fill(Hashed state, List<Integer> order) {
    for (int i : order) {
      String key = List.of("AaAa", "AaBB", "BBAa", "BBBB").get(i % 4);
      state.groups.computeIfAbsent(key, k -> new HashSet<>()).add(i * 1024L);
      state.cells.add(new Cell(i * 1024, Set.of(Color.values())));
      state.counts.put(new UUID(i, i), Map.of(Color.RED, i, Color.BLUE, i));
    }
  }

  @Test
  void hashedContainersGiveEqualChecksumsHoweverTheyWereBuilt() {
    RaftModel<Hashed> model = RaftModel.json(Hashed.class, Hashed::new);
    ModelStateMachine<Hashed> forwards = current(model);
    ModelStateMachine<Hashed> backwards = current(model);
    ModelStateMachine<Hashed> loaded = current(model);
    fill(forwards.state(), List.of(0, 1, 2, 3, 4, 5, 6, 7));
    fill(backwards.state(), List.of(7, 6, 5, 4, 3, 2, 1, 0));
    fill(loaded.state(), List.of(6, 1, 3, 7));
    loaded.loadSnapshot(save(loaded).reader()).await();
    assertThat(loaded.stateChecksum().await()).isNotEqualTo(forwards.stateChecksum().await());
    fill(loaded.state(), List.of(5, 0, 4, 2));

    assertThat(forwards.state().groups.toString())
        .isNotEqualTo(backwards.state().groups.toString());
    for (ModelStateMachine<Hashed> other : List.of(backwards, loaded)) {
      assertThat(other.stateChecksum().await()).isEqualTo(forwards.stateChecksum().await());
    }
  }

  @Test
  void aReplyThatHoldsALoadedContainerEqualsThatOfAMemberWhichNeverLoaded() {
    record Paint(Color color) implements Write<Map<Color, Integer>> {}
    RaftModel<Hashed> model =
        RaftModel.json(Hashed.class, Hashed::new)
            .write(
                "paint",
                Paint.class,
                (s, paint, ctx) -> {
                  var counts = s.counts.computeIfAbsent(new UUID(0, 0), id -> new HashMap<>());
                  counts.merge(paint.color(), 1, Integer::sum);
                  return counts;
                });
    TestModel<Hashed> steady = TestModel.of(model);
    TestModel<Hashed> restarting = TestModel.of(model);

    try (Warnings warnings = new Warnings()) {
      for (Color color : Color.values()) {
        assertThat(restarting.restart().apply(new Paint(color)))
            .hasToString(steady.apply(new Paint(color)).toString());
      }
      assertThat(warnings.containing("")).isEmpty();
    }
  }

  @Test
  void orderedContainersBehaveAsBeforeAfterALoad() {
    TestModel<Ordered> model = TestModel.of(RaftModel.json(Ordered.class, Ordered::new));
    LocalDate day = LocalDate.of(2030, 1, 2);
    model.state().arrival.put("z", 1);
    model.state().arrival.put("m".repeat(60_000), 2);
    model.state().days.put(day, new TreeSet<>(List.of("zz", "mm")));

    Ordered state = model.restart().state();
    state.arrival.put("a", 3);
    state.days.put(day.minusDays(1), new TreeSet<>());
    state.days.get(day).add("nn");

    assertThat(state.arrival.values()).containsExactly(1, 2, 3);
    assertThat(state.days.keySet()).containsExactly(day.minusDays(1), day);
    assertThat(state.days.get(day)).containsExactly("mm", "nn", "zz");
    assertThat(state.queue).isInstanceOf(ArrayDeque.class);
  }

  @Test
  void eachNestedContainerKeepsItsOwnOrder() {
    RaftModel<Hashed> first = RaftModel.json(Hashed.class, Hashed::new);
    TestModel<Hashed> model = TestModel.of(first);
    model.state().groups.put("linked", new LinkedHashSet<>(List.of(2L, 3L)));
    model.state().groups.put("sorted", new TreeSet<>(List.of(2L, 3L)));

    for (Hashed state :
        List.of(
            model.upgradeTo(first.version(1).migrate((from, json) -> json)).state(),
            model.restart().restart().state())) {
      state.groups.values().forEach(group -> group.add(1L));
      assertThat(state.groups.get("linked")).containsExactly(2L, 3L, 1L);
      assertThat(state.groups.get("sorted")).containsExactly(1L, 2L, 3L);
    }
  }

  @Test
  void aStateThatCouldNotBeLoadedIsNotSaved() {
    TestModel<Zoo> zoo = TestModel.of(RaftModel.json(Zoo.class, Zoo::new));
    zoo.state().animals.add(new Dog());

    assertThatThrownBy(zoo::restart)
        .hasMessageContainingAll("cannot be saved", "Animal has no property 'name'", "sealed");
  }

  private static Worker heldIn(ArrayDeque<Runnable> tasks) {
    return new Worker() {
      @Override
      public <T> Future<T> run(Callable<T> task) {
        Promise<T> done = Promise.promise();
        tasks.add(() -> Worker.INLINE.run(task).onComplete(done));
        return done.future();
      }
    };
  }

  @Test
  void writesWaitWhileTheWorkerReadsTheStateAndQueriesDoNot() {
    ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    ModelStateMachine<Shop> machine = new ModelStateMachine<>(Model.of(Shop.MODEL), heldIn(tasks));
    machine.apply(batch(1, 0, new Add("a", 1)));
    long before = machine.fullHash();
    MemorySnapshot snapshot = new MemorySnapshot(1, 0);

    Future<Void> saved = machine.saveSnapshot(snapshot.writer());
    Future<List<Buffer>> later = machine.apply(batch(2, 0, new Hold("A1", 5)));

    assertThat(later.isComplete()).isFalse();
    assertThat(machine.query(new EventQuery(0, List.of()).toBuffer()).succeeded()).isTrue();
    while (!tasks.isEmpty()) {
      tasks.poll().run();
    }
    assertThat(saved.succeeded() && later.succeeded()).isTrue();
    ModelStateMachine<Shop> loaded = machine(Shop.MODEL);
    loaded.loadSnapshot(snapshot.reader()).await();
    assertThat(loaded.fullHash()).isEqualTo(before);

    machine.apply(List.of(Command.wakeUp(3, 0).withFormatVersion(1)));
    machine.stateChecksum();
    assertThat(machine.apply(batch(4, 0, new Add("a", 1))).isComplete()).isFalse();
  }

  @Test
  void aLargeReplyIsEncodedOnTheWorkerBeforeTheNextWriteChangesIt() {
    record All() implements Write<Map<String, Long>> {}
    RaftModel<Shop> model = Shop.MODEL.write("all", All.class, (shop, all, ctx) -> shop.totals);
    ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    ModelStateMachine<Shop> machine = new ModelStateMachine<>(Model.of(model), heldIn(tasks));
    Buffer all = Frame.of(Model.of(model).registered(Kind.WRITE, new All()), new All()).toBuffer();
    assertThat(machine.apply(List.of(Command.of(1, all))).succeeded()).isTrue();
    IntStream.range(0, 5_000).forEach(i -> machine.state().totals.put("k" + i, 1L));

    Future<List<Buffer>> replies =
        machine.apply(List.of(Command.of(2, all), batch(3, 0, new Add("later", 1)).get(0)));

    assertThat(replies.isComplete()).isFalse();
    tasks.poll().run();
    assertThat(replies.result()).hasSize(2);
    assertThat(replies.result().get(0).toString()).contains("k4999").doesNotContain("later");
  }

  @Test
  void formatVersionZeroHasNoChecksumThatAnEarlierReleaseWouldContradict() {
    assertThat(machine(Shop.MODEL).stateChecksum().await()).isNull();
    assertThat(current(Shop.MODEL).stateChecksum().await()).isNotNull();
  }

  @Test
  void theChecksumDoesNotDependOnTheOrderOfFieldsOrTheNamesOfClasses() {
    record Before(long count, String name) {}
    record After(String name, @JsonProperty("count") long total) {}

    assertThat(
            current(RaftModel.json(Before.class, () -> new Before(1, "a"))).stateChecksum().await())
        .isEqualTo(
            current(RaftModel.json(After.class, () -> new After("a", 1))).stateChecksum().await())
        .isNotEqualTo(
            current(RaftModel.json(After.class, () -> new After("a", 2))).stateChecksum().await());
  }

  @Test
  void theRecordKeysThatAnEarlierReleaseSavedAsTextAreRecovered() {
    record Id(String value) {}
    record Balances(Map<Id, Long> byId) {}
    RaftModel<Balances> model = RaftModel.json(Balances.class, () -> new Balances(Map.of()));
    MemorySnapshot earlier = new MemorySnapshot(1, 0);
    earlier.writer().write(HEAD, Buffer.buffer(text(save(machine(model)), HEAD)));
    earlier.writer().write(STATE, Buffer.buffer("{\"byId\":{\"Id[value=ada]\":7}}"));
    ModelStateMachine<Balances> loaded = machine(model);

    loaded.loadSnapshot(earlier.reader()).await();

    assertThat(loaded.state().byId()).containsExactly(Map.entry(new Id("ada"), 7L));
  }

  @Test
  void theFormatsOfSnapshotsAndWritesAreThoseOfTheGoldenFiles() throws IOException {
    ModelStateMachine<Shop> machine = machine(Shop.MODEL.version(3).retainEventBytes(200));
    machine.apply(batch(4, 100, new Add("b", 2)));
    machine.apply(batch(5, 110, new Add("a", 1)));
    machine.apply(batch(6, 120, new Hold("A1", 500)));
    MemorySnapshot golden = new MemorySnapshot(6, 3);
    for (String file : List.of(HEAD, STATE)) {
      String content = Files.readString(GOLDEN.resolve(file)).strip();
      assertThat(text(save(machine), file)).isEqualTo(content);
      golden.writer().write(file, Buffer.buffer(content));
    }

    ModelStateMachine<Shop> loaded = machine(Shop.MODEL.version(3));
    loaded.loadSnapshot(golden.reader()).await();

    assertThat(loaded.fullHash()).isEqualTo(machine.fullHash());
    assertThat(loaded.wakeAtMs()).isEqualTo(620);
    assertThat(batch(1, 0, new Add("a", 1)).get(0).payload())
        .hasToString("\1\0\0\3add{\"key\":\"a\",\"amount\":1}");
  }

  @Test
  void aSnapshotOfALaterFormatOrAnotherApplicationIsRejected() {
    MemorySnapshot later = new MemorySnapshot(1, 0);
    later.writer().write(HEAD, Buffer.buffer("{\"format\":5,\"other\":[]}"));

    assertThat(machine(Shop.MODEL).loadSnapshot(later.reader()).cause())
        .hasMessageContainingAll("has format 5", "upgrade vertx-raft");
    assertThat(machine(Shop.MODEL).loadSnapshot(new MemorySnapshot(1, 0).reader()).cause())
        .hasMessageContaining("no RaftModel has written it");
  }

  @Test
  void ownSnapshotsKeepTimersAndFollowJsonSnapshots() {
    RaftModel<Shop> own =
        Shop.MODEL.snapshots(
            (shop, writer) -> writer.write(Buffer.buffer().appendLong(shop.totals.get("a"))),
            reader ->
                reader
                    .read()
                    .map(
                        bytes -> {
                          Shop shop = new Shop();
                          shop.totals.put("a", bytes.getLong(0) + 100);
                          shop.seats.put("A1", new Shop.Holder(0, 0, 0));
                          return shop;
                        }));
    TestModel<Shop> json = TestModel.of(Shop.MODEL);
    json.apply(new Add("a", 7));
    json.apply(new Hold("A1", 500));

    TestModel<Shop> model = json.upgradeTo(own).restart();

    assertThat(model.state().totals).containsEntry("a", 107L);
    assertThat(model.advance(Duration.ofMillis(500)).takeEvents())
        .containsExactly(new Shop.Released("A1"));
    assertThat(machine(own.checksum(shop -> 1)).stateChecksum().await())
        .isNotEqualTo(machine(own.checksum(shop -> 2)).stateChecksum().await());
  }
}
