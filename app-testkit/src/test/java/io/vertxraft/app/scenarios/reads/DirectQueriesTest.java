package io.vertxraft.app.scenarios.reads;

import static io.vertxraft.Consistency.LEASE;
import static io.vertxraft.Consistency.LINEARIZABLE;
import static io.vertxraft.Consistency.LOCAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.Consistency;
import io.vertxraft.RaftNode;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.scenarios.reads.Counters.Both;
import io.vertxraft.app.scenarios.reads.Counters.Fill;
import io.vertxraft.app.scenarios.reads.Counters.Pair;
import io.vertxraft.app.scenarios.reads.Counters.Step;
import io.vertxraft.app.scenarios.reads.Counters.Where;
import io.vertxraft.app.testkit.TestCluster;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.tools.harness.Await;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The queries of remote clients that do not cross to the state machine's thread. */
@Tag("integration")
class DirectQueriesTest {
  /** No two contexts share an event loop. */
  private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(32));

  private final Counters counters = new Counters();
  private final AtomicReference<String> ranOn = new AtomicReference<>();
  private TestCluster cluster;
  private AppClient client;
  private String stateMachine;

  @AfterEach
  void close() {
    vertx.close().await();
  }

  private void start(RaftModel<?> model) {
    cluster = TestCluster.of(1, model).start(vertx);
    client = cluster.client();
    client.apply(new Fill()).await();
    stateMachine = client.read(new Where(0)).await();
    counters.withinBoth = () -> ranOn.set(Thread.currentThread().getName());
  }

  private void awaitDirectReads(Consistency level) {
    Await.until(
        "a direct " + level + " read",
        () ->
            Stream.generate(() -> client.read(new Both(), level).await())
                .limit(100)
                .anyMatch(pair -> !ranOn.get().equals(stateMachine)));
  }

  @Test
  void aShortQuerySeesTheLatestWriteAtEveryConsistency() {
    start(counters.transactional());

    for (Consistency level : List.of(LINEARIZABLE, LEASE, Consistency.bounded(1_000), LOCAL)) {
      awaitDirectReads(level);
      long count = client.apply(new Step()).await();

      assertThat(client.read(new Both(), level).await()).isEqualTo(new Pair(count, count));
      assertThat(client.readWithRevision(new Both()).await().revision())
          .isEqualTo(client.readWithRevision(new Where(Counters.FILLED)).await().revision());
    }
  }

  @Test
  void withoutTheDeclarationEveryQueryStaysOnTheStateMachinesThread() {
    start(counters.model(RaftModel.transactional(Counters.State.class)));

    assertThat(Stream.generate(() -> client.read(new Where(1), LEASE).await()).limit(3_000))
        .containsOnly(stateMachine);
  }

  @Test
  void aLongQueryOfAShortKindRunsOnAWorker() {
    start(counters.transactional());

    for (Consistency level : List.of(LINEARIZABLE, LEASE)) {
      Await.until(
          "a direct read",
          () ->
              Stream.generate(() -> client.read(new Where(1), level).await())
                  .limit(100)
                  .anyMatch(thread -> !thread.equals(stateMachine)));

      assertThat(client.read(new Where(Counters.FILLED), level).await()).contains("queries");
      assertThat(client.read(new Where(1), level).await()).isEqualTo(stateMachine);
    }
  }

  @Test
  void refusalsAndFailuresArriveAsFromTheStateMachine() {
    start(counters.transactional());
    awaitDirectReads(LEASE);

    counters.withinBoth =
        () -> {
          throw new CommandRefusedException("NO", "refused");
        };
    assertThatThrownBy(() -> client.read(new Both(), LEASE).await())
        .isInstanceOf(CommandRefusedException.class)
        .hasMessageContaining("refused");
    counters.withinBoth =
        () -> {
          throw new IllegalStateException("a secret");
        };
    assertThatThrownBy(() -> client.read(new Both(), LEASE).await())
        .hasMessageContaining("the handler of query 'both' threw")
        .hasMessageNotContaining("secret");
  }

  @Test
  void bytesThatAreNoQueryAreRejected() {
    start(counters.transactional());
    awaitDirectReads(LOCAL);
    RaftNode node = cluster.leader().node();

    Future<String> reason =
        node.serve(ClientRequest.read("local", 1_000, Buffer.buffer("?"))).map(it -> it.reason());

    assertThat(reason.await()).isEqualTo("INVALID_COMMAND");
  }
}
