package io.vertxraft.compatibility;

import static io.vertxraft.compatibility.Calls.eventually;
import static io.vertxraft.compatibility.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.RaftNode;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Revised;
import io.vertxraft.compatibility.Parcels.Deliver;
import io.vertxraft.compatibility.Parcels.Describe;
import io.vertxraft.compatibility.Parcels.First;
import io.vertxraft.compatibility.Parcels.ListIndexes;
import io.vertxraft.compatibility.Parcels.Move;
import io.vertxraft.compatibility.Parcels.Post;
import io.vertxraft.compatibility.Parcels.Second;
import io.vertxraft.compatibility.Parcels.Third;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Members of {@link Parcels}, by default of its third release. The snapshot has the writes of the
 * first two releases, and the log those of the last two. Each therefore has rows, timers, events, a
 * session, declared types, a discarded component and map, and a component and a map that the third
 * release does not know. Since 48659092, the snapshot also has a finished deletion of discarded
 * values. Only that release deleted without a request, and so has one in its log too.
 */
final class ParcelApps extends Applications {
  private final Map<String, RaftModel<?>> deployed = new HashMap<>();

  ParcelApps() {
    super("transactional/", Third.KEEPING);
  }

  @Override
  RaftModel<?> model(String id) {
    return deployed.getOrDefault(id, super.model(id));
  }

  /** Sets the release of the application with which a member starts next. */
  void install(RaftModel<?> release, String id) {
    deployed.put(id, release);
  }

  /** Restarts members with a release of the application, one at a time. */
  void deploy(RaftModel<?> release, List<String> ids) throws Exception {
    for (String id : ids) {
      install(release, id);
      restart(id);
    }
  }

  @Override
  JsonArray write() throws Exception {
    deploy(
        First.MODEL.retire(First.Parcel.class, "points").retire(First.class, "coupons"),
        INITIAL_MEMBERS);
    AppClient client = connect();
    for (String id : List.of("first-kept", "first-moved")) {
      result(client.apply(new Post(id, Sessions.KEPT_MS)));
    }

    deploy(
        Second.MODEL.retire(Second.Parcel.class, "bonus").retire(Second.class, "vouchers"),
        INITIAL_MEMBERS);
    Calls.retried(() -> result(apps.get("n1").deleteDiscarded()));

    // A transfer of the leadership changes the release faster than the short timers are due.
    deploy(Third.MODEL, List.of("n3"));
    lead("n1");
    for (String id : List.of("snapshot-later", "snapshot-moved", "snapshot-gone", "log-gone")) {
      result(client.apply(new Post(id, Sessions.KEPT_MS)));
    }
    result(client.apply(new Deliver("snapshot-gone")));
    JsonObject inSnapshot = postInSession("snapshot-session");
    startingTimers();
    result(client.apply(new Post("snapshot-soon", SOON_MS)));
    snapshot();
    result(client.apply(new Post("log-soon", SOON_MS)));
    result(client.apply(new Post("log-later", Sessions.KEPT_MS)));
    result(client.apply(new Post("log-fired", 1)));

    lead("n3");
    result(client.apply(new Move("first-moved", "Basel")));
    result(client.apply(new Move("snapshot-moved", "Bern")));
    result(client.apply(new Deliver("log-gone")));
    assertThatThrownBy(() -> result(client.apply(new Post("log-later", 1))))
        .isInstanceOf(CommandRefusedException.class);
    JsonObject inLog = postInSession("log-session");
    eventually(
        () ->
            assertThat(result(apps.get("n3").read(new Describe())))
                .anyMatch(line -> line.startsWith("history log-fired returned")));
    return JsonArray.of(inSnapshot, inLog);
  }

  private void lead(String id) {
    RaftNode node = apps.get(id).node();
    eventually(
        () -> {
          String leader = result(node.status()).getLeaderId();
          if (leader != null && !leader.equals(id)) {
            result(apps.get(leader).node().transferLeadership(id));
          }
          assertThat(result(node.status()).getLeaderId()).isEqualTo(id);
        });
  }

  private JsonObject postInSession(String id) {
    return applyInSession("post", JsonObject.of("id", id, "keptMs", Sessions.KEPT_MS));
  }

  @Override
  JsonObject readData(String id) {
    Revised<List<String>> state =
        Calls.retried(
            () -> {
              Revised<List<String>> read = result(apps.get(id).readWithRevision(new Describe()));
              assertThat(read.value())
                  .as("the timers of the snapshot and the log have fired")
                  .anyMatch(line -> line.startsWith("history snapshot-soon returned"))
                  .anyMatch(line -> line.startsWith("history log-soon returned"));
              return read;
            });
    List<String> indexes = Calls.retried(() -> result(apps.get(id).read(new ListIndexes())));
    // The last change is the event of a timer.
    return JsonObject.of("revision", state.revision(), "state", new JsonArray(state.value()))
        .put("indexes", new JsonArray(indexes))
        .put("events", Calls.events(apps.get(id), 0, state.revision()));
  }
}
