package io.vertxraft.cli.impl.output;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftAlarm;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Formats a console's status of a group as text. */
public final class StatusText implements StatusReport {
  private static final List<JsonObject> NONE = List.of();

  private final JsonObject state;
  private final ShortIds ids;

  /** Wraps a response of the {@code state} endpoint, or an event of the stream. */
  public StatusText(JsonObject state) {
    this.state = state;
    this.ids = new ShortIds(objects(state.getJsonArray("members")));
  }

  @Override
  public JsonObject json() {
    return state;
  }

  @Override
  public String health() {
    JsonObject banner = state.getJsonObject("banner", new JsonObject());
    return banner.getString("health", state.getString("health"));
  }

  @Override
  public String headline() {
    return PlainText.text(state.getJsonObject("banner", new JsonObject()).getString("headline"));
  }

  String seenFrom() {
    return PlainText.text(state.getString("seenFrom"));
  }

  @Override
  public long timeMs() {
    return state.getLong("timeMs", 0L);
  }

  @Override
  public List<JsonObject> events() {
    List<JsonObject> events = new ArrayList<>(objects(state.getJsonArray("events")));
    java.util.Collections.reverse(events);
    return events;
  }

  /** Returns the headline, the member table and the findings. */
  @Override
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add(headline());
    lines.add(whose() + effectiveVersion());
    lines.addAll(notices());
    lines.add("");
    lines.addAll(members().lines());
    List<String> findings = new ArrayList<>();
    for (JsonObject finding : findings()) {
      findings.add(sentence(finding) + origin(finding));
    }
    findings.addAll(notes());
    if (!findings.isEmpty()) {
      lines.add("");
      lines.addAll(findings);
    }
    lines.replaceAll(ids::shorten);
    return lines;
  }

  /** Returns the next step, the pending membership change, the mode and the security warnings. */
  private Set<String> notices() {
    Set<String> notices = new LinkedHashSet<>();
    String nextStep = part("banner").getString("nextStep");
    if (nextStep != null) {
      notices.add("Next step: " + PlainText.text(nextStep));
    }
    if (part("change").getString("text") != null) {
      notices.add(PlainText.text(part("change").getString("text")));
    }
    if (part("summary").getBoolean("readOnly", false)) {
      notices.add("Read-only mode is on: writes are rejected until 'raftctl read-only off'.");
    }
    if (part("summary").getBoolean("finalizationPending", false)) {
      notices.add(
          "An upgrade awaits finalization: 'raftctl finalize-upgrade' switches to the new format and"
              + " rules out a rollback.");
    }
    for (String warning : Warnings.remaining(part("access"), findings())) {
      notices.add("WARNING: " + warning);
    }
    return notices;
  }

  /** Returns a suffix with the members that advertise a finding, if it is such a warning. */
  private String origin(JsonObject finding) {
    return objects(state.getJsonArray("warnings")).stream()
        .filter(warning -> Objects.equals(warning.getString("text"), finding.getString("text")))
        .map(warning -> " " + Warnings.origin(warning))
        .findFirst()
        .orElse("");
  }

  private JsonObject part(String key) {
    JsonObject part = state.getJsonObject(key);
    return part == null ? new JsonObject() : part;
  }

  /** Returns the alerts, which the console has merged across members. */
  private List<JsonObject> findings() {
    return objects(state.getJsonArray("alerts"));
  }

  /** Returns the member's row of the console's node table; empty if it has none. */
  private JsonObject node(String id) {
    for (JsonObject node : objects(state.getJsonArray("nodes"))) {
      if (Objects.equals(id, node.getString("nodeId"))) {
        return node;
      }
    }
    return new JsonObject();
  }

  /** Returns what does not affect the health: expiring certificates, and ignored processes. */
  private List<String> notes() {
    List<String> notes = new ArrayList<>();
    for (JsonObject member : objects(state.getJsonArray("members"))) {
      JsonObject report = member.getJsonObject("status", new JsonObject());
      for (JsonObject alarm : report == null ? NONE : objects(report.getJsonArray("alarms"))) {
        if (RaftAlarm.CERTIFICATE_EXPIRES.equals(alarm.getString("code"))) {
          notes.add(note(member, alarm.getString("text")));
        }
      }
      boolean isFresh = report != null && member.getBoolean("fresh", true);
      for (JsonObject contact : isFresh ? objects(report.getJsonArray("contacts")) : NONE) {
        if (contact.getString("ignoredCaller") != null) {
          notes.add(note(member, contact.getString("ignoredCaller")));
        }
      }
    }
    return notes;
  }

  private static String note(JsonObject member, String text) {
    return format(
        "%-8s  %s reports: %s",
        "NOTE", PlainText.text(member.getString("nodeId")), PlainText.text(text));
  }

  private String whose() {
    for (JsonObject member : objects(state.getJsonArray("members"))) {
      JsonObject report = member.getJsonObject("status");
      if (report != null && report.getString("groupId") != null) {
        return format(
            "group %s of cluster %s, seen from %s",
            PlainText.text(report.getString("groupId")),
            PlainText.orDash(report.getString("clusterId")),
            seenFrom());
      }
    }
    return "seen from " + seenFrom();
  }

  /** Returns the highest effective version that a member reports; the version never falls. */
  private String effectiveVersion() {
    return highest("applicationVersion") == 0 && highest("effectiveApplicationVersion") == 0
        ? ""
        : "; effective application version " + highest("effectiveApplicationVersion");
  }

  private int highest(String field) {
    return objects(state.getJsonArray("members")).stream()
        .map(member -> member.getJsonObject("status"))
        .mapToInt(report -> report == null ? 0 : report.getInteger(field, 0))
        .max()
        .orElse(0);
  }

  /** Formats a finding, such as {@code WARNING n3 is catching up}. */
  public static String sentence(JsonObject sentence) {
    return format(
        "%-8s  %s",
        PlainText.text(sentence.getString("severity")), PlainText.text(sentence.getString("text")));
  }

  /** Formats an event, such as {@code 12:30:01 LEADER_CHANGED n1 term 7 leader n2 cause}. */
  public static String event(JsonObject event) {
    if (event.containsKey("text")) {
      // The event of a cluster, which has no term.
      return format(
          "%s  %-20s  %s",
          Timestamps.clock(event.getLong("timeMs", 0L)),
          PlainText.text(event.getString("type")),
          PlainText.text(event.getString("text")));
    }
    return format(
        "%s  %-20s  %s  term %d%s%s%s",
        Timestamps.clock(event.getLong("timeMs", 0L)),
        PlainText.text(event.getString("type")),
        PlainText.text(event.getString("nodeId")),
        event.getLong("term", 0L),
        optional("  leader ", event.getString("leaderId")),
        optional("  peer ", event.getString("peerId")),
        optional("  ", event.getString("cause")));
  }

  private static String optional(String before, String value) {
    return value == null ? "" : before + PlainText.text(value);
  }

  private Table members() {
    Map<String, JsonObject> followers = new HashMap<>();
    objects(state.getJsonArray("followers"))
        .forEach(follower -> followers.put(follower.getString("nodeId"), follower));
    Table table =
        new Table(
            "NODE",
            "ROLE",
            ">TERM",
            "LEADER",
            ">COMMIT",
            ">APPLIED",
            ">LAST",
            "STATE",
            ">LAG",
            ">CONTACT",
            ">SNAPSHOT",
            ">REPORT",
            ">VERSION",
            "REPLICA");
    for (JsonObject member : objects(state.getJsonArray("members"))) {
      String id = member.getString("nodeId");
      JsonObject report = member.getJsonObject("status");
      JsonObject follower = followers.getOrDefault(id, new JsonObject());
      JsonObject node = node(id);
      if (report == null || !member.getBoolean("fresh", true)) {
        // A stale report says nothing about the present; in particular, not who leads.
        table.row(
            ids.shorten(id),
            null,
            null,
            null,
            null,
            null,
            null,
            node.getString("conditionText", "unreachable").toLowerCase(Locale.ROOT),
            lag(follower),
            PlainText.duration(follower.getNumber("lastContactAgeMs")),
            null,
            report == null ? "never" : PlainText.duration(member.getNumber("ageMs")),
            null,
            null);
        continue;
      }
      boolean leads = "LEADER".equals(report.getString("role"));
      boolean hasState = report.getValue("witness") == null;
      table.row(
          ids.shorten(id),
          role(node, report),
          report.getLong("term"),
          ids.shorten(report.getString("leaderId")),
          report.getLong("commitIndex"),
          report.getLong("appliedIndex"),
          report.getLong("lastIndex"),
          condition(report, follower),
          leads ? null : lag(follower),
          leads ? null : PlainText.duration(follower.getNumber("lastContactAgeMs")),
          report.getJsonObject("snapshots", new JsonObject()).getLong("lastIndex"),
          PlainText.duration(member.getNumber("ageMs")),
          hasState ? report.getInteger("applicationVersion", 0) : null,
          hasState ? PlainText.name(report.getString("replicaVerdict")) : null);
    }
    return table;
  }

  private static String role(JsonObject node, JsonObject report) {
    String role = PlainText.name(node.getString("role", report.getString("role")));
    if (report.getValue("witness") == null) {
      return role;
    }
    return role.equals("follower") ? "witness" : role + " (witness)";
  }

  private static String condition(JsonObject report, JsonObject follower) {
    String life = report.getString("state");
    if (life != null && !life.equals("RUNNING")) {
      return PlainText.name(life);
    }

    if (report.getBoolean("isolated", false)) {
      return "isolated";
    }
    if (report.getString("damage") != null) {
      return "corrupt";
    }
    if (report.getString("storageShortage") != null) {
      return report.getValue("witness") == null ? "low disk space" : "log full";
    }
    if (report.getBoolean("recovering", false)) {
      return "recovering";
    }
    if ("LEADER".equals(report.getString("role"))) {
      return report.getBoolean("leaderReady", true) ? "ready" : "not ready";
    }
    // The replication state is unknown without a leader.
    String state = follower.getString("state");
    return state == null ? "-" : PlainText.name(state).replace('-', ' ');
  }

  private static Object lag(JsonObject follower) {
    Long lag = follower.getLong("lagEntries");
    return lag == null || lag < 0 ? null : lag;
  }

  /** Returns the objects in an array, which may be null. */
  public static List<JsonObject> objects(JsonArray array) {
    List<JsonObject> objects = new ArrayList<>();
    if (array != null) {
      for (Object element : array) {
        if (element instanceof JsonObject object) {
          objects.add(object);
        }
      }
    }
    return objects;
  }
}
