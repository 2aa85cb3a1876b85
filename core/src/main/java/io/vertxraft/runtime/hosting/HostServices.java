package io.vertxraft.runtime.hosting;

/**
 * The services of a host to one of its replicas.
 *
 * @param supervision node liveness, and the timers that the replicas of an event loop share
 * @param budgets the limits that all replicas share
 * @param fate is notified of the end of the group or the replica
 * @param traffic counts the calls that the replica answers
 */
public record HostServices(
    Supervision supervision, HostBudgets budgets, ReplicaFate fate, HostTraffic traffic) {
  /** The services of a node that has no host. */
  public static final HostServices NONE =
      new HostServices(Supervision.NONE, HostBudgets.NONE, ReplicaFate.NONE, HostTraffic.NONE);

  /** Returns whether the replica belongs to a host. */
  public boolean isHosted() {
    return supervision != Supervision.NONE;
  }
}
