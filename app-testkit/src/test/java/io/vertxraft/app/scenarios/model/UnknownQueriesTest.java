package io.vertxraft.app.scenarios.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Vertx;
import io.vertxraft.Bootstrap;
import io.vertxraft.GroupOptions;
import io.vertxraft.Member;
import io.vertxraft.RaftException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftOptions;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.AppGroups;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.impl.member.HttpOutcome;
import io.vertxraft.app.rx.RxAppClient;
import io.vertxraft.app.scenarios.OwnState;
import io.vertxraft.app.testkit.TestCluster;
import io.vertxraft.app.testkit.TestModel;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.testkit.LocalNetwork;
import io.vertxraft.testkit.MemoryStorage;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A member rejects a query that its model does not know, like such a write. */
class UnknownQueriesTest {
  record State(StateMap<String, Long> stock) {}

  static class Counter {
    long count;
  }

  record Find(String name) implements Query<String> {}

  record FindIn(String name, String region) implements Query<String> {}

  record Count() implements Query<Long> {}

  private static final RaftModel<State> OLDER = older(RaftModel.transactional(State.class));
  private static final RaftModel<State> NEWER = newer(RaftModel.transactional(State.class));

  private final Vertx vertx = PausingClock.install(Vertx.vertx());

  private static <S> RaftModel<S> older(RaftModel<S> base) {
    return base.query("find", Find.class, (s, find) -> find.name().strip());
  }

  private static <S> RaftModel<S> newer(RaftModel<S> base) {
    return base.query("find", FindIn.class, (s, find) -> find.name())
        .query("count", Count.class, (s, count) -> 0L);
  }

  @AfterEach
  void close() {
    vertx.close().await();
  }

  private static void assertRejected(ThrowingCallable call, String... message) {
    assertThatThrownBy(call)
        .hasMessageContainingAll(message)
        .isInstanceOf(Rejected.class)
        .extracting(failure -> HttpOutcome.of((Throwable) failure))
        .isEqualTo(new HttpOutcome(400, "INVALID_COMMAND"));
  }

  private static void assertRejectsOnlyUnknownQueries(AppClient newer) {
    assertRejected(newer.read(new Count())::await, "has no query 'count'");
    assertRejected(RxAppClient.of(newer).rxRead(new Count())::blockingGet, "'count'");
    assertRejected(newer.readWithRevision(new FindIn("a", "eu"))::await, "'find'", "region");
    assertThat(newer.read(new FindIn("a", null)).await()).isEqualTo("a");
    assertThatThrownBy(newer.read(new FindIn(null, null))::await)
        .isNotInstanceOf(RaftException.class)
        .hasMessageContaining("the handler of query 'find' threw");
  }

  @Test
  void aMemberRejectsAnUnknownTagOrComponentButNotTheExceptionOfAHandler() {
    for (RaftModel<?> model : List.of(OLDER, older(OwnState.model(Counter.class, Counter::new)))) {
      try (TestCluster cluster = TestCluster.start(vertx, 1, model)) {
        assertRejectsOnlyUnknownQueries(cluster.connect(NEWER));
      }
    }
  }

  @Test
  void aHostedGroupRejectsThemToo() {
    RaftHost host =
        RaftHost.create(
            vertx,
            new RaftHostOptions()
                .setGroupDefaults(new RaftOptions().setBootstrap(Bootstrap.AUTO))
                .setNodeId("n1")
                .addNode(new Member("n1", "127.0.0.1", 1)),
            new MemoryStorage(),
            new LocalNetwork().transport(),
            AppGroups.stateMachines(vertx, OLDER));
    host.start().await();
    host.createGroup("g", new GroupOptions().setReplicas("n1")).await();

    assertRejectsOnlyUnknownQueries(AppGroups.of(vertx, NEWER, host).group("g"));
  }

  @Test
  void anUpgradedMemberRejectsANewQueryWhileTheEarlierModelAnswers() {
    RaftModel<State> earlier = older(RaftModel.managed(State.class));
    RaftModel<State> later = NEWER.version(1).after(earlier);

    assertRejected(() -> TestModel.of(later).version(0).read(new Count()), "the earlier model");
    try (TestCluster cluster = TestCluster.start(vertx, 3, earlier)) {
      AppClient upgraded = cluster.restart("n1", later);
      assertRejected(upgraded.read(new Count())::await, "has no query 'count'");
    }
  }
}
