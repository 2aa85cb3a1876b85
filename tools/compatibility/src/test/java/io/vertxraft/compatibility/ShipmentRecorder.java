package io.vertxraft.compatibility;

import static io.vertxraft.compatibility.Calls.result;
import static io.vertxraft.compatibility.Cluster.SOON_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.Revised;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.compatibility.Shipments.Carrier;
import io.vertxraft.compatibility.Shipments.Courier;
import io.vertxraft.compatibility.Shipments.Describe;
import io.vertxraft.compatibility.Shipments.Load;
import io.vertxraft.compatibility.Shipments.Send;
import io.vertxraft.compatibility.Shipments.Truck;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.zip.ZipOutputStream;

/**
 * Records one member of {@link Shipments} with the release on the class path. Snapshot and log each
 * have timers, events and a session. Unlike a {@link Cluster}, it uses only the API of 9bddcff8.
 */
public final class ShipmentRecorder {
  static final String FOLDER = "custom";

  private ShipmentRecorder() {}

  /** Takes the directory of a baseline, and needs an empty working directory. */
  public static void main(String[] arguments) throws Exception {
    Vertx vertx = Vertx.vertx();
    try {
      record(vertx, Path.of(arguments[0]));
    } finally {
      result(vertx.close());
    }
  }

  static void record(Vertx vertx, Path baseline) throws Exception {
    Path folder = Files.createDirectory(baseline.resolve(FOLDER));
    Path root = Path.of(FOLDER);
    JsonArray sessions = new JsonArray();
    long soonSinceNanos;
    try (SingleMember member = new SingleMember(vertx, Shipments.MODEL, root.resolve("n1"))) {
      send(member, "snapshot-later", Sessions.KEPT_MS);
      sessions.add(sendInSession(member, "snapshot-session"));
      soonSinceNanos = System.nanoTime();
      send(member, "snapshot-soon", SOON_MS);
      member.snapshot();
      send(member, "log-soon", SOON_MS);
      send(member, "log-later", Sessions.KEPT_MS);
      sessions.add(sendInSession(member, "log-session"));
    }
    assertThat(System.nanoTime() - soonSinceNanos)
        .as("timers may have fired; use an idle machine")
        .isLessThan(SOON_MS * 1_000_000);
    try (ZipOutputStream zip =
        new ZipOutputStream(Files.newOutputStream(folder.resolve("members.zip")))) {
      Cluster.zip(zip, root, "n1");
    }
    try (SingleMember member = new SingleMember(vertx, Shipments.MODEL, root.resolve("n1"))) {
      JsonObject content = read(member.app()).put("sessions", sessions);
      Files.writeString(folder.resolve("members.json"), content.encodePrettily() + "\n");
    }
  }

  private static void send(SingleMember member, String id, long arrivesInMs) {
    Map<String, Integer> items = new LinkedHashMap<>();
    List.of("tea", "größe ☃", "apples").forEach(item -> items.put(item, items.size()));
    Carrier carrier =
        id.endsWith("soon")
            ? new Truck(Instant.parse("2031-02-03T04:05:06.789Z"))
            : new Courier("Zoë", new BigDecimal("1.50"));
    Load load =
        new Load(
            items,
            new LinkedHashSet<>(List.of("z", "a", "m")),
            new TreeSet<>(List.of(10, 9, -1)),
            carrier);
    result(member.app().apply(new Send(id, load, arrivesInMs)));
  }

  private static JsonObject sendInSession(SingleMember member, String id) {
    JsonObject write = JsonObject.of("id", id, "load", null, "arrivesInMs", Sessions.KEPT_MS);
    JsonObject session = Sessions.open(member.node());
    Sessions.apply(member.node(), session, new Frame(0, "send", write.toBuffer()).toBuffer());
    return session;
  }

  /** Returns the state and all events, once the short timers have fired. */
  static JsonObject read(RaftApp<?> app) {
    Revised<List<String>> state =
        Calls.retried(
            () -> {
              Revised<List<String>> read = result(app.readWithRevision(new Describe()));
              assertThat(read.value()).filteredOn(line -> line.startsWith("arrived")).hasSize(2);
              return read;
            });
    // The last change is the event of a timer.
    return JsonObject.of("revision", state.revision(), "state", new JsonArray(state.value()))
        .put("events", Calls.events(app, 0, state.revision()));
  }
}
