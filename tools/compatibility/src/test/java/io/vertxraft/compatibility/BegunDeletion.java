package io.vertxraft.compatibility;

import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import java.util.function.Function;
import java.util.stream.LongStream;

/**
 * Two releases of an application, of which the second discards a component and a map. On the class
 * path of 48659092, {@link #main} leaves a directory in which the deletion has begun.
 */
public final class BegunDeletion {
  static final int ROWS = 20_000;

  record Noted(long balance, String note) {}

  record Plain(long balance) {}

  record First(StateMap<Long, Noted> accounts, StateMap<Long, String> coupons) {}

  record Second(StateMap<Long, Plain> accounts) {}

  record Fill() implements Write<Void> {}

  record Deposit(long id) implements Write<Long> {}

  record Count() implements Query<Counts> {}

  record Counts(long balances, long notes, long coupons) {}

  static final RaftModel<First> FIRST =
      RaftModel.transactional(First.class)
          .writeVoid(
              "fill",
              Fill.class,
              (s, w, ctx) -> {
                LongStream.range(0, ROWS).forEach(id -> s.accounts().put(id, new Noted(1, "a")));
                s.coupons().put(1L, "free");
              })
          .query(
              "count",
              Count.class,
              (s, q) ->
                  new Counts(
                      s.accounts().values().mapToLong(Noted::balance).sum(),
                      s.accounts().values().filter(each -> each.note() != null).count(),
                      s.coupons().size()));

  static final RaftModel<Second> SECOND =
      RaftModel.transactional(Second.class)
          .discard(Plain.class, "note")
          .discard(Second.class, "coupons")
          .write(
              "deposit",
              Deposit.class,
              (s, w, ctx) -> {
                long balance = s.accounts().get(w.id()).balance() + 1;
                s.accounts().put(w.id(), new Plain(balance));
                return balance;
              });

  private BegunDeletion() {}

  /** Takes the data directory. The member stops right after the write that begins the deletion. */
  public static void main(String[] arguments) {
    run(FIRST, arguments[0], 7101, app -> app.apply(new Fill()).await());
    run(SECOND, arguments[0], 7101, app -> app.apply(new Deposit(0)).await());
  }

  /** Starts the only member of the group, makes calls, and stops it. */
  static <T> T run(RaftModel<?> release, String data, int port, Function<RaftApp<?>, T> calls) {
    JsonObject config =
        JsonObject.of("nodeId", "n1", "members", "n1=127.0.0.1:" + port, "data", data);
    RaftApp<?> app = new RaftApp<>(release, new RaftAppOptions(config));
    Vertx vertx = Vertx.vertx();
    try {
      vertx.deployVerticle(app).compose(id -> app.whenReady()).await();
      return calls.apply(app);
    } finally {
      vertx.close().await();
    }
  }
}
