package io.vertxraft.app.scenarios.transactional;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateValue;
import io.vertxraft.app.Write;
import io.vertxraft.app.testkit.TestModel;
import org.junit.jupiter.api.Test;

/** The random numbers of a transactional model repeat only in the testkit. */
class RandomTest {
  record State(StateValue<Long> unused) {}

  record Draw() implements Write<Long> {}

  private static final RaftModel<State> MODEL =
      RaftModel.transactional(State.class)
          .write("draw", Draw.class, (s, w, ctx) -> ctx.random().nextLong());

  private static long firstOfNewGroup() {
    Vertx vertx = Vertx.vertx();
    try {
      RaftApp<State> app = new RaftApp<>(MODEL, new RaftAppOptions().setTemporary(true));
      vertx.deployVerticle(app).await();
      return app.apply(new Draw()).await();
    } finally {
      vertx.close().await();
    }
  }

  @Test
  void twoGroupsDrawDifferentNumbers() {
    assertThat(firstOfNewGroup()).isNotEqualTo(firstOfNewGroup());
  }

  @Test
  void aTestModelRepeatsItsNumbers() {
    assertThat(TestModel.of(MODEL).apply(new Draw()))
        .isEqualTo(TestModel.of(MODEL).apply(new Draw()));
  }
}
