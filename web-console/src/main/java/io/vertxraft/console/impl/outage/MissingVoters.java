package io.vertxraft.console.impl.outage;

import io.vertxraft.RaftEvent;
import io.vertxraft.impl.quorum.VoterSets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Finds the further failures that kept the other voters from replacing a lost leader. */
final class MissingVoters {
  /** A follower that lost the leader this much earlier than the others was partitioned. */
  private static final long EARLIER_MS = 2_000;

  /** Running followers notice a loss within twice the first one's delay, plus this time. */
  private static final long NOTICE_MS = 1_000;

  private MissingVoters() {}

  /**
   * Returns the followers whose pauses stopped the writes whatever happened to the leader; empty if
   * the leader and the other reporters of its loss were a quorum.
   */
  static List<String> paused(
      Evidence evidence,
      VoterSets voters,
      String leader,
      Map<String, RaftEvent> losses,
      Silence silence) {
    List<String> paused = new ArrayList<>();
    List<String> running = new ArrayList<>(List.of(leader));
    for (String id : voters.voters().stream().filter(losses::containsKey).toList()) {
      boolean wasPaused =
          Pause.explaining(evidence, id, silence)
              .filter(pause -> pause.isLong() && pause.fromMs() < losses.get(id).getTimeMs())
              .isPresent();
      (wasPaused ? paused : running).add(id);
    }
    return voters.tally(running).isQuorum() ? List.of() : paused;
  }

  /**
   * Returns the missing voters other than the leader; empty if the rest were a quorum.
   *
   * @param losses the voters' reports of losing the leader
   * @param silence that of the leader
   */
  static List<String> of(
      Evidence evidence,
      VoterSets voters,
      String leader,
      Map<String, RaftEvent> losses,
      Silence silence) {
    long silentMs = silence.sinceMs();
    long untilMs = silence.untilMs();
    long noticedMs = silentMs + 2 * silence.noticeMs() + NOTICE_MS;
    Collection<String> absent = untilMs == Long.MAX_VALUE ? evidence.absent() : null;
    boolean wasLong = Math.min(untilMs, evidence.nowMs()) > noticedMs;
    List<String> others = voters.voters().stream().filter(id -> !id.equals(leader)).toList();
    List<String> paused = paused(evidence, voters, leader, losses, silence);
    List<String> missing =
        others.stream()
            .filter(
                id -> {
                  if (absent != null || paused.contains(id)) {
                    return paused.contains(id) || absent.contains(id);
                  }
                  RaftEvent loss = losses.get(id);
                  // A late report alone shows only that the member waited for its timeout.
                  boolean wasAway =
                      evidence.by(id, silentMs, noticedMs).isEmpty()
                          && (loss == null || Pause.explaining(evidence, id, silence).isPresent());
                  boolean wasPartitioned =
                      loss != null && Pause.heardMs(evidence, loss) < silentMs - EARLIER_MS;
                  return Downtime.start(evidence, id, silentMs, untilMs) != null
                      || (wasLong && (wasAway || wasPartitioned));
                })
            .toList();
    List<String> present = others.stream().filter(id -> !missing.contains(id)).toList();
    return voters.tally(present).isQuorum() ? List.of() : missing;
  }
}
