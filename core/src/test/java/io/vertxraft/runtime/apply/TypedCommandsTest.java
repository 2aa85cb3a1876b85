package io.vertxraft.runtime.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;
import io.vertxraft.Codec;
import io.vertxraft.CodecException;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.CommandStream;
import io.vertxraft.CommandStreamException;
import io.vertxraft.Consistency;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftCommands;
import io.vertxraft.RaftException;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftSession;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotResult;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.StateMachine;
import io.vertxraft.TypedCommandStream;
import io.vertxraft.TypedCommands;
import io.vertxraft.TypedStateMachine;
import io.vertxraft.runtime.SnapshotFixture;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stories of commands and replies that are objects, and of those that cannot be read. */
class TypedCommandsTest {
  private static final Codec<Integer> DIGITS =
      Codec.of(
          value -> {
            if (value < 0) {
              throw new IllegalArgumentException("negative");
            }
            return Buffer.buffer(Integer.toString(value));
          },
          bytes -> Integer.parseInt(bytes.toString()));

  /** A counter that knows the index of its last change. */
  private static final class Counter implements TypedStateMachine<Integer, Integer> {
    int total;
    final List<Long> indexes = new ArrayList<>();

    @Override
    public Integer apply(Integer amount, long index) {
      total += amount;
      indexes.add(index);
      return total;
    }

    @Override
    public Integer query(Integer factor) {
      return factor * total;
    }

    @Override
    public Future<Void> saveSnapshot(SnapshotWriter writer) {
      return writer.write(Buffer.buffer().appendInt(total));
    }

    @Override
    public Future<Void> loadSnapshot(SnapshotReader reader) {
      return reader.load(state -> total = state.getInt(0));
    }
  }

  private final SnapshotFixture fixture = new SnapshotFixture();
  private final Counter counter = new Counter();
  private TypedCommands<Integer, Integer> commands;

  private TypedCommands<Integer, Integer> lead(StateMachine stateMachine) {
    fixture.base.stateMachine = stateMachine;
    fixture.lead();
    commands = fixture.node.typed(DIGITS, DIGITS);
    return commands;
  }

  private Future<Integer> apply(int amount) {
    Future<Integer> reply = commands.apply(amount);
    fixture.run();
    return reply;
  }

  @Test
  void commandsAndRepliesAreObjects() {
    lead(StateMachine.typed(DIGITS, DIGITS, counter));

    assertThat(apply(40).result()).isEqualTo(40);
    assertThat(apply(2).result()).isEqualTo(42);
    assertThat(counter.indexes).containsExactly(2L, 3L);

    Future<Integer> answer = commands.read(Consistency.LINEARIZABLE, 10);
    fixture.run();
    assertThat(answer.result()).isEqualTo(420);
  }

  @Test
  void snapshotsAreDelegated() {
    lead(StateMachine.typed(DIGITS, DIGITS, counter));
    apply(42);
    SnapshotResult saved = fixture.save().result();
    assertThat(saved.getBytes()).isEqualTo(4);

    Counter again = new Counter();
    fixture.base.stateMachine = StateMachine.typed(DIGITS, DIGITS, again);
    fixture.restart();
    fixture.advanceMs(5_000);

    assertThat(again.total).isEqualTo(42);
    assertThat(again.indexes).isEmpty();
  }

  @Test
  void aCommandWithoutBytesIsNotSent() {
    lead(StateMachine.typed(DIGITS, DIGITS, counter));

    Future<Integer> refused = commands.apply(-1);

    assertThat(refused.cause())
        .isInstanceOf(CodecException.class)
        .hasMessageContaining("java.lang.Integer cannot be encoded, and was not sent")
        .hasMessageContaining("negative");
    assertThat(fixture.node.proposalsInFlight()).isZero();
    assertThat(commands.read(Consistency.LOCAL, -1).cause()).isInstanceOf(CodecException.class);
  }

  /** Otherwise it would stop the group at each of its starts. */
  @Test
  void anUndecodableCommandIsRejected() {
    lead(StateMachine.typed(DIGITS, DIGITS, counter));
    TypedCommands<String, Integer> foreign = fixture.node.typed(Codec.string(), DIGITS);
    Future<Integer> unreadable = foreign.apply("many");
    fixture.run();

    assertThat(unreadable.cause())
        .isInstanceOf(CodecException.class)
        .hasMessageContaining("so nothing was applied")
        .hasCauseInstanceOf(RaftException.Rejected.class);
    assertThat(((CodecException) unreadable.cause()).isApplied()).isFalse();
    assertThat(apply(3).result()).isEqualTo(3);
    assertThat(fixture.node.hasFailed()).isFalse();
  }

  @Test
  void aCommandWhoseReplyHasNoBytesIsApplied() {
    lead(StateMachine.typed(DIGITS, DIGITS, (amount, index) -> -amount));
    Future<Integer> reply = apply(3);

    assertThat(reply.cause()).hasMessageContaining("is applied, but the members cannot encode");
    assertThat(((CodecException) reply.cause()).isApplied()).isTrue();
    assertThat(fixture.node.hasFailed()).isFalse();
  }

  @Test
  void aReplyThatTheCallerCannotReadIsOneOfAnAppliedCommand() {
    lead(StateMachine.of(command -> Buffer.buffer("much")));
    Future<Integer> reply = apply(3);

    assertThat(reply.cause())
        .isInstanceOf(CodecException.class)
        .hasMessageContaining("its reply of 4 bytes cannot be decoded");
    assertThat(((CodecException) reply.cause()).isApplied()).isTrue();
  }

