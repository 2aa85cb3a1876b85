package io.vertxraft.runtime.events;

import io.vertxraft.RaftEvent;
import io.vertxraft.RaftEventType;
import io.vertxraft.RaftOptions;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.impl.event.EventCodes;
import io.vertxraft.spi.RaftScheduler;

/** Publishes a member's events, each with the member's current term, role and leader. */
public final class MemberEvents {
  private final RaftOptions options;
  private final RaftScheduler scheduler;
  private final RaftCore core;
  private final EventHub hub;
  private final EventHistory history;

  public MemberEvents(
      RaftOptions options,
      RaftScheduler scheduler,
      RaftCore core,
      EventHub hub,
      EventHistory history) {
    this.options = options;
    this.scheduler = scheduler;
    this.core = core;
    this.hub = hub;
    this.history = history;
  }

  /** Returns the events that this member keeps. */
  public EventHistory history() {
    return history;
  }

  /**
   * Publishes an event.
   *
   * @param peer the other member concerned, or null
   * @param cause a description of the cause
   */
  public void publish(RaftEventType type, String peer, String cause) {
    publish(event(type, peer, cause));
  }

  public void publish(RaftEvent event) {
    if (event.getType() == RaftEventType.LEADER_CHANGED
        || event.getType() == RaftEventType.MEMBERSHIP_CHANGED) {
      // Outage reports need the membership of the time, not that of the reader.
      EventCodes.addVoters(event, core.configuration().voters(), core.configuration().outgoing());
    }
    history.add(event);
    hub.publish(event);
  }

  /** Records that the member is running, so that it can tell its downtime after a crash. */
  public void markAlive() {
    history.markAlive(scheduler.wallMillis());
  }

  public RaftEvent event(RaftEventType type, String peer, String cause) {
    return new RaftEvent()
        .setType(type)
        .setGroupId(options.getGroupId())
        .setNodeId(options.getNodeId())
        .setTimeMs(scheduler.wallMillis())
        .setTerm(core.term())
        .setRole(StatusBuilder.role(core.roleKind()))
        .setLeaderId(core.leaderId())
        .setCommitIndex(core.commitIndex())
        .setPeerId(peer)
        .setCause(cause);
  }
}
