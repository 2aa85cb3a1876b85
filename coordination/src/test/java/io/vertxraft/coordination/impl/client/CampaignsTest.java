package io.vertxraft.coordination.impl.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.coordination.impl.codec.LockKind;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.spi.ClientReply;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Singletons and leaders under faults, in virtual time. The stop timeout is 3 s. */
class CampaignsTest {
  private final SimGroup group = new SimGroup();
  private final Service first = new Service(group.join("a"));
  private final Service second = new Service(group.join("b"));

  /** A candidate that takes 2.9 s to stop. */
  private final class Service implements Campaign.Candidate {
    final SimGroup.Node node;
    final List<Long> tokens = new ArrayList<>();
    final Campaign campaign;
    long stopMs = 2_900;
    long stopRequestedMs;
    boolean running;
    Future<Void> drained = Future.succeededFuture();

    Service(SimGroup.Node node) {
      this.node = node;
      this.campaign = node.on(client -> client.campaign(LockKind.SINGLETON, "s", this));
      group.run(100);
    }

    @Override
    public Future<Void> start(Grant grant) {
      assertThat(running).isFalse();
      running = true;
      tokens.add(grant.token());
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> drain() {
      return drained.compose(requests -> node.client.drainLocks("singleton"::equals));
    }

    @Override
    public Future<Void> stop() {
      stopRequestedMs = group.nowMs();
      Promise<Void> stopped = Promise.promise();
      node.client.after(stopMs, stopped::complete);
      return stopped.future().andThen(done -> running = false);
    }
  }

  private void forbidOverlap() {
    assertThat(first.running).isTrue();
    group.always("one instance", () -> !(first.running && second.running));
  }

  @Test
  void aPartitionedSingletonHasStoppedWhenItsSuccessorStartsAndThenQueuesAgain() {
    forbidOverlap();

    first.node.requestsLost = true;

    assertThat(group.until(() -> second.running)).isLessThan(10_500);
    first.node.requestsLost = false;
    second.node.on(client -> second.campaign.close());
    group.until(() -> first.running);
    assertThat(List.of(first.tokens.get(0), second.tokens.get(0), first.tokens.get(1))).isSorted();
  }

  @Test
  void aPausedSingletonIsStoppedAtOnce() {
    long wakesMs = group.nowMs() + 30_000;

    first.node.pause(30_000);

    group.until(() -> first.stopRequestedMs > 0);
    assertThat(first.stopRequestedMs).isBetween(wakesMs, wakesMs + 10);
  }

  @Test
  void aStopThatEndsAfterAPauseDoesNotRestartItOnTheLostSession() {
    first.node.requestsLost = true;
    group.until(() -> first.stopRequestedMs > 0);
    first.node.requestsLost = false;
    group.until(first.node.client::hasTimeToStop);
    group.run(first.stopRequestedMs + first.stopMs - 1 - group.nowMs());
    assertThat(first.running).isTrue();

    first.node.pause(30_000);
    group.run(31_000);

    assertThat(second.running).isTrue();
    assertThat(first.tokens).hasSize(1);
  }

  @Test
  void withoutAQuorumItPausesAndThenContinuesWithTheSameToken() {
    forbidOverlap();
    group.crash("n1");
    group.crash("n2");
    group.run(60_000);
    assertThat(first.running).isFalse();

    group.start("n2");

    group.until(() -> first.running);
    assertThat(first.tokens).hasSize(2).containsOnly(first.tokens.get(0));
    assertThat(second.tokens).isEmpty();
  }

  @Test
  void aChangeOfLeaderDoesNotRestartIt() {
    group.crash(group.leader().nodeId());
    group.run(30_000);

    assertThat(first.stopRequestedMs).isZero();
  }

  @Test
  void anOperatorsReleaseLetsItStopFirst() {
    forbidOverlap();

    group.await(group.admin().release("default", LockKind.SINGLETON, "s", false));

    assertThat(group.until(() -> second.running)).isBetween(2_800L, 3_200L);
  }

  @Test
  void aBrokenStreamLetsItStopBeforeTheSessionIsReplaced() {
    forbidOverlap();
    first.node.nextReply =
        new ClientReply(
            ClientReply.Outcome.REJECTED, "TOO_LARGE", "too large", null, 0, 0, Buffer.buffer());

    first.node.submit(new Op.Add("c", 1));

    assertThat(group.until(() -> second.running)).isBetween(2_800L, 3_200L);
  }

  private Future<Grant> requestAction(String lock, String deploymentId) {
    LockHolder action =
        new LockHolder() {
          @Override
          public boolean isAction() {
            return true;
          }

          @Override
          public String deploymentId() {
            return deploymentId;
          }

          @Override
          public boolean isDeployed() {
            return true;
          }
        };
    return first.node.on(client -> client.lock(lock, 0, 0, action).result());
  }

