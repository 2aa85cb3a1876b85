package io.vertxraft.tools.endurance.store;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Codec;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteContext;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/** A store in a {@link RaftApp}. Each write also emits an event and replaces its key's timer. */
final class AppStore implements Store {
  /** How long after a key's last write its timer fires. */
  static final Duration IDLE = Duration.ofSeconds(10);

  /** Four minutes of events. The default would let the heap grow for an hour. */
  static final int RETAINED_EVENT_BYTES = 256 * 1024;

  static final RaftModel<State> MODEL =
      RaftModel.of(State::new)
          .snapshots(State::save, State::load)
          .checksum(State::checksum)
          .retainEventBytes(RETAINED_EVENT_BYTES)
          .write("put", Put.class, State::put)
          .writeVoid("idle", Idle.class, (state, idle, context) -> state.timers.remove(idle.key()))
          .query("get", Get.class, (state, get) -> state.items.get(get.key()))
          .event("changed", Changed.class);

  private final Vertx vertx;
  private final RaftApp<?> app;
  private final EventReader reader = new EventReader();

  record Put(String key, Item item) implements Write<Boolean> {}

  record Idle(String key) implements Write<Void> {}

  record Get(String key) implements Query<Item> {}

  record Changed(String key, long index) {}

  /** The content of a snapshot. */
  record Saved(Map<String, Item> items, Map<String, Long> timers) {
    static final Codec<Saved> CODEC = Codec.json(Saved.class);

    State toState() {
      State state = new State();
      state.items.putAll(items);
      state.timers.putAll(timers);
      return state;
    }
  }

  static final class State {
    final Map<String, Item> items = new TreeMap<>();
    final Map<String, Long> timers = new TreeMap<>();

    Future<Void> save(SnapshotWriter writer) {
      Saved copy = new Saved(new TreeMap<>(items), new TreeMap<>(timers));
      return Vertx.currentContext()
          .executeBlocking(() -> Saved.CODEC.encode(copy))
          .compose(writer::write);
    }

    static Future<State> load(SnapshotReader reader) {
      return reader
          .read()
          .compose(
              bytes ->
                  Vertx.currentContext()
                      .executeBlocking(() -> Saved.CODEC.decode(bytes).toState()));
    }

    long checksum() {
      return 31L * items.hashCode() + timers.hashCode();
    }

    boolean put(Put put, WriteContext context) {
      if (items.getOrDefault(put.key(), new Item(0, "")).index() + 1 != put.item().index()) {
        return false;
      }
      items.put(put.key(), put.item());
      context.emit(new Changed(put.key(), put.item().index()));
      long timer = context.schedule(IDLE, new Idle(put.key()));
      Long replaced = timers.put(put.key(), timer);
      if (replaced != null) {
        context.cancel(replaced);
      }
      return true;
    }
  }

  private AppStore(Vertx vertx, RaftApp<?> app) {
    this.vertx = vertx;
    this.app = app;
    app.whenReady().onSuccess(ready -> reader.follow(() -> app.events(Changed.class)));
  }

  static Future<Store> start(RaftModel<?> model, JsonObject options) {
    Vertx vertx = Vertx.vertx();
    RaftApp<?> app = new RaftApp<>(model, new RaftAppOptions(options));
    return vertx.deployVerticle(app).map(id -> new AppStore(vertx, app));
  }

  @Override
  public Future<Item> get(String key) {
    return app.read(new Get(key));
  }

  @Override
  public Future<Boolean> put(String key, Item item) {
    return app.apply(new Put(key, item));
  }

  @Override
  public Future<JsonObject> audit() {
    return app.read(new ManagedModel.Audit())
        .map(
            timers ->
                reader
                    .report()
                    .put("model", timers.model())
                    .put("timersFired", timers.fired())
                    .put("timersWrong", timers.wrong()));
  }

  @Override
  public Future<Void> close() {
    return vertx.close();
  }
}
