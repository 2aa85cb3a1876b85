package io.vertxraft.compatibility;

import io.vertx.core.json.JsonObject;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.StateValue;
import io.vertxraft.app.WriteContext;
import io.vertxraft.compatibility.Orders.Announce;
import io.vertxraft.compatibility.Orders.Announced;
import io.vertxraft.compatibility.Orders.Arrival;
import io.vertxraft.compatibility.Orders.ArriveUnnamed;
import io.vertxraft.compatibility.Orders.Cancel;
import io.vertxraft.compatibility.Orders.Describe;
import io.vertxraft.compatibility.Orders.Ended;
import io.vertxraft.compatibility.Orders.Expire;
import io.vertxraft.compatibility.Orders.Order;
import io.vertxraft.compatibility.Orders.Place;
import io.vertxraft.compatibility.Orders.Placed;
import io.vertxraft.compatibility.Orders.Size;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * The state of {@link Orders} as rows. A sequence is a map by position. The handlers keep only the
 * open orders and the history up to date.
 */
record OrderRows(
    StateMap<String, Order> open,
    StateMap<Integer, Arrival> arrivals,
    StateMap<UUID, BigDecimal> prices,
    StateMap<Size, Set<Long>> timers,
    StateMap<Integer, String> history,
    StateValue<String> settings,
    StateValue<byte[]> lastPin,
    StateValue<String> unset) {
  static RaftModel<OrderRows> register(RaftModel<OrderRows> model) {
    return model
        .retainEventBytes(Orders.RETAINED_BYTES)
        .write("place", Place.class, OrderRows::place)
        .writeVoid("expire", Expire.class, (rows, w, ctx) -> rows.end(w.id(), "expired", ctx))
        .write("cancel", Cancel.class, (rows, w, ctx) -> rows.end(w.id(), "cancelled", ctx))
        .writeVoid(
            "announce",
            Announce.class,
            (rows, w, ctx) -> ctx.emit(new Announced("x".repeat(w.length()))))
        .writeVoid(
            "arrive-unnamed",
            ArriveUnnamed.class,
            (rows, w, ctx) -> append(rows.arrivals(), new Arrival(null, ctx.revision())))
        .query("describe", Describe.class, (rows, query) -> rows.describe())
        .event("placed", Placed.class)
        .event("ended", Ended.class)
        .event("announced", Announced.class)
        .onSessionEnd(OrderRows::sessionEnded);
  }

  private static <V> void append(StateMap<Integer, V> sequence, V value) {
    sequence.put(sequence.size(), value);
  }

  void fill(Orders orders) {
    orders.open.forEach(open::put);
    orders.arrival.forEach((id, index) -> append(arrivals, new Arrival(id, index)));
    orders.prices.forEach(prices::put);
    orders.timers.forEach(timers::put);
    orders.history.forEach(line -> append(history, line));
    settings.set(orders.settings.encode());
    lastPin.set(orders.lastPin);
    unset.set(orders.unset);
  }

  private long place(Place place, WriteContext context) {
    if (open.containsKey(place.id())) {
      throw new CommandRefusedException("EXISTS", "the order exists");
    }
    long timer = context.schedule(Duration.ofMillis(place.expiresInMs()), new Expire(place.id()));
    long dueMs = context.timeMs() + place.expiresInMs();
    open.put(
        place.id(),
        new Order(place.payment(), context.sessionId(), timer, dueMs, 0, context.version()));
    context.emit(new Placed(place.id(), place.payment()));
    return context.revision();
  }

  /** Returns whether the order's timer was pending. */
  private boolean end(String id, String why, WriteContext context) {
    boolean wasPending = context.cancel(open.remove(id).timer());
    append(history, id + " " + why);
    context.emit(new Ended(id, why));
    return wasPending;
  }

  private void sessionEnded(WriteContext context) {
    open.entries()
        .filter(each -> each.getValue().session() == context.sessionId())
        .map(Map.Entry::getKey)
        .toList()
        .forEach(id -> end(id, "abandoned", context));
  }

  private List<String> describe() {
    Orders orders = new Orders();
    open.forEach(orders.open::put);
    arrivals.values().forEach(each -> orders.arrival.put(each.id(), each.index()));
    prices.forEach(orders.prices::put);
    timers.forEach(orders.timers::put);
    history.values().forEach(orders.history::add);
    orders.settings.mergeIn(new JsonObject(settings.get()));
    orders.lastPin = lastPin.get();
    orders.unset = unset.get();
    return orders.describe();
  }
}
