package io.vertxraft.runtime.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.reactivex.rxjava3.core.Flowable;
import io.reactivex.rxjava3.core.FlowableTransformer;
import io.reactivex.rxjava3.observers.TestObserver;
import io.reactivex.rxjava3.processors.PublishProcessor;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.BatchFailure;
import io.vertxraft.Codec;
import io.vertxraft.CodecException;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.CommandStreamException;
import io.vertxraft.RaftCommands;
import io.vertxraft.RaftException;
import io.vertxraft.RaftSession;
import io.vertxraft.SessionOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.TypedCommandStream;
import io.vertxraft.TypedCommands;
import io.vertxraft.impl.client.NetworkClient;
import io.vertxraft.runtime.SnapshotFixture;
import io.vertxraft.rx.RaftFlowables;
import io.vertxraft.rx.RxTypedCommands;
import io.vertxraft.spi.ClientChannel;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every applied command of a batch, stream or flow has an outcome, whatever happens to others. */
class BatchOutcomesTest {
  private static final Codec<String> TEXT = Codec.string();

  /** Cannot decode the reply "garbled", and decodes "nothing" to null. */
  private static final Codec<String> REPLIES =
      Codec.of(
          TEXT::encode,
          bytes ->
              switch (bytes.toString()) {
                case "garbled" -> throw new IllegalArgumentException("garbled");
                case "nothing" -> null;
                default -> bytes.toString();
              });

  /** Cannot decode the command "malformed". */
  private static final Codec<String> PICKY =
      Codec.of(
          TEXT::encode,
          bytes -> {
            if (bytes.toString().equals("malformed")) {
              throw new IllegalArgumentException("malformed");
            }
            return bytes.toString();
          });

  enum Caller {
    MEMBER,
    SESSION,
    CLIENT
  }

  private final SnapshotFixture fixture = new SnapshotFixture();
  private final List<String> applied = new ArrayList<>();
  private final List<Object> emitted = new ArrayList<>();
  private final List<Throwable> failures = new ArrayList<>();

  @BeforeEach
  void lead() {
    fixture.base.stateMachine =
        StateMachine.typed(
            PICKY,
            TEXT,
            (command, index) -> {
              if (command.equals("taken")) {
                throw new CommandRefusedException("TAKEN", "the seat is taken");
              }
              applied.add(command);
              return command;
            });
    fixture.lead();
  }

  private RaftCommands bytes(Caller caller) {
    return switch (caller) {
      case MEMBER -> fixture.node;
      case SESSION -> {
        Future<RaftSession> session = fixture.node.session(new SessionOptions());
        yield done(session).result();
      }
      case CLIENT -> new NetworkClient(fixture.base.scheduler, new SessionOptions(), new ToNode());
    };
  }

  private TypedCommands<String, String> typed(Caller caller) {
    return bytes(caller).typed(TEXT, REPLIES);
  }

  private <T> Future<T> done(Future<T> call) {
    fixture.run();
    return call;
  }

  private <C, R> void flow(Flowable<C> commands, FlowableTransformer<C, R> operator) {
    assertThat(commands.compose(operator).subscribe(emitted::add, failures::add)).isNotNull();
    fixture.run();
  }

  /** Each outcome as its reply, the kind of its refusal, or a word for its failure. */
  private static List<String> words(List<?> outcomes) {
    return outcomes.stream().map(outcome -> word((AsyncResult<?>) outcome)).toList();
  }

  private static String word(AsyncResult<?> outcome) {
    if (outcome.cause() instanceof CommandRefusedException refusal) {
      return refusal.kind();
    }
    if (outcome.cause() instanceof CodecException unreadable) {
      return unreadable.isApplied() ? "UNREADABLE" : "INVALID";
    }
    return outcome.cause() instanceof RaftException ? "RAFT" : String.valueOf(outcome.result());
  }

