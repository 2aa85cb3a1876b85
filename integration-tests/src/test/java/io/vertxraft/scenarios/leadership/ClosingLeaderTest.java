package io.vertxraft.scenarios.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftOptions;
import io.vertxraft.protocol.ForwardReply;
import io.vertxraft.protocol.ForwardRequest;
import io.vertxraft.protocol.Message;
import io.vertxraft.runtime.command.ForwardReplies;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.testkit.impl.run.Internals;
import io.vertxraft.testkit.impl.run.SimCluster;
import io.vertxraft.testkit.impl.run.SimNode;
import io.vertxraft.testkit.impl.sim.LinkMode;
import io.vertxraft.testkit.impl.sim.MessageRule;
import io.vertxraft.testkit.impl.sim.SimCommand;
import io.vertxraft.testkit.impl.sim.SimCommand.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A leader that is closed leaves no command of a responsive follower with an unknown outcome. */
class ClosingLeaderTest {
  private static final long ELECTION_TIMEOUT_MS = 1_000;

  private final List<Future<Buffer>> results = new ArrayList<>();
  private SimCluster cluster;
  private SimNode leader;

  /** Has the lowest priority, so it neither leads nor takes over. */
  private SimNode follower;

  private void start(long seed) {
    RaftOptions options =
        new RaftOptions()
            .setGroupId("sim")
            .setElectionTimeoutMs(ELECTION_TIMEOUT_MS)
            .setHeartbeatIntervalMs(200);
    cluster = new SimCluster(seed, List.of(3, 2, 0), options);
    cluster.network().eachLink(link -> link.mode(LinkMode.CONNECTION));
    cluster.bootAll();
    cluster.run(5 * ELECTION_TIMEOUT_MS);
    leader = cluster.leader();
    follower = cluster.node("n3");
  }

  private void put(SimNode node) {
    Buffer command = new SimCommand(Operation.PUT, 9, results.size() + 1L, 0, 1, 0, 0).encode();
    results.add(node.runtime().apply(command));
  }

  private void assertCertainOutcomes() {
    cluster.run(3 * ELECTION_TIMEOUT_MS);
    assertThat(results)
        .isNotEmpty()
        .allMatch(result -> result.succeeded() || result.cause() instanceof Rejected);
  }

  private static long nanos(long ms) {
    return TimeUnit.MILLISECONDS.toNanos(ms);
  }

  static LongStream seeds() {
    return LongStream.range(0, 20);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void everyCommandHasACertainOutcomeOnLinksOfAnyLatency(long seed) {
    start(seed);
    Random random = new Random(seed);
    cluster.network().eachLink(link -> link.delay(nanos(random.nextInt(100))).jitter(nanos(5)));

    Future<Void> closed = leader.runtime().close();
    for (int i = 0; i < 300; i++) {
      cluster.nodes().stream().filter(node -> node != leader).forEach(this::put);
      cluster.run(3);
    }

    assertCertainOutcomes();
    assertThat(closed.succeeded()).isTrue();
    assertThat(results).anyMatch(Future::succeeded);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void itWaitsForAFollowerThatLearnsOfTheNewLeaderLate(boolean transferredBefore) {
    start(1);
    cluster.network().clog("n2", follower.nodeId(), nanos(300));
    if (transferredBefore) {
      Future<Void> transferred = leader.runtime().transferLeadership();
      assertThat(cluster.runUntil(transferred::succeeded, 100)).isTrue();
    }

    Future<Void> closed = leader.runtime().close();
    cluster.run(150);
    put(follower);

    assertThat(cluster.runUntil(closed::succeeded, 250)).isTrue();
    assertCertainOutcomes();
  }

  @ParameterizedTest
  @ValueSource(classes = {ForwardRequest.class, ForwardReply.class})
  void itWaitsUntilTheFollowerHasItsReplies(Class<? extends Message> delayed) {
    start(1);
    MessageRule slow = cluster.network().hold(delayed).times(1);
    put(follower);
    cluster.run(50);

    Future<Void> closed = leader.runtime().close();
    cluster.run(ELECTION_TIMEOUT_MS - 100);
    assertThat(closed.isComplete()).isFalse();
    slow.release();

    assertThat(cluster.runUntil(closed::succeeded, 50)).isTrue();
    assertCertainOutcomes();
  }

  @Test
  void aFollowerWaitsForALostReplyLittleLongerThanTheLeaderCanSendIt() {
    start(1);
    cluster.network().drop(ForwardReply.class).times(1);
    put(follower);
    cluster.run(50);

    leader.runtime().close();

    assertThat(cluster.runUntil(results.get(0)::failed, ELECTION_TIMEOUT_MS + 500)).isTrue();
  }

  @Test
  void itDoesNotWaitForAFollowerThatHasBeenSilentForAnElectionTimeout() {
    start(1);
    follower.machine().freeze(nanos(10 * ELECTION_TIMEOUT_MS));
    cluster.run(ELECTION_TIMEOUT_MS);

    Future<Void> closed = leader.runtime().close();

    assertThat(cluster.runUntil(closed::succeeded, 100)).isTrue();
  }

  @Test
  void itDoesNotWaitForAFollowerThatHasAnnouncedItsOwnShutdown() {
    start(1);
    follower.runtime().close();
    cluster.run(50);

    Future<Void> closed = leader.runtime().close();

    assertThat(cluster.runUntil(closed::succeeded, 100)).isTrue();
  }

  @Test
  void itDoesNotWaitForAFollowerThatFailsThePoll() {
    start(1);
    MessageRule polls = cluster.network().drop(ForwardRequest.class).to(follower.nodeId());
    Internals.onEachSend(
        cluster,
        (from, to, message) -> {
          if (message instanceof ForwardRequest poll && to.equals(follower.nodeId())) {
            GroupIdentity sender = Internals.identity(follower);
            Message reply =
                ForwardReplies.failed(poll.requestId(), new IllegalStateException("no envelope"));
            cluster.network().inject(sender, cluster.network().originOf(sender), from, reply);
          }
        });

    Future<Void> closed = leader.runtime().close();

    assertThat(cluster.runUntil(closed::succeeded, 100)).isTrue();
    assertThat(polls.hits()).isEqualTo(1);
  }

  @Test
  void itWaitsAtMostAnElectionTimeoutForAFollowerThatKeepsForwarding() {
    start(1);
    cluster.network().cut("n2", follower.nodeId());

    Future<Void> closed = leader.runtime().close();
    for (long ms = 0; ms < ELECTION_TIMEOUT_MS + 100; ms += 10) {
      put(follower);
      cluster.run(10);
    }

    assertThat(closed.succeeded()).isTrue();
  }
}
