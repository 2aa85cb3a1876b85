package io.vertxraft.runtime.health;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.RaftEvent;
import io.vertxraft.RaftEventType;
import io.vertxraft.impl.event.EventCodes;
import io.vertxraft.impl.event.WriteCounts;
import io.vertxraft.runtime.command.PendingProposals;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.events.MemberEvents;
import io.vertxraft.spi.RaftScheduler;
import java.util.concurrent.TimeUnit;

/**
 * Reports periods without a leader: how long the last leader has been silent, and what happened to
 * the commands submitted to this member in the meantime. Confined to the node's context.
 */
final class LeaderLoss {
  /** Time allowed for pending commands to complete after a new leader is known. */
  private static final long OUTCOMES_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final RaftScheduler scheduler;
  private final MemberEvents events;
  private final PendingProposals proposals;
  private final PeerContacts contacts;
  private boolean lost;
  private long ledTerm;
  private RaftScheduler.Timer timer;

  LeaderLoss(MemberContext parts, PendingProposals proposals, PeerContacts contacts) {
    this.scheduler = parts.scheduler();
    this.events = parts.events();
    this.proposals = proposals;
    this.contacts = contacts;
  }

  /** Starts counting the delayed writes, after reporting those of the previous period. */
  void begin() {
    if (timer != null) {
      tell();
    }
    lost = true;
    proposals.countDelayed();
  }

  /**
   * Records that no leader is known, and returns the event to publish.
   *
   * @param leader the previous leader, which may be this member
   */
  RaftEvent lost(String leader, String self) {
    begin();
    RaftEvent event = events.event(RaftEventType.LEADER_CHANGED, null, "no leader known");
    if (leader == null) {
      return event;
    }
    if (leader.equals(self)) {
      return event.setDurationMs(Math.max(0, contacts.majorityHeardAgeMs()));
    }
    long silentMs = Math.max(0, contacts.heardAgeMs(leader));
    String trouble = contacts.trouble(leader);
    return event
        .setPeerId(leader)
        .setDurationMs(silentMs)
        .setDetails(EventCodes.leaderLoss(trouble))
        .setCause(
            format(
                "no leader known: no message from %s for %,d ms%s",
                leader, silentMs, trouble == null ? "" : ", " + trouble));
  }

  /** Records that a leader is known, and schedules the report on the delayed commands. */
  void led(long term) {
    if (lost && timer == null) {
      ledTerm = term;
      proposals.countDelayed().led(scheduler.nanoTime());
      timer = scheduler.schedule(OUTCOMES_NANOS, this::tell);
    }
  }

  private void tell() {
    stop();
    lost = false;
    WriteCounts counts = proposals.takeDelayed();
    if (!counts.equals(WriteCounts.NONE)) {
      String cause = "while no leader was known, " + counts.text();
      events.publish(
          events
              .event(RaftEventType.COMMANDS_DELAYED, null, cause)
              .setDetails(counts.toJson().put(WriteCounts.LED_TERM, ledTerm)));
    }
  }

  void stop() {
    if (timer != null) {
      timer.cancel();
      timer = null;
    }
  }
}
