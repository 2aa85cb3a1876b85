package io.vertxraft.app.scenarios.transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteContext;
import io.vertxraft.app.WriteHandler;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Payloads;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.impl.model.Replies;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.app.testkit.TestModel;
import io.vertxraft.app.testkit.impl.MemorySnapshot;
import io.vertxraft.impl.state.EvaluatingState;
import io.vertxraft.impl.state.EvaluatingState.Moment;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A leader and a follower of a transactional model, without a group. */
class EvaluationTest {
  private static final int ENTRY_BYTES = 4_096;

  record State(StateMap<Long, String> texts) {}

  record Run() implements Write<String> {}

  record Later(String text) implements Write<Void> {}

  record Noted(String text) {}

  private WriteHandler<State, Run, String> script;
  private BiConsumer<State, WriteContext> later = (s, ctx) -> {};

  private final RaftModel<State> model =
      RaftModel.transactional(State.class)
          .write("run", Run.class, (s, w, ctx) -> script.handle(s, w, ctx))
          .writeVoid("later", Later.class, (s, w, ctx) -> later.accept(s, ctx))
          .onSessionEnd((s, ctx) -> s.texts().put(ctx.sessionId(), "ended"))
          .event("noted", Noted.class);

  private final Model<State> definition = Model.of(model);
  private final ModelStateMachine<State> leader =
      new ModelStateMachine<>(definition, Worker.INLINE);
  private final ModelStateMachine<State> follower =
      new ModelStateMachine<>(definition, Worker.INLINE);
  private final List<Buffer> log = new ArrayList<>();
  private long index;

  EvaluationTest() {
    leader.evaluation().restart();
  }

  private static Moment at(long timeMs) {
    return new Moment(1, timeMs, 0, 4, ENTRY_BYTES, 7, 0, 0, 0, false);
  }

  private void evaluateDue(long timeMs) {
    for (Buffer due; (due = leader.evaluation().evaluateDue(at(timeMs))) != null; ) {
      log.add(due);
    }
  }

  private Buffer evaluate(WriteHandler<State, Run, String> handler) {
    script = handler;
    evaluateDue(0);
    Frame frame = Frame.of(definition.registered(Kind.WRITE, new Run()), new Run());
    log.add(leader.evaluation().evaluate(at(0), 1, frame.toBuffer(), ENTRY_BYTES));
    return log.get(log.size() - 1);
  }

  /** Applies the log on both members, without a handler, and returns the last reply. */
  private String commit() {
    script = null;
    Buffer reply = null;
    for (Buffer effects : log) {
      List<Command> batch = List.of(Command.of(++index, effects).withFormatVersion(4));
      reply = leader.apply(batch).await().get(0);
      assertThat(follower.apply(batch).await()).containsExactly(reply);
    }
    log.clear();
    assertThat(follower.fullHash()).isEqualTo(leader.fullHash());
    return reply.length() == 0 ? null : Replies.decode(definition.tagged(Kind.WRITE, "run"), reply);
  }

  private static String put(State state, long key, String text) {
    state.texts().put(key, text);
    return text;
  }

  @Test
  void aCallSeesThoseBeforeItButChangesNothingUntilItIsApplied() {
    evaluate((s, w, ctx) -> put(s, 1, UUID.randomUUID().toString()));
    evaluate((s, w, ctx) -> put(s, 2, s.texts().get(1L)));

    assertThat(leader.state().texts()).isEmpty();
    String id = commit();
    assertThat(follower.state().texts().values()).containsExactly(id, id);
  }

  /** Returns a member of another release that has replayed an empty log. */
  private static <S> ModelStateMachine<S> started(RaftModel<S> release) {
    ModelStateMachine<S> member =
        new ModelStateMachine<>(
            Model.of(release.writeVoid("later", Later.class, (s, w, ctx) -> {})), Worker.INLINE);
    member.rehearse(4).await();
    return member;
  }

