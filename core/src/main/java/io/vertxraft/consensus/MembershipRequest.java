package io.vertxraft.consensus;

import io.vertxraft.protocol.MembershipEntry;
import java.util.List;
import java.util.Set;

/**
 * Who the members shall be.
 *
 * @param id names the request, never 0: the same one again changes nothing more
 * @param expectedVersion version of the members that it builds on; -1 for any
 * @param silenceLimitMs for how long a new member may be silent before the change is given up; 0
 *     for ever
 * @param complete whether {@code members} are all that there shall be; if not, the others stay
 * @param members who comes, or stays with another seat or priority
 * @param removed ids of those who leave
 */
public record MembershipRequest(
    long id,
    long expectedVersion,
    long silenceLimitMs,
    boolean complete,
    List<Member> members,
    Set<String> removed) {
  /** Copies the lists. */
  public MembershipRequest {
    members = List.copyOf(members);
    removed = Set.copyOf(removed);
  }

  /** Whether an entry has the members that this request asks for. */
  boolean isFulfilledBy(MembershipEntry entry) {
    for (Member wanted : members) {
      MembershipEntry.Member member = entry.member(wanted.id());
      if (member == null || (member.wish() == MembershipEntry.Seat.VOTER) != votes(wanted.id())) {
        return false;
      }
    }
    return entry.members().stream()
        .map(MembershipEntry.Member::id)
        .filter(id -> complete || removed.contains(id))
        .allMatch(id -> members.stream().anyMatch(wanted -> wanted.id().equals(id)));
  }

  /** The last mention of a member decides. */
  private boolean votes(String memberId) {
    boolean votes = false;
    for (Member wanted : members) {
      votes = wanted.id().equals(memberId) ? wanted.votes() : votes;
    }
    return votes;
  }

  /**
   * A member that is wished for.
   *
   * @param votes whether it shall vote, or only get the log
   */
  public record Member(String id, String host, int port, int priority, boolean votes) {}

  /** What a leader says to a request. */
  public enum Verdict {
    /** The change has begun, or had begun before. */
    BEGUN,
    /** It is so already, or the same request has been carried out. */
    DONE,
    /** The same request has been cancelled or given up. */
    ENDED,
    /** Nothing can be said yet: ask again soon. */
    NOT_YET,
    /** Another change is under way. */
    BUSY,
    /** Never as asked. */
    REFUSED
  }

  /**
   * The answer to a request.
   *
   * @param version index of the entry that began the change, if it has begun; else the present
   *     version
   * @param why what stands against it, and what to do; empty if nothing does
   * @param next what is, or would be, written first; null if nothing is
   */
  public record Answer(Verdict verdict, long version, String why, MembershipEntry next) {}
}
