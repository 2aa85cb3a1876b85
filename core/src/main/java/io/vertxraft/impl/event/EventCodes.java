package io.vertxraft.impl.event;

import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftEvent;
import java.util.Locale;

/**
 * Writes and reads the event details that outage reports depend on, so that an event's cause text
 * is free to change. Events that earlier releases stored or sent lack these details; only for those
 * is the text examined.
 */
public final class EventCodes {
  private static final String PLANNED = "planned";
  private static final String CONNECTION_REFUSED = "connectionRefused";

  private EventCodes() {}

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
    if (code(event, PLANNED) instanceof Boolean planned) {
      return planned;
    }
    String cause = event.getCause();
    return cause != null && (cause.endsWith(" hands over") || cause.equals("begins a new term"));
  }

  /** Returns whether connections to the leader were refused when its loss was reported. */
  public static boolean isConnectionRefused(RaftEvent event) {
    return code(event, CONNECTION_REFUSED) instanceof Boolean refused
        ? refused
        : mentions(event.getCause(), "refused");
  }

  /** Returns whether a transport's error, which may be null, reports a refused connection. */
  public static boolean isConnectionRefused(String connectError) {
    return mentions(connectError, "connection refused");
  }

  private static Object code(RaftEvent event, String key) {
    return event.getDetails() == null ? null : event.getDetails().getValue(key);
  }

  private static boolean mentions(String text, String phrase) {
    return text != null && text.toLowerCase(Locale.ROOT).contains(phrase);
  }
}
