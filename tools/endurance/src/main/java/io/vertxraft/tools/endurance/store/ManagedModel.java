package io.vertxraft.tools.endurance.store;

import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.StateValue;
import io.vertxraft.app.WriteContext;
import io.vertxraft.tools.endurance.store.AppStore.Changed;
import io.vertxraft.tools.endurance.store.AppStore.Get;
import io.vertxraft.tools.endurance.store.AppStore.Idle;
import io.vertxraft.tools.endurance.store.AppStore.Put;
import io.vertxraft.tools.endurance.store.Store.Item;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/** The successors of {@link AppStore#MODEL}, with a row state. */
final class ManagedModel {
  static final RaftModel<State> MODEL =
      register(RaftModel.managed(State.class), StoreMain.MANAGED, () -> AppStore.IDLE)
          .version(1)
          .after(AppStore.MODEL, ManagedModel::convert);

  record State(
      StateMap<String, Item> items,
      StateMap<String, Long> timers,
      StateValue<Long> fired,
      StateValue<Long> wrong) {}

  /** Fails until the state has been converted. */
  record Audit() implements Query<TimerCounts> {}

  /**
   * The timers since the conversion.
   *
   * @param wrong those that were lost, or fired twice or after their cancellation
   * @param model the name of the model that has answered
   */
  record TimerCounts(long fired, long wrong, String model) {}

  private ManagedModel() {}

  /** Returns the successor of {@link #MODEL}, whose writes are not deterministic. */
  static RaftModel<State> transactional() {
    return register(
            RaftModel.transactional(State.class),
            StoreMain.TRANSACTIONAL,
            () -> AppStore.IDLE.minusMillis(ThreadLocalRandom.current().nextInt(1_000)))
        .version(2)
        .after(MODEL);
  }

  private static RaftModel<State> register(
      RaftModel<State> model, String name, Supplier<Duration> idleTime) {
    return model
        .retainEventBytes(AppStore.RETAINED_EVENT_BYTES)
        .write("put", Put.class, (state, put, context) -> put(state, put, context, idleTime.get()))
        .writeVoid("idle", Idle.class, (state, idle, context) -> fire(state, idle))
        .query("get", Get.class, (state, get) -> state.items().get(get.key()))
        .query(
            "audit",
            Audit.class,
            (state, audit) ->
                new TimerCounts(
                    state.fired().getOrDefault(0L), state.wrong().getOrDefault(0L), name))
        .event("changed", Changed.class);
  }

  private static void convert(AppStore.State old, State state) {
    old.items.forEach(state.items()::put);
    old.timers.forEach(state.timers()::put);
  }

  private static boolean put(State state, Put put, WriteContext context, Duration idleTime) {
    if (state.items().getOrDefault(put.key(), new Item(0, "")).index() + 1 != put.item().index()) {
      return false;
    }
    state.items().put(put.key(), put.item());
    context.emit(new Changed(put.key(), put.item().index()));
    Long replaced = state.timers().get(put.key());
    state.timers().put(put.key(), context.schedule(idleTime, new Idle(put.key())));
    if (replaced != null && !context.cancel(replaced)) {
      state.wrong().merge(1L, Long::sum);
    }
    return true;
  }

  private static void fire(State state, Idle idle) {
    boolean wasPending = state.timers().remove(idle.key()) != null;
    (wasPending ? state.fired() : state.wrong()).merge(1L, Long::sum);
  }
}
