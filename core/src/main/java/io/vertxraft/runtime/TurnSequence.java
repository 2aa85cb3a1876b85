package io.vertxraft.runtime;

import io.vertxraft.consensus.Effects;
import io.vertxraft.runtime.command.Writes;
import io.vertxraft.runtime.identity.MemberIdentity;
import io.vertxraft.runtime.identity.StartupHandshake;
import io.vertxraft.runtime.membership.MemberPolls;
import io.vertxraft.runtime.membership.MembershipRequests;
import io.vertxraft.runtime.membership.RemovalWatch;

/**
 * Ends a turn of the consensus core: executes its effects, and then notifies the components that
 * follow the core's state, in a fixed order. Confined to the node's context.
 */
final class TurnSequence {
  private final MemberIdentity identity;
  private final EffectExecutor effects;
  private final StartupHandshake handshake;
  private final Writes writes;
  private final MemberPolls memberPolls;
  private final HostedMember hosted;
  private final MembershipRequests membership;
  private final RemovalWatch removal;
  private final LogRoom room;

  TurnSequence(
      MemberIdentity identity,
      EffectExecutor effects,
      StartupHandshake handshake,
      Writes writes,
      MemberPolls memberPolls,
      HostedMember hosted,
      MembershipRequests membership,
      RemovalWatch removal,
      LogRoom room) {
    this.membership = membership;
    this.removal = removal;
    this.room = room;
    this.hosted = hosted;
    this.identity = identity;
    this.effects = effects;
    this.handshake = handshake;
    this.writes = writes;
    this.memberPolls = memberPolls;
  }

  void endTurn(Effects decided) {
    // Update the transport first, so that messages to new members can be routed.
    identity.followMembers();
    effects.execute(decided);
    identity.turnEnded();
    handshake.turnEnded();
    writes.turnEnded();
    membership.turnEnded();
    removal.turnEnded();
    memberPolls.turnEnded();
    hosted.turnEnded();
    room.turnEnded();
  }
}
