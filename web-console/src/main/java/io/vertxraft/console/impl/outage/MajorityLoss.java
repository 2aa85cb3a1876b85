package io.vertxraft.console.impl.outage;

import static java.util.stream.Collectors.joining;

import io.vertxraft.RaftEvent;
import io.vertxraft.RaftEventType;
import io.vertxraft.impl.quorum.VoterSets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Determines whether a leader stepped down because it lost its quorum, and why it lost it. */
final class MajorityLoss {
  /** A leader that transfers leadership or is closed has heard from a quorum more recently. */
  private static final long SILENT_MS_MIN = 400;

  private MajorityLoss() {}

  /**
   * The cause of a quorum loss, and the voters that were missing.
   *
   * @param isWitnessed whether running followers saw the leader fail
   */
  record Loss(LossCause cause, List<String> down, boolean isWitnessed) {}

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
    long stoppedMs = stopped.getTimeMs();
    Silence silence =
        new Silence(stoppedMs - stopped.getDurationMs(), stopped.getDurationMs(), untilMs);
    List<RaftEvent> ofRunning =
        losses.values().stream()
            .filter(loss -> Pause.explaining(evidence, loss.getNodeId(), silence).isEmpty())
            .toList();
    // Running followers heard the leader until it stepped down. A partitioned leader went silent
    // earlier.
    boolean wasHeard =
        ofRunning.stream()
            .allMatch(loss -> loss.getTimeMs() - loss.getDurationMs() >= stoppedMs - SILENT_MS_MIN);
    if (!wasHeard || Pause.explaining(evidence, leader, silence).isPresent()) {
      return null;
    }
    List<String> running = new ArrayList<>(List.of(leader));
    ofRunning.forEach(loss -> running.add(loss.getNodeId()));
    return ofOthers(evidence, running, silence);
  }

  private static Loss ofOthers(Evidence evidence, List<String> running, Silence silence) {
    VoterSets voters = evidence.votersAt(silence.sinceMs());
    List<String> down =
        voters.tally(running).isQuorum()
            ? List.of()
            : voters.voters().stream().filter(id -> !running.contains(id)).toList();
    List<LossCause> causes =
        down.stream().map(id -> LossCause.of(evidence, id, silence, List.of())).toList();
    LossCause known =
        causes.stream()
            .filter(cause -> cause.cause() != OutageCause.UNKNOWN)
            .findFirst()
            .orElse(new LossCause(OutageCause.UNKNOWN, "", silence.sinceMs(), null));
    String why =
        causes.isEmpty()
            ? "too few voters answered it"
            : causes.stream().map(one -> one.culprit() + " " + one.text()).collect(joining("; "));
    return new Loss(
        new LossCause(known.cause(), "lost its quorum: " + why, silence.sinceMs(), known.culprit()),
        down,
        false);
  }
}
