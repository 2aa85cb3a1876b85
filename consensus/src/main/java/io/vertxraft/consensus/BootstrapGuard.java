package io.vertxraft.consensus;

import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.IndexGap;
import io.vertxraft.protocol.InstallSnapshot;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.MembershipEntry.Member;
import io.vertxraft.protocol.Origin;
import io.vertxraft.protocol.RaftMessage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Decides whether this node takes part in a bootstrap, which is the election of a group's first
 * leader. The candidate's log is empty, or ends with the snapshot that was imported from a backup.
 * A node that has ever learned that its group exists never takes part.
 *
 * <p>A node takes part only under a {@link Permit}, which follows a request to create the group.
 *
 * <ul>
 *   <li><b>Invariant.</b> A permit names one directory for every initial member. Its holder votes
 *       only for those directories, counts only their votes, and binds exactly them in the first
 *       entry. So a permit creates at most one group, however late it arrives: a directory that
 *       replaces a lost one is not named, and a named one that has an entry takes no part.
 *   <li><b>Invariant.</b> All named directories were still empty at a time when all of them
 *       existed. The directories that they replace have therefore helped to commit nothing that a
 *       remaining one lacks, and have voted in no term after the permit's.
 *   <li>A permit is kept only in memory. A restart withdraws it, which can only delay the election.
 * </ul>
 *
 * <p>A group that is restored from a backup starts with the same election and the same first entry.
 * Its log begins after the imported snapshot, and it needs no permit. The same method also builds
 * the first entry of a host's group and of a forced recovery.
 *
 * <ul>
 *   <li><b>Invariant.</b> Only directories that have imported the same backup count in the first
 *       election, and for a member that the first entry marks absent. The import is part of their
 *       incarnation. An empty directory never counts, because it may have lost committed entries;
 *       it is refilled like any lost disk.
 *   <li><b>Assumptions.</b> No member of a group that has had a leader imports the backup again.
 * </ul>
 */
public final class BootstrapGuard {
  /** Stands for an existing group whose identity is not known. */
  public static final long UNIDENTIFIED = -1;

  /**
   * The permission to elect the first leader.
   *
   * @param directories the incarnation of each initial member
   * @param term the highest term of those members; the election uses a later one
   */
  public record Permit(Map<String, Long> directories, long term) {
    /** Copies the directories. */
    public Permit {
      directories = Collections.unmodifiableMap(new TreeMap<>(directories));
    }
  }

  private final MemberState state;

  /** The directories of the permit that this node holds; empty for none. */
  private final Map<String, Long> permitted = new TreeMap<>();

  /** The incarnation that each peer had when it was last heard before the first entry. */
  private final Map<String, Long> present = new TreeMap<>();

  /** The group that this node heard of while its log was empty; 0 for none. Durable. */
  private long existingGroup;

  private boolean isUnlisted;

  /** The group that won against the bootstrap in this node's log; 0 if none is known to have. */
  private long winningRival;

  BootstrapGuard(MemberState state, long existingGroup) {
    this.state = state;
    this.existingGroup = existingGroup;
  }

  /** Returns whether this node learned that its group exists while its log was empty. */
  public boolean knowsOfGroup() {
    return existingGroup != 0;
  }

  /** Records whether the leader's configuration has this node. No decision depends on it. */
  public void listedByLeader(boolean isListed) {
    isUnlisted = !isListed;
  }

  /** Returns whether the latest leader that has answered does not have this node as a member. */
  public boolean isUnlisted() {
    return isUnlisted;
  }

  /**
   * Returns whether this node, before the first entry, may campaign or vote for such a candidate.
   */
  boolean mayBootstrap() {
    return (!permitted.isEmpty() || startIndex() > 0) && !knowsOfGroup();
  }

  /** Returns whether this node's directory holds no entry, and has never learned of a group. */
  public boolean isUnused() {
    return state.log().lastIndex() == 0 && !knowsOfGroup() && !state.eligibility().isDamaged();
  }

  /** Returns whether this node is unused, and has received no permit since it started. */
  public boolean awaitsPermit() {
    return isUnused() && permitted.isEmpty();
  }

  /** Accepts a permit if it names this directory. */
  public void permit(Permit permit, long now) {
    Long own = permit.directories().get(state.nodeId());
    if (!isUnused()
        || !Objects.equals(own, state.handshake().incarnation())
        || permitted.equals(permit.directories())) {
      return;
    }
    allow(permit.directories());
    // This also ends a campaign under an earlier permit, in whose term a lost directory may have
    // voted.
    state
        .becomeFollower(permit.term(), null, "a bootstrap was requested", now)
        .onQuorumReachable(now);
    state.stepped(Probe.Step.INTRODUCED);
  }

  /**
   * Sets the directories of the permit, without any check or effect. A driver of the bare core
   * calls it before the first turn, in place of the polls that issue a permit.
   */
  public void allow(Map<String, Long> directories) {
    permitted.clear();
    permitted.putAll(directories);
  }

  /** Returns whether this node holds a permit for the first election that omits a directory. */
  boolean excludes(long incarnation) {
    return !permitted.isEmpty() && awaitsFirstEntry() && !permitted.containsValue(incarnation);
  }

