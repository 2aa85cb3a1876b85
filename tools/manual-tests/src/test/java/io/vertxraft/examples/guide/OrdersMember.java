package io.vertxraft.examples.guide;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftStatus;
import io.vertxraft.app.Index;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateIndex;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.UUID;

/** A process of an order service in one of two releases, with an API that reads on this member. */
final class OrdersMember {
  static final int CUSTOMERS = 1_000;
  static final int NOTE_CHARS = Integer.getInteger("large.noteChars", 1_000);

  record Order(String email, int customer, long paid, String note) {}

  interface Orders {
    StateMap<Long, Order> orders();

    StateIndex<Long, Order> byEmail();

    StateMap<UUID, Long> payments();
  }

  record First(
      StateMap<Long, Order> orders,
      @Index(of = "orders", by = "email", unique = true) StateIndex<Long, Order> byEmail,
      StateMap<UUID, Long> payments)
      implements Orders {}

  record Second(
      StateMap<Long, Order> orders,
      @Index(of = "orders", by = "email", unique = true) StateIndex<Long, Order> byEmail,
      @Index(of = "orders", by = "customer") StateIndex<Long, Order> byCustomer,
      StateMap<UUID, Long> payments)
      implements Orders {}

  /** Adds the orders from one id up to another, unless they exist. */
  record Fill(long from, long to, int noteChars) implements Write<Void> {}

  record Pay(UUID id, long order) implements Write<Void> {}

  /** Stores an order, or removes it if that is null. */
  record Put(long id, Order order) implements Write<Void> {}

  /** The number of orders in a range of ids, and the sum of their payments. */
  record Audit(long from, long to) implements Query<List<Long>> {}

  record Payments() implements Query<Integer> {}

  record OfCustomer(int customer) implements Query<Integer> {}

  static final RaftModel<First> FIRST = release(First.class);

  private OrdersMember() {}

  private static <S extends Orders> RaftModel<S> release(Class<S> state) {
    return RaftModel.transactional(state)
        .writeVoid("fill", Fill.class, (s, w, ctx) -> fill(s, w))
        .writeVoid("pay", Pay.class, (s, w, ctx) -> pay(s, w))
        .writeVoid("put", Put.class, (s, w, ctx) -> s.orders().update(w.id(), old -> w.order()))
        .query("audit", Audit.class, OrdersMember::audit)
        .query("payments", Payments.class, (s, q) -> s.payments().size())
        .query(
            "ofCustomer",
            OfCustomer.class,
            (s, q) -> ((Second) s).byCustomer().withPrefix(q.customer()).size());
  }

  private static String emailOf(long id) {
    return Long.toHexString(id * 0x9e3779b97f4a7c15L) + "@example.org";
  }

  private static void fill(Orders state, Fill write) {
    if (!state.orders().containsKey(write.from())) {
      String note = "n".repeat(write.noteChars());
      for (long id = write.from(); id < write.to(); id++) {
        state.orders().put(id, new Order(emailOf(id), (int) (id % CUSTOMERS), 0, note));
      }
    }
  }

  private static void pay(Orders state, Pay write) {
    if (!state.payments().containsKey(write.id())) {
      Order old = state.byEmail().find(emailOf(write.order()));
      state.payments().put(write.id(), write.order());
      state
          .orders()
          .put(write.order(), new Order(old.email(), old.customer(), old.paid() + 1, old.note()));
    }
  }

  private static List<Long> audit(Orders state, Audit range) {
    LongSummaryStatistics paid =
        state
            .orders()
            .atLeast(range.from())
            .below(range.to())
            .values()
            .mapToLong(Order::paid)
            .summaryStatistics();
    return List.of(paid.getCount(), paid.getSum());
  }

  /** Arguments: the options as JSON, the port of the API, and the release. */
  public static void main(String[] args) {
    Vertx vertx = Vertx.vertx();
    RaftModel<?> model = args[2].equals("1") ? FIRST : release(Second.class);
    RaftApp<?> app = new RaftApp<>(model, new RaftAppOptions(new JsonObject(args[0])));
    vertx.deployVerticle(app).await();
    vertx
        .createHttpServer()
        .requestHandler(
            request ->
                run(app, request.path().split("/", -1))
                    .onSuccess(result -> request.response().end(Json.encode(result)))
                    .onFailure(
                        cause -> request.response().setStatusCode(503).end(cause.toString())))
        .listen(Integer.parseInt(args[1]), "127.0.0.1")
        .await();
  }

  private static Future<?> run(RaftApp<?> app, String[] words) {
    return switch (words[1]) {
      case "audit" -> app.read(new Audit(Long.parseLong(words[2]), Long.parseLong(words[3])));
      case "snapshot" -> app.node().snapshot().map(true);
      case "payments" -> app.read(new Payments());
      case "customer" -> app.read(new OfCustomer(Integer.parseInt(words[2])));
      default -> app.node().status().map(RaftStatus::toJson);
    };
  }
}
