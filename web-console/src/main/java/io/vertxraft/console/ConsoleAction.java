package io.vertxraft.console;

import io.vertx.core.Future;
import java.util.List;

/**
 * An operation that can be run from the console. The toolkit has built-in actions, and an
 * application adds its own with {@link RaftConsoleBuilder#action}. All methods are called on the
 * console's context and must not block.
 */
public interface ConsoleAction {
  /** Returns the name used in URLs: at most 40 lowercase letters, digits and hyphens. */
  String name();

  /** Returns the button label. */
  String title();

  /** Returns a one-sentence description. */
  String description();

  /** Returns {@code app}, or {@code demo} for an action that injects a fault. */
  default String kind() {
    return "app";
  }

  /** Returns what the action affects: leader, snapshot, membership, member, network or other. */
  default String changes() {
    return "other";
  }

  /** Returns the action's parameters. */
  default List<ActionParameter> parameters() {
    return List.of();
  }

  /**
   * Predicts the effect without changing anything. The action does not run if the effect has a
   * refusal. A confirmation is void once the members or the fault tolerance have changed, but not
   * if only the text has.
   *
   * @return a future that fails if the effect cannot be determined
   */
  Future<ActionEffect> effect(ActionCall call);

  /**
   * Returns the effect for a dry run. Only its caller sees it, so it may show data that must stay
   * out of the audit log.
   */
  default Future<ActionEffect> dryRun(ActionCall call) {
    return effect(call);
  }

  /**
   * Runs the action.
   *
   * @return a future with a one-sentence result; it fails with {@link
   *     io.vertxraft.RaftException.Rejected} if nothing changed, and with another exception
   *     otherwise
   */
  Future<String> run(ActionCall call);
}
