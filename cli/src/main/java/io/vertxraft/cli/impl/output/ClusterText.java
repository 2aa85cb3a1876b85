package io.vertxraft.cli.impl.output;

import static io.vertxraft.cli.impl.output.StatusText.objects;
import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.json.JsonLists;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/**
 * Formats a console's status of a cluster of hosts as text.
 *
 * @param json a response of the {@code nodes} endpoint
 * @param access the console's {@code access} object
 * @param worst a page of the unhealthy groups; may be empty, or have only an {@code error}
 */
public record ClusterText(JsonObject json, JsonObject access, JsonObject worst)
    implements StatusReport {
  /** The states of unhealthy groups, as the group list takes them. */
  public static final String UNHEALTHY_STATES = "failed,no-leader,degraded,stopped";

  @Override
  public String health() {
    return json.getString("health");
  }

  @Override
  public String headline() {
    String title =
        switch (String.valueOf(health())) {
          case "HEALTHY" -> "Healthy";
          case "NO_LEADER" -> "No leader";
          default -> "Degraded";
        };
    // The headline is the cause, followed by the modes that are no faults.
    return PlainText.text(banner().getString("title", title) + ": " + json.getString("headline"));
  }

  @Override
  public long timeMs() {
    return json.getLong("timeMs", 0L);
  }

  @Override
  public List<JsonObject> events() {
    return objects(json.getJsonArray("events"));
  }

  @Override
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add(headline());
    lines.add(
        format(
            "cluster %s, seen from %s",
            PlainText.orDash(json.getString("clusterId")),
            PlainText.orDash(json.getString("seenFrom"))));
    String effect = PlainText.text(banner().getString("effect"));
    if (!effect.isEmpty()) {
      lines.add(effect);
    }
    if (banner().getString("nextStep") != null) {
      lines.add("Next step: " + PlainText.text(banner().getString("nextStep")));
    }
    for (List<String> section : List.of(nodeSection(), operations(), groups(), findings())) {
      if (!section.isEmpty()) {
        lines.add("");
        lines.addAll(section);
      }
    }
    return lines;
  }

  private JsonObject banner() {
    return json.getJsonObject("banner", new JsonObject());
  }

  private Table nodes() {
    List<JsonObject> nodes = objects(json.getJsonArray("nodes"));
    boolean hasZones = nodes.stream().anyMatch(node -> node.getString("zone") != null);
    List<String> columns =
        new ArrayList<>(List.of("NODE", "STATUS", "ADDRESS", ">REPLICAS", ">LEADERS", ">CONTACT"));
    if (hasZones) {
      columns.add("ZONE");
    }
    Table table = new Table(columns.toArray(String[]::new));
    Comparator<JsonObject> byZone =
        Comparator.comparing(node -> Objects.toString(node.getString("zone"), ""));
    for (JsonObject node : nodes.stream().sorted(byZone).toList()) {
      long ageMs = node.getLong("contactAgeMs");
      boolean isUp = node.getBoolean("up");
      Object[] cells = {
        node.getString("nodeId"),
        (isUp ? "up" : "down") + duty(node),
        node.getString("address"),
        node.getInteger("replicas"),
        isUp ? node.getInteger("leaders") : null,
        ageMs < 0 ? "never" : PlainText.duration(ageMs),
        node.getString("zone")
      };
      table.row(Arrays.copyOf(cells, columns.size()));
    }
    return table;
  }

  /** Returns the node table, with the registry and the reasons why nodes do not answer. */
  private List<String> nodeSection() {
    List<String> lines = new ArrayList<>(nodes().lines());
    JsonObject registry = json.getJsonObject("registry", new JsonObject());
    List<String> voters = JsonLists.strings(registry.getJsonArray("voters"));
    if (!voters.isEmpty()) {
      String leaderId = registry.getString("leaderId");
      lines.add(
          PlainText.text(
              format(
                  "registry on %s, %s",
                  String.join(", ", voters),
                  leaderId == null ? "without a leader" : "led by " + leaderId)));
    }
    for (JsonObject node : objects(json.getJsonArray("nodes"))) {
      if (node.getString("trouble") != null) {
        lines.add(PlainText.text(node.getString("nodeId") + ": " + node.getString("trouble")));
      }
    }
    return lines;
  }

  private static String duty(JsonObject node) {
    if (node.getBoolean("decommissioning")) {
      return node.getInteger("replicas") == 0 ? ",decommissioned" : ",decommissioning";
    }
    if (node.getBoolean("draining")) {
      return node.getBoolean("drained", node.getInteger("leaders") == 0) ? ",drained" : ",draining";
    }
    return "";
  }

  private List<String> operations() {
    return objects(json.getJsonArray("operations")).stream()
        .filter(report -> !report.getBoolean("finished") || report.getString("shortfall") != null)
        .map(report -> OperationText.subject(report) + ": " + OperationText.state(report))
        .map(PlainText::text)
        .toList();
  }

  private List<String> groups() {
    if (worst.containsKey("error")) {
      return List.of(
          "The unhealthy groups cannot be listed: " + PlainText.text(worst.getValue("error")));
    }
    List<JsonObject> groups = objects(worst.getJsonArray("groups"));
    if (groups.isEmpty()) {
      return List.of();
    }
    Table table = new Table("GROUP", "STATE", "LEADER", "HEADLINE");
    for (JsonObject group : groups) {
      table.row(
          group.getString("groupId"),
          PlainText.name(group.getString("state")),
          group.getString("leaderId"),
          group.getString("headline"));
    }
    List<String> lines = new ArrayList<>(table.lines());
    long more = worst.getLong("matching", 0L) - groups.size();
    if (more > 0) {
      lines.add(format("... and %,d more: raftctl groups --state %s", more, UNHEALTHY_STATES));
    }
    return lines;
  }

  private List<String> findings() {
    List<String> texts = new ArrayList<>();
    List<JsonObject> advertised = objects(json.getJsonArray("warnings"));
    objects(json.getJsonArray("alarms")).stream()
        .filter(alarm -> !alarm.getBoolean("repeats", false))
        .forEach(alarm -> texts.add(alarm.getString("text")));
    advertised.forEach(one -> texts.add(one.getString("text") + " " + Warnings.origin(one)));
    texts.addAll(Warnings.remaining(access, advertised));
    return texts.stream().distinct().map(text -> "WARNING: " + PlainText.text(text)).toList();
  }
}
