package io.vertxraft.app.scenarios.large;

import io.vertxraft.app.Index;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateIndex;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import java.util.stream.LongStream;

/** Releases of an order service, which differ in their indexes. */
final class Shop {
  record Order(String email, int customer, String note) {}

  record Receipt(long order) {}

  interface Orders {
    StateMap<Long, Order> orders();

    StateIndex<Long, Order> byEmail();
  }

  record First(
      StateMap<Long, Order> orders,
      @Index(of = "orders", by = "email", unique = true) StateIndex<Long, Order> byEmail)
      implements Orders {}

  record WithCustomers(
      @Index(of = "orders", by = "customer") StateIndex<Long, Order> byCustomer,
      @Index(of = "orders", by = "email", unique = true) StateIndex<Long, Order> byEmail,
      StateMap<Long, Order> orders)
      implements Orders {}

  record IgnoringCase(
      StateMap<Long, Order> orders,
      @Index(of = "orders", by = "email", unique = true, ignoreCase = true)
          StateIndex<Long, Order> byEmail)
      implements Orders {}

  /** Stores the orders from one id up to another. */
  record Fill(long from, long to, String note) implements Write<Void> {}

  record Put(long id, Order order) implements Write<Void> {}

  record Clear(long from, long to) implements Write<Void> {}

  record Send(int receipts) implements Write<Void> {}

  /** Returns whether an order exists, and takes any failure for its absence. */
  record Careless(long id) implements Write<Boolean> {}

  record CarelessRead(long id) implements Query<Boolean> {}

  record Find(String email) implements Query<Order> {}

  record Count(String note) implements Query<Long> {}

  private Shop() {}

  static <S extends Orders> RaftModel<S> release(Class<S> state) {
    return RaftModel.transactional(state)
        .task("receipt", Receipt.class)
        .writeVoid(
            "fill",
            Fill.class,
            (s, w, ctx) ->
                LongStream.range(w.from(), w.to())
                    .forEach(id -> s.orders().put(id, order(id, w.note()))))
        .writeVoid("put", Put.class, (s, w, ctx) -> s.orders().update(w.id(), old -> w.order()))
        .writeVoid(
            "clear", Clear.class, (s, w, ctx) -> s.orders().atLeast(w.from()).below(w.to()).clear())
        .writeVoid(
            "send",
            Send.class,
            (s, w, ctx) ->
                LongStream.range(0, w.receipts()).forEach(i -> ctx.enqueue(new Receipt(i))))
        .write("careless", Careless.class, (s, w, ctx) -> exists(s, w.id()))
        .query("carelessRead", CarelessRead.class, (s, q) -> exists(s, q.id()))
        .query("find", Find.class, (s, q) -> s.byEmail().find(q.email()))
        .query(
            "count",
            Count.class,
            (s, q) -> s.orders().values().filter(order -> order.note().equals(q.note())).count());
  }

  private static boolean exists(Orders state, long id) {
    try {
      return state.orders().get(id) != null;
    } catch (Throwable any) {
      return false;
    }
  }

  static Order order(long id, String note) {
    return new Order("user" + id + "@example.com", (int) (id % 7), note);
  }
}
