package io.vertxraft.examples.endurance.store;

import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.StateValue;
import io.vertxraft.app.WriteContext;
import io.vertxraft.examples.endurance.store.AppStore.Changed;
import io.vertxraft.examples.endurance.store.AppStore.Get;
import io.vertxraft.examples.endurance.store.AppStore.Idle;
import io.vertxraft.examples.endurance.store.AppStore.Put;
import io.vertxraft.examples.endurance.store.Store.Item;

/**
 * The successor of {@link AppStore#MODEL}, with a managed state. Earlier releases lack that API, so
 * they must not initialize this class.
 */
final class ManagedModel {
  static final RaftModel<State> MODEL =
      RaftModel.managed(State.class)
          .version(1)
          .retainEventBytes(AppStore.RETAINED_EVENT_BYTES)
          .write("put", Put.class, ManagedModel::put)
          .writeVoid("idle", Idle.class, (state, idle, context) -> fire(state, idle))
          .query("get", Get.class, (state, get) -> state.items().get(get.key()))
          .query(
              "audit",
              Audit.class,
              (state, audit) ->
                  new TimerCounts(state.fired().getOrDefault(0L), state.wrong().getOrDefault(0L)))
          .event("changed", Changed.class)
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
   */
  record TimerCounts(long fired, long wrong) {}

  private ManagedModel() {}

  private static void convert(AppStore.State old, State state) {
    old.items.forEach(state.items()::put);
    old.timers.forEach(state.timers()::put);
  }

  private static boolean put(State state, Put put, WriteContext context) {
    if (state.items().getOrDefault(put.key(), new Item(0, "")).index() + 1 != put.item().index()) {
      return false;
    }
    state.items().put(put.key(), put.item());
    context.emit(new Changed(put.key(), put.item().index()));
    Long replaced = state.timers().get(put.key());
    state.timers().put(put.key(), context.schedule(AppStore.IDLE, new Idle(put.key())));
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
