package io.vertxraft.runtime;

import io.vertxraft.consensus.Effects;
import io.vertxraft.runtime.command.ProposalRouter;
import io.vertxraft.runtime.command.UpgradeFinalizer;
import io.vertxraft.runtime.identity.MemberIdentity;
import io.vertxraft.runtime.identity.StartupHandshake;
import io.vertxraft.runtime.membership.MemberPolls;

/**
 * Ends a turn of the consensus core: executes its effects, and then notifies the components that
 * follow the core's state, in a fixed order. Confined to the node's context.
 */
final class TurnSequence {
  private final MemberIdentity identity;
  private final EffectExecutor effects;
  private final StartupHandshake handshake;
  private final ProposalRouter router;
  private final UpgradeFinalizer finalizer;
  private final MemberPolls memberPolls;
  private final HostedMember hosted;

  /** Null until the member starts, like the next field. */
  private PeerServices peers;

  private LogRoom room;

  TurnSequence(
      MemberIdentity identity,
      EffectExecutor effects,
      StartupHandshake handshake,
      ProposalRouter router,
      UpgradeFinalizer finalizer,
      MemberPolls memberPolls,
      HostedMember hosted) {
    this.hosted = hosted;
    this.identity = identity;
    this.effects = effects;
    this.handshake = handshake;
    this.router = router;
    this.finalizer = finalizer;
    this.memberPolls = memberPolls;
  }

  void start(PeerServices newPeers, LogRoom newRoom) {
    room = newRoom;
    peers = newPeers;
    effects.start(newPeers.endpoint(), newPeers.reads());
  }

  void endTurn(Effects decided) {
    // Update the transport first, so that messages to new members can be routed.
    identity.followMembers();
    effects.execute(decided);
    identity.turnEnded();
    handshake.turnEnded();
    router.turnEnded();
    finalizer.turnEnded();
    if (peers != null) {
      peers.membership().turnEnded();
      peers.removal().turnEnded();
      memberPolls.turnEnded();
      hosted.turnEnded();
      room.turnEnded();
    }
  }
}
