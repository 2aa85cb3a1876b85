package io.vertxraft.tools.verification.explore;

import io.vertxraft.consensus.RaftCore;
import io.vertxraft.protocol.MembershipEntry;
import java.util.HashSet;
import java.util.Set;

/**
 * Chooses the fields of a core that distinguish the states of a {@link Node}. A field that is not
 * listed here counts, so a new field can only add states.
 */
final class NodeFingerprints {
  /** Fields that the fingerprint omits in addition to most of {@link Fingerprint#REPORTED}. */
  static final Set<String> OMITTED =
      Set.of(
          // The log is on disk after every event, and the fingerprint holds its number.
          "LogView.cache",
          "LogView.terms",
          "LogView.lineage",
          "Histories.log",
          "LogView.memberships",
          "Priorities.memberships",
          "Priorities.witnesses",
          // Only reports, or the event that sets them, read these.
          "MemberState.sender",
          "MemberState.announcedTerm",
          "MemberState.readyAnnounced",
          "Follower.lastLeaderContact",
          "MembershipDriver.now",
          "MembershipDriver.waitsFor",
          "Quiescence.cause",
          // The owner is always idle.
          "Quiescence.isOwnerIdle",
          // These only decide when a timer is due, and here it is always due.
          "Follower.timeoutsPassed",
          "Follower.isLeaderless",
          "Handshake.isQuorumReachable",
          // Only reports of two histories are ever dropped for their age.
          "Report.heardAt",
          "ElectionWaits.earlyCampaigns",
          "ElectionWaits.undecidedTerms",
          "PreCandidate.campaignsInOrder",
          // The fingerprint holds whether the promise is still in force.
          "Eligibility.lease",
          // One message is in flight per follower.
          "Progress.window",
          // These are only read after a heartbeat reply, which sets them.
          "Progress.features",
          // Only leases read this.
          "Progress.promiseNanos",

          // Second references to the same object.
          "LeaderQuiescence.followers",
          "MembershipDriver.followers",
          "MembershipDriver.transfer");

  /** Fields of {@link Fingerprint#REPORTED} that affect behaviour when members can change. */
  static final Set<String> INCLUDED =
      Set.of(
          "MemberState.handshake",
          "MemberState.histories",
          "MemberState.bootstrap",
          "Leader.membership",
          "Progress.rounds",
          "HeartbeatRounds.lastSentAt");

  /** Fields that are only read while a member joins, leaves or recovers. */
  static final Set<String> OF_CHANGES = Set.of("Progress.rounds", "MembershipDriver.clock");

  /**
   * Fields that decide when a new member gets its seat. Otherwise they only let a leader forget a
   * removed member earlier than its silence does.
   */
  static final Set<String> OF_JOINS =
      Set.of("Progress.toldAt", "Progress.toldCommit", "Progress.knownCommit");

  /** Fields that are only read before the group's first entry. */
  static final Set<String> OF_BOOTSTRAP = Set.of("BootstrapGuard.present");

  /** Fields that only decide whether a member that does not count may campaign. */
  static final Set<String> OF_LEARNERS =
      Set.of(
          "Eligibility.asked",
          "Eligibility.askedUntil",
          "Follower.electionDeadline",
          "PreCandidate.deadline");

  /** Fields that are only read while they are recent, which is during a round of heartbeats. */
  static final Set<String> OF_ROUNDS = Set.of("Progress.other");

  /** Fields that are only read in a startup handshake. */
  static final Set<String> OF_HANDSHAKES = Set.of("MemberState.heldEntries");

  /** Fields that only count if members may quiesce. */
  static final Set<String> OF_QUIESCENCE =
      Set.of(
          "MemberState.quiescence",
          "Leader.quiescence",
          "Follower.quiescence",
          "Progress.presumedAliveAt",
          "Progress.contacted",
          "Progress.features",
          "HeartbeatRounds.startedAt",
          "HeartbeatRounds.reads");

  /** Fields that the safe index of a witness depends on. */
  static final Set<String> OF_WITNESSES = Set.of("Progress.features");

  /** Exceeds the time that all rounds of a term take. */
  private static final long ROUNDS_HORIZON = 1L << 30;

  private final Fingerprint[] fingerprints = new Fingerprint[32];
  private final boolean mayQuiesce;
  private final boolean hasHandshakes;
  private final boolean hasWitness;

  NodeFingerprints(Scope scope) {
    this.hasWitness = scope.nodes().stream().anyMatch(Scope::isWitness);
    this.mayQuiesce = scope.hosting() == Hosting.QUIESCENCE;
    this.hasHandshakes = Limit.HANDSHAKES.left(scope.budgets()) > 0;
  }

  /** Returns the fingerprint that omits the fields without effect in the state of {@code core}. */
  Fingerprint of(RaftCore core, boolean isInRound) {
    MembershipEntry inForce = core.log().memberships().inForce();
    boolean isEmpty = core.bootstrap().awaitsFirstEntry();
    boolean joins = inForce.members().stream().anyMatch(MembershipEntry.Member::mustCatchUp);
    boolean isStable = inForce.members().stream().allMatch(NodeFingerprints::isSettled);
    boolean counts = inForce.counts(core.nodeId(), core.handshake().incarnation());
    int kind = (isEmpty ? 1 : 0) | (isStable ? 2 : 0) | (counts ? 4 : 0) | (isInRound ? 8 : 0);
    kind |= joins ? 16 : 0;
    if (fingerprints[kind] == null) {
      Set<String> omitted = new HashSet<>(Fingerprint.REPORTED);
      omitted.removeAll(INCLUDED);
      omitted.addAll(OMITTED);
      omitted.addAll(isEmpty ? Set.of() : OF_BOOTSTRAP);
      omitted.addAll(isStable ? OF_CHANGES : Set.of());
      omitted.addAll(joins ? Set.of() : OF_JOINS);
      omitted.addAll(counts ? OF_LEARNERS : Set.of());
      omitted.addAll(isInRound ? Set.of() : OF_ROUNDS);
      omitted.removeAll(hasHandshakes ? OF_HANDSHAKES : Set.of());
      omitted.removeAll(mayQuiesce ? OF_QUIESCENCE : Set.of());
      omitted.removeAll(hasWitness ? OF_WITNESSES : Set.of());
      fingerprints[kind] =
          mayQuiesce
              ? Fingerprint.withHorizon(omitted, ROUNDS_HORIZON)
              : Fingerprint.withCoarseTime(omitted);
    }
    return fingerprints[kind];
  }

  private static boolean isSettled(MembershipEntry.Member member) {
    return member.seat() == member.wish()
        && member.arrival() == MembershipEntry.Arrival.SETTLED
        && member.incarnation() > 0;
  }
}
