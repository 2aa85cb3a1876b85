package io.vertxraft.app.scenarios.managed;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Registered;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.impl.model.Replies;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.app.testkit.impl.MemorySnapshot;
import io.vertxraft.impl.state.EvaluatingState.Moment;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The limit on the rows that writes replace while a snapshot or a long query still reads them. */
class ReplacedRowsTest {
  private static final int ROWS = 100;
  private static final int ROW_BYTES = 20_000;
  private static final int ROWS_RETAINED_MAX = 20;

  enum Member {
    MANAGED,
    TRANSACTIONAL_LEADER,
    TRANSACTIONAL_FOLLOWER
  }

  record State(StateMap<Long, String> rows) {}

  record Put(long key, int version) implements Write<Void> {}

  record Clear(long below) implements Write<Void> {}

  record Refused() implements Write<Void> {}

  record Scan() implements Query<Long> {}

  private final ArrayDeque<Runnable> held = new ArrayDeque<>();
  private Model<State> model;
  private ModelStateMachine<State> machine;

  /** Evaluates the writes of a transactional model; otherwise null. */
  private ModelStateMachine<State> leader;

  private long index;

  private static String row(int version) {
    return Integer.toString(version % 10).repeat(ROW_BYTES);
  }

  /** Counts the rows that were never overwritten, and hides every failure. */
  private static long scan(State state) {
    try {
      return state.rows().values().filter(row(0)::equals).count();
    } catch (Throwable likeRunCatching) {
      return -1;
    }
  }

  private void start(Member member) {
    RaftModel<State> empty =
        member == Member.MANAGED
            ? RaftModel.managed(State.class)
            : RaftModel.transactional(State.class);
    model =
        Model.of(
            empty
                .writeVoid("put", Put.class, (s, w, ctx) -> s.rows().put(w.key(), row(w.version())))
                .writeVoid(
                    "clear",
                    Clear.class,
                    (s, w, ctx) ->
                        (w.below() == ROWS ? s.rows() : s.rows().below(w.below())).clear())
                .writeVoid(
                    "refused",
                    Refused.class,
                    (s, w, ctx) -> {
                      s.rows().put(0L, row(1));
                      throw new CommandRefusedException("UNDONE", "the change is undone");
                    })
                .query("scan", Scan.class, (s, q) -> scan(s)));
    Worker holding =
        new Worker() {
          @Override
          public <T> Future<T> run(Callable<T> task) {
            Promise<T> done = Promise.promise();
            held.add(() -> Worker.INLINE.run(task).onComplete(done));
            return done.future();
          }
        };
    machine = new ModelStateMachine<>(model, holding).retaining(ROWS_RETAINED_MAX * ROW_BYTES);
    if (member != Member.MANAGED) {
      leader =
          member == Member.TRANSACTIONAL_LEADER
              ? machine
              : new ModelStateMachine<>(model, Worker.INLINE);
      leader.evaluation().restart();
    }
    overwrite(ROWS, 0);
  }

  private Future<?> apply(Write<?> write) {
    Buffer frame = Frame.of(model.registered(Kind.WRITE, write), write).toBuffer();
    if (leader == null) {
      return machine.apply(List.of(command(frame)));
    }
    Moment at = new Moment(1, 0, 0, leader.formatVersion(), 1 << 20, 0, 0, 0, 0, false);
    List<Command> batch = new ArrayList<>();
    for (Buffer due; (due = leader.evaluation().evaluateDue(at)) != null; ) {
      batch.add(command(due));
    }
    batch.add(command(leader.evaluation().evaluate(at, 0, frame, 1 << 20)));
    return machine.apply(batch);
  }

  private Command command(Buffer payload) {
    return Command.of(++index, payload).withFormatVersion(machine.formatVersion());
  }

  private void overwrite(int rows, int version) {
    for (long key = 0; key < rows; key++) {
      assertThat(apply(new Put(key, version)).succeeded()).as("write %d", key).isTrue();
    }
  }

  private Future<Long> startScan() {
    Registered<State> scan = model.registered(Kind.QUERY, new Scan());
    return machine
        .query(Frame.of(scan, new Scan()).toBuffer())
        .map(reply -> Replies.<Long>decodeRevised(scan, reply).value());
  }

