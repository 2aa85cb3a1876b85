package io.vertxraft.compatibility.corpus;

import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Matches limit orders by price and time. An order is in its level and in an index. */
@SuppressWarnings("deprecation") // the JSON state
public final class OrderBook implements Sample {
  enum Side {
    BUY,
    SELL
  }

  static class Order {
    String id;
    Side side;
    BigDecimal price;
    int remaining;
  }

  record Trade(String maker, String taker, BigDecimal price, int quantity) {}

  static class State {
    final NavigableMap<BigDecimal, Deque<Order>> bids = new TreeMap<>(Comparator.reverseOrder());
    final NavigableMap<BigDecimal, Deque<Order>> asks = new TreeMap<>();
    final Map<String, Order> byId = new HashMap<>();
    final List<Trade> trades = new ArrayList<>();

    NavigableMap<BigDecimal, Deque<Order>> of(Side side) {
      return side == Side.BUY ? bids : asks;
    }
  }

  record Place(String id, Side side, BigDecimal price, int quantity)
      implements Write<List<Trade>> {}

  record Cancel(String id) implements Write<Integer> {}

  record Depth(Side side) implements Query<NavigableMap<BigDecimal, Integer>> {}

  record Remaining(String id) implements Query<Integer> {}

  @Override
  public RaftModel<?> model() {
    return RaftModel.json(State.class, State::new)
        .write("place", Place.class, (state, place, ctx) -> place(state, place))
        .write(
            "cancel",
            Cancel.class,
            (state, cancel, ctx) -> {
              Order order = state.byId.get(cancel.id());
              if (order == null) {
                throw new CommandRefusedException("UNKNOWN", "no order " + cancel.id());
              }
              remove(state, order);
              return order.remaining;
            })
        .query(
            "depth",
            Depth.class,
            (state, query) -> {
              NavigableMap<BigDecimal, Integer> depth =
                  new TreeMap<>(state.of(query.side()).comparator());
              state
                  .of(query.side())
                  .forEach(
                      (price, level) ->
                          depth.put(
                              price, level.stream().mapToInt(order -> order.remaining).sum()));
              return depth;
            })
        .query(
            "remaining",
            Remaining.class,
            (state, query) ->
                state.byId.containsKey(query.id()) ? state.byId.get(query.id()).remaining : 0);
  }

  private static List<Trade> place(State state, Place place) {
    boolean buys = place.side() == Side.BUY;
    NavigableMap<BigDecimal, Deque<Order>> other = buys ? state.asks : state.bids;
    List<Trade> trades = new ArrayList<>();
    int left = place.quantity();
    while (left > 0
        && !other.isEmpty()
        && other.firstKey().compareTo(place.price()) * (buys ? 1 : -1) <= 0) {
      Order maker = other.firstEntry().getValue().getFirst();
      int quantity = Math.min(left, maker.remaining);
      trades.add(new Trade(maker.id, place.id(), maker.price, quantity));
      left -= quantity;
      maker.remaining -= quantity;
      if (maker.remaining == 0) {
        remove(state, maker);
      }
    }
    if (left > 0) {
      Order order = new Order();
      order.id = place.id();
      order.side = place.side();
      order.price = place.price();
      order.remaining = left;
      state.of(order.side).computeIfAbsent(order.price, price -> new ArrayDeque<>()).add(order);
      state.byId.put(order.id, order);
    }
    state.trades.addAll(trades);
    return trades;
  }

  private static void remove(State state, Order order) {
    state.byId.remove(order.id);
    Deque<Order> level = state.of(order.side).get(order.price);
    level.remove(order);
    if (level.isEmpty()) {
      state.of(order.side).remove(order.price);
    }
  }

  @Override
  public List<Write<?>> writes() {
    return List.of(
        new Place("b1", Side.BUY, new BigDecimal("99.50"), 10),
        new Place("b2", Side.BUY, new BigDecimal("100.00"), 5),
        new Place("s1", Side.SELL, new BigDecimal("101.25"), 7),
        new Place("s2", Side.SELL, new BigDecimal("99.50"), 8),
        new Place("b3", Side.BUY, new BigDecimal("98"), 4),
        new Cancel("b2"),
        new Place("b4", Side.BUY, new BigDecimal("102"), 9),
        new Cancel("b1"),
        new Place("s3", Side.SELL, new BigDecimal("97.10"), 3));
  }

  @Override
  public List<Query<?>> queries() {
    return List.of(new Depth(Side.BUY), new Depth(Side.SELL), new Remaining("b1"));
  }
}
