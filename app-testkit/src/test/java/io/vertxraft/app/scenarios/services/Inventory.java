package io.vertxraft.app.scenarios.services;

import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.StateValue;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteContext;
import io.vertxraft.app.scenarios.OwnState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;

/** Keeps stock per article and warehouse, with reservations of several lines that expire. */
public final class Inventory implements Service {
  record Bin(String sku, String warehouse) {}

  record Line(Bin bin, int quantity) {}

  record Reservation(List<Line> lines, long timer) {}

  record Receive(Line line) implements Write<Integer> {}

  record Reserve(String order, List<Line> lines) implements Write<Void> {}

  record Release(String order) implements Write<Void> {}

  record Ship(String order) implements Write<Long> {}

  record Stock(String sku) implements Query<Map<String, Integer>> {}

  record Open() implements Query<Map<String, List<Line>>> {}

  record Shipped(long number, String order) {}

  private static final Duration HOLD = Duration.ofMinutes(30);

  static final class Reference {
    static final RaftModel<Reference> MODEL =
        OwnState.model(Reference.class, Reference::new)
            .write("receive", Receive.class, (s, receive, ctx) -> s.add(receive.line(), 1))
            .writeVoid("reserve", Reserve.class, Reference::reserve)
            .writeVoid("release", Release.class, Reference::release)
            .write("ship", Ship.class, Reference::ship)
            .query("stock", Stock.class, Reference::stock)
            .query("open", Open.class, Reference::open)
            .event("shipped", Shipped.class);

    final Map<String, Map<String, Integer>> stock = new HashMap<>();
    final Map<String, Reservation> reservations = new HashMap<>();
    long shipments;

    int add(Line line, int sign) {
      return stock
          .computeIfAbsent(line.bin().sku(), sku -> new TreeMap<>())
          .merge(line.bin().warehouse(), sign * line.quantity(), Integer::sum);
    }

    void reserve(Reserve reserve, WriteContext ctx) {
      refuseIf(reservations.containsKey(reserve.order()), "DUPLICATE");
      Map<Bin, Integer> needed = new HashMap<>();
      for (Line line : reserve.lines()) {
        int held =
            stock.getOrDefault(line.bin().sku(), Map.of()).getOrDefault(line.bin().warehouse(), 0);
        refuseIf(needed.merge(line.bin(), line.quantity(), Integer::sum) > held, "OUT_OF_STOCK");
      }
      reserve.lines().forEach(line -> add(line, -1));
      long timer = ctx.schedule(HOLD, new Release(reserve.order()));
      reservations.put(reserve.order(), new Reservation(reserve.lines(), timer));
    }

    Reservation take(String order, WriteContext ctx) {
      Reservation reservation = reservations.remove(order);
      refuseIf(reservation == null, "UNKNOWN");
      ctx.cancel(reservation.timer());
      return reservation;
    }

    void release(Release release, WriteContext ctx) {
      take(release.order(), ctx).lines().forEach(line -> add(line, 1));
    }

    long ship(Ship ship, WriteContext ctx) {
      take(ship.order(), ctx);
      ctx.emit(new Shipped(++shipments, ship.order()));
      return shipments;
    }

    Map<String, Integer> stock(Stock query) {
      return stock.getOrDefault(query.sku(), Map.of());
    }

    Map<String, List<Line>> open(Open query) {
      Map<String, List<Line>> open = new TreeMap<>();
      reservations.forEach((order, reservation) -> open.put(order, reservation.lines()));
      return open;
    }
  }

  record Managed(
      StateMap<Bin, Integer> stock,
      StateMap<String, Reservation> reservations,
      StateValue<Long> shipments) {
    static final RaftModel<Managed> MODEL =
        RaftModel.managed(Managed.class)
            .write("receive", Receive.class, (s, receive, ctx) -> s.add(receive.line(), 1))
            .writeVoid("reserve", Reserve.class, Managed::reserve)
            .writeVoid("release", Release.class, Managed::release)
            .write("ship", Ship.class, Managed::ship)
            .query("stock", Stock.class, Managed::stockOf)
            .query("open", Open.class, Managed::open)
            .event("shipped", Shipped.class);

    int add(Line line, int sign) {
      return stock.merge(line.bin(), sign * line.quantity(), Integer::sum);
    }

    void reserve(Reserve reserve, WriteContext ctx) {
      refuseIf(reservations.containsKey(reserve.order()), "DUPLICATE");
      // A refusal returns the earlier lines to the stock.
      reserve.lines().forEach(line -> refuseIf(add(line, -1) < 0, "OUT_OF_STOCK"));
      long timer = ctx.schedule(HOLD, new Release(reserve.order()));
      reservations.put(reserve.order(), new Reservation(reserve.lines(), timer));
    }

    Reservation take(String order, WriteContext ctx) {
      Reservation reservation = reservations.remove(order);
      refuseIf(reservation == null, "UNKNOWN");
      ctx.cancel(reservation.timer());
      return reservation;
    }

    void release(Release release, WriteContext ctx) {
      take(release.order(), ctx).lines().forEach(line -> add(line, 1));
    }

    long ship(Ship ship, WriteContext ctx) {
      take(ship.order(), ctx);
      long number = shipments.merge(1L, Long::sum);
      ctx.emit(new Shipped(number, ship.order()));
      return number;
    }

    Map<String, Integer> stockOf(Stock query) {
      Map<String, Integer> found = new TreeMap<>();
      stock.withPrefix(query.sku()).forEach((bin, count) -> found.put(bin.warehouse(), count));
      return found;
    }

    Map<String, List<Line>> open(Open query) {
      Map<String, List<Line>> open = new TreeMap<>();
      reservations.forEach((order, reservation) -> open.put(order, reservation.lines()));
      return open;
    }

    static void convert(Reference old, Managed state) {
      old.stock.forEach(
          (sku, counts) -> counts.forEach((at, count) -> state.stock.put(new Bin(sku, at), count)));
      old.reservations.forEach(state.reservations::put);
      state.shipments.set(old.shipments);
    }
  }

  static void refuseIf(boolean condition, String kind) {
    if (condition) {
      throw new CommandRefusedException(kind, null);
    }
  }

  @Override
  public RaftModel<?> reference() {
    return Reference.MODEL;
  }

  @Override
  public RaftModel<?> managed() {
    return Managed.MODEL;
  }

  @Override
  public RaftModel<?> converting() {
    return Managed.MODEL.version(1).after(Reference.MODEL, Managed::convert);
  }

  @Override
  public Write<?> write(IntUnaryOperator below) {
    String order = "order-" + below.applyAsInt(12);
    return switch (below.applyAsInt(6)) {
      case 0, 1 -> new Receive(line(below));
      case 2, 3 -> new Reserve(order, List.of(line(below), line(below)));
      case 4 -> new Release(order);
      default -> new Ship(order);
    };
  }

  private static Line line(IntUnaryOperator below) {
    Bin bin = new Bin("sku-" + below.applyAsInt(4), below.applyAsInt(2) == 0 ? "north" : "south");
    return new Line(bin, 1 + below.applyAsInt(9));
  }

  @Override
  public List<Query<?>> queries() {
    List<Query<?>> queries = new ArrayList<>(List.of(new Open()));
    for (int sku = 0; sku < 4; sku++) {
      queries.add(new Stock("sku-" + sku));
    }
    return queries;
  }
}
