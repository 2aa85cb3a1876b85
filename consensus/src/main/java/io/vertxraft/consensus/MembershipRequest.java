package io.vertxraft.consensus;

import io.vertxraft.protocol.MembershipEntry;
import java.util.List;
import java.util.Set;

/**
 * A request for a membership change.
 *
 * @param id identifies the request and makes it idempotent; never 0
 * @param expectedVersion the membership version that the request is based on; -1 for any
 * @param silenceLimitMs how long a joining member may be silent or stalled before the change is
 *     aborted; 0 for no limit
 * @param complete whether {@code members} is the full list; otherwise unlisted members stay
 * @param members the members to add, promote, demote or keep
 * @param removed ids of the members to remove
 * @param moved the members that get another address; at most one, and only without other changes
 */
public record MembershipRequest(
    long id,
    long expectedVersion,
    long silenceLimitMs,
    boolean complete,
    List<Member> members,
    Set<String> removed,
    List<Move> moved) {
  /** Copies the lists. */
  public MembershipRequest {
    members = List.copyOf(members);
    removed = Set.copyOf(removed);
    moved = List.copyOf(moved);
  }

  /** Creates a request that changes no address. */
  public MembershipRequest(
      long id,
      long expectedVersion,
      long silenceLimitMs,
      boolean complete,
      List<Member> members,
      Set<String> removed) {
    this(id, expectedVersion, silenceLimitMs, complete, members, removed, List.of());
  }

  /** Returns whether an entry has the members that this request asks for. */
  boolean isFulfilledBy(MembershipEntry entry) {
    for (Member wanted : members) {
      MembershipEntry.Member member = entry.member(wanted.id());
      if (member == null || (member.wish() == MembershipEntry.Seat.VOTER) != votes(wanted.id())) {
        return false;
      }
    }
    return moved.stream().allMatch(move -> move.isFulfilledBy(entry))
        && entry.members().stream()
            .map(MembershipEntry.Member::id)
            .filter(id -> complete || removed.contains(id))
            .allMatch(id -> members.stream().anyMatch(wanted -> wanted.id().equals(id)));
  }

  /** Returns whether a member is requested as a voter; its last mention decides. */
  private boolean votes(String memberId) {
    boolean votes = false;
    for (Member wanted : members) {
      votes = wanted.id().equals(memberId) ? wanted.votes() : votes;
    }
    return votes;
  }

  /**
   * A requested member.
   *
   * @param votes true for a voter, false for a learner
   * @param witness whether it keeps only a log
   */
  public record Member(
      String id, String host, int port, int priority, boolean votes, boolean witness) {
    /** Requests a data member. */
    public Member(String id, String host, int port, int priority, boolean votes) {
      this(id, host, port, priority, votes, false);
    }
  }

  /** The new address of a member. */
  public record Move(String id, String host, int port) {
    boolean isFulfilledBy(MembershipEntry entry) {
      MembershipEntry.Member member = entry.member(id);
      return member != null && member.equals(member.at(host, port));
    }
  }

  /** The leader's decision on a request. */
  public enum Verdict {
    /** The change has started, now or earlier. */
    BEGUN,
    /** The members are already as requested, or the same request has completed. */
    DONE,
    /** The same request was cancelled or aborted. */
    ENDED,
    /** The leader cannot decide yet; retry shortly. */
    NOT_YET,
    /** Another change, or the recovery of a requested voter, is in progress. */
    BUSY,
    /** The request cannot be carried out as it is. */
    REFUSED
  }

  /**
   * The reply to a request.
   *
   * @param version index of the entry that began the change, if it has begun; else the current
   *     version
   * @param why the reason for a refusal, with a remedy; otherwise empty
   * @param next the first entry that is, or would be, appended; null if there is none
   */
  public record Answer(Verdict verdict, long version, String why, MembershipEntry next) {}
}
