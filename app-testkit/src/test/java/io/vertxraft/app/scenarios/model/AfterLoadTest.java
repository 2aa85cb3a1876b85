package io.vertxraft.app.scenarios.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.testkit.TestModel;
import org.junit.jupiter.api.Test;

/** Derived data is rebuilt after a load. */
class AfterLoadTest {
  @Test
  void theInitialStateAndEveryLoadedOneArePrepared() {
    RaftModel<long[]> model =
        RaftModel.of(() -> new long[] {3, 0})
            .snapshots(
                (state, writer) -> writer.write(Buffer.buffer().appendLong(state[0])),
                reader -> reader.read().map(bytes -> new long[] {bytes.getLong(0), 0}))
            .afterLoad(state -> state[1] += 2 * state[0]);

    assertThat(TestModel.of(model).state()).containsExactly(3, 6);
    assertThat(TestModel.of(model).restart().state()).containsExactly(3, 6);
  }
}
