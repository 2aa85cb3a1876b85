package io.vertxraft.tools.endurance.cluster;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/** The part of a node's load that works with every cluster manager. */
final class NodeLoad extends VerticleBase {
  /** The address on which every node has a consumer. */
  static final String ANY_NODE = "any-node";

  static final long INTERVAL_MS = 100;
  static final long REQUEST_TIMEOUT_MS = 2_000;
  static final long LOCK_TIMEOUT_MS = 3_600_000;
  private static final int KEYS = 3;

  private final Manager manager;
  private final int number;
  private final int nodes;
  private final Map<String, String> lastSeen = new HashMap<>();
  private CoordinationLoad coordination;
  private AsyncMap<String, String> map;
  private Counter counter;
  private String wantedLock;
  private Lock heldLock;

  NodeLoad(Manager manager, int number, int nodes) {
    this.manager = manager;
    this.number = number;
    this.nodes = nodes;
  }

  /** Returns the address of one node's consumer. The node before it sends requests there. */
  static String addressOf(int node) {
    return "node-" + node;
  }

  @Override
  public Future<?> start() {
    if (manager == Manager.RAFT) {
      coordination = new CoordinationLoad(vertx, number);
      coordination.start();
    }
    return Future.all(
            consume(ANY_NODE),
            consume(addressOf(number)),
            vertx.sharedData().<String, String>getClusterWideMap("map").onSuccess(m -> map = m),
            vertx.sharedData().getCounter("counter").onSuccess(c -> counter = c))
        .onSuccess(
            ready -> {
              vertx.setPeriodic(
                  INTERVAL_MS,
                  timer -> {
                    request(ANY_NODE);
                    request(addressOf((number + 1) % nodes));
                  });
              callNext();
            });
  }

  private Future<Void> consume(String address) {
    return vertx.eventBus().consumer(address, message -> message.reply(number)).completion();
  }

  private void request(String address) {
    JsonObject data = JsonObject.of("address", address, "asked", System.nanoTime());
    vertx
        .eventBus()
        .request(address, number, new DeliveryOptions().setSendTimeout(REQUEST_TIMEOUT_MS))
        .onFailure(
            e ->
                data.put(
                    "error",
                    e instanceof ReplyException reply ? reply.failureType().name() : e.toString()))
        .onComplete(ended -> Event.emit(Event.Type.REQUEST, data));
  }

  /** Makes one random call to the map or the counter, and schedules the next. */
  private void callNext() {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    History.Op op = History.Op.values()[random.nextInt(History.Op.values().length)];
    String key = "key-" + random.nextInt(KEYS);
    long asked = System.nanoTime();
    String value = number + "-" + asked;
    String expected = lastSeen.getOrDefault(key, "none");
    Event.emit(
        Event.Type.CALL,
        asked,
        JsonObject.of("op", op.name(), "key", key, "value", value, "expected", expected));
    Future<?> call =
        switch (op) {
          case GET -> map.get(key).onSuccess(seen -> lastSeen.compute(key, (k, old) -> seen));
          case PUT -> map.put(key, value).onSuccess(done -> lastSeen.put(key, value));
          case REPLACE -> map.replaceIfPresent(key, expected, value);
          case INCREMENT -> counter.incrementAndGet();
          case COUNT -> counter.get();
        };
    call.onComplete(
        (result, failure) -> {
          Event.emit(
              Event.Type.RETURN,
              failure == null
                  ? JsonObject.of("asked", asked, "result", result)
                  : JsonObject.of("asked", asked, "error", failure.toString()));
          vertx.setTimer(INTERVAL_MS, timer -> callNext());
        });
  }

  /** Gives up the previous lock, then waits for this one and keeps it. Called from any thread. */
  void contendFor(String name) {
    context.runOnContext(
        v -> {
          if (coordination != null) {
            coordination.contendFor(name);
            return;
          }
          if (heldLock != null) {
            heldLock.release();
            heldLock = null;
          }
          wantedLock = name;
          acquire(name);
        });
  }

  /** Uses Vert.x's own lock, which has no token and cannot tell that it is lost. */
  private void acquire(String name) {
    long asked = System.nanoTime();
    vertx
        .sharedData()
        .getLockWithTimeout(name, LOCK_TIMEOUT_MS)
        .onComplete(
            (lock, failure) -> {
              if (!name.equals(wantedLock)) {
                if (failure == null) {
                  lock.release();
                }
              } else if (failure == null) {
                heldLock = lock;
                Event.emit(
                    Event.Type.GRANT, JsonObject.of("name", name, "token", 0, "asked", asked));
              } else {
                System.err.println("lock " + name + " failed: " + failure);
                vertx.setTimer(INTERVAL_MS, timer -> acquire(name));
              }
            });
  }
}
