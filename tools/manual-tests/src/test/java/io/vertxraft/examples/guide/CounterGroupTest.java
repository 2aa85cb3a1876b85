package io.vertxraft.examples.guide;

import static io.vertxraft.Consistency.LINEARIZABLE;
import static io.vertxraft.examples.guide.TypedCounter.AMOUNT;
import static io.vertxraft.examples.guide.TypedCounter.TOTAL;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import io.vertxraft.RaftNode;
import io.vertxraft.StateMachine;
import io.vertxraft.TypedCommands;
import io.vertxraft.testkit.TestGroup;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
@Timeout(300)
class CounterGroupTest {
  private TestGroup group;
  private List<RaftNode> nodes;

  @BeforeEach
  void start(Vertx vertx) {
    group = new TestGroup(vertx, 3, () -> StateMachine.typed(AMOUNT, TOTAL, new TypedCounter()));
    nodes = group.startAll().await();
  }

  /** Uses a session, which retries across elections. */
  private static TypedCommands<Integer, Long> counter(RaftNode node) {
    return node.session().await().typed(AMOUNT, TOTAL);
  }

  @Test
  void aRestartedMemberCatchesUp() {
    TypedCommands<Integer, Long> counter = counter(nodes.get(0));
    counter.apply(1).await();
    nodes.get(2).close().await();
    counter.apply(2).await();

    RaftNode again = group.start("n3").await();

    assertThat(counter(again).read(LINEARIZABLE, 0).await()).isEqualTo(3);
  }

  @Test
  void theMajorityServesDuringAPartition() {
    counter(nodes.get(0)).apply(1).await();

    group.network().isolate("n1");
    assertThat(counter(nodes.get(1)).apply(2).await()).isEqualTo(3);

    group.network().heal();
    assertThat(counter(nodes.get(0)).read(LINEARIZABLE, 0).await()).isEqualTo(3);
  }
}
