package io.vertxraft.compatibility;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteContext;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;

/**
 * The model with its own snapshots whose directories are recorded. Its state shows what depends on
 * the format version: the order in which a handler sees containers, and the ids of timers. Names,
 * components and handlers are part of the baselines: add new ones, and change none.
 */
final class Shipments {
  sealed interface Carrier {}

  record Truck(Instant leaves) implements Carrier {}

  record Courier(String name, BigDecimal fee) implements Carrier {}

  record Load(
      Map<String, Integer> items, Set<String> tags, SortedSet<Integer> stops, Carrier carrier) {}

  record Send(String id, Load load, long arrivesInMs) implements Write<Map<String, Long>> {}

  record Arrive(String id, Load load) implements Write<Void> {}

  record Recall(String id) implements Write<Boolean> {}

  record Describe() implements Query<List<String>> {}

  record Moved(String id, Load load) {}

  static final RaftModel<Shipments> MODEL =
      RaftModel.of(() -> new Shipments(new JsonObject(), new JsonArray()))
          .snapshots(
              (state, writer) -> writer.write(JsonArray.of(state.timers, state.history).toBuffer()),
              reader -> reader.read().map(bytes -> load(bytes.toJsonArray())))
          .checksum(state -> state.describe().hashCode())
          .write("send", Send.class, Shipments::send)
          .writeVoid("arrive", Arrive.class, Shipments::arrive)
          .write(
              "recall", Recall.class, (state, w, ctx) -> ctx.cancel(state.timers.getLong(w.id())))
          .query("describe", Describe.class, (state, query) -> state.describe())
          .event("moved", Moved.class);

  private final JsonObject timers;
  private final JsonArray history;

  private Shipments(JsonObject timers, JsonArray history) {
    this.timers = timers;
    this.history = history;
  }

  private static Shipments load(JsonArray saved) {
    return new Shipments(saved.getJsonObject(0), saved.getJsonArray(1));
  }

  private Map<String, Long> send(Send send, WriteContext context) {
    Arrive arrive = new Arrive(send.id(), send.load());
    long timer = context.schedule(Duration.ofMillis(send.arrivesInMs()), arrive);
    timers.put(send.id(), timer);
    history.add("sent " + send.id() + " " + send.load() + " " + context.random().nextInt());
    context.emit(new Moved(send.id(), send.load()));
    Map<String, Long> reply = new LinkedHashMap<>();
    reply.put("timer", timer);
    reply.put("revision", context.revision());
    return reply;
  }

  private void arrive(Arrive arrive, WriteContext context) {
    history.add("arrived " + arrive.id() + " " + arrive.load());
    context.emit(new Moved(arrive.id(), null));
  }

  private List<String> describe() {
    List<String> lines = new ArrayList<>();
    history.forEach(line -> lines.add((String) line));
    lines.add("timers " + timers);
    return lines;
  }
}