  /**
   * Returns the index before the group's first entry, for as long as that entry is not committed:
   * 0, or the last index of the imported snapshot. Only an import leaves a log without a
   * configuration beyond an {@link IndexGap}.
   */
  long startIndex() {
    LogView log = state.log();
    if (log.lastIndex() < IndexGap.INDEXES_MIN || state.handshake().incarnation() == 0) {
      return 0;
    }
    long first = log.memberships().firstIndex();
    return first == 0 ? log.lastIndex() : first - 1;
  }

  /** Returns whether the log has no entry of this group yet. */
  public boolean awaitsFirstEntry() {
    return state.log().lastIndex() == startIndex();
  }

  /** Returns whether the log has an imported snapshot, and no entry of this group yet. */
  public boolean isImported() {
    return awaitsFirstEntry() && startIndex() > 0;
  }

  /**
   * Returns whether a directory has imported the same backup as this one. No other counts in the
   * first election: an empty one may have lost entries that the group has committed.
   */
  public boolean hasSameImport(long incarnation) {
    return Member.hasImported(incarnation, startIndex());
  }

  /** Returns whether a leader's log ends before the snapshot that this node has imported. */
  boolean isBeforeImport(RaftMessage message) {
    return isImported()
        && ((message instanceof AppendEntries append && append.prevLogIndex() < startIndex())
            || (message instanceof InstallSnapshot offer && offer.lastIndex() < startIndex()));
  }

  /** Records the evidence of an existing group that a Raft message carries. */
  void heard(String from, Origin origin, RaftMessage message, long now) {
    boolean hasCommitted =
        (message instanceof AppendEntries append && append.leaderCommit() > 0)
            || (message instanceof Heartbeat heartbeat && heartbeat.commitIndex() > 0)
            || message instanceof InstallSnapshot;
    heard(from, origin, hasCommitted, now);
  }

  /**
   * Records a peer's incarnation and group, while this node does not know its own for certain.
   *
   * @param founded whether the peer reports that the group exists
   */
  public void heard(String from, Origin origin, boolean founded, long now) {
    if (!awaitsFirstEntry()) {
      if (origin.groupId() != 0 && isRival(from, origin)) {
        winningRival = origin.groupId();
      }
      return;
    }
    if (state.configuration().isMember(from)) {
      present.put(from, origin.incarnation());
    }
    if (origin.groupId() != 0) {
      discovered(origin.groupId(), now);
    } else if (founded && !isImported()) {
      // Every imported directory reports a group, so that empty nodes bootstrap none beside it.
      discovered(UNIDENTIFIED, now);
    }
  }

  private void discovered(long group, long now) {
    if (existingGroup > 0 || existingGroup == group) {
      return;
    }
    existingGroup = group;
    state.effects().discovered(group);
    if (!(state.role() instanceof Follower)) {
      state.becomeFollower(state.term(), null, "the group exists already", now);
    }
  }

  /**
   * Returns whether the log names this node as a voter without naming its directory, although the
   * directory was created after the group. Earlier versions wrote such entries, and they stand for
   * an earlier directory: while its log ends among them, the node must neither vote nor campaign.
   */
  boolean replaysUnboundSeat() {
    MembershipEntry inForce = state.log().memberships().inForce();
    Member self = inForce.member(state.nodeId());
    boolean isUnbound =
        !inForce.isKnown() || (self != null && self.votes() && self.incarnation() == 0);
    return existingGroup > 0
        && state.handshake().incarnation() != 0
        && !awaitsFirstEntry()
        && isUnbound;
  }

  /**
   * Returns the initial members as the first entry of a new group records them: each bound to the
   * directory that the permit names. After an import, each is bound to the directory that was heard
   * with the same import, or absent.
   */
  List<Member> initialMembers() {
    Map<String, Long> directories = permitted.isEmpty() ? present : permitted;
    List<Member> members = new ArrayList<>();
    for (Member member : state.settings().members()) {
      long heard =
          member.id().equals(state.nodeId())
              ? state.handshake().incarnation()
              : directories.getOrDefault(member.id(), Member.ABSENT);
      boolean lacksImport = isImported() && !hasSameImport(heard);
      members.add(member.with(lacksImport ? Member.absentImport(startIndex()) : heard));
    }
    return members;
  }

  /**
   * Returns whether the sender belongs to another group than the one whose first entry this node
   * holds without knowing that it is committed. Logs of two groups can agree in index and term, so
   * they must not meet. The exception is a rival from the same bootstrap, which has won once a
   * directory named in the entry here has joined it; its log replaces this one as usual.
   */
  public boolean isOfOtherBootstrap(String from, Origin origin) {
    return isOfOtherGroup(origin) && origin.groupId() != winningRival && !isRival(from, origin);
  }

  private boolean isOfOtherGroup(Origin origin) {
    MembershipEntry first = firstEntry();
    long group = origin.groupId();
    return group != 0 && first.isKnown() && group != first.groupId() && group != existingGroup;
  }

  private boolean isRival(String from, Origin origin) {
    return state.commitIndex() <= startIndex()
        && isOfOtherGroup(origin)
        && firstEntry().counts(from, origin.incarnation());
  }

  private MembershipEntry firstEntry() {
    return state.log().memberships().at(startIndex() + 1);
  }
}
