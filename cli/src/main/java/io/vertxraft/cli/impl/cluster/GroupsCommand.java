package io.vertxraft.cli.impl.cluster;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.cli.impl.http.ConnectionOptions;
import io.vertxraft.cli.impl.http.ConsoleClient;
import io.vertxraft.cli.impl.output.PlainText;
import io.vertxraft.cli.impl.output.StatusText;
import io.vertxraft.cli.impl.output.Table;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists groups. */
@Command(
    name = "groups",
    description = {
      "Lists the groups of a multi-group console, unhealthy ones first.",
      "On a host's console it lists the whole cluster, and the subcommands manage groups.",
      "The exit code is that of the worst group: 0 healthy, 1 degraded, 3 no leader."
    },
    subcommands = {
      GroupChanges.Create.class,
      GroupChanges.Stop.class,
      GroupChanges.Start.class,
      GroupChanges.Move.class,
      GroupChanges.SetReplicaCount.class,
      GroupRestoreCommand.class,
      GroupChanges.Destroy.class
    },
    mixinStandardHelpOptions = true)
public final class GroupsCommand extends ConsoleCommand {
  @Option(
      names = "--search",
      paramLabel = "TEXT",
      description =
          "Only groups whose id, leader or headline contains this text; on a host, only the id is searched.")
  private String search;

  @Option(
      names = "--sort",
      paramLabel = "ORDER",
      defaultValue = "trouble",
      description = "trouble or name (default: ${DEFAULT-VALUE}).")
  private String sort;

  @Option(
      names = "--limit",
      paramLabel = "N",
      defaultValue = "50",
      description = "Maximum number of groups, 1 to 200 (default: ${DEFAULT-VALUE}).")
  private int limit;

  @Option(
      names = "--offset",
      paramLabel = "N",
      defaultValue = "0",
      description = "Number of groups to skip (default: ${DEFAULT-VALUE}).")
  private int offset;

  @Option(
      names = "--state",
      paramLabel = "STATE",
      split = ",",
      description =
          "Only a host's groups in these states: failed, no-leader, degraded, stopped, moving, active, quiescent.")
  private List<String> states;

  @Option(
      names = "--on-node",
      paramLabel = "ID",
      description = "Only a host's groups with a replica on this node.")
  private String node;

  @Option(
      names = "--leader",
      paramLabel = "ID",
      description = "Only a host's groups that this node leads.")
  private String leader;

  @Option(names = "--read-only", description = "Only a host's groups that are in read-only mode.")
  private boolean readOnly;

  @Option(
      names = "--after",
      paramLabel = "CURSOR",
      description = "Continue a host's list at the cursor that the previous page printed.")
  private String after;

  GroupsCommand() {}

  @Override
  ConsoleClient open(ConnectionOptions to) {
    return to.openRoot(REQUEST_SECONDS);
  }

  @Override
  int execute(ConsoleClient console, PrintWriter out) {
    Map<String, String> query = new LinkedHashMap<>();
    if (search != null) {
      query.put("search", search);
    }
    query.put("sort", sort);
    query.put("offset", Integer.toString(offset));
    query.put("limit", Integer.toString(limit));
    Map<String, String> ofHost = hostQuery();
    query.putAll(ofHost);
    JsonObject list = console.get("groups", query);
    boolean isHost = list.containsKey("states");
    if (!isHost && !ofHost.isEmpty()) {
      throw usageError(
          format(
              "--state, --on-node, --leader, --read-only and --after need the console of a RaftHost, and %s is none",
              console.address()));
    }
    if (json()) {
      print(list, out);
    } else if (isHost) {
      printHosted(list, out);
    } else {
      printPlain(list, out);
    }
    String unreachable = names(list.getJsonArray("unreachable"));
    if (!unreachable.isEmpty()) {
      err()
          .println(
              format(
                  "raftctl: warning: no answer from %s; groups without a replica elsewhere may be missing",
                  PlainText.text(unreachable)));
    }
    JsonObject counts = list.getJsonObject("counts", new JsonObject());
    if (counts.getLong("NO_LEADER", 0L) > 0) {
      return ExitCodes.NO_LEADER;
    }
    return counts.getLong("DEGRADED", 0L) > 0 || !unreachable.isEmpty()
        ? ExitCodes.UNHEALTHY
        : ExitCodes.OK;
  }

  private Map<String, String> hostQuery() {
    Map<String, String> query = new LinkedHashMap<>();
    query.put("state", states == null ? null : String.join(",", states));
    query.put("node", node);
    query.put("leader", leader);
    query.put("readOnly", readOnly ? "true" : null);
    query.put("after", after);
    query.values().removeIf(Objects::isNull);
    return query;
  }

  private static String names(JsonArray ids) {
    return ids == null ? "" : ids.stream().map(String::valueOf).collect(Collectors.joining(","));
  }

  private static void printHosted(JsonObject list, PrintWriter out) {
    Table table = new Table("GROUP", "STATE", "LEADER", "VOTERS", ">TERM", ">COMMIT", "HEADLINE");
    for (JsonObject group : StatusText.objects(list.getJsonArray("groups"))) {
      table.row(
          group.getString("groupId"),
          PlainText.name(group.getString("state")),
          group.getString("leaderId"),
          names(group.getJsonArray("voters")),
          group.getLong("term"),
          group.getLong("commitIndex"),
          group.getString("headline"));
    }
    table.lines().forEach(out::println);
    if (list.getString("next") != null) {
      out.println(
          format(
              "... %d groups match; next page: --after %s",
              list.getLong("matching"), PlainText.text(list.getString("next"))));
    }
  }

  private void printPlain(JsonObject list, PrintWriter out) {
    print(list).lines().forEach(out::println);
    long shown = list.getJsonArray("groups").size();
    long matching = list.getLong("matching", shown);
    if (offset + shown < matching) {
      out.println(
          format("... and %d more: --offset %d", matching - offset - shown, offset + shown));
    }
  }

  private static Table print(JsonObject list) {
    Table table = new Table("GROUP", "HEALTH", "ROLE", ">TERM", "LEADER", ">COMMIT", "HEADLINE");
    for (JsonObject group : StatusText.objects(list.getJsonArray("groups"))) {
      table.row(
          group.getString("groupId"),
          PlainText.name(group.getString("health")).replace('-', ' '),
          PlainText.name(group.getString("role")),
          group.getLong("term"),
          group.getString("leaderId"),
          group.getLong("commitIndex"),
          group.getString("headline"));
    }
    return table;
  }
}
