package io.vertxraft.compatibility;

import static io.vertxraft.compatibility.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.Revised;
import io.vertxraft.compatibility.Stock.Describe;
import io.vertxraft.compatibility.Stock.Receive;
import io.vertxraft.compatibility.Stock.Ship;
import java.util.List;

/** Members of {@link Stock}. Snapshot and log each have rows, timers, events and a session. */
final class StockApps extends Applications {
  StockApps() {
    super("managed/", Stock.MODEL);
  }

  @Override
  JsonArray write() {
    AppClient client = connect();
    for (String id : List.of("snapshot-later", "snapshot-shipped", "log-shipped")) {
      result(client.apply(new Receive(id, Sessions.KEPT_MS)));
    }
    result(client.apply(new Ship("snapshot-shipped")));
    JsonObject inSnapshot = receiveInSession("snapshot-session");
    startingTimers();
    result(client.apply(new Receive("snapshot-soon", SOON_MS)));
    snapshot();
    result(client.apply(new Receive("log-soon", SOON_MS)));
    result(client.apply(new Receive("log-later", Sessions.KEPT_MS)));
    result(client.apply(new Ship("log-shipped")));
    return JsonArray.of(inSnapshot, receiveInSession("log-session"));
  }

  private JsonObject receiveInSession(String id) {
    return applyInSession("receive", JsonObject.of("id", id, "keepsMs", Sessions.KEPT_MS));
  }

  @Override
  JsonObject readData(String id) {
    Revised<List<String>> state =
        Calls.retried(
            () -> {
              Revised<List<String>> read = result(apps.get(id).readWithRevision(new Describe()));
              assertThat(read.value())
                  .as("the timers of the snapshot and the log have fired")
                  .anyMatch(line -> line.startsWith("history snapshot-soon spoiled"))
                  .anyMatch(line -> line.startsWith("history log-soon spoiled"));
              return read;
            });
    // The last change is the event of a timer.
    return JsonObject.of("revision", state.revision(), "state", new JsonArray(state.value()))
        .put("events", Calls.events(apps.get(id), 0, state.revision()));
  }
}
