package io.vertxraft.cluster.impl.bus;

import static io.vertxraft.cluster.Outcomes.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;
import io.vertxraft.coordination.CoordinationOptions;
import io.vertxraft.coordination.impl.host.CoordinationHost;
import io.vertxraft.tools.harness.Await;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AddressCacheTest {
  private final CoordinationHost host =
      CoordinationHost.development(
          new CoordinationOptions().setClusterName(UUID.randomUUID().toString()), true);
  private final Set<String> wanted = ConcurrentHashMap.newKeySet();
  private final List<RegistrationUpdateEvent> updates = new CopyOnWriteArrayList<>();
  private final Map<String, Set<RegistrationInfo>> own = new ConcurrentHashMap<>();
  private final RegistrationListener listener =
      new RegistrationListener() {
        @Override
        public void registrationsUpdated(RegistrationUpdateEvent event) {
          updates.add(event);
        }

        @Override
        public boolean wantsUpdatesFor(String address) {
          return wanted.contains(address);
        }
      };
  private final AddressCache cache =
      new AddressCache(
          host.client(),
          host.scheduler(),
          name -> own.getOrDefault(name, Set.of()),
          () -> listener);

  @BeforeEach
  void start() {
    await(host.start());
  }

  @AfterEach
  void close() {
    await(host.close());
  }

  /** Returns what acknowledges the delivery of the answer. */
  private Runnable lookUp(String address) {
    Promise<Runnable> answered = Promise.promise();
    run(() -> cache.lookUp(address, (list, cause, delivered) -> answered.complete(delivered)));
    return await(answered.future());
  }

  /** Runs a task on the client's context, and returns the size of the cache after it. */
  private int run(Runnable task) {
    return await(
        host.run(
            client -> {
              task.run();
              return Future.succeededFuture(cache.size());
            }));
  }

  @Test
  void addressesWithoutConsumersOrWithoutInterestAreForgotten() {
    wanted.addAll(List.of("empty", "used"));
    own.put("used", Set.of(new RegistrationInfo(host.nodeId(), 1, true)));
    own.put("unwanted", own.get("used"));
    Stream.of("empty", "used", "unwanted").forEach(address -> run(lookUp(address)));
    Await.until("one address is left", () -> run(() -> {}) == 1);

    own.remove("used");

    assertThat(run(() -> cache.changed("used"))).isZero();
    assertThat(updates).last().satisfies(update -> assertThat(update.registrations()).isEmpty());
  }

  @Test
  void anEmptyUpdateWaitsUntilTheAnswerHasBeenDelivered() {
    wanted.add("orders");
    Runnable delivered = lookUp("orders");

    run(() -> cache.changed("orders"));
    assertThat(updates).isEmpty();

    run(delivered);
    assertThat(updates).extracting(RegistrationUpdateEvent::address).containsExactly("orders");
  }
}
