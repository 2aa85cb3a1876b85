package io.vertxraft.cluster;

import static io.vertxraft.cluster.Outcomes.await;
import static io.vertxraft.tools.harness.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VertxOptions;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertxraft.testkit.FreePorts;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class NodeListenerTest extends ClusterTestBase {
  private final List<String> events = new CopyOnWriteArrayList<>();

  @Test
  void eventsComeInLogOrderOnAPlainThreadWithTheListAsOfEachEvent() {
    TestNode node = node();
    Promise<Void> proceed = Promise.promise();
    List<List<String>> lists = new CopyOnWriteArrayList<>();
    AtomicBoolean onVertxThread = new AtomicBoolean();
    node.listen(
        event -> {
          await(proceed.future());
          onVertxThread.compareAndSet(false, Context.isOnVertxThread());
          lists.add(node.manager.getNodes());
          events.add(event);
          throw new IllegalStateException("expected by the test");
        });

    TestNode second = node();
    TestNode third = node();
    await(second.leave());
    until(
        "the newest list is known",
        () -> node.manager.getNodes().equals(List.of(node.id(), third.id())));
    proceed.complete();

    until("all events are delivered", () -> events.size() == 3);
    assertThat(events).containsExactly("+" + second.id(), "+" + third.id(), "-" + second.id());
    assertThat(lists)
        .containsExactly(
            List.of(node.id(), second.id()),
            List.of(node.id(), second.id(), third.id()),
            List.of(node.id(), third.id()));
    assertThat(onVertxThread).isFalse();
  }

  @Test
  void aLateListenerReceivesTheChangesSinceTheJoin() {
    TestNode stays = node();
    TestNode goes = node();
    TestNode node = node();
    TestNode comes = node();
    await(goes.leave());
    until(
        "the changes are known",
        () -> node.manager.getNodes().equals(List.of(stays.id(), node.id(), comes.id())));

    node.listen(events::add);

    until("the changes are delivered", () -> events.size() == 2);
    assertThat(events).containsExactly("+" + comes.id(), "-" + goes.id());
  }

  @Test
  void aSuspendedNodeSeesNoNodesAndIsNotifiedThatTheOthersLeaveAndReturn() {
    TestNode other = node();
    TestNode node = node(shortLived(), new VertxOptions());
    await(other.consume("orders").completion());
    assertThat(node.request("orders")).isEqualTo(other.id());
    node.listen(events::add);

    node.channel.partition(true);
    until(
        "the node is suspended", () -> node.manager.getNodes().isEmpty() && events.size() % 2 == 1);
    assertThat(node.manager.isActive()).isTrue();
    node.channel.partition(false);

    until("the node is back", () -> events.size() % 2 == 0);
    assertThat(events)
        .startsWith("-" + other.id(), "+" + other.id())
        .doesNotContain("+" + node.id(), "-" + node.id());
  }

  @Test
  void haStopsItsVerticlesWhileSuspendedAndStartsThemAgainEvenIfTheOtherNodeIsGone() {
    TestNode other = node();
    TestNode node = node(shortLived(), new VertxOptions().setHAEnabled(true));
    await(node.vertx.deployVerticle(Idle.class.getName(), new DeploymentOptions().setHa(true)));

    node.channel.partition(true);
    until("the verticle is stopped", () -> node.vertx.deploymentIDs().isEmpty());
    await(other.leave());
    node.channel.partition(false);

    until("the verticle runs again", () -> node.vertx.deploymentIDs().size() == 1);
  }

  @Test
  void aSlowListenerDoesNotSeeTheHaInfoOfANodeThatHasJoinedAfterItsEvent() {
    TestNode goes = node();
    TestNode node = node();
    Map<String, String> haInfo = node.manager.getSyncMap("__vertx.haInfo");
    Promise<Void> proceed = Promise.promise();
    node.listen(
        event -> {
          await(proceed.future());
          events.add(event + haInfo.keySet());
        });

    await(goes.leave());
    TestNode comes = node();
    haInfo.put(comes.id(), "{}");
    proceed.complete();

    until("both events are delivered", () -> events.size() == 2);
    assertThat(events)
        .containsExactly("-" + goes.id() + "[]", "+" + comes.id() + "[" + comes.id() + "]");
  }

  @Test
  void haInfoIsKeptWhileAnotherNodeRunsAndRemovedOnceAllRefuseConnections() {
    TestNode old = node();
    Map<String, String> haInfo = old.manager.getSyncMap("__vertx.haInfo");
    haInfo.put(old.id(), "{}");
    await(node().leave());
    assertThat(haInfo).containsOnlyKeys(old.id());

    // What a killed process leaves until its session expires: a port that refuses connections.
    await(
        Future.<Void>future(
            promise ->
                old.manager.setNodeInfo(
                    new NodeInfo("127.0.0.1", FreePorts.next(), null), promise)));
    node();

    assertThat(haInfo).isEmpty();
  }

  /** A verticle for HA to manage. */
  public static final class Idle extends io.vertx.core.VerticleBase {}
}
