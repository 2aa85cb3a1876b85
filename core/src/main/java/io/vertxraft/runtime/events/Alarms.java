package io.vertxraft.runtime.events;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftEventType;
import io.vertxraft.RaftOptions;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.spi.RaftScheduler;
import java.lang.System.Logger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Tracks a member's lasting problems. An alarm is logged and published as an event when it is
 * raised and when it is cleared, and appears in the status in between.
 *
 * <p>Each component owns its alarms. It either reports a change when it happens, or registers a
 * source in its constructor, which is then checked at intervals of half an election timeout to two.
 * Confined to the node's context.
 */
public final class Alarms {
  private static final Logger LOG = Logs.of(Alarms.class);

  /** Minimum interval between two reports of an alarm whose text keeps changing. */
  private static final long REPEAT_NANOS = TimeUnit.MINUTES.toNanos(1);

  private static final class Raised {
    private final String code;
    private final String peer;
    private final long since;
    volatile String text;
    private String toldText;
    private long toldAt;

    Raised(String code, String peer, long since) {
      this.code = code;
      this.peer = peer;
      this.since = since;
    }
  }

  private final RaftOptions options;
  private final RaftScheduler scheduler;
  private final MemberEvents events;
  private final boolean isHosted;
  private final Map<String, Raised> raised = new ConcurrentSkipListMap<>();
  private final List<Runnable> checks = new ArrayList<>();
  private final List<Runnable> quiescentChecks = new ArrayList<>();
  private boolean stopped;

  public Alarms(
      RaftOptions options, RaftScheduler scheduler, MemberEvents events, boolean isHosted) {
    this.isHosted = isHosted;
    this.options = options;
    this.scheduler = scheduler;
    this.events = events;
  }

  /**
   * Checks an alarm periodically, while the member runs and is not quiescent.
   *
   * @param source returns the alarm's text, or null while there is no problem
   * @param recovery the text with which the alarm is cleared
   */
  public void watch(String code, Supplier<String> source, String recovery) {
    watch(() -> report(code, source.get(), recovery));
  }

  /** Likewise, for a check that raises and clears its alarms itself. */
  public void watch(Runnable check) {
    checks.add(check);
  }

  /**
   * Like {@link #watch(Runnable)}, for a problem that can arise without waking a quiescent member.
   * Such a member has no timer, so it runs the check whenever it reports its status.
   */
  public void watchEvenIfQuiescent(Runnable check) {
    checks.add(check);
    quiescentChecks.add(check);
  }

  /** Runs all checks, in the order of their registration. */
  public void check() {
    checks.forEach(Runnable::run);
  }

  /** Runs the checks of {@link #watchEvenIfQuiescent}. */
  public void checkWhileQuiescent() {
    quiescentChecks.forEach(Runnable::run);
  }

  /** Raises an alarm that concerns no peer, or clears it if the text is null. */
  public void report(String code, String text, String recovery) {
    if (text == null) {
      clear(code, null, () -> recovery);
    } else {
      raise(code, text);
    }
  }

  /** Raises an alarm that concerns no peer, for a problem that has just been found. */
  public void raise(String code, String text) {
    raise(code, null, scheduler.nanoTime(), text);
  }

  /**
   * Raises an alarm, or updates its text if it is already raised.
   *
   * @param peer the other member concerned, or null
   * @param since when the problem began
   * @param text condition, cause and remedy; a changed text is logged at most once a minute
   */
  public void raise(String code, String peer, long since, String text) {
    if (stopped) {
      return;
    }
    long now = scheduler.nanoTime();
    Raised alarm = raised.computeIfAbsent(key(code, peer), key -> new Raised(code, peer, since));
    alarm.text = text;
    boolean told = alarm.toldText != null;
    if (told && (text.equals(alarm.toldText) || now - alarm.toldAt < REPEAT_NANOS)) {
      return;
    }
    alarm.toldText = text;
    alarm.toldAt = now;
    boolean critical = RaftAlarm.isCritical(code);
    log(
        code,
        critical ? Logger.Level.ERROR : Logger.Level.WARNING,
        "for " + seconds(now - alarm.since) + " s: " + text + (critical ? " [" + code + "]" : ""));
    events.publish(RaftEventType.ALARM_RAISED, peer, text);
  }

  /**
   * Clears an alarm; does nothing if it is not raised.
   *
   * @param how describes the recovery; evaluated only if the alarm was raised
   */
  public void clear(String code, String peer, Supplier<String> how) {
    Raised alarm = raised.isEmpty() ? null : raised.remove(key(code, peer));
    if (alarm != null) {
      String text = how.get();
      long now = scheduler.nanoTime();
      log(code, Logger.Level.INFO, "cleared after " + seconds(now - alarm.since) + " s: " + text);
      events.publish(RaftEventType.ALARM_CLEARED, peer, text);
    }
  }

  /** Returns whether an alarm that concerns no peer is raised. */
  public boolean isRaised(String code) {
    return raised.containsKey(code);
  }

  /** Returns the text of an alarm that concerns no peer, or null; may be called on any thread. */
  public String textOf(String code) {
    Raised alarm = raised.get(code);
    return alarm == null ? null : alarm.text;
  }

  /** Returns the peers for which an alarm with this code is raised. */
  public List<String> peers(String code) {
    return raised.isEmpty()
        ? List.of()
        : raised.values().stream()
            .filter(alarm -> alarm.code.equals(code))
            .map(alarm -> alarm.peer)
            .toList();
  }

  /** Drops all alarms without reporting them, because the member has stopped. */
  public void stop() {
    stopped = true;
    raised.clear();
  }

  /** Returns the raised alarms, oldest first. */
  public List<RaftAlarm> describe(long now) {
    List<RaftAlarm> described = new ArrayList<>();
    raised.values().stream()
        .sorted(Comparator.comparingLong(alarm -> alarm.since - now))
        .forEach(
            alarm ->
                described.add(
                    new RaftAlarm()
                        .setCode(alarm.code)
                        .setPeerId(alarm.peer)
                        .setText(alarm.text)
                        .setAgeMs(TimeUnit.NANOSECONDS.toMillis(now - alarm.since))));
    return described;
  }

  private void log(String code, Logger.Level level, String words) {
    // A host logs one line for all its leaderless replicas.
    boolean isSummarized = isHosted && code.equals(RaftAlarm.NO_LEADER);
    LOG.log(
        isSummarized ? Logger.Level.DEBUG : level,
        () ->
            format(
                "group '%s' on node '%s', %s", options.getGroupId(), options.getNodeId(), words));
  }

  private static String key(String code, String peer) {
    return peer == null ? code : code + ' ' + peer;
  }

  private static long seconds(long nanos) {
    return TimeUnit.NANOSECONDS.toSeconds(nanos);
  }
}
