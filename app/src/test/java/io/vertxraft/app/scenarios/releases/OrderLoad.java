package io.vertxraft.app.scenarios.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.RaftException;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.Write;
import io.vertxraft.app.scenarios.releases.Calls.Pay;
import io.vertxraft.app.scenarios.releases.Calls.Place;
import io.vertxraft.app.scenarios.releases.Calls.Placed;
import io.vertxraft.app.scenarios.releases.Calls.Row;
import io.vertxraft.app.scenarios.releases.Calls.Tip;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.LoadDriver;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** Sends writes at a steady rate, records their outcomes, and compares the rows with them. */
final class OrderLoad {
  private static final int RATE_PER_SECOND = 50;

  /** Makes each backfill take several steps. */
  private static final int INITIAL_ORDERS = 1_200;

  private static final int IN_FLIGHT_MAX = 64;
  private static final List<String> CUSTOMERS = List.of("eu-ada", "us-bob", "ap-eve");

  private final AppClient client;
  private final LoadDriver driver =
      new LoadDriver(Runnable::run, IN_FLIGHT_MAX, (number, due) -> send(number));
  private final Random random = new Random(1);
  private final List<Long> orders = new CopyOnWriteArrayList<>();
  private final Map<Long, Placed> placed = new ConcurrentHashMap<>();

  /** The order of each acknowledged request. */
  private final Map<Long, Long> acknowledged = new ConcurrentHashMap<>();

  private final Set<Long> unknown = ConcurrentHashMap.newKeySet();
  private final Map<Write<?>, Throwable> failed = new ConcurrentHashMap<>();

  OrderLoad(AppClient client) {
    this.client = client;
  }

  void start() {
    // The steady load numbers its requests from 0.
    Await.result(
        new LoadDriver(Runnable::run, IN_FLIGHT_MAX, (number, due) -> place(-1 - number, "eu-ada"))
            .run(INITIAL_ORDERS));
    driver.start(RATE_PER_SECOND);
  }

  void stop() {
    Await.result(driver.stop());
  }

  void awaitWrites(int count) {
    int goal = acknowledged.size() + count;
    Await.until(count + " more writes", () -> acknowledged.size() >= goal);
  }

  private CompletionStage<?> send(long request) {
    if (request % 2 == 0) {
      return place(
          request, request % 10 == 0 ? null : CUSTOMERS.get(random.nextInt(CUSTOMERS.size())));
    }
    // Recent orders are the ones that another release has just written.
    int size = orders.size();
    long order =
        orders.get(size - 1 - random.nextInt(random.nextBoolean() ? size : Math.min(size, 50)));
    Write<Void> write = request % 10 == 1 ? new Tip(request, order) : new Pay(request, order);
    return apply(request, write, reply -> order);
  }

  private CompletionStage<?> place(long request, String customer) {
    return apply(
        request,
        new Place(request, customer),
        reply -> {
          placed.put(request, reply);
          orders.add(reply.order());
          return reply.order();
        });
  }

  private <R> CompletionStage<?> apply(long request, Write<R> write, Function<R, Long> orderOf) {
    return client
        .apply(write)
        .transform(
            outcome -> {
              if (outcome.succeeded()) {
                acknowledged.put(request, orderOf.apply(outcome.result()));
              } else if (outcome.cause() instanceof RaftException.Unknown) {
                unknown.add(request);
              } else {
                failed.put(write, outcome.cause());
              }
              return Future.succeededFuture();
            })
        .toCompletionStage();
  }

  /** Only the first release's exception and the removed write may fail a call, and both have. */
  void assertOnlyExpectedFailures() {
    failed.forEach(
        (write, cause) -> {
          if (write instanceof Place place && place.customer() == null) {
            assertThat(cause).hasMessageContaining("NullPointerException");
          } else {
            assertThat(write).as("failed with %s", cause).isInstanceOf(Tip.class);
            assertThat(cause).hasMessageContaining("'tip'");
          }
        });
    assertThat(failed.keySet())
        .hasAtLeastOneElementOfType(Place.class)
        .hasAtLeastOneElementOfType(Tip.class);
  }

  /** Each acknowledged write is in its order once, an unknown one at most once, and no other. */
  void assertRowsMatchOutcomes(List<Row> rows) {
    Map<Long, Long> stored = new HashMap<>();
    for (Row row : rows) {
      for (long request : Calls.with(row.payments(), row.request())) {
        assertThat(stored.put(request, row.order())).as("a second copy of %d", request).isNull();
      }
      if (!unknown.contains(row.request())) {
        assertThat(new Placed(row.order(), row.receipt())).isEqualTo(placed.get(row.request()));
      }
    }
    stored.keySet().removeAll(unknown);
    acknowledged.forEach(
        (request, order) ->
            assertThat(stored.remove(request)).as("the order of %d", request).isEqualTo(order));
    assertThat(stored).as("the writes that had failed").isEmpty();
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "%d acknowledged writes, %d failed, %d unknown",
        acknowledged.size(),
        failed.size(),
        unknown.size());
  }
}
