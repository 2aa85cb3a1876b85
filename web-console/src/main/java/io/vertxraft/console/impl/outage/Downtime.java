package io.vertxraft.console.impl.outage;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.RaftEvent;
import io.vertxraft.RaftEventType;
import java.util.List;

/**
 * A period in which no node of the group was running. No member can witness it, so it is derived
 * from the restarts and the last-alive times that members persist.
 *
 * @param fromMs when a node was last known to be alive
 * @param toMs when the first node started again
 */
record Downtime(long fromMs, long toMs) {
  /**
   * Returns when a leader was last known to be alive, if it was restarted during a period;
   * otherwise null.
   */
  static Long leaderAliveMs(Evidence evidence, String leader, long wonMs, long untilMs) {
    RaftEvent start = start(evidence, leader, wonMs, untilMs);
    return start == null ? null : Math.max(wonMs, aliveMs(evidence, start));
  }

  /**
   * Returns the period in which all voters were down, or null if one kept running or has not
   * reported since.
   *
   * @param sinceMs a time at which the group was known to be running
   */
  static Downtime of(Evidence evidence, List<String> voters, long sinceMs, long untilMs) {
    long fromMs = sinceMs;
    long toMs = Long.MAX_VALUE;
    for (String voter : voters) {
      RaftEvent start = start(evidence, voter, sinceMs, Long.MAX_VALUE);
      if (start == null) {
        return null;
      }
      fromMs = Math.max(fromMs, aliveMs(evidence, start));
      toMs = Math.min(toMs, start.getTimeMs());
    }
    Downtime found = new Downtime(fromMs, toMs);
    boolean isSilent = evidence.during(fromMs, toMs).stream().noneMatch(found::contains);
    return fromMs < toMs && toMs <= untilMs && isSilent ? found : null;
  }

  /** Returns a member's first start after {@code afterMs}, or null. */
  static RaftEvent start(Evidence evidence, String member, long afterMs, long untilMs) {
    return evidence.of(RaftEventType.STARTED, afterMs + 1, untilMs).stream()
        .filter(event -> event.getNodeId().equals(member))
        .findFirst()
        .orElse(null);
  }

  /** Returns when a member was last known to be alive before a start. */
  private static long aliveMs(Evidence evidence, RaftEvent start) {
    List<RaftEvent> earlier = evidence.by(start.getNodeId(), Long.MIN_VALUE, start.getTimeMs() - 1);
    long eventMs = earlier.isEmpty() ? Long.MIN_VALUE : earlier.get(earlier.size() - 1).getTimeMs();
    return start.getDurationMs() > 0
        ? Math.max(eventMs, start.getTimeMs() - start.getDurationMs())
        : eventMs;
  }

  /** The margin allows for the events that a starting node publishes before {@code STARTED}. */
  private boolean contains(RaftEvent event) {
    return event.getTimeMs() > fromMs + 1_000 && event.getTimeMs() < toMs - 1_000;
  }

  /** Returns the period, to follow "were down". */
  String period() {
    return format("from about %s to %s UTC", Phrases.clock(fromMs), Phrases.clock(toMs));
  }
}
