package io.vertxraft.scenarios.vertx;

import static io.vertxraft.scenarios.vertx.GroupOfThree.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertxraft.LeaderTask;
import io.vertxraft.RaftNode;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.tools.harness.Await;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LeaderTaskTest {
  private final Vertx vertx = PausingClock.install(Vertx.vertx());
  private final List<String> log = new CopyOnWriteArrayList<>();
  private volatile Future<Void> started = Future.succeededFuture();
  private volatile Future<Void> stopped = Future.succeededFuture();
  private GroupOfThree group;
  private RaftNode leader;
  private RaftNode follower;

  private final class Job extends VerticleBase {
    private final long term;

    Job(long term) {
      this.term = term;
    }

    @Override
    public Future<?> start() {
      log.add("start " + term);
      return started;
    }

    @Override
    public Future<?> stop() {
      log.add("stop " + term);
      return stopped;
    }
  }

  @BeforeEach
  void start() throws Exception {
    group = new GroupOfThree(vertx);
    leader = group.leader().node();
    follower = group.members.get(group.members.get(0).node() == leader ? 1 : 0).node();
  }

  @AfterEach
  void close() throws Exception {
    get(vertx.close());
  }

  private long term() throws Exception {
    get(leader.whenReady());
    return get(leader.status()).getTerm();
  }

  private long leadAgain() throws Exception {
    get(leader.transferLeadership(follower.nodeId()));
    get(follower.whenReady());
    get(follower.transferLeadership(leader.nodeId()));
    return term();
  }

  @Test
  void aSlowStartOrFailingStopNeverOverlapsTheNextLeadership() throws Exception {
    Promise<Void> start = Promise.promise();
    Promise<Void> stop = Promise.promise();
    started = start.future();
    stopped = stop.future();
    long first = term();
    leader.whileLeader(Job::new);
    Await.until(() -> log.size() == 1);
    leadAgain();
    assertThat(log).containsExactly("start " + first);
    start.complete();
    Await.until(() -> log.size() == 2);
    long third = leadAgain();
    assertThat(log).containsExactly("start " + first, "stop " + first);
    stop.fail("cannot stop");
    Await.until(() -> log.size() == 3);
    get(leader.close());
    assertThat(log).endsWith("start " + third, "stop " + third);
  }

  @Test
  void aFailedStartIsRetriedAndTheTaskEndsWithItsHandleOrVerticle() throws Exception {
    long term = term();
    AtomicInteger attempts = new AtomicInteger();
    follower.whileLeader(Job::new);
    LeaderTask task =
        leader.whileLeader(
            own ->
                switch (attempts.incrementAndGet()) {
                  case 1 -> throw new IllegalStateException("no verticle");
                  case 2 -> context -> Future.failedFuture("no start");
                  default -> new Job(own);
                });
    Await.until(() -> log.size() == 1);
    get(task.close());
    assertThat(log).containsExactly("start " + term, "stop " + term);

    int deployments = vertx.deploymentIDs().size();
    String parent =
        get(vertx.deployVerticle(context -> Future.succeededFuture(leader.whileLeader(Job::new))));
    Await.until(() -> log.size() == 3);
    get(vertx.undeploy(parent));
    assertThat(log).hasSize(4);
    assertThat(vertx.deploymentIDs()).hasSize(deployments);
    leadAgain();
    assertThat(log.stream().filter(("start " + term())::equals)).isEmpty();
    assertThatIllegalArgumentException()
        .isThrownBy(() -> leader.whileLeader(Job::new, new DeploymentOptions().setInstances(2)));
  }
}
