package io.vertxraft.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertxraft.RaftRole;
import io.vertxraft.RaftStatus;
import io.vertxraft.console.impl.cluster.ClusterFrame;
import io.vertxraft.console.impl.cluster.ClusterSampler;
import io.vertxraft.console.impl.cluster.EventRing;
import io.vertxraft.console.impl.cluster.OutageLog;
import io.vertxraft.tools.harness.Await;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("a frame waits for the local report, and a new frame for responses to later requests")
class ClusterSamplerTest {
  private final ScriptedNode node = new ScriptedNode("n1");
  private final List<ClusterFrame> published = new ArrayList<>();
  private final List<ClusterFrame> served = new ArrayList<>();
  private Handler<Long> timer;
  private Promise<RaftStatus> requestToN2;
  private final ClusterSampler sampler = stoppedSampler(600_000);

  private ClusterSampler stoppedSampler(long silentAfterMs) {
    return new ClusterSampler(
        withManualTimer(),
        node,
        new RaftConsoleOptions().setSilentAfterMs(silentAfterMs),
        new EventRing(10),
        new OutageLog(
            node, new EventRing(10), false, analysis -> Future.succeededFuture(List.of())),
        published::add);
  }

  @SuppressWarnings("unchecked")
  private Vertx withManualTimer() {
    return (Vertx)
        Proxy.newProxyInstance(
            Vertx.class.getClassLoader(),
            new Class<?>[] {Vertx.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("cancelTimer")) {
                return true;
              }
              timer = (Handler<Long>) arguments[1];
              return 1L;
            });
  }

  /** The last frame has no leader. Then n2 is elected, and responds when the test says so. */
  @BeforeEach
  void sampleBeforeAnElection() {
    List.of("n1", "n2", "n3").forEach(id -> node.says(Reports.lost(id, RaftRole.FOLLOWER, 7)));
    sampler.watch();
    node.says(Reports.follower("n1", "n2", 8)).says(Reports.follower("n3", "n2", 8));
    node.answers(
        "n2",
        () -> {
          requestToN2 = Promise.promise();
          return requestToN2.future();
        });
    published.clear();
  }

  private void assertServedWithN2AsLeader() {
    assertThat(served).hasSize(1);
    assertThat(served.get(0).view().claimant().map(MemberReport::nodeId)).contains("n2");
    assertThat(served.get(0).view().followers()).hasSize(2);
  }

  @Test
  void theTimerClosesTheRoundBeforeTheLeaderResponds() {
    sampler.newFrame(served::add);
    timer.handle(1L);
    assertThat(published).as("viewers do not wait for a slow peer").hasSize(1);
    assertThat(served).isEmpty();

    requestToN2.complete(Reports.leader("n2", 8));

    assertServedWithN2AsLeader();
  }

  @Test
  void aResponseToAnEarlierRequestLeadsToAnotherRound() {
    timer.handle(1L);
    sampler.newFrame(served::add);
    requestToN2.complete(Reports.lost("n2", RaftRole.CANDIDATE, 8));
    assertThat(served).isEmpty();

    requestToN2.complete(Reports.leader("n2", 8));

    assertServedWithN2AsLeader();
  }

  @Test
  void aFailedRequestEndsTheWait() {
    sampler.newFrame(served::add);

    requestToN2.fail("connection refused");

    assertThat(served).hasSize(1);
    assertThat(served.get(0).view().member("n2").map(MemberReport::error))
        .contains("connection refused");
  }

  @Test
  void theTimerFiresBeforeTheFirstLocalReport() {
    Promise<RaftStatus> own = Promise.promise();
    node.says(Reports.leader("n2", 8)).answers("n1", own::future);
    stoppedSampler(600_000).frame(served::add);
    timer.handle(1L);
    assertThat(published).isEmpty();
    assertThat(served).isEmpty();

    RaftStatus report = Reports.follower("n1", "n2", 8);
    own.complete(report);

    assertServedWithN2AsLeader();
    assertThat(served.get(0).groupId()).isNotNull().isEqualTo(report.getGroupId());
  }

  @Test
  void aSilentLocalMemberIsShownWithoutAReport() {
    node.answers("n1", () -> Promise.<RaftStatus>promise().future());
    stoppedSampler(1).frame(served::add);

    Await.until(
        () -> {
          timer.handle(1L);
          return !served.isEmpty();
        });

    MemberReport own = served.get(0).view().own().orElseThrow();
    assertThat(own.status()).isNull();
    assertThat(own.error()).as("served before the request is abandoned").isNull();
  }

  @Test
  void aLaterLocalReportIsNotAwaited() {
    node.says(Reports.leader("n2", 8)).answers("n1", () -> Promise.<RaftStatus>promise().future());
    timer.handle(1L);
    assertThat(published).isEmpty();

    timer.handle(1L);

    assertThat(published).hasSize(1);
  }

  @Test
  void closingEndsTheWait() {
    sampler.newFrame(served::add);

    sampler.close();

    assertThat(served).hasSize(1).containsOnlyNulls();
  }
}
