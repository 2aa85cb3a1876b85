package io.vertxraft.testkit.run;

import io.vertxraft.testkit.impl.run.FaultFamily;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/** Selects the fault families that a run may use. */
public enum Profile {
  /** All of them; in half of the runs, members take snapshots and compact their logs. */
  DEFAULT(EnumSet.allOf(FaultFamily.class)),
  /** All of them, with snapshots in every run and sessions in half of the runs. */
  SNAPSHOTS(EnumSet.allOf(FaultFamily.class)),
  /** Network faults. */
  NETWORK(
      EnumSet.of(
          FaultFamily.PARTITIONS,
          FaultFamily.CONNECTIONS,
          FaultFamily.LOSS,
          FaultFamily.DUPLICATION,
          FaultFamily.LATE_REPLAY,
          FaultFamily.BANDWIDTH)),
  /** Disk faults, and the crashes that expose them. */
  DISK(
      EnumSet.of(
          FaultFamily.CRASHES,
          FaultFamily.SLOW_DISKS,
          FaultFamily.DISK_ERRORS,
          FaultFamily.DAMAGE)),
  /** Membership changes in every run, with concurrent faults. */
  MEMBERS(
      EnumSet.of(
          FaultFamily.CRASHES,
          FaultFamily.PARTITIONS,
          FaultFamily.CONNECTIONS,
          FaultFamily.PAUSES,
          FaultFamily.HANDOVERS,
          FaultFamily.SNAPSHOTS)),
  /** Replaced storage directories in every run. */
  DIRECTORIES(EnumSet.of(FaultFamily.CRASHES, FaultFamily.PARTITIONS, FaultFamily.DAMAGE)),
  /** Clock and scheduling faults. */
  CLOCK(EnumSet.of(FaultFamily.CLOCKS, FaultFamily.PAUSES, FaultFamily.PARTITIONS)),
  /** No faults: for measurements, and to check that a fault-free group is stable. */
  CALM(EnumSet.noneOf(FaultFamily.class)),
  /** Disk loss and resizing in every run, with further faults during each recovery. */
  RECOVERY(EnumSet.complementOf(EnumSet.of(FaultFamily.DAMAGE))),
  /**
   * As {@link #SNAPSHOTS}, with frequent replica checks, none of which may raise the alarm, and
   * repairs.
   */
  REPLICAS(EnumSet.allOf(FaultFamily.class)),
  /**
   * Administrative operations in every run, such as restores, forced recoveries and read-only mode,
   * with a few other faults.
   */
  OPERATIONS(EnumSet.complementOf(EnumSet.of(FaultFamily.DAMAGE))),
  /**
   * Any disks are rolled back to any of their copies, so that histories diverge and writes may be
   * lost; or one disk is, under the strict restart check.
   */
  ROLLBACKS(EnumSet.of(FaultFamily.LOSS, FaultFamily.DUPLICATION)),
  /**
   * The runs of other profiles with witnesses among the members, whose data members are away for
   * long enough to fill them.
   */
  WITNESSES(EnumSet.allOf(FaultFamily.class)),
  /**
   * Short runs of other profiles whose leaders evaluate the commands, from the start or after a
   * rolling upgrade.
   */
  EVALUATIONS(EnumSet.allOf(FaultFamily.class));

  private final Set<FaultFamily> families;

  Profile(Set<FaultFamily> families) {
    this.families = Collections.unmodifiableSet(families);
  }

  /** Returns whether members take snapshots, in all runs or in some. */
  public boolean takesSnapshots() {
    return changesMembers() || this == ROLLBACKS;
  }

  /** Returns whether clients use sessions in some runs. */
  public boolean usesSessions() {
    return this == SNAPSHOTS
        || this == REPLICAS
        || this == OPERATIONS
        || this == WITNESSES
        || this == EVALUATIONS;
  }

  /**
   * Returns whether runs also include commands that stop state machines or older members, and
   * durable state machines.
   */
  public boolean isBroad() {
    return this == DEFAULT || usesSessions();
  }

  /** Returns whether runs change the membership. */
  public boolean changesMembers() {
    return isBroad() || this == MEMBERS || this == RECOVERY;
  }

  /** Returns whether some runs have disk loss of any node, unequal options and foreign traffic. */
  public boolean hasRecoveries() {
    return this == DEFAULT || this == RECOVERY;
  }

  /** Returns the allowed fault families, in declaration order. */
  public Set<FaultFamily> families() {
    return families;
  }

  /** Returns the name used on the command line. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
