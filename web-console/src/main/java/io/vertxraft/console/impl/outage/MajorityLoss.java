package io.vertxraft.console.impl.outage;

import io.vertxraft.RaftEvent;
import io.vertxraft.RaftEventType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Determines whether a leader stepped down because it lost its quorum, and why it lost it. */
final class MajorityLoss {
  /** A leader that transfers leadership or is closed has heard from a quorum more recently. */
  private static final long SILENT_MS_MIN = 400;

  private MajorityLoss() {}

  /** The cause of a quorum loss, and the voters that were missing. */
  record Loss(LossCause cause, List<String> down) {}

  /**
   * Returns the cause of the quorum loss, or null if the leader stepped down for another reason.
   *
   * @param wonMs when the leader was elected
   * @param untilMs when the next leader was ready
   * @param losses the other members' reports of losing the leader, by member
   */
  static Loss of(
      Evidence evidence, String leader, long wonMs, long untilMs, Map<String, RaftEvent> losses) {
    RaftEvent stopped = null;
    for (RaftEvent event : evidence.by(leader, wonMs, untilMs)) {
      boolean lost =
          event.getType() == RaftEventType.LEADER_CHANGED
              && event.getLeaderId() == null
              && event.getPeerId() == null;
      stopped = lost && stopped == null ? event : stopped;
    }
    if (stopped == null || stopped.getDurationMs() < SILENT_MS_MIN) {
      return null;
    }
    // Surviving followers heard the leader until it stepped down. A partitioned leader went silent
    // earlier.
    long stoppedMs = stopped.getTimeMs();
    boolean wasHeard =
        losses.values().stream()
            .allMatch(loss -> loss.getTimeMs() - loss.getDurationMs() >= stoppedMs - SILENT_MS_MIN);
    return wasHeard
        ? ofOthers(evidence, leader, stoppedMs - stopped.getDurationMs(), untilMs, losses)
        : null;
  }

  private static Loss ofOthers(
      Evidence evidence, String leader, long sinceMs, long untilMs, Map<String, RaftEvent> losses) {
    List<String> gone = new ArrayList<>();
    List<String> down = new ArrayList<>();
    LossCause first = null;
    for (String member : evidence.votersAt(sinceMs).voters()) {
      if (member.equals(leader) || losses.containsKey(member)) {
        continue;
      }
      LossCause cause = LossCause.of(evidence, member, sinceMs, untilMs, losses.values());
      down.add(member);
      gone.add(member + " " + cause.text());
      if (first == null || first.cause() == OutageCause.UNKNOWN) {
        first = new LossCause(cause.cause(), "", sinceMs, member);
      }
    }
    return first == null
        ? null
        : new Loss(
            new LossCause(
                first.cause(),
                "lost its quorum: " + String.join("; ", gone),
                sinceMs,
                first.culprit()),
            down);
  }
}
