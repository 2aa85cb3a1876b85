package io.vertxraft.app.scenarios.indexes;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.app.Expires;
import io.vertxraft.app.Index;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateIndex;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.format.ModelCapability;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.app.testkit.impl.MemorySnapshot;
import io.vertxraft.impl.state.EvaluatingState.Moment;
import io.vertxraft.impl.state.ObservedState.Container;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When a starting member builds its indexes. */
class IndexReplayTest {
  record Pass(String owner, Instant end) {}

  record Passes(
      @Expires(by = "end") StateMap<Long, Pass> passes,
      @Index(of = "passes", by = "owner", unique = true) StateIndex<Long, Pass> byOwner) {}

  record Issue(long id, String owner, long endMs) implements Write<Void> {}

  private static final int FORMAT = ModelCapability.FORMAT_VERSION;
  private static final Model<Passes> MODEL =
      Model.of(
          RaftModel.transactional(Passes.class)
              .threadSafeQueries()
              .writeVoid(
                  "issue",
                  Issue.class,
                  (s, w, ctx) ->
                      s.passes()
                          .put(w.id(), new Pass(w.owner(), Instant.ofEpochMilli(w.endMs())))));

  private final ModelStateMachine<Passes> leader = new ModelStateMachine<>(MODEL, Worker.INLINE);
  private final MemorySnapshot snapshot = new MemorySnapshot(2, MODEL.version());
  private final List<Command> log = new ArrayList<>();

  /** The member's worker waits for it. */
  private Future<Void> workerIsFree = Future.succeededFuture();

  private final ModelStateMachine<Passes> member =
      new ModelStateMachine<>(
          MODEL,
          new Worker() {
            @Override
            public <T> Future<T> run(Callable<T> task) {
              return workerIsFree.compose(free -> Worker.INLINE.run(task));
            }
          });

  @BeforeEach
  void writeBeforeAndAfterASnapshot() {
    leader.rehearse(FORMAT).await();
    leader.evaluation().restart();
    commit(leader.evaluation().evaluateBackground(moment()));
    commit(evaluate(leader, new Issue(1, "ada", 9_000)));
    leader.saveSnapshot(snapshot.writer()).await();
    commit(evaluate(leader, new Issue(1, "bob", 8_000)));
    commit(evaluate(leader, new Issue(2, "ada", 7_000)));
  }

  private Moment moment() {
    return new Moment(
        1, 0, MODEL.version(), FORMAT, 1 << 20, log.size(), 0, Long.MIN_VALUE, 0, false);
  }

  private Buffer evaluate(ModelStateMachine<Passes> machine, Issue write) {
    machine.evaluation().restart();
    return machine
        .evaluation()
        .evaluate(moment(), 1, Frame.of(MODEL.writeOf(write), write).toBuffer(), 1 << 20);
  }

  private void commit(Buffer effects) {
    Command command =
        Command.of(log.size() + 1, effects)
            .withApplicationVersion(MODEL.version())
            .withFormatVersion(FORMAT);
    log.add(command);
    leader.apply(List.of(command)).await();
  }

  private void loadAndReplay() {
    member.loadSnapshot(snapshot.reader()).await();
    member.apply(log.subList(2, log.size())).await();
  }

  @Test
  void theWorkerBuildsThemBeforeTheReplayEnds() {
    loadAndReplay();
    Promise<Void> free = Promise.promise();
    workerIsFree = free.future();

    Future<Void> ended = member.rehearse(FORMAT);

    assertThat(ended.isComplete()).isFalse();
    assertThat(member.reports().containers()).map(Container::name).containsExactly("passes");
    assertThat(member.published()).isNull();

    free.complete();

    assertThat(ended.succeeded()).isTrue();
    assertThat(member.reports().containers()).hasSize(3).isEqualTo(leader.reports().containers());
    assertThat(member.evaluation().nextDeadlineMs()).isEqualTo(7_000);
    assertThat(member.published().rows().indexes()).hasSize(2);
  }

  @Test
  void aReplayWithoutASnapshotMaintainsNone() {
    member.apply(log).await();

    assertThat(member.reports().containers()).map(Container::name).containsExactly("passes");
  }

  @Test
  void aLaterSnapshotIsLoadedWithThem() {
    member.rehearse(FORMAT).await();

    loadAndReplay();

    assertThat(member.reports().containers()).isEqualTo(leader.reports().containers());
  }

  @Test
  void noHandlerRunsWithoutThem() {
    loadAndReplay();
    Issue duplicate = new Issue(3, "bob", 1);

    assertThat(evaluate(member, duplicate).toString()).contains("unique index byOwner");
  }
}
