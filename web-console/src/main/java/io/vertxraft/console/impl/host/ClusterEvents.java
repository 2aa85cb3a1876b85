package io.vertxraft.console.impl.host;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.DrainReport;
import io.vertxraft.GroupState;
import io.vertxraft.HostStatus;
import io.vertxraft.NodeInfo;
import io.vertxraft.RaftAlarm;
import io.vertxraft.impl.text.Words;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Finds the events of a cluster by comparing successive statuses of its nodes. An event concerns a
 * node, never a single group, so a failure yields a few however many groups it affects. Not
 * thread-safe.
 */
public final class ClusterEvents {
  private static final int RECENT_MAX = 20;

  /** An event without its time. */
  private record Notice(String type, String nodeId, String text) {}

  /** A condition, with the events of its beginning and its end; either may be null. */
  private record Fact(Notice begin, Notice end) {}

  private final String epoch = UUID.randomUUID().toString();
  private final int eventsMax;
  private final Deque<JsonObject> events = new ArrayDeque<>();
  private long newest;

  /** The conditions that each node has last reported. They stay while the node is silent. */
  private final Map<String, Map<String, Fact>> reported = new HashMap<>();

  private Map<String, Fact> ofNodes = Map.of();
  private Set<String> members;

  ClusterEvents(int eventsMax) {
    this.eventsMax = eventsMax;
  }

  /** Takes the local host's status, followed by those of the peers that have answered. */
  void see(List<HostStatus> statuses, long nowMs) {
    List<NodeInfo> nodes = statuses.get(0).nodes();
    if (nodes.isEmpty()) {
      return;
    }
    Set<String> ids = new TreeSet<>(nodes.stream().map(NodeInfo::nodeId).toList());
    if (members != null) {
      members.stream()
          .filter(id -> !ids.contains(id))
          .forEach(id -> add(new Notice("NODE_REMOVED", id, id + " left the cluster"), nowMs));
      ids.stream()
          .filter(id -> !members.contains(id))
          .forEach(id -> add(new Notice("NODE_ADDED", id, id + " joined the cluster"), nowMs));
    }
    members = ids;
    reported.keySet().retainAll(ids);
    Map<String, Fact> now = factsOf(nodes);
    compare(ofNodes, now, nowMs);
    ofNodes = now;
    for (HostStatus status : statuses) {
      Map<String, Fact> before = reported.getOrDefault(status.nodeId(), Map.of());
      Map<String, Fact> facts = factsOf(status, before.keySet());
      compare(before, facts, nowMs);
      reported.put(status.nodeId(), facts);
    }
  }

  private void compare(Map<String, Fact> before, Map<String, Fact> now, long nowMs) {
    before.forEach(
        (key, fact) -> {
          if (!now.containsKey(key)
              && fact.end() != null
              && members.contains(fact.end().nodeId())) {
            add(fact.end(), nowMs);
          }
        });
    now.forEach(
        (key, fact) -> {
          if (!before.containsKey(key) && fact.begin() != null) {
            add(fact.begin(), nowMs);
          }
        });
  }

  private static Map<String, Fact> factsOf(List<NodeInfo> nodes) {
    Map<String, Fact> facts = new LinkedHashMap<>();
    for (NodeInfo node : nodes) {
      String id = node.nodeId();
      if (!node.up() && node.contactAgeMs() >= 0) {
        facts.put(
            id,
            new Fact(
                new Notice("NODE_DOWN", id, id + " is down or unreachable"),
                new Notice("NODE_UP", id, id + " answers again")));
      }
    }
    return facts;
  }

  private static Map<String, Fact> factsOf(HostStatus status, Set<String> before) {
    String id = status.nodeId();
    Map<String, Fact> facts = new LinkedHashMap<>();
    if (status.stopping()) {
      facts.put(
          "stopping", new Fact(new Notice("NODE_STOPPING", id, id + " is shutting down"), null));
    }
    replicas(facts, status, GroupState.NO_LEADER, "without a leader");
    replicas(facts, status, GroupState.FAILED, "that failed");
    for (RaftAlarm alarm : status.alarms()) {
      // Every node would repeat these, and the node's own event has said it.
      if (!RaftAlarm.PEER_UNREACHABLE.equals(alarm.getCode())) {
        facts.put(
            "alarm " + alarm.getCode() + " " + alarm.getPeerId(),
            new Fact(
                new Notice("ALARM_RAISED", id, id + ": " + Words.plain(alarm.getText())),
                new Notice("ALARM_CLEARED", id, id + " cleared the alarm " + alarm.getCode())));
      }
    }
    status.operations().forEach(operation -> operation(facts, id, operation, before));
    return facts;
  }

  private static void operation(
      Map<String, Fact> facts, String id, DrainReport operation, Set<String> before) {
    String name = "The " + Operations.nameOf(operation);
    String pause = Operations.pauseReason(operation);
    facts.put(
        name,
        new Fact(
            pause != null ? null : new Notice("OPERATION_STARTED", id, name + " started"),
            operation.finished() ? null : new Notice("OPERATION_ENDED", id, name + " ended")));
    String shortfall = Operations.shortfall(operation);
    String paused = name + " is paused";
    if (pause != null) {
      String text = paused + ": " + Words.plain(pause);
      facts.put(paused, new Fact(new Notice("OPERATION_PAUSED", id, text), null));
    } else if (operation.finished() && shortfall != null) {
      String text = name + " is incomplete: " + shortfall;
      facts.put(name + " is incomplete", new Fact(new Notice("OPERATION_PAUSED", id, text), null));
    } else if (operation.finished()) {
      String text = name + " finished";
      facts.put(text, new Fact(new Notice("OPERATION_ENDED", id, text), null));
    } else if (before.contains(paused)) {
      String text = name + " continues";
      facts.put(text, new Fact(new Notice("OPERATION_STARTED", id, text), null));
    }
  }

  private static void replicas(
      Map<String, Fact> facts, HostStatus status, GroupState state, String words) {
    String id = status.nodeId();
    int count = status.replicas().get(state);
    if (count > 0) {
      String text = format("%s has %s %s", id, Words.count(count, "replica", "replicas"), words);
      facts.put(
          state.name(),
          new Fact(
              new Notice("REPLICAS_" + state, id, text),
              new Notice(
                  "REPLICAS_RECOVERED", id, format("%s has no more replicas %s", id, words))));
    }
  }

  private void add(Notice notice, long nowMs) {
    events.addLast(
        JsonObject.of("sequence", ++newest, "timeMs", nowMs)
            .put("type", notice.type())
            .put("nodeId", notice.nodeId())
            .put("text", notice.text()));
    if (events.size() > eventsMax) {
      events.removeFirst();
    }
  }

  /** Returns the last few events, oldest first. */
  public JsonArray recent() {
    return since(newest - RECENT_MAX);
  }

  private JsonArray since(long sequence) {
    return new JsonArray(
        events.stream().filter(event -> event.getLong("sequence") > sequence).toList());
  }

  /** Returns the body of the {@code events} endpoint, with the events after a sequence number. */
  public JsonObject toJson(String source, long since) {
    return JsonObject.of(
        "epoch", epoch, "source", source, "newest", newest, "events", since(since));
  }
}