  @Test
  void aQueryThatCannotBeReadOrAnsweredFailsAloneAndALambdaAnswersNone() {
    lead(StateMachine.typed(DIGITS, DIGITS, (amount, index) -> amount));
    Future<Buffer> unreadable =
        fixture.node.read(Consistency.LINEARIZABLE, Buffer.buffer("what is it"));
    Future<Integer> unanswered = commands.read(Consistency.LINEARIZABLE, 1);
    fixture.run();

    assertThat(unreadable.cause()).hasMessageContaining("cannot decode the query");
    assertThat(unanswered.cause()).hasMessageContaining("override TypedStateMachine.query");
    assertThat(apply(3).result()).isEqualTo(3);
  }

  // --- several, and many ------------------------------------------------------------------------

  @Test
  void severalCommandsAreAppliedTogether() {
    lead(StateMachine.typed(DIGITS, DIGITS, counter));
    Future<List<Integer>> totals = commands.applyAll(List.of(1, 2, 3));
    fixture.run();
    assertThat(totals.result()).containsExactly(1, 3, 6);
    assertThat(counter.indexes).containsExactly(2L, 2L, 2L);

    assertThat(commands.applyAll(List.of(4, -1)).cause())
        .hasMessageContaining("cannot be encoded, and was not sent");
    fixture.run();
    assertThat(counter.total).isEqualTo(6);
  }

  @Test
  void aStreamTakesObjectsAndGivesObjectsAndRefusesOneWithoutBytes() {
    lead(StateMachine.typed(DIGITS, DIGITS, counter));
    List<Integer> totals = new ArrayList<>();
    TypedCommandStream<Integer, Integer> stream = commands.commandStream().handler(totals::add);
    stream.write(1);
    Future<Void> refused = stream.write(-1);
    stream.write(2);
    Future<Void> end = stream.end();
    fixture.run();

    assertThat(refused.cause()).isInstanceOf(CodecException.class);
    assertThat(totals).containsExactly(1, 3);
    assertThat(end.succeeded()).isTrue();
  }

  @Test
  void aStreamContinuesAfterACommandThatTheApplicationRefuses() {
    lead(
        StateMachine.typed(
            DIGITS,
            DIGITS,
            (amount, index) -> {
              if (amount > 9) {
                throw new CommandRefusedException("TOO_MUCH", amount + " is too much");
              }
              return amount;
            }));
    List<Integer> totals = new ArrayList<>();
    TypedCommandStream<Integer, Integer> stream = commands.commandStream().handler(totals::add);
    stream.write(1);
    Future<Void> refused = stream.write(10);
    stream.write(2);
    Future<Void> end = stream.end();
    fixture.run();

    assertThat(refused.cause()).isInstanceOf(CommandRefusedException.class);
    assertThat(totals).containsExactly(1, 2);
    assertThat(end.succeeded()).isTrue();
  }

  @Test
  void aStreamEndsAtACommandThatTheMembersCannotRead() {
    lead(StateMachine.typed(DIGITS, DIGITS, counter));
    List<Throwable> failures = new ArrayList<>();
    TypedCommandStream<String, Integer> foreign =
        fixture
            .node
            .typed(Codec.string(), DIGITS)
            .commandStream()
            .exceptionHandler(failures::add)
            .handler(total -> {});
    foreign.write("1");
    Future<Void> unreadable = foreign.write("many");
    fixture.run();

    assertThat(unreadable.cause()).isInstanceOf(CodecException.class);
    assertThat(failures).singleElement().isInstanceOf(CommandStreamException.class);
    assertThat(((CommandStreamException) failures.get(0)).commandNumber()).isEqualTo(2);
  }

  // --- what there is for bytes ------------------------------------------------------------------

  /** A method, whatever its commands and its streams are. */
  private static String shape(Method method, Class<?> command, Class<?> stream) {
    List<String> takes = new ArrayList<>();
    for (Class<?> type : method.getParameterTypes()) {
      takes.add(type == command ? "command" : type.getSimpleName());
    }
    Class<?> gives = method.getReturnType();
    return (gives == stream ? "stream" : gives.getSimpleName()) + " " + method.getName() + takes;
  }

  @ParameterizedTest
  @ValueSource(classes = {RaftCommands.class, RaftNode.class, RaftSession.class, RaftClient.class})
  void theTypedApiMirrorsTheByteApi(Class<?> untyped) {
    Set<String> typed = new TreeSet<>();
    for (Method method : TypedCommands.class.getMethods()) {
      typed.add(shape(method, Object.class, TypedCommandStream.class));
    }
    for (Method method : untyped.getMethods()) {
      boolean takesCommands =
          Arrays.asList(method.getParameterTypes()).contains(Buffer.class)
              || method.getName().startsWith("apply")
              || method.getName().equals("whenReady")
              || method.getReturnType() == CommandStream.class;
      // Whoever has a codec needs no other decoder.
      boolean decodes = Arrays.asList(method.getParameterTypes()).contains(Function.class);
      // What follows the state gives commands as the log has them.
      boolean follows = method.getReturnType() == ReadStream.class;
      if (takesCommands && !decodes && !follows && !method.isBridge()) {
        assertThat(typed).contains(shape(method, Buffer.class, CommandStream.class));
      }
    }
  }
}
