package io.vertxraft.impl.host;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.RegistryStatus;

/** Puts a gap into words, for alarms and the console. */
public final class GapText {
  private GapText() {}

  /** Returns whether a gap may be intended or unavoidable, and so leaves the cluster healthy. */
  public static boolean isNote(RegistryStatus.Gap gap) {
    return switch (gap.kind()) {
      case FEW_ZONES, SINGLE_COPY -> true;
      case MISSING_SHARD, FEW_REPLICAS, ONE_ZONE -> false;
    };
  }

  /** Returns the condition, without a capital or a full stop. */
  public static String problem(RegistryStatus.Gap gap) {
    boolean isOne = gap.count() == 1;
    String groups = isOne ? "group " + gap.first().get(0) : format("%,d groups", gap.count());
    return switch (gap.kind()) {
      case MISSING_SHARD -> groups + (isOne ? " is" : " are") + " missing from the store";
      case FEW_REPLICAS -> groups + (isOne ? " lacks" : " lack") + " a replica";
      case ONE_ZONE, FEW_ZONES -> groups + (isOne ? " depends" : " depend") + " on one zone";
      case SINGLE_COPY -> groups + (isOne ? " has" : " have") + " a single copy";
    };
  }

  /** Returns the remedy as whole sentences. */
  public static String remedy(RegistryStatus.Gap gap) {
    String first = gap.first().get(0);
    return switch (gap.kind()) {
      case MISSING_SHARD ->
          format(
              "Restore it from a backup with 'raftctl groups restore %s FILE', or create it empty with 'raftctl groups create %1$s'.",
              first);
      case FEW_REPLICAS ->
          "Add the missing replicas with 'raftctl nodes rebalance', or record the lower number with 'raftctl groups set-replica-count'.";
      case ONE_ZONE -> "Run 'raftctl nodes rebalance' to spread the voters over the zones.";
      case FEW_ZONES -> "Add nodes in further zones, and run 'raftctl nodes rebalance'.";
      case SINGLE_COPY -> "Run 'raftctl nodes rebalance --replicas 3' to add copies.";
    };
  }
}
