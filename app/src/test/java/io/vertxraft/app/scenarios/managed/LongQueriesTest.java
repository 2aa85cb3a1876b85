package io.vertxraft.app.scenarios.managed;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Revised;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Registered;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.impl.model.Replies;
import io.vertxraft.app.impl.model.Worker;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Where a query runs, and what it decodes. */
class LongQueriesTest {
  private static final int ROWS = 3_000;
  private static final AtomicInteger DECODED = new AtomicInteger();

  record Row(long value) {
    Row {
      DECODED.incrementAndGet();
    }
  }

  record State(StateMap<Long, Row> rows) {}

  record Fill(long value) implements Write<Void> {}

  record Ask() implements Query<Long> {}

  private final ArrayDeque<Runnable> held = new ArrayDeque<>();
  private ToLongFunction<StateMap<Long, Row>> handler;
  private long index;

  private final Model<State> model =
      Model.of(
          RaftModel.managed(State.class)
              .writeVoid(
                  "fill",
                  Fill.class,
                  (s, w, ctx) ->
                      LongStream.range(0, ROWS).forEach(i -> s.rows().put(i, new Row(w.value()))))
              .query("ask", Ask.class, (s, q) -> handler.applyAsLong(s.rows())));

  private final Registered<State> ask = model.registered(Kind.QUERY, new Ask());

  private final ModelStateMachine<State> machine =
      new ModelStateMachine<>(
          model,
          new Worker() {
            @Override
            public <T> Future<T> run(Callable<T> task) {
              Promise<T> done = Promise.promise();
              held.add(() -> Worker.INLINE.run(task).onComplete(done));
              return done.future();
            }
          });

  private Future<?> fill(long value) {
    Fill fill = new Fill(value);
    Buffer frame = Frame.of(model.registered(Kind.WRITE, fill), fill).toBuffer();
    return machine.apply(List.of(Command.of(++index, frame)));
  }

  private Future<Revised<Long>> read(ToLongFunction<StateMap<Long, Row>> query) {
    handler = query;
    return machine
        .query(Frame.of(ask, new Ask()).toBuffer())
        .map(reply -> Replies.decodeRevised(ask, reply));
  }

  private static long sum(StateMap<Long, Row> rows) {
    return rows.values().mapToLong(Row::value).sum();
  }

  @BeforeEach
  void fillWithOnes() {
    fill(1);
    DECODED.set(0);
  }

  @Test
  void aScanSeesItsOwnRevisionWhileWritesAndShortReadsContinue() {
    long revision = read(rows -> 0).result().revision();
    Future<Revised<Long>> scan = read(LongQueriesTest::sum);

    assertThat(DECODED.get()).isLessThan(ROWS / 3);
    assertThat(fill(2).succeeded()).isTrue();
    assertThat(read(rows -> rows.get(7L).value()).result().value()).isEqualTo(2);
    assertThat(scan.isComplete()).isFalse();
    handler = LongQueriesTest::sum;
    held.remove().run();
    assertThat(scan.result()).isEqualTo(new Revised<>(revision, (long) ROWS));
  }

  @Test
  void aHandlerThatCatchesEverythingStillGivesTheWholeResult() {
    Future<Revised<Long>> scan =
        read(
            rows -> {
              try {
                return sum(rows);
              } catch (Throwable likeRunCatching) {
                return -1;
              }
            });

    held.remove().run();

    assertThat(scan.result().value()).isEqualTo(ROWS);
  }

  @Test
  void manyLookupsAreLongToo() {
    Future<Revised<Long>> count =
        read(rows -> LongStream.range(0, 2 * ROWS).filter(rows::containsKey).count());

    held.remove().run();

    assertThat(count.result().value()).isEqualTo(ROWS);
  }

  @Test
  void skipAndSizeDecodeNoRowThatTheyDoNotReturn() {
    assertThat(read(rows -> rows.atLeast(5L).size()).result().value()).isEqualTo(ROWS - 5);
    assertThat(read(rows -> rows.values().count()).result().value()).isEqualTo(ROWS);
    assertThat(DECODED).hasValue(0);

    Future<Revised<Long>> page =
        read(
            rows ->
                rows.reversed()
                    .entries()
                    .limit(2_902)
                    .skip(2_900)
                    .mapToLong(e -> e.getKey())
                    .sum());

    assertThat(page.result().value()).isEqualTo(99 + 98);
    assertThat(DECODED).hasValue(2);
  }
}
