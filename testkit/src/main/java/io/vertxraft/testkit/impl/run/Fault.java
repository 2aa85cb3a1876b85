package io.vertxraft.testkit.impl.run;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * A fault that is injected at a given time. Faults are independent, so any subset of a schedule is
 * a valid schedule, which allows shrinking. A fault that does not apply at its time, such as the
 * crash of a node that is down, does nothing.
 *
 * @param atMs virtual time, in milliseconds since the start
 * @param kind the kind of fault
 * @param nodes the targets, see {@link FaultKind}; {@link #LEADER} for the leader
 * @param value the parameter, see {@link FaultKind}
 * @param trigger the state for which the fault waits from {@code atMs} on; null to inject it
 *     immediately
 */
public record Fault(long atMs, FaultKind kind, List<String> nodes, long value, Trigger trigger) {
  /**
   * A placeholder id for the leader at the time of the fault, or for any member if there is no
   * leader. A {@link FaultKind#RESTART} with this id restarts all members that were targeted this
   * way.
   */
  public static final String LEADER = "leader";

  /** A placeholder id for the node that the state of the {@link #trigger} concerns. */
  public static final String SUBJECT = "subject";

  /** Creates a fault without a trigger. */
  public Fault(long atMs, FaultKind kind, List<String> nodes, long value) {
    this(atMs, kind, nodes, value, null);
  }

  /** Copies the list. */
  public Fault {
    nodes = List.copyOf(nodes);
  }

  /** Returns the first target. */
  String node() {
    return nodes.get(0);
  }

  /** Returns this fault with a node in the place of {@link #SUBJECT}. */
  Fault about(String subject) {
    return new Fault(
        atMs, kind, nodes.stream().map(id -> id.equals(SUBJECT) ? subject : id).toList(), value);
  }

  /** Converts the fault to JSON; see {@link #fromJson}. */
  public JsonObject toJson() {
    JsonObject json =
        new JsonObject()
            .put("atMs", atMs)
            .put("kind", kind.name())
            .put("nodes", new JsonArray(nodes))
            .put("value", value);
    return trigger == null
        ? json
        : json.put("when", trigger.state().name()).put("afterMs", trigger.afterMs());
  }

  /**
   * Reads what {@link #toJson} wrote.
   *
   * @throws IllegalArgumentException if the kind is unknown or a field is missing
   */
  public static Fault fromJson(JsonObject json) {
    if (json.getLong("atMs") == null || json.getString("kind") == null) {
      throw new IllegalArgumentException("a fault needs 'atMs' and 'kind', but is " + json);
    }
    return new Fault(
        json.getLong("atMs"),
        FaultKind.valueOf(json.getString("kind")),
        json.getJsonArray("nodes", new JsonArray()).stream().map(Object::toString).toList(),
        json.getLong("value", 0L),
        json.containsKey("when")
            ? new Trigger(
                Trigger.State.valueOf(json.getString("when")), json.getLong("afterMs", 0L))
            : null);
  }

  @Override
  public String toString() {
    return format(
        "%6d.%03d s %s %s%s%s",
        atMs / 1_000,
        atMs % 1_000,
        kind,
        String.join(" ", nodes),
        value == 0 ? "" : " (" + value + ")",
        trigger == null ? "" : ", " + trigger);
  }
}
