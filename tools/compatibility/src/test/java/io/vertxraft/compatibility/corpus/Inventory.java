package io.vertxraft.compatibility.corpus;

import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Keeps stock per warehouse and article, with a journal of timestamped movements. */
@SuppressWarnings("deprecation") // the JSON state
public final class Inventory implements Sample {
  record Bin(String warehouse, String sku) {}

  record Movement(Bin bin, int delta, Timestamp at) {}

  static class State {
    final ConcurrentMap<Bin, AtomicInteger> stock = new ConcurrentHashMap<>();
    final List<Movement> journal = Collections.synchronizedList(new ArrayList<>());
    final AtomicLong moved = new AtomicLong();
  }

  record Move(String warehouse, String sku, int delta, Instant at) implements Write<Integer> {}

  record Total(String sku) implements Query<Integer> {}

  record Journal() implements Query<List<String>> {}

  record Moved() implements Query<Long> {}

  @Override
  public RaftModel<?> model() {
    return RaftModel.json(State.class, State::new)
        .write(
            "move",
            Move.class,
            (state, move, ctx) -> {
              Bin bin = new Bin(move.warehouse(), move.sku());
              if (state.stock.getOrDefault(bin, new AtomicInteger()).get() + move.delta() < 0) {
                throw new CommandRefusedException("OUT_OF_STOCK", "too few of " + move.sku());
              }
              state.journal.add(new Movement(bin, move.delta(), Timestamp.from(move.at())));
              state.moved.addAndGet(Math.abs(move.delta()));
              return state
                  .stock
                  .computeIfAbsent(bin, absent -> new AtomicInteger())
                  .addAndGet(move.delta());
            })
        .query(
            "total",
            Total.class,
            (state, query) ->
                state.stock.entrySet().stream()
                    .filter(entry -> entry.getKey().sku().equals(query.sku()))
                    .mapToInt(entry -> entry.getValue().get())
                    .sum())
        .query(
            "journal",
            Journal.class,
            (state, query) ->
                state.journal.stream()
                    .map(each -> each.at().toInstant() + " " + each.bin() + " " + each.delta())
                    .toList())
        .query("moved", Moved.class, (state, query) -> state.moved.get());
  }

  private static Move move(String warehouse, String sku, int delta, int minute) {
    return new Move(
        warehouse,
        sku,
        delta,
        Instant.parse("2031-03-01T08:00:00.123456Z").plusSeconds(60L * minute));
  }

  @Override
  public List<Write<?>> writes() {
    return List.of(
        move("north", "bolt", 100, 0),
        move("south", "bolt", 40, 1),
        move("north", "nut", 7, 2),
        move("north", "bolt", -30, 3),
        move("south", "nut", -1, 4),
        move("south", "bolt", -40, 5),
        move("north", "nut", 5, 6),
        move("north", "bolt", -70, 7));
  }

  @Override
  public List<Query<?>> queries() {
    return List.of(new Total("bolt"), new Total("nut"), new Journal(), new Moved());
  }
}
