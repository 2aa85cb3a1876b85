package io.vertxraft;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import java.util.List;
import org.junit.jupiter.api.Test;

/** One state machine object in several starts of a member. */
class StateMachineLifeTest {
  private static final Codec<String> TEXT = Codec.string();

  private static final class Counter implements StateMachine {
    private int total;

    @Override
    public Future<List<Buffer>> apply(List<Command> batch) {
      total += batch.size();
      return Future.succeededFuture(
          batch.stream().map(c -> Buffer.buffer().appendInt(total)).toList());
    }
  }

  private static final class Words implements TypedStateMachine<String, String> {
    private String all = "";

    @Override
    public String apply(String word, long index) {
      all += word;
      return all;
    }
  }

  private static Future<Long> begin(StateMachine stateMachine) {
    return new StateMachineLife(stateMachine).durableAppliedIndex();
  }

  /** A start in which one command is applied. */
  private static void live(StateMachine stateMachine) {
    StateMachineLife life = new StateMachineLife(stateMachine);
    assertThat(life.durableAppliedIndex().succeeded()).isTrue();
    life.apply(
        List.of(new Command(new EntryCodec("g").encode(1, 1, EntryType.COMMAND, new byte[1]))));
  }

  @Test
  void oneThatHasAppliedSomethingIsRefusedAtTheNextStart() {
    Counter counter = new Counter();
    live(counter);

    assertThat(begin(counter).cause())
        .hasMessageContaining("Counter still has the state of an earlier start")
        .hasMessageContaining("create a new state machine for each start");
    assertThat(begin(new Counter()).result()).isZero();
  }

  @Test
  void oneThatHasAppliedNothingMayBeStartedAgain() {
    Counter counter = new Counter();
    begin(counter);

    assertThat(begin(counter).result()).isZero();
  }

  @Test
  void aNewWrapperAroundAUsedStateMachineIsRejected() {
    Words words = new Words();
    live(StateMachine.typed(TEXT, TEXT, words));
    assertThat(begin(StateMachine.typed(TEXT, TEXT, words)).failed()).isTrue();

    Counter counter = new Counter();
    live(new DelegatingStateMachine(counter) {});
    assertThat(begin(new DelegatingStateMachine(counter) {}).failed()).isTrue();
  }

  @Test
  void aStateMachineThatReportsItsAppliedIndexIsAccepted() {
    Counter counter = new Counter();
    StateMachine keeping =
        new DelegatingStateMachine(counter) {
          @Override
          public Future<Long> durableAppliedIndex() {
            return Future.succeededFuture((long) counter.total);
          }
        };
    live(keeping);

    assertThat(begin(keeping).result()).isEqualTo(1);
  }

  @Test
  void aStateMachineWithoutFieldsCountsAsStateless() {
    StateMachine echo =
        batch -> Future.succeededFuture(batch.stream().map(Command::payload).toList());
    live(echo);

    assertThat(begin(echo).succeeded()).isTrue();
  }
}
