package io.vertxraft.app.testkit;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The result of {@link ModelRelease#check}.
 *
 * @param changes the differences between the types of the two releases
 * @param upgradeProblems why a rolling upgrade is not safe
 * @param rollbackProblems why an upgraded member cannot return to the recorded release while the
 *     upgrade is in progress. No rollback is possible after a group has switched to a new version
 */
public record UpgradeReport(
    List<String> changes, List<String> upgradeProblems, List<String> rollbackProblems) {
  /** Copies the lists. */
  public UpgradeReport {
    changes = List.copyOf(changes);
    upgradeProblems = List.copyOf(upgradeProblems);
    rollbackProblems = List.copyOf(rollbackProblems);
  }

  /** Returns whether the members can be upgraded one at a time. */
  public boolean isUpgradeSafe() {
    return upgradeProblems.isEmpty();
  }

  /** Returns whether an unfinished upgrade can be rolled back. */
  public boolean isRollbackSafe() {
    return rollbackProblems.isEmpty();
  }

  /**
   * Requires that both are safe.
   *
   * @throws AssertionError with this report if one is not
   */
  public UpgradeReport assertSafe() {
    if (!isUpgradeSafe() || !isRollbackSafe()) {
      throw new AssertionError(toString());
    }
    return this;
  }

  @Override
  public String toString() {
    return section(changes.isEmpty() ? "No type has changed." : "Changes:", changes)
        + section(
            isUpgradeSafe() ? "A rolling upgrade is safe." : "A rolling upgrade is not safe:",
            upgradeProblems)
        + section(
            isRollbackSafe() ? "A rollback is safe." : "A rollback is not safe:", rollbackProblems);
  }

  private static String section(String title, List<String> items) {
    return title + items.stream().map(item -> "\n  - " + item).collect(Collectors.joining()) + "\n";
  }
}
