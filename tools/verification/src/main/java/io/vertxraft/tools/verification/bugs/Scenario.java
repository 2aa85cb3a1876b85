package io.vertxraft.tools.verification.bugs;

/** A scripted scenario that fails with an injected bug and passes without it. */
@FunctionalInterface
public interface Scenario {
  /**
   * Runs the scenario, the same way each time.
   *
   * @throws io.vertxraft.testkit.impl.oracle.Violation if a rule is broken
   */
  void play();
}