  private static List<String> outcomesOf(Throwable failure) {
    return words(((BatchFailure) failure).outcomes());
  }

  @ParameterizedTest
  @EnumSource
  void aBatchWithARefusalFailsAsARefusalAndHoldsEveryOutcome(Caller caller) {
    Throwable failure = done(typed(caller).applyAll(List.of("a", "taken", "garbled", "b"))).cause();

    assertThat(failure).isInstanceOf(CommandRefusedException.class).hasMessage("the seat is taken");
    assertThat(((CommandRefusedException) failure).kind()).isEqualTo("TAKEN");
    assertThat(failure.toString()).endsWith("(2 of 4 commands succeeded: see outcomes())");
    assertThat(outcomesOf(failure)).containsExactly("a", "TAKEN", "UNREADABLE", "b");
  }

  @ParameterizedTest
  @EnumSource
  void aBatchWithAnUnreadableReplyHoldsEveryOutcome(Caller caller) {
    Throwable failure = done(typed(caller).applyAll(List.of("garbled", "nothing", "b"))).cause();

    assertThat(((CodecException) failure).isApplied()).isTrue();
    assertThat(outcomesOf(failure)).containsExactly("UNREADABLE", "null", "b");
  }

  @ParameterizedTest
  @EnumSource
  void aBatchOfBytesHasTheRefusalAmongItsReplies(Caller caller) {
    RaftCommands commands = bytes(caller);
    Buffer taken = Buffer.buffer("taken");

    List<Buffer> replies = done(commands.applyAll(List.of(taken, Buffer.buffer("a")))).result();
    List<Buffer> alone = done(commands.applyAll(List.of(taken))).result();

    assertThat(CommandRefusedException.in(replies.get(0)).kind()).isEqualTo("TAKEN");
    assertThat(replies.get(1)).hasToString("a");
    assertThat(alone).containsExactly(replies.get(0));
  }

