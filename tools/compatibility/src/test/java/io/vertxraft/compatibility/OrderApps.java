package io.vertxraft.compatibility;

import static io.vertxraft.compatibility.Calls.eventually;
import static io.vertxraft.compatibility.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Promise;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.RaftNode;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.EventsLostException;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Revised;
import io.vertxraft.compatibility.Orders.Announce;
import io.vertxraft.compatibility.Orders.ArriveUnnamed;
import io.vertxraft.compatibility.Orders.Cancel;
import io.vertxraft.compatibility.Orders.Card;
import io.vertxraft.compatibility.Orders.Describe;
import io.vertxraft.compatibility.Orders.Invoice;
import io.vertxraft.compatibility.Orders.Payment;
import io.vertxraft.compatibility.Orders.Place;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;

/** Members of {@link Orders}. Snapshot and log each have timers, events and a session. */
final class OrderApps extends Applications {
  private RaftModel<?> model;

  OrderApps(RaftModel<?> model) {
    super("app/", model);
    this.model = model;
  }

  @Override
  RaftModel<?> model(String id) {
    return model;
  }

  /** Restarts one member at a time with another model. */
  void deploy(RaftModel<?> next) throws Exception {
    model = next;
    for (String id : runningIds()) {
      restart(id);
    }
  }

  /** The migration takes new snapshots, of another kind of state. */
  @Override
  Set<String> changedByUpgrade(EarlierRelease release) {
    return Set.of("snapshots", "checksums");
  }

  /** Returns the state and its revision in a group that was restored from the recorded snapshot. */
  JsonObject readRestored(String id) {
    return Calls.retried(
        () -> {
          Revised<List<String>> read = result(apps.get(id).readWithRevision(new Describe()));
          assertThat(read.value())
              .anyMatch(line -> line.startsWith("history snapshot-soon expired"));
          return JsonObject.of("revision", read.revision(), "state", new JsonArray(read.value()));
        });
  }

  /** The releases up to {@link JsonMigration#BRIDGE} have run this with the JSON model. */
  @Override
  JsonArray write() throws Exception {
    RaftNode node = apps.get("n1").node();
    eventually(
        () -> assertThat(result(node.status()).getEffectiveApplicationVersion()).isEqualTo(2));
    AppClient client = connect();
    result(client.apply(new Announce(Orders.RETAINED_BYTES)));
    Payment card = new Card("Zoë", Instant.parse("2031-02-03T04:05:06.789Z"));
    Payment invoice = new Invoice(LocalDate.of(2030, 2, 28), "net");
    result(client.apply(new Place("snapshot-later", card, Sessions.KEPT_MS)));
    result(client.apply(new Place("snapshot-cancelled", invoice, Sessions.KEPT_MS)));
    JsonObject inSnapshot = placeInSession("snapshot-session");
    result(client.apply(new ArriveUnnamed()));
    startingTimers();
    result(client.apply(new Place("snapshot-soon", invoice, SOON_MS)));
    snapshot();
    result(client.apply(new Place("log-soon", card, SOON_MS)));
    result(client.apply(new Place("log-later", invoice, Sessions.KEPT_MS)));
    result(client.apply(new Cancel("snapshot-cancelled")));
    assertThatThrownBy(() -> result(client.apply(new Place("log-later", card, 1))))
        .isInstanceOf(CommandRefusedException.class);
    return JsonArray.of(inSnapshot, placeInSession("log-session"));
  }

  private JsonObject placeInSession(String id) {
    return applyInSession(
        "place", JsonObject.of("id", id, "payment", null, "expiresInMs", Sessions.KEPT_MS));
  }

  @Override
  JsonObject readData(String id) throws Exception {
    RaftApp<?> app = apps.get(id);
    Revised<List<String>> state =
        Calls.retried(
            () -> {
              Revised<List<String>> read = result(app.readWithRevision(new Describe()));
              assertThat(read.value())
                  .as("the timers of the snapshot and the log have fired")
                  .anyMatch(line -> line.startsWith("history snapshot-soon expired"))
                  .anyMatch(line -> line.startsWith("history log-soon expired"));
              return read;
            });
    Promise<Throwable> failure = Promise.promise();
    app.events(0).exceptionHandler(failure::tryComplete).handler(event -> failure.tryFail("kept"));
    long lostRevision = ((EventsLostException) result(failure.future())).lostRevision();

    // The last change is the event of a timer.
    JsonArray events = Calls.events(apps.get(id), lostRevision, state.revision());
    return JsonObject.of("revision", state.revision(), "state", new JsonArray(state.value()))
        .put("lostRevision", lostRevision)
        .put("events", events);
  }
}
