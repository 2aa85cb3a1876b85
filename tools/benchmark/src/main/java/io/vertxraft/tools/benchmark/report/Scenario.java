package io.vertxraft.tools.benchmark.report;

import io.vertxraft.tools.benchmark.load.LoadPlan;
import io.vertxraft.tools.benchmark.member.Shape;
import io.vertxraft.tools.benchmark.peer.SnapshotPlan;

/**
 * The workload at which libraries are compared.
 *
 * @param groups the number of groups that share the processes
 * @param inFlight the operations in flight across all groups
 * @param ratePerSecond the rate of an open loop; 0 for a closed loop
 * @param roundTripMillis the delay that is added to a round trip between members; 0 for none
 * @param snapshots when members take snapshots
 */
public record Scenario(
    LoadPlan.Operation operation,
    Shape shape,
    int groups,
    boolean synced,
    int payloadBytes,
    int inFlight,
    int ratePerSecond,
    int roundTripMillis,
    SnapshotPlan snapshots) {
  /** Creates a scenario without delay and without snapshots. */
  public Scenario(
      LoadPlan.Operation operation,
      Shape shape,
      int groups,
      boolean synced,
      int payloadBytes,
      int inFlight,
      int ratePerSecond) {
    this(
        operation,
        shape,
        groups,
        synced,
        payloadBytes,
        inFlight,
        ratePerSecond,
        0,
        SnapshotPlan.NONE);
  }

  /** Returns the same load with another delay and snapshot plan. */
  public Scenario with(int delayMillis, SnapshotPlan plan) {
    return new Scenario(
        operation, shape, groups, synced, payloadBytes, inFlight, ratePerSecond, delayMillis, plan);
  }

  /** Describes the load. */
  public String load() {
    return ratePerSecond == 0
        ? number(inFlight) + " in flight"
        : number(ratePerSecond) + "/s offered";
  }

  /** Describes everything except the load. */
  public String title() {
    return switch (operation) {
          case WRITE -> "Commands of " + number(payloadBytes) + " B";
          case SLOW_WRITE -> "Commands that compute";
          case READ_INDEX -> "Linearizable reads (ReadIndex)";
          case LEASE -> "Lease reads";
        }
        + (shape == Shape.A ? ", one JVM" : ", three JVMs")
        + (groups == 1 ? "" : ", " + groups(groups))
        + (synced ? "" : ", not synced")
        + (roundTripMillis == 0 ? "" : ", round trip of " + number(roundTripMillis) + " ms")
        + (snapshots.enabled()
            ? ", a snapshot of "
                + (snapshots.stateBytes() < 1 << 20
                    ? number(snapshots.stateBytes() >> 10) + " KiB"
                    : number(snapshots.stateBytes() >> 20) + " MiB")
                + " every "
                + number(snapshots.commands())
                + " commands"
            : "");
  }

  /** Formats a number of groups. */
  public static String groups(int count) {
    return number(count) + (count == 1 ? " group" : " groups");
  }

  private static String number(int value) {
    return Numbers.grouped(value);
  }
}