  @ParameterizedTest
  @EnumSource
  void withOutcomesNoCallStreamOrFlowFailsBecauseOfOneCommand(Caller caller) {
    TypedCommands<String, AsyncResult<String>> commands = typed(caller).withOutcomes();
    List<String> sent = List.of("taken", "a", "garbled", "nothing", "b");
    List<String> expected = List.of("TAKEN", "a", "UNREADABLE", "null", "b");

    assertThat(word(done(commands.apply("taken")).result())).isEqualTo("TAKEN");
    assertThat(words(done(commands.applyAll(sent)).result())).isEqualTo(expected);

    List<AsyncResult<String>> read = new ArrayList<>();
    TypedCommandStream<String, AsyncResult<String>> stream =
        commands.commandStream().handler(read::add);
    sent.forEach(stream::write);
    assertThat(done(stream.end()).succeeded()).isTrue();
    assertThat(words(read)).isEqualTo(expected);

    flow(Flowable.fromIterable(sent), RaftFlowables.apply(commands, 2));
    assertThat(words(emitted)).isEqualTo(expected);
    assertThat(failures).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void aStreamThatEndsAtAnUnreadableReplyReportsTheCommandsInFlight(Caller caller) {
    TypedCommandStream<String, String> stream =
        typed(caller).commandStream().handler(emitted::add).exceptionHandler(failures::add);
    List.of("a", "garbled", "taken", "b").forEach(stream::write);
    fixture.run();

    assertThat(emitted).containsExactly("a");
    CommandStreamException failure = (CommandStreamException) failures.get(0);
    assertThat(failure.commandNumber()).isEqualTo(2);
    assertThat(failure.sentAfter()).isEqualTo(2);
    assertThat(words(failure.laterReplies())).containsExactly("TAKEN", "b");
  }

  @ParameterizedTest
  @EnumSource
  void aFlowThatEndsAtARefusalReportsEveryCommandThatWasApplied(Caller caller) {
    Flowable<String> commands = Flowable.just("a", "taken", "b", "c", "d", "e", "f", "g");

    flow(commands, RaftFlowables.apply(typed(caller), 4));

    assertThat(emitted).containsExactly("a");
    assertThat(applied).containsExactly("a", "b", "c");
    assertThat(failures).singleElement().isInstanceOf(CommandRefusedException.class);
    assertThat(((BatchFailure) failures.get(0)).offset()).isEqualTo(1);
    assertThat(outcomesOf(failures.get(0))).containsExactly("TAKEN", "b", "c");
  }

  @ParameterizedTest
  @EnumSource
  void aBatchWithAnInvalidCommandIsNotAppliedAtAll(Caller caller) {
    Future<?> batch = done(typed(caller).applyAll(List.of("a", "malformed")));

    assertThat(word(batch)).isEqualTo("INVALID");
    assertThat(batch.cause()).isNotInstanceOf(BatchFailure.class);
    assertThat(applied).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void aFlowThatEndsAtAnInvalidCommandReportsTheCommandsInFlight(Caller caller) {
    flow(Flowable.just("a", "malformed", "b"), RaftFlowables.apply(typed(caller)));
    fixture.advanceMs(60_000);

    assertThat(emitted).containsExactly("a");
    CommandStreamException failure = (CommandStreamException) failures.get(0);
    assertThat(failure.getCause()).isInstanceOf(CodecException.class);
    assertThat(failure.laterReplies()).allMatch(Future::isComplete);
    assertThat(words(failure.laterReplies().stream().filter(Future::succeeded).toList()))
        .isEqualTo(applied.subList(1, applied.size()));
  }

  @Test
  void aFlowWhoseMemberClosesAfterARefusalReportsBoth() {
    PublishProcessor<String> commands = PublishProcessor.create();
    flow(commands, RaftFlowables.apply(typed(Caller.MEMBER)));
    fixture.base.diskIsStuck = true;
    commands.onNext("taken");
    fixture.run();
    commands.onNext("a");
    commands.onNext("b");
    fixture.run();
    fixture.base.sync();
    fixture.run();
    assertThat(commands.hasSubscribers()).isFalse();
    assertThat(failures).as("waits for the commands in flight").isEmpty();

    fixture.node.close();
    fixture.advanceMs(60_000);

    assertThat(outcomesOf(failures.get(0))).containsExactly("TAKEN", "RAFT", "RAFT");
  }

  @Test
  void theExceptionOfADecoderCarriesTheOutcomes() {
    flow(
        Flowable.just("1", "x", "3").map(Buffer::buffer),
        RaftFlowables.<Integer>apply(fixture.node, reply -> Integer.valueOf(reply.toString())));

    assertThat(failures).singleElement().isInstanceOf(NumberFormatException.class);
    BatchFailure rest = (BatchFailure) failures.get(0).getSuppressed()[0];
    assertThat(rest.outcomes().get(1).result()).isEqualTo(3);
  }

  @Test
  void rxJavaReportsANullReplyAsApplied() {
    RxTypedCommands<String, String> commands = RxTypedCommands.of(typed(Caller.MEMBER));

    TestObserver<String> plain = commands.rxApply("nothing").test();
    TestObserver<AsyncResult<String>> outcome = commands.withOutcomes().rxApply("nothing").test();
    flow(Flowable.just("nothing", "a"), commands.commandStream());

    plain.assertError(failure -> ((CodecException) failure).isApplied());
    assertThat(words(outcome.values())).containsExactly("null");
    assertThat(outcomesOf(failures.get(0))).containsExactly("UNREADABLE", "a");
  }

  /** A network that loses nothing. */
  private final class ToNode implements ClientChannel {
    @Override
    public Future<ClientReply> send(String nodeId, ClientRequest request, long timeoutMs) {
      return fixture.node.serve(request);
    }

    @Override
    public Future<Void> close() {
      return Future.succeededFuture();
    }
  }
}
