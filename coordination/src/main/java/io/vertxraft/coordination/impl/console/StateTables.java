package io.vertxraft.coordination.impl.console;

import static io.vertxraft.console.ConsoleTable.Column.number;
import static io.vertxraft.console.ConsoleTable.Column.text;
import static io.vertxraft.coordination.impl.console.StateTable.one;

import io.vertx.core.json.JsonObject;
import io.vertxraft.console.ConsoleTable;
import io.vertxraft.console.ConsoleTable.Column;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Views;
import java.util.List;

/**
 * The tables of the console's coordination tab. Tokens are text, because JavaScript rounds large
 * numbers.
 */
public final class StateTables {
  private static final Column CLUSTER = text("cluster", "Cluster");

  private StateTables() {}

  /** Returns the tables in the order in which they are shown. */
  public static List<ConsoleTable> all() {
    return List.of(holders(), nodes(), jobs(), runs(), maps(), counters(), quotas(), totals());
  }

  private static ConsoleTable holders() {
    return new StateTable<>(
        "holders",
        "Who holds what",
        "The locks, elections and singletons that are not free.",
        new Query.Holders(null, null),
        List.of(
            text("kind", "Kind"),
            text("name", "Name"),
            text("holder", "Holder"),
            duration("heldMs", "Held for"),
            text("token", "Token"),
            number("waiting", "Waiting"),
            text("state", "State"),
            CLUSTER),
        one(
            (Views.Holder held, Long nowMs) ->
                new JsonObject()
                    .put("kind", held.kind().word())
                    .put("name", held.name())
                    .put("holder", held.nodeName())
                    .put("nodeId", held.nodeId())
                    .put("heldMs", nowMs - held.sinceMs())
                    .put("token", Long.toString(held.token()))
                    .put("waiting", held.waiting())
                    .put(
                        "state",
                        held.nodeId() == null
                            ? "lock delay"
                            : held.revoking() ? "releasing" : "held")
                    .put("cluster", held.cluster())),
        List.of(StateActions.RELEASE),
        List.of());
  }

  private static ConsoleTable nodes() {
    return new StateTable<>(
        "nodes",
        "Nodes",
        "The application processes that have a session, and the map entries that end with it.",
        new Query.Owners(),
        List.of(
            text("name", "Name"),
            text("nodeId", "Node id"),
            text("kind", "Kind"),
            text("session", "Session"),
            duration("connectedMs", "Connected for"),
            CLUSTER,
            number("ephemeralEntries", "Ephemeral entries"),
            text("ephemeralMaps", "In maps")),
        one(
            (Views.Owner owner, Long nowMs) -> {
              Views.Node node = owner.node();
              return new JsonObject()
                  .put("name", node.nodeName())
                  .put("nodeId", node.nodeId())
                  .put("kind", node.clustered() ? "clustered Vert.x" : "client")
                  .put("session", Long.toString(node.sessionId()))
                  .put("connectedMs", nowMs - node.sinceMs())
                  .put("cluster", node.cluster())
                  .put("ephemeralEntries", owner.entries())
                  .put(
                      "ephemeralMaps",
                      owner.maps().isEmpty() ? null : String.join(", ", owner.maps()));
            }),
        List.of(),
        List.of());
  }

  private static ConsoleTable jobs() {
    return new StateTable<>(
        "jobs",
        "Jobs",
        "The scheduled jobs, and the node that is running each.",
        new Query.Jobs(null, null),
        List.of(
            text("name", "Name"),
            new Column("lastRunMs", "Last run due", Column.Type.TIME),
            text("runner", "Running on"),
            duration("runningMs", "Running for"),
            text("token", "Token"),
            CLUSTER),
        one(
            (Views.Job job, Long nowMs) -> {
              JsonObject row =
                  new JsonObject()
                      .put("name", job.name())
                      .put("lastRunMs", job.claimedMs() == 0 ? null : job.claimedMs())
                      .put("cluster", job.cluster());
              return job.nodeId() == null
                  ? row
                  : row.put("runner", job.nodeName())
                      .put("runningMs", nowMs - job.sinceMs())
                      .put("token", Long.toString(job.token()));
            }),
        List.of(JobActions.RUN_JOB, JobActions.END_RUN, JobActions.FORGET_JOB),
        List.of());
  }

