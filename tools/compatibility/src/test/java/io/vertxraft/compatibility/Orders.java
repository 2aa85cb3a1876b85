package io.vertxraft.compatibility;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Codec;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteContext;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/**
 * The application whose directories are recorded with a JSON state, of types that need special care
 * in that. Names, fields and handlers are part of the baselines: add new ones, and change none.
 */
final class Orders {
  enum Size {
    SMALL,
    LARGE
  }

  sealed interface Payment {}

  record Card(String holder, Instant validUntil) implements Payment {}

  record Invoice(LocalDate due, String note) implements Payment {}

  record Order(Payment payment, long session, long timer, long dueMs, int pin, int version) {}

  record Place(String id, Payment payment, long expiresInMs) implements Write<Long> {}

  record Expire(String id) implements Write<Void> {}

  record Cancel(String id) implements Write<Boolean> {}

  record Announce(int length) implements Write<Void> {}

  /** Puts a null key into the state, which needs format version 3. */
  record ArriveUnnamed() implements Write<Void> {}

  record Describe() implements Query<List<String>> {}

  record Placed(String id, Payment payment) {}

  record Ended(String id, String why) {}

  record Announced(String text) {}

  /** An announcement of this length displaces all earlier events, and the next one displaces it. */
  static final int RETAINED_BYTES = 4_096;

  record Arrival(String id, long index) {}

  /** The content of the application's own snapshots. */
  record Saved(
      Map<String, Order> open,
      List<Arrival> arrivals,
      Map<UUID, BigDecimal> prices,
      Map<Size, Set<Long>> timers,
      List<String> history,
      String settings,
      Buffer lastPin,
      String unset) {
    private static final Codec<Saved> CODEC = Codec.json(Saved.class);

    Buffer encode() {
      try {
        return CODEC.encode(this);
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
    }

    static Orders decode(Buffer bytes) {
      try {
        return CODEC.decode(bytes).toOrders();
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
    }

    Orders toOrders() {
      Orders orders = new Orders();
      orders.open.putAll(open);
      arrivals.forEach(each -> orders.arrival.put(each.id(), each.index()));
      orders.prices.putAll(prices);
      orders.timers.putAll(timers);
      orders.history.addAll(history);
      orders.settings.mergeIn(new JsonObject(settings));
      orders.lastPin = lastPin.getBytes();
      orders.unset = unset;
      return orders;
    }
  }

  static final JsonMigration<Orders, OrderRows> MIGRATION =
      new JsonMigration<>(
          2,
          Orders.class,
          Orders::new,
          Orders::register,
          new JsonMigration.Snapshots<>(
              Orders::save,
              reader -> reader.read().map(Saved::decode),
              orders -> orders.describe().hashCode()),
          OrderRows.class,
          OrderRows::register,
          (orders, rows) -> rows.fill(orders));

  final Map<String, Order> open = new HashMap<>();
  final Map<String, Long> arrival = new LinkedHashMap<>();
  final Map<UUID, BigDecimal> prices = new HashMap<>();
  final Map<Size, Set<Long>> timers = new HashMap<>();
  final Queue<String> history = new ArrayDeque<>();
  final JsonObject settings = new JsonObject();
  byte[] lastPin = {};
  String unset;

  private static RaftModel<Orders> register(RaftModel<Orders> model) {
    return model
        .retainEventBytes(RETAINED_BYTES)
        .write("place", Place.class, Orders::place)
        .writeVoid("expire", Expire.class, Orders::expire)
        .write("cancel", Cancel.class, (state, w, ctx) -> state.end(w.id(), "cancelled", ctx))
        .writeVoid(
            "announce",
            Announce.class,
            (state, w, ctx) -> ctx.emit(new Announced("x".repeat(w.length()))))
        .writeVoid(
            "arrive-unnamed",
            ArriveUnnamed.class,
            (state, w, ctx) -> state.arrival.put(null, ctx.index()))
        .query("describe", Describe.class, (state, query) -> state.describe())
        .event("placed", Placed.class)
        .event("ended", Ended.class)
        .event("announced", Announced.class)
        .onSessionEnd(Orders::sessionEnded);
  }

  private long place(Place place, WriteContext context) {
    if (arrival.containsKey(place.id())) {
      throw new CommandRefusedException("EXISTS", "the order exists");
    }
    long timer = context.schedule(Duration.ofMillis(place.expiresInMs()), new Expire(place.id()));
    long dueMs = context.timeMs() + place.expiresInMs();
    int pin = context.random().nextInt(10_000);
    open.put(
        place.id(),
        new Order(place.payment(), context.sessionId(), timer, dueMs, pin, context.version()));
    arrival.put(place.id(), context.index());
    prices.put(new UUID(pin, timer), BigDecimal.valueOf(pin * 10L, 2));
    timers.computeIfAbsent(Size.values()[arrival.size() % 2], size -> new HashSet<>()).add(timer);
    settings.put("größe " + place.id(), JsonObject.of("z", pin / 8.0, "a", true));
    lastPin = new byte[] {(byte) pin, -1};
    context.emit(new Placed(place.id(), place.payment()));
    return context.revision();
  }

  private void expire(Expire expire, WriteContext context) {
    Order order = open.get(expire.id());
    long lateMs = context.timeMs() - order.dueMs();
    end(expire.id(), "expired " + lateMs + " ms late, scheduled at " + context.index(), context);
  }

  /** Returns whether the order's timer was pending. */
  private boolean end(String id, String why, WriteContext context) {
    boolean wasPending = context.cancel(open.remove(id).timer());
    history.add(id + " " + why);
    context.emit(new Ended(id, why));
    return wasPending;
  }

  private void sessionEnded(WriteContext context) {
    new TreeMap<>(open)
        .forEach(
            (id, order) -> {
              if (order.session() == context.sessionId()) {
                end(id, "abandoned", context);
              }
            });
  }

  private Future<Void> save(SnapshotWriter writer) {
    List<Arrival> arrivals = new ArrayList<>();
    arrival.forEach((id, index) -> arrivals.add(new Arrival(id, index)));
    Saved saved =
        new Saved(
            open,
            arrivals,
            prices,
            timers,
            List.copyOf(history),
            settings.encode(),
            Buffer.buffer(lastPin),
            unset);
    return writer.write(saved.encode());
  }

  /** Lists the whole state without the JSON layer, so that a fault there cannot cancel out. */
  List<String> describe() {
    List<String> lines = new ArrayList<>();
    new TreeMap<>(open).forEach((id, order) -> lines.add("open " + id + " " + order));
    arrival.forEach(
        (id, index) -> lines.add("arrival " + (id == null ? "without id" : id) + " " + index));
    new TreeMap<>(prices).forEach((id, price) -> lines.add("price " + id + " " + price));
    new TreeMap<>(timers).forEach((size, ids) -> lines.add(size + " " + new TreeSet<>(ids)));
    history.forEach(line -> lines.add("history " + line));
    settings.forEach(entry -> lines.add("setting " + entry.getKey() + " " + entry.getValue()));
    lines.add("lastPin " + Arrays.toString(lastPin) + ", unset " + unset);
    return lines;
  }
}
