package io.vertxraft.console.impl.actions;

import io.vertx.core.Future;
import io.vertxraft.console.ActionCall;
import io.vertxraft.console.ActionEffect;
import io.vertxraft.console.ConsoleAction;

/**
 * An action of the toolkit. By default a confirmation covers the text of its effect. An action
 * whose text has figures that keep changing must state another basis.
 */
public interface ToolkitAction extends ConsoleAction {
  /**
   * What an action would do.
   *
   * @param basis the facts that a confirmation covers, besides the members and the quorum
   * @param call the call that does so
   */
  record Plan(ActionEffect effect, String basis, ActionCall call) {}

  @Override
  default String kind() {
    return "raft";
  }

  /** Plans the action; fails as {@link #effect} does. */
  default Future<Plan> plan(ActionCall call) {
    return effect(call).map(effect -> new Plan(effect, effect.text(), call));
  }
}
