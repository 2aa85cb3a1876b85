package io.vertxraft.console.impl.cluster;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.RaftStatus;
import io.vertxraft.console.ClusterHealth;
import io.vertxraft.console.MemberReport;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.quorum.MemberCondition;
import io.vertxraft.impl.text.Words;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;

/**
 * Logs changes of a group's health: WARNING when it worsens, INFO when it recovers. A change must
 * last {@link #LASTS_MS}, so that elections and single frames are not logged. Confined to the
 * console's context.
 */
public final class HealthLog {
  /** Receives log lines. */
  @FunctionalInterface
  public interface Sink {
    void log(Level level, String line);
  }

  public static final long LASTS_MS = 1_000;

  private static final Logger LOG = Logs.of("io.vertxraft.console.RaftConsole.health");

  private final Sink sink;
  private ClusterHealth told = ClusterHealth.HEALTHY;
  private ClusterHealth seen = ClusterHealth.HEALTHY;
  private long seenSinceMs;

  /** Whether the node has already logged the current problem as an alarm. */
  private boolean toldBefore;

  /** Whether the group is new and still starting, which is no reason to warn. */
  private boolean isStarting = true;

  /** Whether the last line was logged during the first start. */
  private boolean toldWhileStarting;

  public HealthLog() {
    this(LOG::log);
  }

  public HealthLog(Sink sink) {
    this.sink = sink;
  }

  public void see(ClusterFrame frame) {
    if (isStopping(frame)) {
      return;
    }
    ClusterHealth health = frame.explanation().health();
    long nowMs = frame.view().timeMs();
    if (health != seen) {
      seen = health;
      seenSinceMs = nowMs;
    }
    if (isStarting && (health == ClusterHealth.HEALTHY || !awaitsFirstEntry(frame))) {
      isStarting = false;
      // The time that the start took does not count towards a warning.
      seenSinceMs = nowMs;
    }
    // A line about the start does not report a problem that outlasts it.
    boolean isUnreported = toldWhileStarting && !isStarting && health != ClusterHealth.HEALTHY;
    if ((health == told && !isUnreported) || nowMs - seenSinceMs < LASTS_MS) {
      return;
    }
    boolean worsens = isUnreported || health.compareTo(told) > 0;
    toldBefore = worsens ? hasAlarm(frame) : toldBefore;
    Level level = toldBefore ? Level.DEBUG : worsens && !isStarting ? Level.WARNING : Level.INFO;
    told = health;
    toldWhileStarting = isStarting;
    sink.log(
        level,
        format(
            "group '%s' as seen from node '%s', term %d: %s",
            frame.groupId(),
            frame.view().seenFrom(),
            frame.term(),
            Words.plain(frame.explanation().headline())));
  }

  /** Whether the first leader is still to be elected, or its first entry to be applied. */
  private static boolean awaitsFirstEntry(ClusterFrame frame) {
    List<MemberReport> members = frame.view().fresh();
    return members.isEmpty()
        || (members.stream().anyMatch(member -> member.status().getAppliedIndex() == 0)
            && members.stream().allMatch(HealthLog::mayBeStarting));
  }

  /**
   * The term does not tell, because a split vote raises it. A member that has entries but no leader
   * has restarted, or has lost its leader.
   */
  private static boolean mayBeStarting(MemberReport member) {
    RaftStatus status = member.status();
    return (status.getLastIndex() == 0 || status.getLeaderId() != null)
        && status.getDamage() == null
        && !member.hasFailed();
  }

  /** A planned stop is no reason to warn; a member that stays away is reported afterwards. */
  private static boolean isStopping(ClusterFrame frame) {
    return frame.overview().verdict().members().stream()
        .anyMatch(member -> member.condition() == MemberCondition.STOPPING);
  }

  /** The node itself logs when an alarm is raised and cleared. */
  private static boolean hasAlarm(ClusterFrame frame) {
    return frame
        .view()
        .own()
        .map(MemberReport::status)
        .filter(status -> !status.getAlarms().isEmpty())
        .isPresent();
  }
}
