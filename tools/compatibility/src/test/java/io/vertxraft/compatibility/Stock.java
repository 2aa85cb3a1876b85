package io.vertxraft.compatibility;

import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.StateValue;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteContext;
import io.vertxraft.compatibility.Orders.Card;
import io.vertxraft.compatibility.Orders.Invoice;
import io.vertxraft.compatibility.Orders.Payment;
import io.vertxraft.compatibility.Orders.Size;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * The managed state whose directories are recorded. Names, components and handlers are part of the
 * baselines: add new ones, and change none.
 */
record Stock(
    StateMap<String, Lot> lots,
    StateMap<Shelf, byte[]> shelves,
    StateMap<Long, String> history,
    StateMap<String, String> empty,
    StateValue<Long> received,
    StateValue<String> unset) {
  /** A key with each kind of component. */
  record Shelf(
      Size size,
      boolean isCold,
      int level,
      BigDecimal price,
      UUID label,
      LocalDate day,
      Instant since,
      String lot) {}

  record Lot(
      long session,
      long timer,
      double weight,
      Duration keeps,
      Optional<String> note,
      List<Payment> payments,
      Set<String> tags,
      Map<Size, Integer> counts) {}

  record Receive(String id, long keepsMs) implements Write<Long> {}

  record Spoil(String id) implements Write<Void> {}

  record Ship(String id) implements Write<Boolean> {}

  record Describe() implements Query<List<String>> {}

  record Removed(String id, String why) {}

  static final RaftModel<Stock> MODEL =
      RaftModel.managed(Stock.class)
          .write("receive", Receive.class, Stock::receive)
          .writeVoid("spoil", Spoil.class, (state, w, ctx) -> state.remove(w.id(), "spoiled", ctx))
          .write("ship", Ship.class, (state, w, ctx) -> state.remove(w.id(), "shipped", ctx))
          .query("describe", Describe.class, (state, query) -> state.describe())
          .event("removed", Removed.class)
          .onSessionEnd(Stock::sessionEnded);

  private long receive(Receive receive, WriteContext context) {
    long number = received.merge(1L, Long::sum);
    boolean isEven = number % 2 == 0;
    Duration keeps = Duration.ofMillis(receive.keepsMs());
    Instant time = Instant.parse("1969-12-31T23:59:57.789Z").plusSeconds(number);
    LocalDate day = LocalDate.of(2030, 2, 28);
    lots.put(
        receive.id(),
        new Lot(
            context.sessionId(),
            context.schedule(keeps, new Spoil(receive.id())),
            number / 8.0,
            keeps,
            isEven ? Optional.of("größe ☃") : Optional.empty(),
            List.of(new Card("Zoë", time), new Invoice(day, null)),
            Set.of("z", "a"),
            Map.of(Size.SMALL, 1, Size.LARGE, -2)));
    shelves.put(
        new Shelf(
            isEven ? Size.SMALL : Size.LARGE,
            number % 3 == 0,
            (int) number - 3,
            BigDecimal.valueOf(number * 125 - 400, 2),
            new UUID(-number, context.random().nextLong()),
            day,
            time,
            receive.id() + " ☃"),
        new byte[] {(byte) number, -1});
    return context.revision();
  }

  /** Returns whether the lot's timer was pending. */
  private boolean remove(String id, String why, WriteContext context) {
    history.put(context.revision(), id + " " + why);
    context.emit(new Removed(id, why));
    return context.cancel(lots.remove(id).timer());
  }

  private void sessionEnded(WriteContext context) {
    lots.forEach(
        (id, lot) -> {
          if (lot.session() == context.sessionId()) {
            remove(id, "abandoned", context);
          }
        });
  }

  /** Looks each shelf up, which fails if a key is no longer encoded as it was stored. */
  private List<String> describe() {
    List<String> lines = new ArrayList<>();
    lots.forEach((id, lot) -> lines.add("lot " + id + " " + lot));
    shelves.keys().forEach(key -> lines.add(key + " " + Arrays.toString(shelves.get(key))));
    history.forEach((revision, line) -> lines.add("history " + line + " at " + revision));
    lines.add("received " + received.get() + ", empty " + empty.size() + ", unset " + unset.get());
    return lines;
  }
}
