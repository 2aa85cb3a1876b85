package io.vertxraft.console.impl.host;

import io.vertxraft.DrainReport;
import io.vertxraft.DrainReport.Step;
import java.util.List;

/** Puts the report of an operation into words, for the banner, the events and the page. */
final class Operations {
  /** Stands for no node or group in particular. */
  static final String ANY = "*";

  private Operations() {}

  /** Returns the name of an operation without an article, such as {@code repair of n1}. */
  static String nameOf(DrainReport operation) {
    String nodeId = operation.nodeId();
    return switch (operation.kind()) {
      case DRAIN -> "drain of " + nodeId;
      case DECOMMISSION -> "decommission of " + nodeId;
      case REBALANCE -> "rebalance on " + nodeId;
      case REPAIR -> nodeId.equals(ANY) ? "addition of missing replicas" : "repair of " + nodeId;
    };
  }

  /**
   * Returns why an unfinished operation can take none of its listed steps, or null if it can. The
   * reason names a group unless all steps share it.
   */
  static String pauseReason(DrainReport operation) {
    List<Step> steps = operation.steps();
    if (operation.finished()
        || steps.isEmpty()
        || steps.stream().anyMatch(step -> step.problem() == null)) {
      return null;
    }
    Step first = steps.get(0);
    boolean isShared =
        steps.size() > 1 && steps.stream().allMatch(step -> step.problem().equals(first.problem()));
    return isShared || first.groupId().equals(ANY)
        ? first.problem()
        : first.groupId() + ": " + first.problem();
  }
}