  @Test
  void aRenameStopsAMemberThatHasStartedBeforeTheFirstWrite() {
    record Renamed(StateMap<Long, String> notes) {}
    record Extended(StateMap<Long, String> texts, StateMap<Long, String> notes) {}
    RaftModel<Renamed> renamed = RaftModel.transactional(Renamed.class);
    evaluate((s, w, ctx) -> put(s, 1, "a"));
    List<Command> batch =
        IntStream.range(0, log.size())
            .mapToObj(i -> Command.of(i + 1L, log.get(i)).withFormatVersion(4))
            .toList();
    commit();
    MemorySnapshot snapshot = new MemorySnapshot(index, 0);
    leader.saveSnapshot(snapshot.writer()).await();

    assertThat(started(renamed).apply(batch).cause())
        .hasMessageContaining("lack .texts and add .notes");
    assertThat(started(renamed).loadSnapshot(snapshot.reader()).cause())
        .hasMessageContaining("lack .texts and add .notes");
    RaftModel<Renamed> discarding = renamed.discard(Renamed.class, "texts");
    assertThat(started(discarding).apply(batch).cause()).hasMessageContaining("without retiring");
    assertThat(started(discarding).loadSnapshot(snapshot.reader()).cause())
        .hasMessageContaining("without retiring");
    RaftModel<Extended> fitting = RaftModel.transactional(Extended.class);
    assertThat(started(fitting).apply(batch).cause()).isNull();
    assertThat(started(fitting).loadSnapshot(snapshot.reader()).cause()).isNull();
  }

  /** The bytes are those of the log; never record them again. */
  @Test
  void theEffectsHaveTheirGoldenBytes() {
    evaluate((s, w, ctx) -> put(s, 1, "a"));
    Buffer effects =
        evaluate(
            (s, w, ctx) -> {
              s.texts().remove(1L);
              s.texts().atLeast(5L).clear();
              ctx.cancel(ctx.schedule(Duration.ofSeconds(1), new Later("x")));
              ctx.emit(new Noted("y"));
              return put(s, 2, "b");
            });

    assertThat(HexFormat.of().formatHex(log.get(0).getBytes()))
        .isEqualTo(
            "020e28747970657329"
                + "061a2e2875736529286164646564292432203431363039663133383138343562636206"
                + "262e2875736529286164646564292e74657874730232"
                + "060e2e2875736573290872656164"
                + "060c2e74657874731053746174654d617006122e74657874735b2a5d0c537472696e67"
                + "06162e74657874735b6b65795d084c6f6e6700000000");
    assertThat(HexFormat.of().formatHex(effects.getBytes()))
        .isEqualTo(
            "020672756e"
                + "010a746578747304190101"
                + "020a746578747304190501"
                + "03828001d00f0a6c61746572187b2274657874223a2278227d"
                + "04828001"
                + "058280010a6e6f746564187b2274657874223a2279227d"
                + "010a746578747304190206226222"
                + "008280010282800101226222");
    assertThat(Payloads.describe(effects).toString())
        .contains("{\"run\":[{\"remove\":\"texts[1]\"}", "{\"put\":\"texts[2]\",\"value\":\"b\"}");
    assertThat(commit()).isEqualTo("b");
  }

  private static String recurse(int depth) {
    return depth < 0 ? "" : recurse(depth + 1) + depth;
  }

