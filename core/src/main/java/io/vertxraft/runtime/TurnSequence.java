package io.vertxraft.runtime;

import io.vertxraft.consensus.Effects;
import io.vertxraft.runtime.identity.MemberIdentity;
import java.util.ArrayList;
import java.util.List;

/**
 * Ends a turn of the consensus core: executes its effects, and then notifies the components that
 * follow the core's state, in a fixed order. Confined to the node's context.
 *
 * <p>The components are in a list so that the JIT compiler compiles each of them once. It would
 * inline direct calls into one huge method, and repeat that for each caller.
 */
final class TurnSequence {
  private final MemberIdentity identity;
  private final EffectExecutor effects;
  private final List<Runnable> observers = new ArrayList<>();

  TurnSequence(MemberIdentity identity, EffectExecutor effects) {
    this.identity = identity;
    this.effects = effects;
  }

  /** Adds components that are notified at the end of each turn, after those added before. */
  void observe(Runnable... more) {
    observers.addAll(List.of(more));
  }

  void endTurn(Effects decided) {
    // Update the transport first, so that messages to new members can be routed.
    identity.followMembers();
    effects.execute(decided);
    for (int i = 0; i < observers.size(); i++) {
      observers.get(i).run();
    }
  }
}
