package io.vertxraft.app.scenarios;

import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteContext;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** A model that uses every feature of the handler context. */
public final class Shop {
  public record Add(String key, long amount) implements Write<Long> {}

  public record Hold(String seat, long forMs) implements Write<Long> {}

  public record Release(String seat) implements Write<Void> {}

  public record Crash() implements Write<Void> {}

  public record Total(String key) implements Query<Long> {}

  public record Seats() implements Query<Map<String, Holder>> {}

  public sealed interface SeatEvent {}

  public record Held(String seat) implements SeatEvent {}

  public record Released(String seat) implements SeatEvent {}

  public record Added(String key, long total) {}

  public record Holder(long session, long timer, int pin) {}

  public final Map<String, Long> totals = new HashMap<>();
  public final Map<String, Holder> seats = new TreeMap<>();

  public static final RaftModel<Shop> MODEL =
      OwnState.model(Shop.class, Shop::new)
          .write("add", Add.class, Shop::add)
          .write("hold", Hold.class, Shop::hold)
          .writeVoid("release", Release.class, (s, w, ctx) -> s.release(w.seat(), ctx))
          .writeVoid("crash", Crash.class, Shop::crash)
          .query("total", Total.class, (s, q) -> s.totals.getOrDefault(q.key(), 0L))
          .query("seats", Seats.class, (s, q) -> s.seats)
          .event("held", Held.class)
          .event("released", Released.class)
          .event("added", Added.class)
          .onSessionEnd(Shop::sessionEnded);

  private long add(Add add, WriteContext context) {
    if (add.amount() < 0) {
      throw new CommandRefusedException("NEGATIVE", "the amount is negative");
    }
    long total = totals.merge(add.key(), add.amount(), Long::sum);
    context.emit(new Added(add.key(), total));
    return total;
  }

  /** Schedules and emits before it validates, so that a refusal has something to discard. */
  private long hold(Hold hold, WriteContext context) {
    long timer = context.schedule(Duration.ofMillis(hold.forMs()), new Release(hold.seat()));
    context.emit(new Held(hold.seat()));
    if (seats.containsKey(hold.seat())) {
      context.cancel(seats.get(hold.seat()).timer());
      throw new CommandRefusedException("TAKEN", "the seat is taken");
    }
    seats.put(hold.seat(), new Holder(context.sessionId(), timer, context.random().nextInt(9999)));
    return context.revision();
  }

  private void release(String seat, WriteContext context) {
    Holder holder = seats.remove(seat);
    if (holder != null) {
      context.cancel(holder.timer());
      context.emit(new Released(seat));
    }
  }

  @SuppressWarnings("unused")
  private void crash(Crash crash, WriteContext context) {
    throw new ArithmeticException("a bug in the handler");
  }

  private void sessionEnded(WriteContext context) {
    new TreeMap<>(seats)
        .forEach(
            (seat, holder) -> {
              if (holder.session() == context.sessionId()) {
                release(seat, context);
              }
            });
  }
}
