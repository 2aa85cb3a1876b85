package io.vertxraft.console.impl.host;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.DrainReport;
import io.vertxraft.DrainReport.Step;
import io.vertxraft.impl.text.Words;
import java.util.ArrayList;
import java.util.List;

/** Puts the report of an operation into words, for the banner, the events and the page. */
public final class Operations {
  /** Stands for no node or group in particular. */
  static final String ANY = "*";

  private static final int NAMED_MAX = 5;

  private Operations() {}

  /** Names some of {@code count} groups, such as {@code a, b, c, d, e and 7 more}. */
  static String someOf(List<String> groupIds, int count) {
    List<String> named = new ArrayList<>(groupIds.stream().limit(NAMED_MAX).toList());
    if (count > named.size()) {
      named.add(format("%,d more", count - named.size()));
    }
    return Words.list(named);
  }

  /**
   * Returns which leaderships a drain cannot transfer at present, or null. A drain that has
   * finished with a shortfall is incomplete.
   */
  public static String shortfall(DrainReport operation) {
    List<String> kept =
        operation.steps().stream().filter(step -> step.to() == null).map(Step::groupId).toList();
    if (operation.kind() != DrainReport.Kind.DRAIN || kept.isEmpty()) {
      return null;
    }
    return format(
        "%s still leads %s%s that no other node can lead (%s)",
        operation.nodeId(),
        kept.size() == DrainReport.STEPS_MAX ? "at least " : "",
        Words.count(kept.size(), "group", "groups"),
        someOf(kept, kept.size()));
  }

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