  @Test
  void whateverAHandlerThrowsFailsOnlyItsCall() {
    Map<String, WriteHandler<State, Run, String>> faults =
        Map.of(
            "StackOverflowError", (s, w, ctx) -> recurse(0),
            "use ctx.revision()", (s, w, ctx) -> Long.toString(ctx.index()),
            "NoClassDefFoundError",
                (s, w, ctx) -> {
                  throw new NoClassDefFoundError("Missing");
                });
    faults.forEach(
        (message, fault) -> {
          evaluate(
              (s, w, ctx) -> {
                put(s, 1, "undone");
                ctx.schedule(Duration.ZERO, new Later("undone"));
                return fault.handle(s, w, ctx);
              });

          assertThatThrownBy(this::commit)
              .isInstanceOf(CommandRefusedException.class)
              .hasMessage(leader.reports().handlerFailure().text());
          assertThat(leader.reports().handlerFailure().text()).contains("write 'run'");
          assertThat(leader.reports().handlerFailure().cause().toString()).contains(message);
        });
    evaluate((s, w, ctx) -> "rows: " + s.texts().size());
    assertThat(commit()).isEqualTo("rows: 0");
    assertThat(follower.wakeAtMs()).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void effectsBeyondALogEntryAreRefusedWithoutAnAlarm() {
    WriteHandler<State, Run, String> largeReply =
        (s, w, ctx) -> put(s, 1, "undone") + "x".repeat(ENTRY_BYTES);
    WriteHandler<State, Run, String> endless =
        (s, w, ctx) -> {
          for (long key = 0; ; key++) {
            put(s, key, "endless");
          }
        };
    for (WriteHandler<State, Run, String> handler : List.of(largeReply, endless)) {
      evaluate(handler);

      assertThatThrownBy(this::commit)
          .isInstanceOf(CommandRefusedException.class)
          .hasMessageContainingAll("write 'run'", "exceed the 4096 bytes", "change fewer rows");
    }
    assertThat(leader.reports().handlerFailure()).isNull();
    evaluate((s, w, ctx) -> "rows: " + s.texts().size());
    assertThat(commit()).isEqualTo("rows: 0");
  }

  @Test
  void aRefusalFitsIntoTheSmallestLimit() {
    script = (s, w, ctx) -> put(s, 1, "a");
    evaluateDue(0);
    Frame frame = Frame.of(definition.registered(Kind.WRITE, new Run()), new Run());
    log.add(
        leader
            .evaluation()
            .evaluate(at(0), 1, frame.toBuffer(), EvaluatingState.EFFECTS_BYTES_MIN));

    assertThat(log.get(1).length()).isEqualTo(EvaluatingState.EFFECTS_BYTES_MIN);
    assertThatThrownBy(this::commit).hasMessageContaining("exceed the 4096 bytes");
  }

  @Test
  void clearingARangeStoresOnlyItsBounds() {
    IntStream.range(0, 500).forEach(key -> evaluate((s, w, ctx) -> put(s, key, "row")));
    Buffer effects =
        evaluate(
            (s, w, ctx) -> {
              s.texts().above(0L).below(499L).clear();
              return null;
            });
    assertThat(effects.length()).isLessThan(40);

    commit();
    assertThat(follower.state().texts().keys()).containsExactly(0L, 499L);
  }

  @Test
  void aFailingTimerRunsAgainAfterAMinuteAndARefusedOneDoesNot() {
    evaluate((s, w, ctx) -> "timer " + ctx.schedule(Duration.ofSeconds(1), new Later("x")));
    later = (s, ctx) -> put(s, 1, null);
    evaluateDue(1_000);
    commit();

    assertThat(leader.reports().handlerFailure().text())
        .contains("write 'later'", "again in a minute");
    assertThat(follower.wakeAtMs()).isEqualTo(61_000);
    later =
        (s, ctx) -> {
          throw new CommandRefusedException("DONE", "nothing to do");
        };
    evaluateDue(61_000);
    commit();
    assertThat(follower.wakeAtMs()).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void theEndOfASessionSurvivesASnapshotUntilALeaderHandlesIt() {
    List<Command> ended =
        List.of(
            Command.sessionEnded(
                new EntryCodec("test").encode(++index, 1, EntryType.COMMAND, new byte[0]), 7));
    follower.apply(ended).await();
    MemorySnapshot snapshot = new MemorySnapshot(index, 0);
    follower.saveSnapshot(snapshot.writer()).await();
    leader.loadSnapshot(snapshot.reader()).await();
    leader.evaluation().restart();

    evaluateDue(0);
    commit();

    assertThat(follower.state().texts().get(7L)).isEqualTo("ended");
    assertThat(follower.wakeAtMs()).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void aTestModelFiresEachTimerOfASeriesAtItsTime() {
    later =
        (s, ctx) -> {
          ctx.emit(new Noted("at " + ctx.timeMs()));
          ctx.schedule(Duration.ofSeconds(1), new Later("again"));
        };
    TestModel<State> test = TestModel.of(model);
    test.apply(new Later("first"));

    assertThat(test.restart().advance(Duration.ofSeconds(2)).takeEvents())
        .containsExactly(new Noted("at 0"), new Noted("at 1000"), new Noted("at 2000"));
    assertThat(test.endSession(3).state().texts().get(3L)).isEqualTo("ended");
  }

  @Test
  void theLogAndTheSnapshotsOfOneKindOfModelStopTheOther() {
    RaftModel<State> managed =
        RaftModel.managed(State.class).write("run", Run.class, (s, w, ctx) -> "");
    Frame write = Frame.of(definition.registered(Kind.WRITE, new Run()), new Run());
    List<Command> unevaluated = List.of(Command.of(9, write.toBuffer()));
    List<Command> effects = List.of(Command.of(1, evaluate((s, w, ctx) -> "")));

    assertThat(new ModelStateMachine<>(definition, Worker.INLINE).apply(unevaluated).cause())
        .hasMessageContaining("pass the managed model to after");
    assertThat(new ModelStateMachine<>(Model.of(managed), Worker.INLINE).apply(effects).cause())
        .hasMessageContaining("the group runs a transactional model");
    assertThatThrownBy(() -> TestModel.of(managed).upgradeTo(model))
        .hasMessageContaining("pass the managed model to after");
    assertThatThrownBy(() -> TestModel.of(model).upgradeTo(managed))
        .hasMessageContaining("RaftModel.transactional");
  }
}
