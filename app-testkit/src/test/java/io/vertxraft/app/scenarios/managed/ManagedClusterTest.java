package io.vertxraft.app.scenarios.managed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftException;
import io.vertxraft.SnapshotReader;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteHandler;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.app.rx.RxAppClient;
import io.vertxraft.app.scenarios.OwnState;
import io.vertxraft.app.testkit.TestCluster;
import io.vertxraft.app.testkit.TestModel;
import io.vertxraft.app.testkit.impl.MemorySnapshot;
import io.vertxraft.app.testkit.impl.RecordedCall;
import io.vertxraft.impl.rows.RowFiles;
import io.vertxraft.tools.harness.Await;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A managed model on running members, and its snapshots beside writes. */
class ManagedClusterTest {
  record Put(int key, int length) implements Write<Integer> {}

  record Clear() implements Write<Void> {}

  record Length(int key) implements Query<Integer> {}

  record Count() implements Query<Integer> {}

  record Texts(StateMap<Integer, String> texts) {}

  static final class Old {
    final Map<Integer, String> texts = new TreeMap<>();
  }

  private static final RaftModel<Old> OLD =
      OwnState.model(Old.class, Old::new)
          .write(
              "put",
              Put.class,
              (old, put, ctx) -> {
                old.texts.put(put.key(), "x".repeat(put.length()));
                return old.texts.size();
              })
          .query("length", Length.class, (old, query) -> old.texts.get(query.key()).length());

  private static final RaftModel<Texts> TEXTS =
      RaftModel.managed(Texts.class)
          .write(
              "put",
              Put.class,
              (state, put, ctx) -> {
                state.texts().remove(put.key());
                state.texts().put(put.key(), "x".repeat(put.length()));
                return state.texts().size();
              })
          .writeVoid("clear", Clear.class, (state, clear, ctx) -> state.texts().clear())
          .query("length", Length.class, (state, query) -> state.texts().get(query.key()).length())
          .query("count", Count.class, (state, query) -> state.texts().size());

  @Nested
  class Running {
    @RegisterExtension final TestCluster cluster = TestCluster.of(3, TEXTS);

    @Test
    void anExceptionFailsOnlyItsCallAndRaisesAnAlarm() {
      RxAppClient remote = RxAppClient.of(cluster.client());
      assertThat(remote.rxApply(new Put(1, 5)).blockingGet()).isEqualTo(1);

      assertThatThrownBy(() -> cluster.client().apply(new Put(1, -1)).await())
          .isInstanceOfSatisfying(
              CommandRefusedException.class,
              refused -> assertThat(refused.kind()).isEqualTo(WriteHandler.FAILED))
          .hasMessageContaining("IllegalArgumentException")
          .hasMessageNotContaining("count is negative");

      for (String id : cluster.nodeIds()) {
        assertThat(cluster.member(id).read(new Length(1)).await()).isEqualTo(5);
        Await.until(
            "the alarm of " + id,
            () ->
                cluster.member(id).node().status().await().getAlarms().stream()
                    .anyMatch(alarm -> alarm.getCode().equals(RaftAlarm.HANDLER_FAILED)));
      }
    }
  }

  @Nested
  class Converting {
    @RegisterExtension final TestCluster cluster = TestCluster.of(3, OLD);

    @Test
    void aRollingUpgradeCanBeRolledBackAndConvertsAnIdleGroup() {
      RaftModel<Texts> next =
          TEXTS.version(1).after(OLD, (old, state) -> old.texts.forEach(state.texts()::put));
      cluster.client().apply(new Put(1, 5)).await();
      cluster.restart("n1", next).apply(new Put(2, 6)).await();
      cluster.member("n1").node().snapshot().await();
      assertThatThrownBy(() -> cluster.member("n1").apply(new Clear()).await())
          .isInstanceOf(RaftException.Rejected.class);
      assertThat(cluster.restart("n1", OLD).read(new Length(2)).await()).isEqualTo(6);

      long saved = cluster.leader().node().status().await().getCommitIndex();
      cluster.nodeIds().forEach(id -> cluster.restart(id, next));
      cluster.awaitVersion();

      for (String id : cluster.nodeIds()) {
        assertThat(cluster.member(id).read(new Count()).await()).isEqualTo(2);
        Await.until(
            "a snapshot after the conversion",
            () -> cluster.member(id).node().status().await().getSnapshots().getLastIndex() > saved);
        assertThat(cluster.restart(id, TEXTS.version(1)).read(new Length(1)).await()).isEqualTo(5);
        // The log still holds the switch, so a new member needs the conversion.
        cluster.restart(id, next);
      }
      assertThat(cluster.addMember().apply(new Put(3, 1)).await()).isEqualTo(3);
    }
  }