  private Grant beginAction() {
    return group.await(requestAction("l", "singleton"));
  }

  private Future<Void> stopInOrder(long limitMs) {
    return first.node.on(
        client ->
            client
                .withdraw()
                .compose(withdrawn -> client.finishWork(limitMs))
                .compose(finished -> client.finishTerms(limitMs)));
  }

  private void assertThatAStopWaitsFor(Grant action) {
    stopInOrder(600_000);
    group.run(100_000);
    assertThat(first.stopRequestedMs).isZero();

    first.node.on(client -> action.release());

    assertThat(group.until(() -> first.stopRequestedMs > 0)).isLessThan(100);
  }

  @Test
  void itOutlastsAllWorkAlthoughASuccessorWaits() {
    forbidOverlap();

    assertThatAStopWaitsFor(group.await(requestAction("l", "other")));
    assertThat(group.until(() -> second.running)).isBetween(2_800L, 3_100L);
  }

  @Test
  void withoutASuccessorItOutlastsAllWork() {
    second.node.on(CoordinationClient::withdraw);
    Grant action = group.await(requestAction("l", "other"));

    assertThatAStopWaitsFor(action);
  }

  @Test
  void anActionThatItBeginsDuringItsLastRequestsIsFinishedAndLaterOnesAreRefused() {
    Promise<Void> requests = Promise.promise();
    first.drained = requests.future();
    stopInOrder(600_000);
    group.run(1_000);
    Grant late = beginAction();
    first.node.on(client -> requests.tryComplete());
    group.run(10_000);

    assertThat(first.stopRequestedMs).isZero();
    assertThat(requestAction("m", "singleton").cause()).hasMessageContaining("is stopping");
    Grant unused = group.await(requestAction("m", "other"));
    first.node.on(client -> late.release());
    assertThat(group.until(() -> first.stopRequestedMs > 0)).isLessThan(100);
  }

  @Test
  void requestsThatNeverEndTakeNoneOfItsTimeToStop() {
    forbidOverlap();
    first.drained = Promise.<Void>promise().future();

    stopInOrder(21_000);

    assertThat(group.until(() -> second.running)).isBetween(23_900L, 24_100L);
  }

  @Test
  void aStoppingNodeEndsItAfterItsActionsAndKeepsTheTermUntilItHasStopped() {
    forbidOverlap();
    first.stopMs = 60_000;
    Grant action = beginAction();

    assertThatAStopWaitsFor(action);
    assertThat(group.until(() -> second.running)).isBetween(60_000L, 60_200L);
  }

  @Test
  void anActionThatNeverEndsTakesNoneOfItsTimeToStop() {
    forbidOverlap();
    Grant unused = beginAction();

    stopInOrder(21_000);

    assertThat(group.until(() -> second.running)).isBetween(23_900L, 24_100L);
  }

  @Test
  void aWithdrawnNodeKeepsATermThatNoOtherNodeWaitsFor() {
    second.node.on(CoordinationClient::withdraw);
    group.run(100);

    first.node.on(CoordinationClient::withdraw);
    group.run(10_000);

    assertThat(first.stopRequestedMs).isZero();
    group.await(stopInOrder(21_000));
    group.run(1_000);
    assertThat(List.of(first.running, second.running)).containsOnly(false);
  }

  @Test
  void itIsStoppedOnlyAfterItsRequestsUnlessItsNodeIsCutOff() {
    forbidOverlap();
    first.drained = Promise.<Void>promise().future();
    stopInOrder(600_000);
    group.run(30_000);
    assertThat(first.stopRequestedMs).isZero();

    first.node.requestsLost = true;

    assertThat(group.until(() -> second.running)).isLessThan(10_500);
  }

  @Test
  void aStopInOrderThatHangsEndsAtItsLimit() {
    first.stopMs = 3_600_000;

    Future<Void> finished = stopInOrder(21_000);

    assertThat(group.until(() -> second.running)).isBetween(21_000L, 21_200L);
    group.await(finished);
  }

  @Test
  void aNodeThatIsCutOffWhileItStopsHasOnlyTheStopTimeout() {
    first.stopMs = 3_600_000;
    Future<Void> finished = stopInOrder(600_000);

    first.node.requestsLost = true;

    assertThat(group.until(finished::isComplete)).isLessThan(10_500);
  }

  @Test
  void aStopThatHangsDelaysTheSuccessorByTheStopTimeoutOnly() {
    first.stopMs = 3_600_000;

    Future<Void> closed = first.node.on(CoordinationClient::close);

    assertThat(group.until(() -> second.running)).isBetween(3_000L, 3_200L);
    group.await(closed);
  }
}
