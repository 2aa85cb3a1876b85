package io.vertxraft.protocol;

import static io.vertxraft.impl.text.Text.format;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The content of an {@link EntryType#CONFIGURATION} entry: the current members with their
 * directories, and the target of any membership change. Immutable.
 *
 * <p>A member is identified by its id and its incarnation, a random number assigned when its
 * storage directory is created. An emptied directory has a new incarnation: it has lost its votes
 * and entries, and must not count for its predecessor.
 *
 * <p>Each member has a <em>seat</em>, its current role, and a <em>wish</em>, its target role. A
 * change is in progress while they differ, and any leader can continue it from this entry alone.
 *
 * @param groupId the random identity that the group received at its bootstrap or last forced
 *     recovery
 * @param change the most recently requested change
 * @param ended the last change that ended
 * @param members all members, ordered by id; empty for {@link #UNKNOWN}
 * @param ancestry the group's history of forced recoveries
 */
public record MembershipEntry(
    long groupId, Change change, Ended ended, List<Member> members, Ancestry ancestry) {
  /** The membership of a log without configuration entries. It accepts any directory. */
  public static final MembershipEntry UNKNOWN = new MembershipEntry(0, List.of());

  /** Copies the list. */
  public MembershipEntry {
    members = List.copyOf(members);
  }

  /** Creates an entry for a group in which no change has been requested. */
  public MembershipEntry(long groupId, List<Member> members) {
    this(groupId, Change.NONE, Ended.NONE, members);
  }

  /** Creates an entry for a group that has had no forced recovery. */
  public MembershipEntry(long groupId, Change change, Ended ended, List<Member> members) {
    this(groupId, change, ended, members, Ancestry.NONE);
  }

  /**
   * The history of forced recoveries after the loss of a quorum. Each creates a new group, which
   * rejects members that still belong to a former one.
   *
   * @param from the surviving member of the last forced recovery; empty if there was none
   * @param formerIds the group's former identities, oldest first
   * @param continuesAfter the index up to which the group skips before it accepts commands, see
   *     {@link IndexGap}; 0 if it skips none
   */
  public record Ancestry(String from, List<Long> formerIds, long continuesAfter) {
    /** The ancestry of a group without forced recoveries. */
    public static final Ancestry NONE = new Ancestry("", List.of());

    /** Copies the list. */
    public Ancestry {
      formerIds = List.copyOf(formerIds);
    }

    /** Creates the ancestry of a group that skips no indexes. */
    public Ancestry(String from, List<Long> formerIds) {
      this(from, formerIds, 0);
    }

    /** Returns the number of forced recoveries. */
    public int epoch() {
      return formerIds.size();
    }

    /** Returns whether the given identity is a former identity of this group. */
    public boolean leftBehind(long groupId) {
      return formerIds.contains(groupId);
    }

    /** Describes the last forced recovery, for members of a former group. */
    public String words() {
      return format("this group was re-created from the data of %s (epoch %d)", from, epoch());
    }
  }

  /**
   * A requested membership change.
   *
   * @param version index of the entry that began the change, which is the membership version; 0
   *     before the first change
   * @param requestId identifies the request and makes it idempotent; 0 once the change has ended
   * @param silenceLimitMs how long a joining member may be silent or stalled before the change is
   *     aborted; 0 for no limit
   */
  public record Change(long version, long requestId, long silenceLimitMs) {
    /** No change has been requested. */
    public static final Change NONE = new Change(0, 0, 0);
  }

  /** The outcome of a change. */
  public enum Outcome {
    /** The members are as requested. */
    DONE,
    /** The change was cancelled on request; the previous members are restored. */
    CANCELLED,
    /**
     * The leader aborted the change because a member was silent, stalled or unsuitable; the
     * previous members are restored.
     */
    GIVEN_UP
  }

  /**
   * A change that has ended.
   *
   * @param version as in {@link Change}
   * @param requestId as in {@link Change}
   * @param cause why it was aborted or cancelled; empty if it completed
   */
  public record Ended(long version, long requestId, Outcome outcome, String cause) {
    /** No change has ended. */
    public static final Ended NONE = new Ended(0, 0, Outcome.DONE, "");
  }

  /** A member's role in the configuration. */
  public enum Seat {
    /** Not a member; used only as a target role. */
    NONE,
    /** Receives and applies the log, but does not vote. */
    LEARNER,
    /** Votes and counts towards quorums. */
    VOTER
  }

  /** Whether a member's directory must still catch up with the log. */
  public enum Arrival {
    /** The directory has caught up. */
    SETTLED,
    /** The change in progress adds the member, which must still catch up. */
    NEW,
    /** The directory replaces a lost one, and must still catch up. */
    REPLACED
  }

  /**
   * A member of the configuration.
   *
   * @param id the node id
   * @param incarnation identifies its directory. {@link #ABSENT} or {@link #absentImport} for an
   *     initial member that has not been heard yet. 0 matches any directory, and is used for a new
   *     learner, for a storage without incarnations, and by earlier versions for a member that has
   *     not been heard yet
   * @param host the host of its peer address
   * @param port the port of its peer address
   * @param priority its election priority
   * @param seat its current role
   * @param outgoing whether it votes in the outgoing half of a joint configuration
   * @param wish its target role
   * @param arrival whether it must still catch up
   * @param witness whether it keeps only a log, and no state; constant while it is a member
   */
  public record Member(
      String id,
      long incarnation,
      String host,
      int port,
      int priority,
      Seat seat,
      boolean outgoing,
      Seat wish,
      Arrival arrival,
      boolean witness) {
    /**
     * The incarnation of an initial member that took no part in the bootstrap. No directory has it,
     * so the member counts for nothing until a later entry binds it to its directory.
     */
    public static final long ABSENT = -1;

    private static final long TAG_MASK = 0xffff_ffffL;

    /** Creates a member that has a state machine. */
    public Member(
        String id,
        long incarnation,
        String host,
        int port,
        int priority,
        Seat seat,
        boolean outgoing,
        Seat wish,
        Arrival arrival) {
      this(id, incarnation, host, port, priority, seat, outgoing, wish, arrival, false);
    }

    /**
     * Returns the incarnation for a directory that imports a backup. Its lower half names the
     * import, so that peers can tell it from an empty directory, which may have lost entries.
     *
     * @param startIndex the last index of the imported snapshot
     * @param random a random number
     */
    public static long imported(long startIndex, long random) {
      return (random & Long.MAX_VALUE & ~TAG_MASK) | tag(startIndex);
    }

    /**
     * Returns the incarnation of an initial member of a restored group that took no part in the
     * first election. Unlike {@link #ABSENT}, it matches the directory that has imported the same
     * backup.
     */
    public static long absentImport(long startIndex) {
      return ABSENT - tag(startIndex);
    }

    /** Returns whether a directory has imported the snapshot that ends at the given index. */
    public static boolean hasImported(long directory, long startIndex) {
      return directory > 0 && (directory & TAG_MASK) == tag(startIndex);
    }

    /** Never 0, and its own tag. */
    private static long tag(long startIndex) {
      return (startIndex | (1L << 31)) & TAG_MASK;
    }

    /** Returns a voter that has caught up. */
    public static Member voter(String id, long incarnation, String host, int port, int priority) {
      return new Member(
          id, incarnation, host, port, priority, Seat.VOTER, false, Seat.VOTER, Arrival.SETTLED);
    }

    /** Returns {@code host:port}, with an IPv6 host in brackets. */
    public String address() {
      return address(host, port);
    }

    /** Formats an address as {@link #address()} does. */
    public static String address(String host, int port) {
      boolean bare = host.contains(":") && !host.startsWith("[");
      return (bare ? "[" + host + "]" : host) + ":" + port;
    }

    /** Returns a copy with the given incarnation. */
    public Member with(long newIncarnation) {
      return new Member(
          id, newIncarnation, host, port, priority, seat, outgoing, wish, arrival, witness);
    }

    /** Returns a copy with the given address. */
    public Member at(String newHost, int newPort) {
      return new Member(
          id, incarnation, newHost, newPort, priority, seat, outgoing, wish, arrival, witness);
    }

    /** Returns a copy with a replacement directory, demoted to learner. */
    public Member replacedBy(long newIncarnation) {
      return new Member(
          id,
          newIncarnation,
          host,
          port,
          priority,
          Seat.LEARNER,
          false,
          wish,
          Arrival.REPLACED,
          witness);
    }

    /** Returns a copy with the given role, marked as caught up if that is its target role. */
    public Member seated(Seat newSeat, boolean isOutgoing) {
      return new Member(
          id,
          incarnation,
          host,
          port,
          priority,
          newSeat,
          isOutgoing,
          wish,
          newSeat == wish ? Arrival.SETTLED : arrival,
          witness);
    }

    /** Returns a copy with the given target role. */
    public Member wished(Seat newWish) {
      return new Member(
          id, incarnation, host, port, priority, seat, outgoing, newWish, arrival, witness);
    }

    /** Returns a copy that is a witness, or a data member. */
    public Member asWitness(boolean isWitness) {
      return new Member(
          id, incarnation, host, port, priority, seat, outgoing, wish, arrival, isWitness);
    }

    /**
     * Returns whether the member is the directory with the given incarnation. 0 on either side
     * matches every directory, except that an {@link #ABSENT} member matches none, and an
     * {@linkplain #absentImport absent import} only its own.
     */
    public boolean matches(long directory) {
      if (isAbsent()) {
        return incarnation != ABSENT && hasImported(directory, ABSENT - incarnation);
      }
      return incarnation == 0 || directory == 0 || incarnation == directory;
    }

    /** Returns whether this is an initial member that no leader has heard yet. */
    public boolean isAbsent() {
      return incarnation <= ABSENT && incarnation >= ABSENT - TAG_MASK;
    }

    /** Returns whether exactly one directory matches the member. */
    public boolean isBound() {
      return incarnation != 0 && !isAbsent();
    }

    /** Returns whether the member votes in either half. */
    public boolean votes() {
      return seat == Seat.VOTER || outgoing;
    }

    /** Returns whether the member votes, or has the target role of a voter. */
    public boolean votesOrIsToVote() {
      return votes() || wish == Seat.VOTER;
    }

    /**
     * Returns whether a change adds or promotes this member, and so waits until it has caught up.
     */
    public boolean mustCatchUp() {
      return arrival == Arrival.NEW
          || (arrival == Arrival.SETTLED && seat == Seat.LEARNER && wish == Seat.VOTER);
    }

    /**
     * Returns whether the member is to be removed and does not vote; see also {@link
     * MembershipEntry#hasLeft}.
     */
    public boolean isLeaving() {
      return wish == Seat.NONE && !votes();
    }
  }

  /** Returns whether this entry lists members, unlike {@link #UNKNOWN}. */
  public boolean isKnown() {
    return !members.isEmpty();
  }

  /**
   * Returns whether the group has an identity, and no voter matches every directory. Otherwise a
   * voter that has lost its disk still counts.
   */
  public boolean isBound() {
    return isKnown() && members.stream().noneMatch(m -> m.votes() && m.incarnation == 0);
  }

  /** Returns whether a requested change is in progress. */
  public boolean isChanging() {
    return change.requestId != 0;
  }

  /** Returns whether a requested change has not taken effect yet, and so can still be withdrawn. */
  public boolean isPending() {
    for (Member member : members) {
      if (member.mustCatchUp() || (member.seat == Seat.VOTER && member.wish != Seat.VOTER)) {
        return isChanging();
      }
    }
    return false;
  }

  /** Returns whether a member's removal is final, and it is listed only so that it learns of it. */
  public boolean hasLeft(Member member) {
    return member.isLeaving() && !isPending() && !isJoint();
  }

  /** Returns whether this is a joint configuration (§6). */
  public boolean isJoint() {
    return members.stream().anyMatch(Member::outgoing);
  }

  /** Returns whether any member is a witness. */
  public boolean hasWitness() {
    for (int i = 0; i < members.size(); i++) {
      if (members.get(i).witness) {
        return true;
      }
    }
    return false;
  }

  /** Returns the member with the given id, or null. */
  public Member member(String id) {
    for (Member member : members) {
      if (member.id.equals(id)) {
        return member;
      }
    }
    return null;
  }

  /**
   * Returns whether a node's directory counts in elections and commits.
   *
   * @param incarnation identifies the directory; 0 if the transport does not carry incarnations
   */
  public boolean counts(String id, long incarnation) {
    Member member = member(id);
    return member == null ? !isKnown() : member.votes() && member.matches(incarnation);
  }

  /** Returns a copy in which {@code changed} replaces the member with the same id. */
  public MembershipEntry with(Member changed) {
    List<Member> next = new ArrayList<>(members);
    next.replaceAll(member -> member.id.equals(changed.id) ? changed : member);
    return with(next);
  }

  /** Returns a copy with the given members. */
  public MembershipEntry with(List<Member> newMembers) {
    return new MembershipEntry(groupId, change, ended, newMembers, ancestry);
  }

  /** Returns a copy that begins a change, with members that carry their target roles. */
  public MembershipEntry changing(Change newChange, List<Member> newMembers) {
    return new MembershipEntry(groupId, newChange, ended, newMembers, ancestry);
  }

  /**
   * Returns the first entry of a group, however the group starts. Call it on the last entry of the
   * former group after a forced recovery, and otherwise on {@link #UNKNOWN}.
   *
   * @param identity the group's new, random identity
   * @param voters each bound to its directory, or {@linkplain Member#ABSENT absent}
   */
  public MembershipEntry founding(long identity, List<Member> voters, Ancestry newAncestry) {
    return new MembershipEntry(
        identity, new Change(change.version, 0, 0), ended, voters, newAncestry);
  }

  /**
   * Returns the entry of a forced recovery after the permanent loss of a quorum: a new group with
   * the survivor as its only member and no change in progress.
   *
   * @param formerId the group's previous identity
   * @param newId its new identity
   */
  public MembershipEntry beginningAnew(long formerId, long newId, Member survivor) {
    return beginningAnew(formerId, newId, survivor, 0);
  }

  /**
   * Returns the entry of a forced recovery whose group skips indexes.
   *
   * @param continuesAfter see {@link Ancestry#continuesAfter()}
   */
  public MembershipEntry beginningAnew(
      long formerId, long newId, Member survivor, long continuesAfter) {
    List<Long> formerIds = new ArrayList<>(ancestry.formerIds);
    formerIds.add(formerId);
    return founding(newId, List.of(survivor), new Ancestry(survivor.id, formerIds, continuesAfter));
  }

  /** Returns a copy in which the current change has ended with the given outcome. */
  public MembershipEntry ended(Outcome outcome, String cause) {
    return new MembershipEntry(
        groupId,
        new Change(change.version, 0, 0),
        new Ended(change.version, change.requestId, outcome, cause),
        members,
        ancestry);
  }

  /** Returns the voters and learners. */
  public Configuration configuration() {
    Set<String> voters = new TreeSet<>();
    Set<String> outgoing = new TreeSet<>();
    Set<String> learners = new TreeSet<>();
    for (Member member : members) {
      if (member.outgoing) {
        outgoing.add(member.id);
      }
      if (member.seat == Seat.VOTER) {
        voters.add(member.id);
      } else if (!member.outgoing) {
        learners.add(member.id);
      }
    }
    return Configuration.joint(voters, outgoing, learners);
  }
}
