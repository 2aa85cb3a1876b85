package io.vertxraft.app.scenarios.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateValue;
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
import io.vertxraft.app.testkit.TestModel;
import io.vertxraft.app.testkit.impl.MemorySnapshot;
import io.vertxraft.impl.state.Thrown;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * The snapshots and checksums of a model with its own format are consistent, and keep their format.
 */
class SnapshotTest {
  private static final Path GOLDEN = Path.of("src/test/resources/format-1");
  private static final String STATE = "raft-app-state.json";
  private static final String HEAD = "raft-app.json";

  private static <S> ModelStateMachine<S> machine(RaftModel<S> model) {
    return new ModelStateMachine<>(Model.of(model), Worker.INLINE);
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
  void theFormatsOfSnapshotsAndWritesAreThoseOfTheGoldenFiles() throws IOException {
    ModelStateMachine<Shop> machine = machine(Shop.MODEL.version(3).retainEventBytes(200));
    machine.apply(batch(4, 100, new Add("b", 2)));
    machine.apply(batch(5, 110, new Add("a", 1)));
    machine.apply(batch(6, 120, new Hold("A1", 500)));
    MemorySnapshot golden = new MemorySnapshot(6, 3);
    assertThat(text(save(machine), HEAD)).isEqualTo(golden(HEAD).toString());
    golden.writer().write(HEAD, golden(HEAD));
    golden.writer().write(golden(STATE));

    ModelStateMachine<Shop> loaded = machine(Shop.MODEL.version(3));
    loaded.loadSnapshot(golden.reader()).await();

    assertThat(loaded.fullHash()).isEqualTo(machine.fullHash());
    assertThat(loaded.wakeAtMs()).isEqualTo(620);
    assertThat(batch(1, 0, new Add("a", 1)).get(0).payload())
        .hasToString("\1\0\0\3add{\"key\":\"a\",\"amount\":1}");
  }

  private static Buffer golden(String file) throws IOException {
    return Buffer.buffer(Files.readString(GOLDEN.resolve(file)).strip());
  }

  @Test
  void everyKindOfModelRefusesAJsonStateWithTheSteps() throws IOException {
    record Rows(StateValue<Long> total) {}
    MemorySnapshot json = new MemorySnapshot(6, 3);
    json.writer().write(HEAD, golden(HEAD));
    json.writer().write(STATE, golden(STATE));

    for (RaftModel<?> model :
        List.of(Shop.MODEL, RaftModel.managed(Rows.class), RaftModel.transactional(Rows.class))) {
      assertThat(machine(model.version(3)).loadSnapshot(json.reader()).cause())
          .isInstanceOf(Thrown.Public.class)
          .hasMessageContainingAll(
              "log index 6 has a JSON state",
              "0.0.9",
              "\"Migrating a JSON state\" in UPGRADING.md");
    }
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
  void ownSnapshotsKeepTimers() {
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
    TestModel<Shop> model = TestModel.of(own);
    model.apply(new Add("a", 7));
    model.apply(new Hold("A1", 500));

    model.restart().takeEvents();

    assertThat(model.state().totals).containsEntry("a", 107L);
    assertThat(model.advance(Duration.ofMillis(500)).takeEvents())
        .containsExactly(new Shop.Released("A1"));
    assertThat(machine(own.checksum(shop -> 1)).stateChecksum().await())
        .isNotEqualTo(machine(own.checksum(shop -> 2)).stateChecksum().await());
  }
}
