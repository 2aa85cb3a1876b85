package io.vertxraft.impl.event;

import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.text.Words;
import java.util.ArrayList;
import java.util.List;

/**
 * The calls that the lack of a leader has affected: the details of {@code COMMANDS_DELAYED}.
 *
 * @param waited the direct calls that succeeded late
 * @param unknown the direct calls that ended with an unknown outcome
 * @param rejected a lower bound of the direct calls that were rejected, and perhaps retried
 * @param ofClientsMin a lower bound of the calls of clients, which alone know the outcomes
 */
public record WriteCounts(long waited, long unknown, long rejected, long ofClientsMin) {
  public static final WriteCounts NONE = new WriteCounts(0, 0, 0, 0);

  /** The detail with the term of the leader that has ended the period. */
  public static final String LED_TERM = "ledTerm";

  /** Reads the details of an event. */
  public static WriteCounts of(JsonObject details) {
    return new WriteCounts(
        details.getLong("waited", 0L),
        details.getLong("unknown", 0L),
        details.getLong("rejected", 0L),
        details.getLong("ofClientsMin", 0L));
  }

  public JsonObject toJson() {
    return JsonObject.of(
        "waited", waited, "unknown", unknown, "rejected", rejected, "ofClientsMin", ofClientsMin);
  }

  /** Adds another member's counts. A client may have tried both members with the same call. */
  public WriteCounts plus(WriteCounts other) {
    return new WriteCounts(
        waited + other.waited,
        unknown + other.unknown,
        rejected + other.rejected,
        Math.max(ofClientsMin, other.ofClientsMin));
  }

  /** Returns the counts other than 0 as a list of clauses. */
  public String text() {
    List<String> clauses = new ArrayList<>();
    add(clauses, "", waited, "write waited", "writes waited");
    add(clauses, "", unknown, "write had an unknown outcome", "writes had an unknown outcome");
    add(
        clauses,
        "at least ",
        ofClientsMin,
        "write of a client was delayed or failed",
        "writes of clients were delayed or failed");
    add(clauses, "at least ", rejected, "write was rejected", "writes were rejected");
    return Words.list(clauses) + (rejected > 0 ? ", which callers may have retried" : "");
  }

  private static void add(List<String> clauses, String bound, long count, String one, String many) {
    if (count > 0) {
      clauses.add(bound + Words.count(count, one, many));
    }
  }
}
