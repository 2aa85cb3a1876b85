package io.vertxraft.testkit.bugs;

/**
 * A scripted scenario that fails with an injected bug and passes without it.
 *
 * @deprecated Not for applications: this type is part of the project's own verification tools.
 */
@Deprecated
@FunctionalInterface
public interface Scenario {
  /**
   * Runs the scenario, the same way each time.
   *
   * @throws io.vertxraft.testkit.oracle.Violation if a rule is broken
   */
  void play();
}
