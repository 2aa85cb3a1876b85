package io.vertxraft.runtime.host.liveness;

import io.vertxraft.RaftOptions;
import io.vertxraft.runtime.hosting.Supervision.Supervised;
import io.vertxraft.runtime.meters.PauseMeter;
import io.vertxraft.spi.RaftScheduler;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/**
 * What the replicas on one event loop share: one timer that detects pauses, the queue of wake-ups
 * and the campaign slots. Confined to that event loop unless stated otherwise.
 */
public final class ReplicaLoop {
  /** An event for each of thousands of awake replicas would cause the next pause. */
  private static final int PAUSE_EVENTS_MAX = 16;

  /** The number of leaderless replicas whose own timers may fire per election timeout. */
  private static final int POLLS_PER_TIMEOUT = 50;

  private final RaftScheduler scheduler;
  private final Congestion congestion;
  private final long intervalNanos;
  private final long timeoutNanos;
  private final long gapNanosMax;
  private final PauseMeter pauses;
  private final PauseGrace grace;
  private final CampaignSlots<Supervised> campaigns;
  private final WakeQueue wakeUps;
  private final Set<Supervised> members = new LinkedHashSet<>();

  /** The sum of the parts of all pauses that exceeded {@link #gapNanosMax}. */
  private long pausedNanos;

  /** Creates the loop; may be called on any thread. */
  ReplicaLoop(
      RaftScheduler scheduler, RaftOptions timing, Congestion congestion, int campaignsMax) {
    this.congestion = congestion;
    this.intervalNanos = TimeUnit.MILLISECONDS.toNanos(timing.getHeartbeatIntervalMs());
    this.scheduler = scheduler;
    this.timeoutNanos = TimeUnit.MILLISECONDS.toNanos(timing.getElectionTimeoutMs());
    this.gapNanosMax = Math.max(timeoutNanos / 2, 2 * intervalNanos);
    this.grace = new PauseGrace(timing, scheduler.nanoTime());
    IntSupplier limit = () -> congestion.limit(campaignsMax);
    this.campaigns = new CampaignSlots<>(limit, scheduler, Supervised::mayCampaign);
    this.pauses = new PauseMeter(scheduler, intervalNanos, this::paused);
    this.wakeUps = new WakeQueue(scheduler, limit);
    pauses.onCheck(this::tick);
  }

  /** Thread-safe. */
  RaftScheduler scheduler() {
    return scheduler;
  }

  /** Thread-safe. */
  void start() {
    scheduler.execute(pauses::start);
  }

  /** Thread-safe. */
  void stop() {
    scheduler.execute(pauses::stop);
  }

  /** Returns whether the event loop has not run its timer for an election timeout. Thread-safe. */
  boolean isStalled(long now) {
    return grace.age(now) > timeoutNanos;
  }

  /** Returns how overdue the event loop's timer is. Thread-safe. */
  long lag(long now) {
    return grace.age(now) - intervalNanos;
  }

  /** Notifies all replicas, after the new state has become visible. Thread-safe. */
  void livenessChanged(String nodeId) {
    scheduler.execute(
        () ->
            members.stream()
                .filter(member -> member.dependsOn(nodeId))
                .forEach(member -> wakeUps.add(member, false)));
  }

  private void paused(PauseMeter.Pause pause) {
    members.stream()
        .filter(member -> !member.isQuiescent())
        .limit(PAUSE_EVENTS_MAX)
        .toList()
        .forEach(member -> member.paused(pause));
  }

  private void tick() {
    long now = scheduler.nanoTime();
    pausedNanos = now - runningNanos(now);
    congestion.lagged(lag(now));
    grace.ran(now);
    // Under congestion, an old slot belongs to a slow group rather than to one that is stuck.
    int patience = congestion.isCongested() ? 4 : 1;
    campaigns.expire(now - patience * timeoutNanos / 4);
    wakeUps.expire(now - patience * timeoutNanos);
  }

  /** Returns a pause between polls that keeps their total rate bounded. */
  long pollNanos(long usualNanos) {
    return Math.max(usualNanos, members.size() * (timeoutNanos / POLLS_PER_TIMEOUT));
  }

  long runningNanos(long now) {
    return now - pausedNanos - Math.max(0, grace.age(now) - gapNanosMax);
  }

  long graceNanos(long now) {
    return grace.remaining(now);
  }

  PauseMeter pauses() {
    return pauses;
  }

  CampaignSlots<Supervised> campaigns() {
    return campaigns;
  }

  WakeQueue wakeUps() {
    return wakeUps;
  }

  void add(Supervised member) {
    members.add(member);
  }

  void remove(Supervised member) {
    members.remove(member);
    wakeUps.remove(member);
  }
}
