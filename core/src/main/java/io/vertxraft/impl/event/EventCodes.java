package io.vertxraft.impl.event;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftEvent;
import io.vertxraft.consensus.format.PlannedElections;
import io.vertxraft.impl.format.EarlierMessages;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;

/**
 * Writes and reads the event details that outage reports depend on, so that an event's cause text
 * is free to change.
 */
public final class EventCodes {
  private static final String PLANNED = "planned";
  private static final String CONNECTION_REFUSED = "connectionRefused";

  private static final String VOTERS = "voters";
  private static final String OUTGOING_VOTERS = "outgoingVoters";
  private static final String VOTES = "votes";

  public static final String PAUSED_MS = "pausedMs";
  public static final String PAUSE_AGE_MS = "pauseAgeMs";

  private EventCodes() {}

  /** Adds a pause that ended {@code ageMs} ago to the details of the loss of a leader. */
  public static void addPause(RaftEvent loss, long pausedMs, long ageMs) {
    JsonObject details = loss.getDetails() == null ? new JsonObject() : loss.getDetails();
    loss.setDetails(details.put(PAUSED_MS, pausedMs).put(PAUSE_AGE_MS, ageMs));
  }

  /** Adds the voters in force to an event's details. */
  public static void addVoters(
      RaftEvent event, Collection<String> voters, Collection<String> outgoing) {
    JsonObject details = event.getDetails() == null ? new JsonObject() : event.getDetails();
    details.put(VOTERS, new JsonArray(List.copyOf(voters)));
    if (!outgoing.isEmpty()) {
      details.put(OUTGOING_VOTERS, new JsonArray(List.copyOf(outgoing)));
    }
    event.setDetails(details);
  }

  /** Returns the voter sets that an event records, the outgoing one first; empty if none. */
  public static List<List<String>> voters(RaftEvent event) {
    List<List<String>> sets = new ArrayList<>();
    for (String key : List.of(OUTGOING_VOTERS, VOTERS)) {
      List<String> ids = ids(event, key);
      if (ids != null && !ids.isEmpty()) {
        sets.add(ids);
      }
    }
    return sets;
  }

  /** Returns the details of a won election: the other members whose votes decided it. */
  public static JsonObject victory(Collection<String> votes) {
    return new JsonObject().put(VOTES, new JsonArray(List.copyOf(votes)));
  }

  /** Returns the votes that a winner's event records, or null if it records none. */
  public static List<String> votes(RaftEvent event) {
    return ids(event, VOTES);
  }

  private static List<String> ids(RaftEvent event, String key) {
    return code(event, key) instanceof JsonArray ids
        ? ids.stream().map(String::valueOf).toList()
        : null;
  }

  /** Returns the details of a change to the candidate role. */
  public static JsonObject election(boolean planned) {
    return new JsonObject().put(PLANNED, planned);
  }

  /**
   * Returns the details of the loss of a leader.
   *
   * @param connectError the transport's last error for the leader, which quotes the operating
   *     system; may be null
   */
  public static JsonObject leaderLoss(String connectError) {
    return new JsonObject().put(CONNECTION_REFUSED, isConnectionRefused(connectError));
  }

  /** Returns whether the previous leader initiated the election that a candidate's event begins. */
  public static boolean isPlannedElection(RaftEvent event) {
    return code(event, PLANNED) instanceof Boolean planned
        ? planned
        : PlannedElections.isCause(event.getCause());
  }

  /** Returns whether connections to the leader were refused when its loss was reported. */
  public static boolean isConnectionRefused(RaftEvent event) {
    return code(event, CONNECTION_REFUSED) instanceof Boolean refused
        ? refused
        : EarlierMessages.isConnectionRefused(event.getCause());
  }

  /** Returns whether a transport's error, which may be null, reports a refused connection. */
  public static boolean isConnectionRefused(String connectError) {
    return connectError != null
        && connectError.toLowerCase(Locale.ROOT).contains("connection refused");
  }

  private static Object code(RaftEvent event, String key) {
    return event.getDetails() == null ? null : event.getDetails().getValue(key);
  }
}
