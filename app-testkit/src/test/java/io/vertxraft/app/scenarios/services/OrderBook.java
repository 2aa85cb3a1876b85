package io.vertxraft.app.scenarios.services;

import static io.vertxraft.app.scenarios.services.Inventory.refuseIf;

import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteContext;
import io.vertxraft.app.scenarios.OwnState;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;

/** Matches limit orders by price, and then by the time of their arrival. */
public final class OrderBook implements Service {
  enum Side {
    BUY,
    SELL;

    Side other() {
      return this == BUY ? SELL : BUY;
    }

    /** Returns a number that is lowest for the best price of this side. */
    BigDecimal rank(BigDecimal price) {
      return this == BUY ? price.negate() : price;
    }
  }

  record Trade(String maker, BigDecimal price, int quantity) {}

  record Resting(String id, BigDecimal price, int quantity) {}

  record Place(String id, Side side, BigDecimal price, int quantity)
      implements Write<List<Trade>> {}

  record Cancel(String id) implements Write<Integer> {}

  record Book(Side side) implements Query<List<Resting>> {}

  static final class Reference {
    static final RaftModel<Reference> MODEL =
        OwnState.model(Reference.class, Reference::new)
            .write("place", Place.class, Reference::place)
            .write("cancel", Cancel.class, (s, cancel, ctx) -> s.remove(cancel.id()).quantity)
            .query("book", Book.class, Reference::book)
            .afterLoad(Reference::index);

    static final class Order {
      String id;
      Side side;
      BigDecimal price;
      int quantity;
    }

    final NavigableMap<BigDecimal, Deque<Order>> bids = new TreeMap<>();
    final NavigableMap<BigDecimal, Deque<Order>> asks = new TreeMap<>();
    final transient Map<String, Order> byId = new HashMap<>();

    void index() {
      for (Side side : Side.values()) {
        levels(side).values().forEach(level -> level.forEach(order -> byId.put(order.id, order)));
      }
    }

    NavigableMap<BigDecimal, Deque<Order>> levels(Side side) {
      return side == Side.BUY ? bids : asks;
    }

    List<Trade> place(Place place, WriteContext ctx) {
      refuseIf(byId.containsKey(place.id()), "DUPLICATE");
      Side other = place.side().other();
      var crossed = levels(other).headMap(other.rank(place.price()), true);
      List<Trade> trades = new ArrayList<>();
      int left = place.quantity();
      while (left > 0 && !crossed.isEmpty()) {
        Order maker = crossed.firstEntry().getValue().getFirst();
        int quantity = Math.min(left, maker.quantity);
        trades.add(new Trade(maker.id, maker.price, quantity));
        left -= quantity;
        maker.quantity -= quantity;
        if (maker.quantity == 0) {
          remove(maker.id);
        }
      }
      if (left > 0) {
        Order order = new Order();
        order.id = place.id();
        order.side = place.side();
        order.price = place.price();
        order.quantity = left;
        levels(order.side)
            .computeIfAbsent(order.side.rank(order.price), rank -> new ArrayDeque<>())
            .add(order);
        byId.put(order.id, order);
      }
      return trades;
    }

    Order remove(String id) {
      Order order = byId.remove(id);
      refuseIf(order == null, "UNKNOWN");
      Deque<Order> level = levels(order.side).get(order.side.rank(order.price));
      level.remove(order);
      if (level.isEmpty()) {
        levels(order.side).remove(order.side.rank(order.price));
      }
      return order;
    }

    List<Resting> book(Book query) {
      return levels(query.side()).values().stream()
          .flatMap(Deque::stream)
          .map(order -> new Resting(order.id, order.price, order.quantity))
          .toList();
    }
  }

  record Position(Side side, BigDecimal rank, long arrival) {}

  record Managed(StateMap<Position, Resting> book, StateMap<String, Position> byId) {
    static final RaftModel<Managed> MODEL =
        RaftModel.managed(Managed.class)
            .write("place", Place.class, Managed::place)
            .write("cancel", Cancel.class, (s, cancel, ctx) -> s.remove(cancel.id()).quantity())
            .query("book", Book.class, (s, q) -> s.book.withPrefix(q.side()).values().toList());

    List<Trade> place(Place place, WriteContext ctx) {
      refuseIf(byId.containsKey(place.id()), "DUPLICATE");
      Side other = place.side().other();
      var crossed =
          book.withPrefix(other)
              .atMost(new Position(other, other.rank(place.price()), Long.MAX_VALUE));
      List<Trade> trades = new ArrayList<>();
      int left = place.quantity();
      while (left > 0 && !crossed.isEmpty()) {
        Map.Entry<Position, Resting> best = crossed.first();
        Resting maker = best.getValue();
        int quantity = Math.min(left, maker.quantity());
        trades.add(new Trade(maker.id(), maker.price(), quantity));
        left -= quantity;
        if (quantity == maker.quantity()) {
          remove(maker.id());
        } else {
          book.put(
              best.getKey(), new Resting(maker.id(), maker.price(), maker.quantity() - quantity));
        }
      }
      if (left > 0) {
        rest(place.side(), new Resting(place.id(), place.price(), left), ctx.revision());
      }
      return trades;
    }

    void rest(Side side, Resting order, long arrival) {
      Position position = new Position(side, side.rank(order.price()), arrival);
      book.put(position, order);
      byId.put(order.id(), position);
    }

    Resting remove(String id) {
      Position position = byId.remove(id);
      refuseIf(position == null, "UNKNOWN");
      return book.remove(position);
    }

    /** The existing orders get numbers below every revision. */
    static void convert(Reference old, Managed state) {
      for (Side side : Side.values()) {
        for (Resting order : old.book(new Book(side))) {
          state.rest(side, order, Long.MIN_VALUE + state.byId.size());
        }
      }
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
    String id = "order-" + below.applyAsInt(40);
    if (below.applyAsInt(5) == 0) {
      return new Cancel(id);
    }
    boolean buys = below.applyAsInt(2) == 0;
    BigDecimal price = BigDecimal.valueOf((buys ? 9_850 : 9_950) + 25 * below.applyAsInt(9), 2);
    return new Place(id, buys ? Side.BUY : Side.SELL, price, 1 + below.applyAsInt(9));
  }

  @Override
  public List<Query<?>> queries() {
    return List.of(new Book(Side.BUY), new Book(Side.SELL));
  }
}
