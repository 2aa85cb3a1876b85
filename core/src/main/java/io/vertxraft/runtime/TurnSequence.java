package io.vertxraft.runtime;

import io.vertxraft.consensus.Effects;

/**
 * Ends a turn of the consensus core: executes its effects, and then notifies the subsystems that
 * follow the core's state, in a fixed order. Confined to the node's context.
 */
record TurnSequence(Subsystems systems, EffectExecutor effects, HostedMember hosted) {
  void endTurn(Effects decided) {
    // Update the transport first, so that messages to new members can be routed.
    systems.identity().own().followMembers();
    effects.execute(decided);
    systems.identity().turnEnded();
    systems.writes().turnEnded();
    systems.membership().turnEnded();
    hosted.turnEnded();
    systems.log().turnEnded();
  }
}