  private Future<Void> startSnapshot() {
    return machine.saveSnapshot(new MemorySnapshot(index, 0).writer());
  }

  @ParameterizedTest
  @EnumSource
  void writesKeepPaceWithASnapshotAndAreFreeAfterIt(Member member) {
    start(member);
    Future<Void> saved = startSnapshot();
    overwrite(ROWS_RETAINED_MAX / 2, 1);

    Future<?> waiting = apply(new Put(ROWS - 1, 1));

    assertThat(waiting.isComplete()).isFalse();
    held.remove().run();
    assertThat(waiting.succeeded()).isTrue();
    assertThat(saved.isComplete()).isFalse();
    while (!held.isEmpty()) {
      held.remove().run();
    }
    assertThat(saved.succeeded()).isTrue();
    overwrite(ROWS, 2);
  }

  @ParameterizedTest
  @EnumSource
  void aRowCountsOnceHoweverOftenItIsOverwritten(Member member) {
    start(member);
    startSnapshot();

    for (int version = 1; version < ROWS; version++) {
      overwrite(1, version);
    }
  }

  @ParameterizedTest
  @EnumSource
  void clearedRowsCountOnlyOnceOthersTakeTheirPlace(Member member) {
    start(member);
    startSnapshot();

    apply(new Clear(ROWS / 2));
    overwrite(ROWS_RETAINED_MAX / 4, 1);
    apply(new Clear(ROWS));
    overwrite(ROWS_RETAINED_MAX / 4, 2);

    long key = ROWS;
    while (apply(new Put(key, 1)).isComplete()) {
      assertThat(++key).isLessThan(ROWS + ROWS_RETAINED_MAX / 2);
    }
  }

  @ParameterizedTest
  @EnumSource
  void aLongQueryIsRejectedAtTheLimitAndDelaysNoWrite(Member member) {
    start(member);
    Future<Long> old = startScan();
    overwrite(ROWS_RETAINED_MAX / 2, 1);
    Future<Long> recent = startScan();

    overwrite(ROWS_RETAINED_MAX + 2, 2);
    held.forEach(Runnable::run);

    assertThat(old.cause())
        .isInstanceOfSatisfying(
            Rejected.class,
            rejected -> assertThat(rejected.reason()).isEqualTo(Rejected.Reason.OVERLOADED));
    assertThat(recent.failed()).isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void rowsThatOnlyEndedQueriesRetainedCountAgainstNoOtherReader(Member member) {
    start(member);
    Future<Long> report = startScan();
    Runnable endReport = held.remove();
    startSnapshot();

    for (int i = 0; i < 2 * ROWS_RETAINED_MAX; i++) {
      Future<Long> listing = startScan();
      overwrite(1, 1 + i % 2);
      held.removeLast().run();
      assertThat(listing.succeeded()).isTrue();
    }
    endReport.run();

    assertThat(report.result()).isEqualTo(ROWS);
  }

  @ParameterizedTest
  @EnumSource
  void aContainerCountsOnceHoweverOftenItIsCleared(Member member) {
    start(member);
    Future<Long> scan = startScan();

    for (int i = 0; i < ROWS_RETAINED_MAX; i++) {
      apply(new Clear(ROWS));
      overwrite(ROWS_RETAINED_MAX / 4, 1);
    }
    held.remove().run();

    assertThat(scan.result()).isEqualTo(ROWS);
  }

  @ParameterizedTest
  @EnumSource
  void undoneChangesDoNotCount(Member member) {
    start(member);
    Future<Long> scan = startScan();

    for (int i = 0; i < 2 * ROWS_RETAINED_MAX; i++) {
      apply(new Refused());
    }
    held.remove().run();

    assertThat(scan.result()).isEqualTo(ROWS);
  }

  @ParameterizedTest
  @EnumSource
  void aLongQueryBelowTheLimitSeesItsOwnRows(Member member) {
    start(member);
    Future<Long> scan = startScan();

    overwrite(ROWS_RETAINED_MAX - 1, 1);
    held.remove().run();

    assertThat(scan.result()).isEqualTo(ROWS);
  }
}
