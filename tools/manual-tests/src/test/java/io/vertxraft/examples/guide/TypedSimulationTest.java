package io.vertxraft.examples.guide;

import static io.vertxraft.examples.guide.TypedCounter.AMOUNT;
import static io.vertxraft.examples.guide.TypedCounter.TOTAL;

import io.vertxraft.testkit.run.RaftSimulation;
import org.junit.jupiter.api.Test;

class TypedSimulationTest {
  @Test
  void theTotalIsTheSameOnEveryMember() {
    RaftSimulation.typed(AMOUNT, TOTAL, TypedCounter::new)
        .commands(AMOUNT, random -> (int) random.below(10))
        .stateHash(counter -> counter.state().query(0))
        .seeds(1, 3)
        .run();
  }
}
