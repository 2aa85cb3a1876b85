package io.vertxraft.cluster;

import static io.vertxraft.cluster.Outcomes.await;
import static io.vertxraft.tools.harness.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Lock;
import io.vertxraft.Member;
import io.vertxraft.testkit.FreePorts;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class LeaveTest extends ClusterTestBase {
  @Test
  void leavingTwiceSucceedsAndLaterCallsFail() {
    TestNode node = node();
    String id = node.id();
    AsyncMap<String, String> map = await(node.vertx.sharedData().getAsyncMap("map"));
    Lock lock = await(node.vertx.sharedData().getLock("lock"));
    MessageConsumer<Object> consumer = node.consume("orders");
    await(consumer.completion());
    assertThat(node.manager.isActive()).isTrue();

    Future<Void> first = node.leave();
    assertThat(node.manager.isActive()).isFalse();
    await(Future.all(first, node.leave()));
    await(node.leave());

    assertThat(node.id()).isEqualTo(id);
    for (Future<?> call :
        List.of(
            map.get("key"),
            node.lookUp("orders"),
            node.consume("more").completion(),
            node.vertx.sharedData().getLock("lock"))) {
      assertThatThrownBy(() -> await(call)).hasMessage("this node has left the cluster");
    }
    lock.release();
    await(consumer.unregister());
    await(node.vertx.close());
    assertThat(node.leave().succeeded()).isTrue();
  }

  @Test
  void vertxClosesWithoutAQuorumAlthoughAVerticleHasConsumers() {
    TestNode node = node(shortLived().setLeaveTimeoutMs(200), new VertxOptions());
    await(node.vertx.deployVerticle(context -> node.consume("orders").completion()));
    await(node.vertx.sharedData().getLock("lock"));
    node.channel.partition(true);
    Future<Void> pending = node.consume("never").completion();

    await(node.vertx.close());

    assertThat(node.host.closed().succeeded()).isTrue();
    assertThat(pending.succeeded()).isFalse();
  }

  @Test
  void leavingAfterAFailedJoinSucceeds() {
    options
        .setMembers(List.of(new Member("n1", "127.0.0.1", FreePorts.next())))
        .setJoinTimeoutMs(200);
    RaftClusterManager manager = new RaftClusterManager(options);

    assertThatThrownBy(() -> await(Vertx.builder().withClusterManager(manager).buildClustered()))
        .hasMessageStartingWith("no answer within 200 ms: ");

    assertThat(manager.isActive()).isFalse();
    await(Future.<Void>future(manager::leave));
    await(Future.<Void>future(new RaftClusterManager()::leave));
  }

  @Test
  void leavingWaitsForTheListenerWhichCanStillUseTheGroup() {
    TestNode node = node();
    Promise<Void> entered = Promise.promise();
    Promise<Void> proceed = Promise.promise();
    node.listen(
        event -> {
          entered.complete();
          await(proceed.future());
          node.manager.getSyncMap("failovers").put("state", "complete");
        });
    TestNode other = node();
    await(entered.future());

    Future<Void> left = node.leave();
    assertThat(other.manager.getSyncMap("failovers")).isEmpty();
    assertThat(left.isComplete()).isFalse();
    proceed.complete();

    await(left);
    assertThat(other.manager.getSyncMap("failovers")).containsEntry("state", "complete");
  }

  @Test
  void theListenerItselfCanLeave() {
    TestNode node = node(options.setLeaveTimeoutMs(600_000), new VertxOptions());
    AtomicBoolean left = new AtomicBoolean();
    node.listen(
        event -> {
          await(node.leave());
          left.set(true);
        });

    node();

    until("the listener has left", left::get);
  }

  @Test
  void aManagerServesOneVertx() {
    TestNode node = node();
    await(node.consume("orders").completion());

    assertThatThrownBy(
            () -> await(Vertx.builder().withClusterManager(node.manager).buildClustered()))
        .hasMessage("this RaftClusterManager has already been used: create one for each Vert.x");

    assertThat(node.request("orders")).isEqualTo(node.id());
  }
}
