package io.vertxraft.cluster;

import static io.vertxraft.cluster.Outcomes.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Completable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertxraft.coordination.Coordination;
import io.vertxraft.coordination.CoordinationLock;
import io.vertxraft.coordination.CoordinationOptions;
import io.vertxraft.spi.ClientRequest;
import java.io.Serializable;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SharedDataTest extends ClusterTestBase {
  private record Price(long cents) implements Serializable {}

  @Test
  void theCoordinationOfAVertxSharesTheManagersSessionAndLocks() {
    TestNode node = node();
    TestNode other = node();
    Coordination coordination = Coordination.of(node.vertx);
    CoordinationLock lock = await(coordination.lock("invoice", 60_000));

    assertThat(coordination.nodeId()).isEqualTo(node.id());
    assertThatThrownBy(() -> await(other.vertx.sharedData().getLockWithTimeout("invoice", 10)))
        .hasMessageStartingWith("Timed out waiting to get lock invoice");
    await(node.vertx.close());
    assertThat(lock.isValid()).isFalse();
    await(other.vertx.sharedData().getLockWithTimeout("invoice", 30_000));
    assertThatThrownBy(() -> Coordination.of(node.vertx)).isInstanceOf(IllegalStateException.class);
  }

  @Test
  void aReadSeesThisNodesEarlierWriteEvenIfThatWasNotAwaited() {
    TestNode node = node();
    AsyncMap<String, Integer> map = await(node.vertx.sharedData().getAsyncMap("map"));
    Counter counter = await(node.vertx.sharedData().getCounter("counter"));
    for (int i = 1; i <= 20; i++) {
      map.put("key", i);
      assertThat(await(map.get("key"))).isEqualTo(i);
      counter.incrementAndGet();
      assertThat(await(counter.get())).isEqualTo(i);
    }
  }

  @Test
  void aReadWaitsForThisNodesEarlierClear() {
    TestNode node = node();
    AsyncMap<String, Integer> map = await(node.vertx.sharedData().getAsyncMap("map"));
    Counter counter = await(node.vertx.sharedData().getCounter("counter"));
    await(map.put("key", 1));
    node.channel.hold(ClientRequest.Kind.COMMAND);
    map.clear();
    Future<Integer> read = map.get("key");
    await(counter.get());
    await(counter.get());

    assertThat(read.isComplete()).isFalse();
    node.channel.hold();
    assertThat(await(read)).isNull();
  }

  private static JsonObject price(String amount) {
    return JsonObject.of("price", new BigDecimal(amount));
  }

  @Test
  void aValueThatReadingChangesMatchesTheResultOfGet() {
    options.setSerializableClasses(List.of("java.util.HashMap"));
    AsyncMap<String, Object> map = await(node().vertx.sharedData().getAsyncMap("map"));
    // The serialized form includes the capacity, which reading does not restore.
    Map<String, Integer> spacious = new HashMap<>(1_024);
    spacious.put("tea", 1);
    for (Object value : List.of(price("1.10"), spacious)) {
      await(map.put("key", value));
      Object read = await(map.get("key"));
      assertThat(await(map.replaceIfPresent("key", price("1.2"), "wrong"))).isFalse();
      Future<Boolean> replaced = map.replaceIfPresent("key", read, "next");
      assertThat(await(map.get("key"))).isEqualTo("next");
      assertThat(await(replaced)).isTrue();

      await(map.put("key", value));
      assertThat(await(map.removeIfPresent("key", read))).isTrue();
      assertThat(await(map.removeIfPresent("key", read))).isFalse();
    }
  }

  @Test
  void aComparisonNeverOvertakesALaterWriteToItsKey() {
    TestNode node = node();
    AsyncMap<String, Object> map = await(node.vertx.sharedData().getAsyncMap("map"));
    await(map.put("key", price("1.10")));
    node.channel.hold(ClientRequest.Kind.COMMAND);
    Future<Boolean> replaced = map.replaceIfPresent("key", price("1.1"), "earlier");
    Future<Object> present = map.putIfAbsent("key", "later");
    await(node.host.run(client -> Future.succeededFuture()));
    node.channel.hold();

    assertThat(await(present)).isEqualTo(await(map.get("key")));
    assertThat(await(replaced)).isFalse();
  }

  @Test
  void concurrentCompareAndSetLoopsLoseNoUpdate() {
    List<AsyncMap<String, JsonObject>> maps = new ArrayList<>();
    for (TestNode node : List.of(node(), node())) {
      maps.add(await(node.vertx.sharedData().getAsyncMap("map")));
    }
    await(maps.get(0).put("key", price("0.00")));

    await(Future.all(IntStream.range(0, 10).mapToObj(i -> raise(maps.get(i % 2))).toList()));

    assertThat(await(maps.get(0).get("key")).getInteger("price")).isEqualTo(10);
  }

  private static Future<Void> raise(AsyncMap<String, JsonObject> map) {
    return map.get("key")
        .compose(
            old -> map.replaceIfPresent("key", old, price((old.getInteger("price") + 1) + ".00")))
        .compose(replaced -> replaced ? Future.succeededFuture() : raise(map));
  }

  @Test
  void onlyNodesThatAllowAClassReadIt() {
    TestNode strict = node();
    TestNode allowing =
        node(
            new CoordinationOptions(options).setSerializableClasses(List.of(Price.class.getName())),
            new VertxOptions());
    AsyncMap<String, Price> map = await(allowing.vertx.sharedData().getAsyncMap("prices"));
    await(map.put("tea", new Price(250)));

    assertThat(await(map.get("tea"))).isEqualTo(new Price(250));
    assertThatThrownBy(
            () ->
                await(
                    strict
                        .vertx
                        .sharedData()
                        .getAsyncMap("prices")
                        .compose(same -> same.get("tea"))))
        .hasMessage(
            "class " + Price.class.getName() + " may not be read: add it to serializableClasses");

    AsyncMap<Object, Object> same = await(strict.vertx.sharedData().getAsyncMap("prices"));
    assertThatThrownBy(() -> await(same.put("coffee", new Price(1))))
        .hasMessageContaining("may not be read");
    assertThatThrownBy(() -> await(same.remove("tea")))
        .hasMessageStartingWith("map 'prices' was changed, but");
    assertThat(await(same.size())).isZero();
  }

  @Test
  void anUnlistedKeyWorksUntilTheKeysAreListed() {
    AsyncMap<Price, String> map = await(node().vertx.sharedData().getAsyncMap("byPrice"));
    await(map.put(new Price(1), "tea"));

    assertThat(await(map.get(new Price(1)))).isEqualTo("tea");
    assertThat(await(map.values())).containsExactly("tea");
    for (Future<?> listing : List.of(map.keys(), map.entries())) {
      assertThatThrownBy(() -> await(listing))
          .hasMessage(
              "map 'byPrice' has an unreadable key: class %s may not be read: add it to serializableClasses",
              Price.class.getName());
    }
  }

  @Test
  void anOversizedValueIsRefusedWithItsKey() {
    AsyncMap<String, byte[]> map = await(node().vertx.sharedData().getAsyncMap("prices"));

    assertThatThrownBy(() -> await(map.put("tea", new byte[3 << 20])))
        .hasMessage("value of 3145729 bytes in map 'prices' exceeds 1048576");
  }

  @Test
  void aSyncMapRefusesToBlockTheManagersEventLoop() {
    TestNode node = node();
    Map<String, String> map = node.manager.getSyncMap("map");

    assertThatThrownBy(() -> await(node.host.run(client -> Future.succeededFuture(map.get("key")))))
        .hasMessageContaining("would block the cluster manager's event loop");
  }

  @Test
  void aSyncMapStopsBlockingWhenTheNodeIsSuspended() {
    TestNode node = node(shortLived(), new VertxOptions());
    Map<String, String> map = node.manager.getSyncMap("map");
    node.channel.partition(true);

    assertThatThrownBy(() -> map.get("key")).hasMessageStartingWith("this node is suspended");
    assertThatThrownBy(() -> map.put("key", "value"))
        .hasMessageStartingWith("this node is suspended");
  }

  @Test
  void callsCompleteOnTheCallersContext() {
    TestNode node = node();
    Context caller = node.vertx.getOrCreateContext();
    RegistrationInfo registration = new RegistrationInfo(node.id(), 1_000, false);
    List<Consumer<Completable<Object>>> calls =
        List.of(
            done -> node.manager.addRegistration("a", registration, done::complete),
            done -> node.manager.getRegistrations("a", done::complete),
            done -> node.manager.removeRegistration("a", registration, done::complete),
            done -> node.manager.getNodeInfo(node.id(), done::complete),
            done -> node.manager.getNodeInfo("unknown", done::complete),
            done -> node.manager.getLockWithTimeout("lock", 60_000, done::complete),
            done -> node.manager.leave(done::complete));
    for (Consumer<Completable<Object>> call : calls) {
      Promise<Context> seen = Promise.promise();
      caller.runOnContext(
          ignored -> call.accept((result, cause) -> seen.complete(Vertx.currentContext())));
      assertThat(await(seen.future())).isSameAs(caller);
    }
  }
}
