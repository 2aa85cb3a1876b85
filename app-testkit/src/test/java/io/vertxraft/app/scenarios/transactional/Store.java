package io.vertxraft.app.scenarios.transactional;

import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Index;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateIndex;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import java.time.Duration;

/** A model whose writes grow each part of a state. */
final class Store {
  record Item(int owner, String text) {}

  record State(StateMap<Integer, Item> items) {}

  record Indexed(
      StateMap<Integer, Item> items,
      @Index(of = "items", by = "owner") StateIndex<Integer, Item> byOwner) {}

  record Put(int key, int bytes) implements Write<Void> {}

  /** Removes a row, and announces that with an event of so many bytes. */
  record Remove(int key, int bytes) implements Write<Void> {}

  record PutLater(int key, int bytes) implements Write<Void> {}

  record Refuse(String kind) implements Write<Void> {}

  record Removed(String text) {}

  static final int EVENT_BYTES = 8_000;

  static final RaftModel<State> MODEL = define(RaftModel.transactional(State.class));
  static final RaftModel<State> MANAGED = define(RaftModel.managed(State.class));
  static final RaftModel<Indexed> INDEXED =
      RaftModel.transactional(Indexed.class)
          .writeVoid("put", Put.class, (s, w, ctx) -> s.items().put(w.key(), item(w)));

  private Store() {}

  private static Item item(Put put) {
    return new Item(1, "x".repeat(put.bytes()));
  }

  private static RaftModel<State> define(RaftModel<State> base) {
    return base.writeVoid("put", Put.class, (s, w, ctx) -> s.items().put(w.key(), item(w)))
        .writeVoid(
            "remove",
            Remove.class,
            (s, w, ctx) -> {
              s.items().remove(w.key());
              if (w.bytes() > 0) {
                ctx.emit(new Removed("x".repeat(w.bytes())));
              }
            })
        .writeVoid(
            "putLater",
            PutLater.class,
            (s, w, ctx) -> ctx.schedule(Duration.ofSeconds(10), new Put(w.key(), w.bytes())))
        .writeVoid(
            "refuse",
            Refuse.class,
            (s, w, ctx) -> {
              throw new CommandRefusedException(w.kind(), "refused");
            })
        .event("removed", Removed.class)
        .retainEventBytes(EVENT_BYTES);
  }
}
