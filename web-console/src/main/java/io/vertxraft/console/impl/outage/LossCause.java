package io.vertxraft.console.impl.outage;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.RaftEvent;
import io.vertxraft.RaftEventType;
import io.vertxraft.impl.event.EventCodes;
import java.util.Collection;
import java.util.List;

/**
 * The cause of a leader's loss. It is derived from the leader's own events if they are available,
 * and otherwise from the other members' connection errors.
 *
 * @param text the description, to follow the member's name
 * @param sinceMs when the cause began
 * @param culprit the responsible member
 */
record LossCause(OutageCause cause, String text, long sinceMs, String culprit) {
  /** The leader's event about its failure may precede its last message by up to this long. */
  private static final long BEFORE_MS = 1_000;

  /** Events this soon after the silence began do not show that the member kept running. */
  private static final long LAST_EVENTS_MS = 400;

  /**
   * Derives the cause from the events.
   *
   * @param silentMs when the other members last heard from the leader
   * @param untilMs when the next leader was ready
   * @param losses the other members' reports of the loss
   */
  static LossCause of(
      Evidence evidence, String leader, long silentMs, long untilMs, Collection<RaftEvent> losses) {
    List<RaftEvent> during = evidence.by(leader, silentMs - BEFORE_MS, untilMs);
    LossCause told = byItself(evidence, leader, during, silentMs, untilMs);
    if (told != null) {
      return told;
    }
    List<RaftEvent> earlier = evidence.by(leader, Long.MIN_VALUE, silentMs);
    if (!earlier.isEmpty() && earlier.get(earlier.size() - 1).getType() == RaftEventType.STOPPED) {
      return new LossCause(OutageCause.CLOSED, "was closed", silentMs, leader);
    }
    List<RaftEvent> after = evidence.by(leader, silentMs, Long.MAX_VALUE);
    if (!after.isEmpty()) {
      // A member that dies moments after another one may still report the loss of that one.
      RaftEvent start = Downtime.start(evidence, leader, silentMs, Long.MAX_VALUE);
      if (start != null
          && evidence.by(leader, silentMs + LAST_EVENTS_MS, start.getTimeMs() - 1).isEmpty()) {
        return new LossCause(OutageCause.ENDED, "was killed or crashed", silentMs, leader);
      }
      return new LossCause(
          OutageCause.CUT_OFF, "was isolated by a network partition", silentMs, leader);
    }
    boolean refused = losses.stream().anyMatch(EventCodes::isConnectionRefused);
    return refused
        ? new LossCause(OutageCause.ENDED, "went down (connection refused)", silentMs, leader)
        : new LossCause(
            OutageCause.UNKNOWN,
            "became unreachable (crash or network partition)",
            silentMs,
            leader);
  }

  private static LossCause byItself(
      Evidence evidence, String leader, List<RaftEvent> during, long silentMs, long untilMs) {
    for (RaftEvent event : during) {
      if (event.getType() == RaftEventType.FAULT) {
        return new LossCause(
            OutageCause.FAILED,
            "failed: " + event.getCause(),
            Math.min(silentMs, event.getTimeMs()),
            leader);
      }
      if (event.getType() == RaftEventType.STOPPED) {
        return new LossCause(
            OutageCause.CLOSED, "was closed", Math.min(silentMs, event.getTimeMs()), leader);
      }
    }
    // A pause is reported only after it has ended.
    for (RaftEvent pause : evidence.of(RaftEventType.PAUSED, silentMs, Long.MAX_VALUE)) {
      long fromMs = Phrases.pausedFromMs(pause);
      boolean explains = fromMs <= silentMs + BEFORE_MS && fromMs < untilMs;
      if (pause.getNodeId().equals(leader) && explains) {
        return new LossCause(
            OutageCause.PAUSED,
            format(
                "paused for %s%s",
                Phrases.duration(pause.getDurationMs()), Phrases.because(Phrases.reason(pause))),
            Math.min(silentMs, fromMs),
            leader);
      }
    }
    RaftEvent slow = slowDisk(evidence, leader, silentMs);
    return slow == null
        ? null
        : new LossCause(
            OutageCause.DISK,
            format(
                "had a slow disk (%s for one write)",
                Phrases.duration(Phrases.number(slow, "tookMs"))),
            Math.min(silentMs, slow.getTimeMs()),
            leader);
  }

  /** Returns whether the leader's disk was slow when the other members last heard from it. */
  static boolean hadSlowDisk(Evidence evidence, String leader, long silentMs) {
    return slowDisk(evidence, leader, silentMs) != null;
  }

  /** Returns the latest slow-disk event that was still in effect at {@code silentMs}, or null. */
  private static RaftEvent slowDisk(Evidence evidence, String leader, long silentMs) {
    RaftEvent slow = null;
    for (RaftEvent event : evidence.by(leader, Long.MIN_VALUE, silentMs + BEFORE_MS)) {
      boolean ofDisk =
          event.getDetails() != null && "LOG".equals(event.getDetails().getString("stage"));
      if (ofDisk && event.getType() == RaftEventType.STAGE_SLOW) {
        slow = event;
      } else if (event.getTimeMs() <= silentMs
          && (ofDisk || event.getType() == RaftEventType.STARTED)) {
        slow = null;
      }
    }
    return slow;
  }
}
