package io.vertxraft.runtime.identity;

import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftStatus;
import io.vertxraft.protocol.Origin;
import io.vertxraft.runtime.command.AppliedState;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.recovery.MemberRecovery;
import java.util.function.Consumer;

/** Establishes which group a member's directory belongs to, and whose messages it accepts. */
public final class IdentitySubsystem {
  private final MemberContext parts;
  private final MemberRecovery.Opened opened;
  private final MemberIdentity own;
  private final ForeignGroups foreignGroups;
  private final Fencing fencing;
  private final StartupHandshake handshake;
  private final CopyHold copy;

  /**
   * Creates the subsystem of one run of the member.
   *
   * @param rejoin restarts the member with an empty log, after it has left a second group
   * @param excluded is notified if it has to keep the data of such a group instead
   */
  public IdentitySubsystem(
      MemberContext parts,
      MemberRecovery.Opened opened,
      AppliedState applied,
      Runnable rejoin,
      Consumer<Rejected> excluded) {
    this.parts = parts;
    this.opened = opened;
    this.copy = new CopyHold(parts, opened, applied);
    this.own = new MemberIdentity(parts);
    this.foreignGroups = new ForeignGroups(parts, own);
    this.fencing = new Fencing(parts, opened.metadata(), rejoin, excluded);
    this.handshake = new StartupHandshake(parts, own, foreignGroups, fencing::claimedBy);
    parts.alarms().watch(new IdentityAlarms(parts, handshake)::check);
  }

  public MemberIdentity own() {
    return own;
  }

  public StartupHandshake handshake() {
    return handshake;
  }

  public CopyHold copy() {
    return copy;
  }

  /** Returns why a node of another group cannot join this one, or null. */
  public String obstacle(String nodeId) {
    return foreignGroups.obstacle(nodeId);
  }

  /** Marks copied data, and tells the transport the peers; call before the first turn. */
  public void prepare() {
    parts.addresses().start(Relocation.listed(parts, opened));
    // A host decides for its replicas, and a transport without connections dials nothing.
    boolean dials = !parts.shared().isHosted() && parts.peers().endpoint().redialNanos() > 0;
    copy.start(dials && Relocation.check(parts, opened));
    own.start();
  }

  /** Introduces the member to its peers. */
  public void start() {
    handshake.start();
  }

  /** Raises the alarm of a member that starts fenced; call once the start has been published. */
  public void reportFencing() {
    fencing.start();
  }

  public void turnEnded() {
    own.turnEnded();
    handshake.turnEnded();
  }

  public void stop() {
    handshake.stop();
    parts.addresses().stop();
  }

  /** Adds the identities and the read-only mode to a status that has the state's notice. */
  public void describe(RaftStatus target) {
    copy.describe(target);
    target
        .setGroupIdentity(Origin.text(own.origin().groupId()))
        .setIncarnation(Origin.text(own.origin().incarnation()));
  }
}
