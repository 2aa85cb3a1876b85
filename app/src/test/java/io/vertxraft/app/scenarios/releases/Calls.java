package io.vertxraft.app.scenarios.releases;

import io.vertxraft.app.Query;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** The calls of the order service. Each write has a unique request number, which its row keeps. */
final class Calls {
  /** Places an order; the customer may be null. */
  record Place(long request, String customer) implements Write<Placed> {}

  record Placed(long order, String receipt) {}

  /** Adds a payment to an order. */
  record Pay(long request, long order) implements Write<Void> {}

  /** Like {@link Pay}, until the last release removes it. */
  record Tip(long request, long order) implements Write<Void> {}

  /** Converts the orders above an id. */
  record Backfill(long above) implements Write<Void> {
    /** Passes up to 1,000 orders to {@code store}, and schedules the rest. */
    <V> void convert(StateMap<Long, V> orders, BiConsumer<Long, V> store, WriteContext ctx) {
      List<Map.Entry<Long, V>> rows = orders.above(above).entries().limit(PAGE_ROWS).toList();
      rows.forEach(row -> store.accept(row.getKey(), row.getValue()));
      if (rows.size() == PAGE_ROWS) {
        ctx.schedule(Duration.ofMillis(1), new Backfill(rows.get(PAGE_ROWS - 1).getKey()));
      }
    }
  }

  /** Counts the orders that a backfill has yet to convert. */
  record Backlog() implements Query<Long> {}

  /** Returns up to 1,000 orders above an id. */
  record Page(long above) implements Query<List<Row>> {}

  record Row(long order, long request, String receipt, String region, List<Long> payments) {}

  /** Returns the ids of a region's orders from the index. */
  record InRegion(String region) implements Query<List<Long>> {}

  static final int PAGE_ROWS = 1_000;

  private Calls() {}

  static String regionOf(String customer) {
    return customer.substring(0, 2);
  }

  static List<Long> with(List<Long> payments, long request) {
    return Stream.concat(payments.stream(), Stream.of(request)).toList();
  }
}