  @Test
  void aQueryCanReturnEntries() {
    record All() implements Query<List<Map.Entry<Integer, String>>> {}
    record First() implements Query<Map.Entry<Integer, String>> {}
    TestModel<Texts> test =
        TestModel.of(
            TEXTS
                .query("all", All.class, (state, query) -> state.texts().entries().toList())
                .query("first", First.class, (state, query) -> state.texts().first()));
    test.apply(new Put(1, 2));

    assertThat(test.read(new All())).isEqualTo(List.of(Map.entry(1, "xx")));
    assertThat(test.read(new First())).isEqualTo(Map.entry(1, "xx"));
  }

  private final Deque<Runnable> tasks = new ArrayDeque<>();
  private final Model<Texts> model = Model.of(TEXTS);
  private final ModelStateMachine<Texts> machine =
      new ModelStateMachine<>(
          model,
          new Worker() {
            @Override
            public <T> Future<T> run(Callable<T> task) {
              Promise<T> result = Promise.promise();
              tasks.add(() -> Worker.INLINE.run(task).onComplete(result));
              return result.future();
            }
          });

  /** Fails if the write has to wait for the worker. */
  private void put(int key, int length) {
    Put put = new Put(key, length);
    Frame frame = Frame.of(model.registered(Kind.WRITE, put), put);
    new RecordedCall(1, 0, 0, 1, 0, 2, frame, null, List.of()).applyTo(model, machine);
  }

  private SnapshotReader snapshot(Runnable meanwhile) {
    MemorySnapshot snapshot = new MemorySnapshot(1, 0);
    Future<Void> saved = machine.saveSnapshot(snapshot.writer());
    while (!tasks.isEmpty()) {
      meanwhile.run();
      tasks.remove().run();
    }
    assertThat(saved.succeeded()).isTrue();
    return snapshot.reader();
  }

  @Test
  void writesAndChecksumsDoNotWaitForASnapshotWhichDoesNotContainThem() {
    put(1, 5);
    Long checksum = machine.stateChecksum().result();

    SnapshotReader snapshot = snapshot(() -> put(2, tasks.size()));

    ModelStateMachine<Texts> loaded = new ModelStateMachine<>(model, Worker.INLINE);
    assertThat(loaded.loadSnapshot(snapshot).succeeded()).isTrue();
    assertThat(loaded.state().texts().keys()).containsExactly(1);
    assertThat(loaded.stateChecksum().result()).isNotNull().isEqualTo(checksum);
    assertThat(machine.stateChecksum().result()).isNotEqualTo(checksum);
  }

  @Test
  void aSmallChangeLeavesMostFilesAsTheyAre() {
    for (int key = 0; key < 250; key++) {
      put(key, 100_000);
    }
    List<Buffer> before = rowFiles(snapshot(() -> {}));

    put(-1, 100_000);

    List<Buffer> after = rowFiles(snapshot(() -> {}));
    assertThat(after.size()).isGreaterThan(2);
    after.removeAll(before);
    assertThat(after.size()).isEqualTo(1);
  }

  private static List<Buffer> rowFiles(SnapshotReader snapshot) {
    List<Buffer> files = new ArrayList<>();
    RowFiles.among(snapshot.files()).forEach(name -> files.add(snapshot.read(name).result()));
    return files;
  }
}
