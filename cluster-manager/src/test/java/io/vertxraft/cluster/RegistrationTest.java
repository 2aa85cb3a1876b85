package io.vertxraft.cluster;

import static io.vertxraft.cluster.Outcomes.await;
import static io.vertxraft.tools.harness.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertxraft.spi.ClientRequest.Kind;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RegistrationTest extends ClusterTestBase {
  private static void awaitAll(List<MessageConsumer<Object>> consumers) {
    await(Future.all(consumers.stream().map(MessageConsumer::completion).toList()));
  }

  private static List<MessageConsumer<Object>> consumeMany(TestNode node, int count) {
    return IntStream.range(0, count).mapToObj(i -> node.consume("many-" + i)).toList();
  }

  @Test
  void aLookupDoesNotShareAQueryThatWasSentBeforeARegistrationCompleted() {
    TestNode consumer = node();
    TestNode sender = node();
    sender.channel.hold(Kind.READ, Kind.WATCH);
    Future<List<RegistrationInfo>> early = sender.lookUp("orders");
    until("the first answer is held", () -> sender.channel.isHolding(Kind.READ));

    await(consumer.consume("orders").completion());
    Future<List<RegistrationInfo>> late = sender.lookUp("orders");
    sender.channel.hold(Kind.WATCH);

    await(early);
    assertThat(await(late)).extracting(RegistrationInfo::nodeId).containsExactly(consumer.id());
  }

  @Test
  void anAnswerIncludesTheEventsThatHaveOvertakenIt() {
    TestNode consumer = node();
    TestNode sender = node();
    sender.channel.hold(Kind.READ);
    Future<List<RegistrationInfo>> lookup = sender.lookUp("orders");
    until("the answer is held", () -> sender.channel.isHolding(Kind.READ));

    await(consumer.consume("orders").completion());
    TestNode marker = node();
    until(
        "the feed has passed the registration",
        () -> sender.manager.getNodes().contains(marker.id()));
    sender.channel.hold();

    assertThat(await(lookup)).extracting(RegistrationInfo::nodeId).containsExactly(consumer.id());
  }

  @Test
  void aMessageFailsPromptlyIfTheLastConsumerGoesDuringItsLookup() {
    TestNode consumer = node();
    TestNode sender = node();
    MessageConsumer<Object> registration = consumer.consume("orders");
    await(registration.completion());
    sender.channel.hold(Kind.READ);
    Future<?> reply = sender.vertx.eventBus().request("orders", "");
    until("the answer is held", () -> sender.channel.isHolding(Kind.READ));

    await(registration.unregister());
    TestNode marker = node();
    until("the feed has passed the removal", () -> sender.manager.getNodes().contains(marker.id()));
    sender.channel.hold();

    assertThatThrownBy(() -> await(reply)).hasMessage("No handlers for address orders");
  }

  @Test
  void registrationsGoInBatchesAndLeaveNothingBehind() {
    TestNode node = node();
    long records = voters.records();
    int before = node.channel.sent(Kind.COMMANDS) + node.channel.sent(Kind.COMMAND);

    // On the manager's own thread, so that the size of the batches does not depend on timing.
    List<MessageConsumer<Object>> consumers =
        await(node.host.run(client -> Future.succeededFuture(consumeMany(node, 2_500))));
    awaitAll(consumers);

    assertThat(node.channel.sent(Kind.COMMANDS) + node.channel.sent(Kind.COMMAND) - before)
        .isBetween(1, 25);
    assertThat(voters.records()).isEqualTo(records + 2_500);
    await(Future.all(consumers.stream().map(MessageConsumer::unregister).toList()));
    assertThat(voters.records()).isEqualTo(records);
  }

  @Test
  void aSenderSeesItsOwnNewConsumersAsSoonAsTheyHaveRegistered() {
    TestNode other = node();
    TestNode node = node();
    await(other.consume("orders").completion());
    assertThat(node.request("orders")).isEqualTo(other.id());

    MessageConsumer<Object> local =
        node.vertx.eventBus().localConsumer("orders", message -> message.reply("here"));
    await(local.completion());
    assertThat(List.of(node.request("orders"), node.request("orders")))
        .containsExactlyInAnyOrder("here", other.id());

    await(local.unregister());
    assertThat(List.of(node.request("orders"), node.request("orders"))).containsOnly(other.id());
  }

  @Test
  void aRemovalNeverOvertakesItsRegistration() {
    TestNode node = node();
    List<Future<Void>> removals =
        IntStream.range(0, 500).mapToObj(i -> node.consume("brief").unregister()).toList();
    await(Future.all(removals));

    assertThat(node().consumersOf("brief")).isEmpty();
  }

  @Test
  void localConsumersStayOnTheNodeAndNeedNoVoter() {
    TestNode node = node();
    node.channel.partition(true);

    await(
        node.vertx
            .eventBus()
            .localConsumer("local", message -> message.reply("here"))
            .completion());

    assertThat(node.request("local")).isEqualTo("here");
    node.channel.partition(false);
    await(node.consume("later").completion());
    assertThat(node().consumersOf("local")).isEmpty();
  }

  @Test
  void anOversizedAddressFailsAlone() {
    TestNode node = node();
    MessageConsumer<Object> bad = node.consume("a".repeat(2_000));
    MessageConsumer<Object> good = node.consume("good");

    assertThatThrownBy(() -> await(bad.completion()))
        .hasMessage("address of 2000 bytes exceeds 1024");
    await(good.completion());
    assertThat(node.consumersOf("a".repeat(2_000))).isEmpty();
  }

  @Test
  void aFeedThatHasSkippedEventsUpdatesTheAddressesAndTheNodes() {
    TestNode first = node();
    TestNode second = node();
    TestNode sender = node();
    await(first.consume("orders").completion());
    assertThat(sender.request("orders")).isEqualTo(first.id());
    sender.channel.hold(Kind.WATCH);
    await(second.consume("marker").completion());
    until("the feed is held", () -> sender.channel.isHolding(Kind.WATCH));

    await(first.leave());
    await(second.consume("orders").completion());
    // These push the events above out of the voters' buffers.
    AsyncMap<String, byte[]> map = await(second.vertx.sharedData().getAsyncMap("ballast"));
    for (int i = 0; i < 8; i++) {
      await(map.put("key", new byte[100_000]));
    }
    sender.channel.hold();

    until("the sender has the new consumer", () -> sender.reaches("orders", second));
    until(
        "the sender has the nodes",
        () -> sender.manager.getNodes().equals(List.of(second.id(), sender.id())));
    assertThat(List.of(sender.request("orders"), sender.request("orders")))
        .containsOnly(second.id());
  }

  @Test
  void afterALostSessionTheNodeReturnsWithItsIdAndAllItsConsumers() {
    TestNode other = node();
    TestNode node = node(shortLived(), new VertxOptions());
    String id = node.id();
    List<MessageConsumer<Object>> consumers = consumeMany(node, 1_200);
    awaitAll(consumers);
    await(node.vertx.sharedData().getLock("report"));
    long records = voters.records();

    node.channel.partition(true);
    await(other.vertx.sharedData().getLockWithTimeout("report", 60_000));
    assertThat(other.consumersOf("many-1")).isEmpty();
    await(consumers.get(0).unregister());
    MessageConsumer<Object> meanwhile = node.consume("meanwhile");
    node.channel.partition(false);

    await(meanwhile.completion());
    until("everything is registered again", () -> voters.records() == records);
    assertThat(node.id()).isEqualTo(id);
    assertThat(other.consumersOf("many-0")).isEmpty();
    until(
        "messages arrive",
        () -> other.reaches("many-1199", node) && other.reaches("meanwhile", node));
    until(
        "the node sees the cluster", () -> node.manager.getNodes().equals(List.of(other.id(), id)));
  }

  @Test
  void withoutAQuorumAVoterStillAnswersLookups() {
    TestNode consumer = node();
    TestNode sender = node();
    awaitAll(consumeMany(consumer, 200));
    until("a leader is elected", () -> voters.leader() != null);
    String leader = voters.leader().nodeId();
    assertThat(sender.request("many-0")).isEqualTo(consumer.id());
    List<String> stopped = Stream.of("n1", "n2", "n3").filter(id -> !id.equals(leader)).toList();
    stopped.forEach(voters::stop);
    try {
      // More lookups than the client has reads in flight.
      List<Future<Object>> replies =
          IntStream.range(0, 200)
              .mapToObj(
                  i -> sender.vertx.eventBus().request("many-" + i, "").map(reply -> reply.body()))
              .toList();

      assertThat(replies.stream().map(Outcomes::await)).containsOnly(consumer.id());
    } finally {
      stopped.forEach(voters::start);
    }
  }

  @Test
  void anUndeploymentDoesNotWaitForASilentGroup() {
    TestNode node = node();
    String id =
        await(
            node.vertx.deployVerticle(
                context -> node.vertx.eventBus().consumer("orders", message -> {}).completion()));
    node.channel.hold(Kind.COMMAND, Kind.COMMANDS);

    await(node.vertx.undeploy(id));

    assertThat(node.channel.isHolding(Kind.COMMAND) || node.channel.isHolding(Kind.COMMANDS))
        .isTrue();
    node.channel.hold();
  }
}
