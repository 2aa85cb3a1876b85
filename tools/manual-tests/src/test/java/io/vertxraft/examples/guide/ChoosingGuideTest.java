package io.vertxraft.examples.guide;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.Consistency;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.app.rx.RxAppClient;
import io.vertxraft.app.testkit.TestCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The application API accepts the argument order of the low-level API. */
class ChoosingGuideTest {
  record Increment() implements Write<Long> {}

  record Total() implements Query<Long> {}

  record Count(StateMap<String, Long> totals) {}

  private static final RaftModel<Count> MODEL =
      RaftModel.transactional(Count.class)
          .write(
              "increment",
              Increment.class,
              (count, write, ctx) -> count.totals().merge("all", 1L, Long::sum))
          .query("total", Total.class, (count, query) -> count.totals().get("all"));

  @RegisterExtension final TestCluster cluster = TestCluster.of(3, MODEL);

  @Test
  void aReadTakesItsConsistencyFirst() {
    AppClient member = cluster.member("n1");
    cluster.client().apply(new Increment()).await();
    assertThat(member.read(Consistency.LINEARIZABLE, new Total()).await()).isEqualTo(1);

    // Without a quorum, only a local read succeeds.
    cluster.partition("n1");

    assertThat(member.read(Consistency.LOCAL, new Total()).await()).isEqualTo(1);
    assertThat(RxAppClient.of(member).rxRead(Consistency.LOCAL, new Total()).blockingGet())
        .isEqualTo(1);
  }
}
