package io.vertxraft.runtime.hosting;

import io.vertxraft.Member;
import io.vertxraft.consensus.DiskReserve;
import io.vertxraft.consensus.NodeLiveness;
import io.vertxraft.consensus.WakeCause;
import io.vertxraft.impl.state.StateBudget;
import io.vertxraft.runtime.meters.PauseMeter;
import java.util.List;

/**
 * Connects a replica with its host's node liveness, and with what the replicas of its event loop
 * share. Called on the replica's context.
 */
public interface Supervision {
  /** The supervision of a node that has no host. */
  Supervision NONE = new Supervision() {};

  /** The replica, as its host calls it on the replica's context. */
  interface Supervised {
    /** Returns whether the liveness of a node matters to this replica now. */
    boolean dependsOn(String nodeId);

    /** Reports that such a node has gone down, returned or restarted. */
    void livenessChanged();

    boolean isQuiescent();

    void wake(WakeCause cause);

    /** Reports a pause of the event loop. */
    void paused(PauseMeter.Pause pause);

    /** Reports that {@link #takeCampaignSlot} would now succeed. */
    void mayCampaign();
  }

  /** Returns the host's opinion of the other nodes; null without a host. */
  default NodeLiveness liveness() {
    return null;
  }

  /** Returns the space that the replica may use while the disk is low. */
  default DiskReserve reserve() {
    return DiskReserve.NONE;
  }

  /** Returns the budget for the states on a node, which may be this one; null if it is unknown. */
  default StateBudget stateOf(String nodeId) {
    return null;
  }

  /** Returns a member with the address at which clients find it; null if that is not known. */
  default Member located(Member listed) {
    return listed;
  }

  /** Returns how often the host has started with new addresses for itself and all other nodes. */
  default long relocations() {
    return 0;
  }

  /** Reports a member whose address a caller has given, and not stored data. */
  default void named(Member member) {}

  /** Returns how long a group must be idle before it quiesces; 0 for never. */
  default long quiesceAfterNanos() {
    return 0;
  }

  /** Registers the running member, or unregisters it if null. */
  default void attach(Supervised member) {}

  /** Reports that the replica's view has changed. */
  default void publish(ReplicaView view) {}

  /** Counts a wake-up. */
  default void woke(WakeCause cause) {}

  /** Returns how long timeouts are still deferred after a pause of the event loop. */
  default long graceNanos(long now) {
    return 0;
  }

  /** Returns a clock that does not advance during long pauses of the event loop. */
  default long runningNanos(long now) {
    return now;
  }

  /** Returns the pause between the polls of a leaderless replica; it grows with their number. */
  default long pollNanos(long usualNanos) {
    return usualNanos;
  }

  /** Returns the recent pauses of the event loop, oldest first. */
  default Iterable<PauseMeter.Pause> pauses(long now) {
    return List.of();
  }

  /** See {@link PauseMeter#noticed}. */
  default List<PauseMeter.Pause> noticedPauses(long now) {
    return List.of();
  }

  /**
   * Takes a slot for one campaign, or queues for one.
   *
   * @param isUrgent whether callers wait for a leader
   */
  default boolean takeCampaignSlot(boolean isUrgent) {
    return true;
  }

  /** Frees the slot, or leaves the queue. */
  default void releaseCampaignSlot() {}
}
