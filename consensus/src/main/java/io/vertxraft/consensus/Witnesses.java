package io.vertxraft.consensus;

import io.vertxraft.protocol.InstallSnapshot;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.MembershipEntry.Member;
import io.vertxraft.protocol.MembershipEntry.Seat;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The rules for witnesses, which are members with a log and no state.
 *
 * <p><b>Invariant.</b> After the loss of any minority, every committed entry is in the state of a
 * surviving data member, or in a log that continues it. A witness therefore discards only entries
 * that are durable on a quorum's worth of data voters.
 *
 * <p>The leader computes this <em>safe index</em> for both halves of the configuration and for the
 * voters that a change or a refill is heading for. New voters take effect only once a quorum's
 * worth of their data voters has the newest configuration entry, which covers every earlier safe
 * index.
 */
public final class Witnesses {
  private final MemberState state;
  private boolean isLocal;

  /** On a witness, the highest safe index that it has learned. */
  private long safeIndex;

  Witnesses(MemberState state) {
    this.state = state;
  }

  /** Makes this member a witness. Call before the first turn. */
  public void runAsWitness() {
    isLocal = true;
  }

  /** Returns whether this member runs as a witness. */
  public boolean isLocal() {
    return isLocal;
  }

  /** Returns whether the configuration in force, or else the initial one, has this witness. */
  public boolean contains(String nodeId) {
    MembershipLog log = state.log().memberships();
    if (log.configuration() != null && !log.hasWitness()) {
      return false;
    }
    List<Member> members = log.hasWitness() ? log.inForce().members() : state.settings().members();
    for (int i = 0; i < members.size(); i++) {
      if (members.get(i).witness() && members.get(i).id().equals(nodeId)) {
        return true;
      }
    }
    return false;
  }

  /** Returns the leader if it serves requests; null if there is none, or if it is a witness. */
  public String servingLeader() {
    String leader = state.role().leaderId();
    return leader == null || contains(leader) ? null : leader;
  }

  /** Returns the index up to which this member may discard its log once it has a snapshot. */
  public long safeIndex() {
    return isLocal ? Math.min(safeIndex, state.log().durableIndex()) : Long.MAX_VALUE;
  }

  /** Records a safe index from a leader, or the last index of one of this witness's snapshots. */
  void learn(long index) {
    if (isLocal) {
      safeIndex = Math.max(safeIndex, index);
    }
  }

  /**
   * Returns whether this member may continue after an offered index. A witness that knows of
   * entries that it has lost cannot conclude that they were committed without it.
   */
  boolean accepts(InstallSnapshot offer) {
    return isLocal
        ? offer.isForWitness() && (offer.lastIndex() <= safeIndex || !state.handshake().isBehind())
        : !offer.isForWitness();
  }

  // --- on the leader ----------------------------------------------------------------------------

  /** Returns the safe index; 0 if the group has no witness. */
  long safeIndex(Map<String, Progress> followers) {
    if (!state.log().memberships().hasWitness()) {
      return 0;
    }
    long safe = state.commitIndex();
    for (List<Member> voters : voterSets(inForce())) {
      safe = Math.min(safe, storedIndex(voters, followers));
    }
    return safe;
  }

  /**
   * Returns the index after which a witness may continue if it lacks compacted entries; 0 if it has
   * to wait.
   *
   * <p>The safe index is not stored, and a new leader may be unable to learn it. But the only
   * witness among the voters needs none: a committed entry that it lacks has a quorum of data
   * voters.
   */
  long startOf(String witness, Map<String, Progress> followers) {
    LogView log = state.log();
    // After a restart, the oldest known configuration is that of the newest snapshot.
    long earliest = Math.max(log.firstIndex() - 1, log.memberships().firstIndex());
    if (earliest > state.commitIndex()) {
      return 0;
    }
    long start = Math.max(safeIndex(followers), earliest);
    MembershipEntry entry = log.memberships().at(state.commitIndex());
    List<List<String>> committed = halves(entry).stream().map(Witnesses::ids).toList();
    for (List<Member> voters : voterSets(inForce())) {
      boolean isImplied =
          committed.contains(ids(voters))
              ? voters.stream().noneMatch(voter -> voter.witness() && !voter.id().equals(witness))
              : start <= entry.change().version();
      if (!isImplied && storedIndex(voters, followers) < start) {
        return 0;
      }
    }
    return entry.isKnown() ? start : 0;
  }

  /** Returns the last index that is durable on a quorum's worth of the data voters of a set. */
  private long storedIndex(List<Member> voters, Map<String, Progress> followers) {
    if (voters.stream().noneMatch(Member::witness)) {
      return Long.MAX_VALUE;
    }
    long[] stored =
        voters.stream().mapToLong(voter -> storedBy(voter, followers)).sorted().toArray();
    return stored[stored.length - Quorum.majority(stored.length)];
  }

  private long storedBy(Member voter, Map<String, Progress> followers) {
    if (voter.witness()) {
      return 0;
    }
    if (voter.id().equals(state.nodeId())) {
      return isLocal ? 0 : state.log().durableIndex();
    }
    Progress follower = followers.get(voter.id());
    return voter.matches(follower.incarnation()) && follower.runsAs(false)
        ? follower.countedIndex()
        : 0;
  }

  private MembershipEntry inForce() {
    return state.log().memberships().inForce();
  }

  private static List<List<Member>> halves(MembershipEntry entry) {
    return List.of(
        having(entry, member -> member.seat() == Seat.VOTER), having(entry, Member::outgoing));
  }

  private static List<List<Member>> voterSets(MembershipEntry entry) {
    List<List<Member>> sets = new ArrayList<>(halves(entry));
    sets.add(having(entry, member -> member.wish() == Seat.VOTER));
    return sets;
  }

  private static List<Member> having(MembershipEntry entry, Predicate<Member> test) {
    return entry.members().stream().filter(test).toList();
  }

  private static List<String> ids(List<Member> members) {
    return members.stream().map(Member::id).toList();
  }
}
