package io.vertxraft.console.impl.outage;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.RaftEvent;
import io.vertxraft.RaftEventType;
import io.vertxraft.RaftRole;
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

  /** A member records its shutdown or failure within this time after its last message. */
  private static final long STOP_MS = 3_000;

  /**
   * Derives the cause from the events. Each cause needs an event that shows it.
   *
   * @param losses the other members' reports of losing this one as their leader
   */
  static LossCause of(
      Evidence evidence, String member, Silence silence, Collection<RaftEvent> losses) {
    long silentMs = silence.sinceMs();
    LossCause told = byItself(evidence, member, silence);
    if (told != null) {
      return told;
    }
    List<RaftEvent> earlier = evidence.by(member, Long.MIN_VALUE, silentMs);
    if (!earlier.isEmpty() && earlier.get(earlier.size() - 1).getType() == RaftEventType.STOPPED) {
      return new LossCause(OutageCause.CLOSED, "was closed", silentMs, member);
    }
    // A member that dies moments after another one may still report the loss of that one.
    RaftEvent start = Downtime.start(evidence, member, silentMs, Long.MAX_VALUE);
    if (start != null
        && evidence.by(member, silentMs + LAST_EVENTS_MS, start.getTimeMs() - 1).isEmpty()) {
      return new LossCause(OutageCause.ENDED, "was killed or crashed", silentMs, member);
    }
    if (!losses.isEmpty() && keptRunning(evidence, member, silence)) {
      return new LossCause(
          OutageCause.CUT_OFF,
          "kept running, but was not heard (network partition or overload)",
          silentMs,
          member);
    }
    return losses.stream().anyMatch(EventCodes::isConnectionRefused)
        ? new LossCause(OutageCause.ENDED, "went down (connection refused)", silentMs, member)
        : new LossCause(
            OutageCause.UNKNOWN,
            "became unreachable (crash, pause or network partition)",
            silentMs,
            member);
  }

  /** Returns whether the member's own events show when this happened. */
  boolean isRecorded() {
    return cause != OutageCause.ENDED && cause != OutageCause.UNKNOWN;
  }

  /** Returns whether a leader stepped down on time, without a restart, while nobody heard it. */
  private static boolean keptRunning(Evidence evidence, String leader, Silence silence) {
    long dueMs = silence.sinceMs() + 2 * silence.noticeMs() + BEFORE_MS;
    return evidence.by(leader, silence.sinceMs(), dueMs).stream()
        .takeWhile(event -> event.getType() != RaftEventType.STARTED)
        .anyMatch(event -> event.getRole() != null && event.getRole() != RaftRole.LEADER);
  }

  private static LossCause byItself(Evidence evidence, String leader, Silence silence) {
    long silentMs = silence.sinceMs();
    Pause pause = Pause.explaining(evidence, leader, silence).orElse(null);
    if (pause != null) {
      return new LossCause(
          OutageCause.PAUSED, pause.text(), Math.min(silentMs, pause.fromMs()), leader);
    }
    long stopMs = silentMs + silence.noticeMs() + STOP_MS;
    for (RaftEvent event : evidence.by(leader, silentMs - BEFORE_MS, stopMs)) {
      long sinceMs = Math.min(silentMs, event.getTimeMs());
      if (event.getType() == RaftEventType.FAULT) {
        return new LossCause(OutageCause.FAILED, "failed: " + event.getCause(), sinceMs, leader);
      }
      if (event.getType() == RaftEventType.STOPPED) {
        return new LossCause(OutageCause.CLOSED, "was closed", sinceMs, leader);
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
