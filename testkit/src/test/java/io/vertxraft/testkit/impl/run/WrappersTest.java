package io.vertxraft.testkit.impl.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.StateMachine;
import io.vertxraft.testkit.impl.sim.PacedStateMachine;
import io.vertxraft.testkit.impl.sim.RecordingStateMachine;
import io.vertxraft.testkit.impl.sim.SimLoop;
import io.vertxraft.testkit.run.RaftSimulation;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The simulator's wrappers delegate every optional method of a state machine. */
class WrappersTest {
  private static final RecordingStateMachine.Listener NOBODY =
      new RecordingStateMachine.Listener() {
        @Override
        public void applied(long index, long term, long payloadHash, long stateHash) {}

        @Override
        public void saving(long index, long term, long stateHash) {}

        @Override
        public void loaded(long index, long term, long stateHash) {}
      };

  /** Wants to hear of ended sessions, and has applied something by itself. */
  private record Ambitious(long durable) implements StateMachine {
    @Override
    public Future<List<Buffer>> apply(List<Command> batch) {
      return Future.succeededFuture(List.of());
    }

    @Override
    public Future<Long> durableAppliedIndex() {
      return Future.succeededFuture(durable);
    }

    @Override
    public boolean wantsSessionEnds() {
      return true;
    }
  }

  private static StateMachine watched(StateMachine inside) {
    Application<StateMachine> application =
        new Application<>(() -> inside, random -> Buffer.buffer(), state -> {}, state -> 0);
    return new WatchedStateMachine<>(application, new SimLoop(1));
  }

  private static StateMachine paced(StateMachine inside) {
    return new PacedStateMachine(inside, null, new SimRandom(1, "pace"), 0, 0);
  }

  @Test
  void the_ends_of_sessions_are_wanted_through_every_wrapper() {
    StateMachine inside = new Ambitious(0);

    assertThat(watched(inside).wantsSessionEnds()).isTrue();
    assertThat(paced(inside).wantsSessionEnds()).isTrue();
    assertThat(new RecordingStateMachine(inside, NOBODY).wantsSessionEnds()).isTrue();
  }

  @Test
  void every_wrapper_delegates_the_durable_applied_index() {
    StateMachine inside = new Ambitious(7);

    assertThat(paced(inside).durableAppliedIndex().result()).isEqualTo(7);
    assertThat(new RecordingStateMachine(inside, NOBODY).durableAppliedIndex().result())
        .isEqualTo(7);
  }

  @Test
  void a_new_state_machine_that_claims_applied_entries_is_reported() {
    RaftSimulation<Ambitious> simulation =
        RaftSimulation.of(() -> new Ambitious(7))
            .commands(random -> Buffer.buffer("x"))
            .seeds(1, 1)
            .seconds(2);

    assertThatThrownBy(simulation::run)
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("durable applied index 7")
        .hasMessageContaining("return 0 from durableAppliedIndex");
  }
}
