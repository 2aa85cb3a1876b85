package io.vertxraft.testkit.impl.oracle;

/** The names that violation reports show beside the ids of {@code docs/internals/invariants.md}. */
final class InvariantNames {
  private InvariantNames() {}

  /** Returns the id followed by the invariant's name, or the id alone if it has no name. */
  static String label(String id) {
    String name = nameOf(String.valueOf(id));
    return name == null ? id : id + " (" + name + ")";
  }

  private static String nameOf(String id) {
    return switch (id) {
      case "I1" -> "Election Safety";
      case "I2" -> "One Vote per Term";
      case "I3" -> "Leader Append-Only";
      case "I4" -> "Log Matching";
      case "I5" -> "Leader Completeness";
      case "I6" -> "State Machine Safety";
      case "I7" -> "Commit Safety";
      case "I8" -> "Acknowledged Write Durability";
      case "I9" -> "Monotonic Hard State";
      case "I10" -> "Lease Exclusivity";
      case "I11" -> "Membership Safety";
      case "I13" -> "Snapshot Consistency";
      case "I14" -> "Bounded Resources";
      case "I15" -> "Replica Equality";
      case "I16" -> "Single Group";
      case "I17" -> "Group Isolation";
      case "I18" -> "Membership Change Outcome";
      case "I19" -> "Permanent Destruction";
      case "I20" -> "Safe Deletion";
      case "I21" -> "Unique Incarnation";
      case "I30" -> "Unique Group";
      case "I22" -> "Successor Group";
      case "I23" -> "Command Admission";
      case "I24" -> "No False Conflict";
      case "I25" -> "Healthy Promotion";
      case "I26" -> "Backup Completeness";
      case "I27" -> "Ready after Catching Up";
      case "I28" -> "Finalized Upgrade";
      case "I31" -> "Commit Mark";
      case "I32" -> "Strict Restart";
      case "I33" -> "Safe Repair";
      case "I34" -> "Continued State";
      case "I35" -> "Evaluated on the Applied State";
      case "I36" -> "Loaded Successor";
      case "I37" -> "Separate Copies";
      case "I38" -> "Named Leaders";
      case "I39" -> "Waiting Copy";
      case "L1" -> "Linearizability";
      case "L2" -> "Liveness";
      case "L3" -> "Membership Progress";
      case "L4" -> "Progress of Hosted Groups";
      case "L5" -> "Quiescence";
      case "L6" -> "Service under Load";
      case "L7" -> "Progress on a Limited Disk";
      case "L8" -> "Progress on Slow Disks";
      case "R-01" -> "Command Ordering";
      case "R-06" -> "Single Outcome";
      case "R-09" -> "At-Most-Once Append";
      case "R-13" -> "Durable State Behind Log";
      case "R-16" -> "Durable Before Send";
      case "R-23" -> "Recoverable Disk";
      case "R-28" -> "Snapshot Installation Progress";
      case "R-35" -> "Repeatable Vote";
      case "R-37" -> "Leader Stability";
      case "R-39" -> "Read Freshness";
      case "R-40" -> "Removal Notification";
      case "R-49" -> "Directory Ownership";
      case "R-50" -> "No Spurious Stop";
      case "SELF" -> "No Spurious Failure";
      case "SPEC" -> "Specification";
      default -> null;
    };
  }
}
