package io.vertxraft.app.scenarios.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.RaftAlarm;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateValue;
import io.vertxraft.app.Write;
import io.vertxraft.app.scenarios.Warnings;
import io.vertxraft.app.testkit.TestCluster;
import io.vertxraft.app.testkit.TestModel;
import io.vertxraft.tools.harness.Await;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The message of a handler's exception reaches the log and TestModel, and nobody else. */
@Tag("integration")
class ExceptionMessagesTest {
  private static final String CARD = "4111-2222";

  record State(StateValue<String> card) {}

  record Verify() implements Write<Long> {}

  record Schedule() implements Write<Long> {}

  record Refuse() implements Write<Long> {}

  record Peek() implements Query<Long> {}

  private static RaftModel<State> withHandlers(RaftModel<State> model) {
    return model
        .write("verify", Verify.class, (s, w, ctx) -> Long.parseLong(CARD))
        .write("schedule", Schedule.class, (s, w, ctx) -> ctx.schedule(Duration.ZERO, new Verify()))
        .write(
            "refuse",
            Refuse.class,
            (s, w, ctx) -> {
              throw new CommandRefusedException("BLOCKED", CARD);
            })
        .query("peek", Peek.class, (s, q) -> Long.parseLong(CARD));
  }

  abstract static class OfModel {
    private final RaftModel<State> model;
    @RegisterExtension final TestCluster cluster;

    OfModel(RaftModel<State> empty) {
      model = withHandlers(empty);
      cluster = TestCluster.of(1, model);
    }

    private String status() {
      return cluster.member(cluster.nodeIds().get(0)).node().status().await().toJson().encode();
    }

    @Test
    void callersGetTheClassAndTheIndexAndTheTextOfARefusal() {
      for (Future<Long> call :
          List.of(cluster.client().apply(new Verify()), cluster.client().read(new Peek()))) {
        assertThatThrownBy(call::await)
            .hasMessageMatching(".*NumberFormatException.* log index [0-9]+.*")
            .hasMessageNotContaining(CARD)
            .hasNoCause();
      }
      assertThatThrownBy(() -> cluster.client().apply(new Refuse()).await()).hasMessage(CARD);
    }

    @Test
    void failingQueriesDoNotFloodTheLog() {
      try (Warnings warnings = new Warnings()) {
        for (int i = 0; i < 50; i++) {
          assertThatThrownBy(() -> cluster.client().read(new Peek()).await());
        }

        assertThat(warnings.text()).contains(CARD);
        assertThat(warnings.containing("NumberFormatException")).hasSizeLessThan(10);
      }
    }

    @Test
    void theAlarmOfATimerHasOnlyTheClass() {
      cluster.client().apply(new Schedule()).await();

      Await.until(() -> status().contains(RaftAlarm.HANDLER_FAILED));
      assertThat(status()).contains("NumberFormatException").doesNotContain(CARD);
    }

    @Test
    void aTestGetsTheOriginal() {
      assertThatThrownBy(() -> TestModel.of(model).apply(new Verify()))
          .hasMessageContaining(CARD)
          .hasCauseInstanceOf(NumberFormatException.class);
      assertThatThrownBy(() -> TestModel.of(model).read(new Peek()))
          .hasMessageContaining(CARD)
          .hasCauseInstanceOf(NumberFormatException.class);
    }
  }

  @Nested
  class Transactional extends OfModel {
    Transactional() {
      super(RaftModel.transactional(State.class));
    }
  }

  @Nested
  class Managed extends OfModel {
    Managed() {
      super(RaftModel.managed(State.class));
    }
  }
}
