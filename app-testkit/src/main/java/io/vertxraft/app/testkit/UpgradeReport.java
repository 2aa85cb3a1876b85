package io.vertxraft.app.testkit;

import static io.vertxraft.impl.text.Text.format;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of {@link ModelRelease#check}. Each problem ends with its name in brackets, by which a
 * test can {@link #accept} it.
 *
 * @param changes the differences between the types of the two releases, the accepted problems, and
 *     a notice for each component that the previous release of a transactional model lacks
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
   * Returns this report with a problem moved to the changes. Use it for a problem that the
   * deployment rules out, such as a new enum constant that no caller sends during the upgrade.
   *
   * @param name the text in the brackets at the end of the problem
   * @throws AssertionError if no problem has that name, so that no acceptance outlives its reason
   */
  public UpgradeReport accept(String name) {
    String ending = named("", name);
    List<String> accepted =
        Stream.concat(upgradeProblems.stream(), rollbackProblems.stream())
            .filter(problem -> problem.endsWith(ending))
            .distinct()
            .toList();
    if (accepted.isEmpty()) {
      throw new AssertionError(
          format(
              "no problem is named [%s]: correct the name, or remove the call of accept\n%s",
              name, this));
    }
    List<String> listed = new ArrayList<>(changes);
    accepted.forEach(problem -> listed.add("accepted: " + problem));
    return new UpgradeReport(
        listed, without(upgradeProblems, accepted), without(rollbackProblems, accepted));
  }

  private static List<String> without(List<String> problems, List<String> accepted) {
    return problems.stream().filter(problem -> !accepted.contains(problem)).toList();
  }

  static String named(String problem, String name) {
    return problem + " [" + name + "]";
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
