package io.vertxraft.tools.endurance.store;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import io.vertxraft.cluster.RaftClusterManager;
import io.vertxraft.coordination.CoordinationOptions;

/**
 * A store in the shared map of a clustered Vert.x with an embedded voter. A write travels over the
 * event bus to any node, which locks its key.
 */
final class ClusterStore implements Store {
  private static final String NAME = "store";
  private static final long LOCK_TIMEOUT_MS = 3_000;

  private final Vertx vertx;
  private final AsyncMap<String, JsonArray> map;

  private ClusterStore(Vertx vertx, AsyncMap<String, JsonArray> map) {
    this.vertx = vertx;
    this.map = map;
  }

  static Future<Store> start(JsonObject options, VertxOptions vertxOptions) {
    return Vertx.builder()
        .with(vertxOptions)
        .withClusterManager(new RaftClusterManager(new CoordinationOptions(options)))
        .buildClustered()
        .compose(
            vertx ->
                vertx
                    .sharedData()
                    .<String, JsonArray>getClusterWideMap(NAME)
                    .compose(map -> new ClusterStore(vertx, map).listen()));
  }

  private Future<Store> listen() {
    return vertx.eventBus().consumer(NAME, this::serve).completion().map(this);
  }

  private void serve(Message<JsonArray> message) {
    String key = message.body().getString(0);
    vertx
        .sharedData()
        .withLock(key, LOCK_TIMEOUT_MS, () -> replace(key, message.body().getJsonArray(1)))
        .onComplete(message::reply, failure -> message.fail(1, failure.toString()));
  }

  /** A lock of Vert.x can be lost unnoticed, so the write is conditional too. */
  private Future<Boolean> replace(String key, JsonArray item) {
    long expected = item.getLong(0) - 1;
    if (expected == 0) {
      return map.putIfAbsent(key, item).map(old -> old == null);
    }
    return map.get(key)
        .compose(
            old ->
                old != null && old.getLong(0) == expected
                    ? map.replaceIfPresent(key, old, item)
                    : Future.succeededFuture(false));
  }

  @Override
  public Future<Item> get(String key) {
    return map.get(key)
        .map(item -> item == null ? null : new Item(item.getLong(0), item.getString(1)));
  }

  @Override
  public Future<Boolean> put(String key, Item item) {
    JsonArray request = JsonArray.of(key, JsonArray.of(item.index(), item.value()));
    return vertx.eventBus().<Boolean>request(NAME, request).map(Message::body);
  }

  @Override
  public Future<Void> close() {
    return vertx.close();
  }
}