  private static ConsoleTable runs() {
    return new StateTable<>(
        "runs",
        "Last runs",
        "The last runs of each job, newest first.",
        new Query.Runs(null, null),
        List.of(
            text("name", "Job"),
            new Column("timeMs", "Due", Column.Type.TIME),
            text("outcome", "Outcome"),
            text("node", "Node"),
            duration("durationMs", "Duration"),
            text("schedule", "Schedule"),
            text("failure", "Failure"),
            CLUSTER),
        (Views.Runs job, Long nowMs) -> job.runs().stream().map(run -> row(job, run)),
        List.of(),
        List.of());
  }

  private static JsonObject row(Views.Runs job, Views.Run run) {
    return new JsonObject()
        .put("name", job.job())
        .put("timeMs", run.timeMs())
        .put("outcome", run.outcome().name())
        .put("node", run.nodeName())
        .put("durationMs", run.durationMs())
        .put("schedule", run.requested() ? "on request" : job.schedule())
        .put("failure", run.failure())
        .put("cluster", job.cluster());
  }

  private static ConsoleTable maps() {
    return new StateTable<>(
        "maps",
        "Maps",
        "The maps that are not empty. Keys and values are not shown.",
        new Query.Maps(null, null),
        List.of(
            text("name", "Name"), number("entries", "Entries"), bytes("bytes", "Size"), CLUSTER),
        one(
            (Views.MapSize map, Long nowMs) ->
                JsonObject.of(
                    "name",
                    map.name(),
                    "entries",
                    map.entries(),
                    "bytes",
                    map.bytes(),
                    "cluster",
                    map.cluster())),
        List.of(DataActions.ENTRY),
        List.of());
  }

  private static ConsoleTable counters() {
    return new StateTable<>(
        "counters",
        "Counters",
        "The counters that are not 0.",
        new Query.Counters(null),
        List.of(text("name", "Name"), text("value", "Value"), CLUSTER),
        one(
            (Views.Amount counter, Long nowMs) ->
                JsonObject.of(
                    "name",
                    counter.name(),
                    "value",
                    Long.toString(counter.value()),
                    "cluster",
                    counter.cluster())),
        List.of(),
        List.of());
  }

  private static ConsoleTable quotas() {
    return new StateTable<>(
        "quotas",
        "Quotas",
        "The size limits of clusters and maps.",
        new Query.Quotas(null),
        List.of(CLUSTER, text("map", "Map"), bytes("bytesMax", "Size limit")),
        one(
            (Views.Amount quota, Long nowMs) ->
                JsonObject.of(
                    "cluster", quota.cluster(), "map", quota.name(), "bytesMax", quota.value())),
        List.of(),
        List.of(DataActions.QUOTA));
  }

  private static ConsoleTable totals() {
    return new StateTable<>(
        "totals",
        "Totals and limits",
        "The size of the state, and the limits that all voters enforce.",
        new Query.Summary(),
        List.of(
            text("revision", "Revision"),
            number("nodes", "Nodes"),
            number("records", "Records"),
            bytes("stateBytes", "Size"),
            bytes("stateBytesMax", "Size limit"),
            number("waitersMax", "Waiter limit")),
        one(
            (Views.Summary totals, Long nowMs) ->
                new JsonObject()
                    .put("revision", Long.toString(totals.revision()))
                    .put("nodes", totals.nodes())
                    .put("records", totals.records())
                    .put("stateBytes", totals.stateBytes())
                    .put("stateBytesMax", totals.limits().stateBytesMax())
                    .put("waitersMax", totals.limits().waitersMax())),
        List.of(),
        List.of(StateActions.LIMITS, StateActions.BUMP_REVISION, DataActions.FORGET_CLUSTER));
  }

  private static Column duration(String key, String title) {
    return new Column(key, title, Column.Type.DURATION);
  }

  private static Column bytes(String key, String title) {
    return new Column(key, title, Column.Type.BYTES);
  }
}
