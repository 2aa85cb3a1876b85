package io.vertxraft.consensus;

import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.MembershipEntry.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * The addresses at which a leader has found members, where they differ from those in the log. They
 * are logged for the other members.
 */
final class MemberMoves {
  /** Minimum interval between the entries caused by one member, which may move constantly. */
  private static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

  private record Address(String host, int port) {}

  private record Directory(long incarnation, Address address) {}

  private final Map<String, Address> found = new TreeMap<>();

  /** The last unbound directory that has answered for each member. */
  private final Map<String, Directory> candidates = new TreeMap<>();

  /** When each member's address was last recorded by an entry that changes only addresses. */
  private final Map<String, Long> writtenAt = new TreeMap<>();

  /** Discards the reports about a member whose address a request has stated since. */
  void stated(String id) {
    found.remove(id);
    candidates.remove(id);
  }

  /** Records a member's current address. */
  void found(String id, String host, int port) {
    found.put(id, new Address(host, port));
  }

  /** Records an address that applies only once an entry binds the member to the directory. */
  void foundDirectory(String id, long incarnation, String host, int port) {
    candidates.put(id, new Directory(incarnation, new Address(host, port)));
  }

  /** Returns the entry with the recorded addresses, and clears them. */
  MembershipEntry in(MembershipEntry entry) {
    List<Member> members = new ArrayList<>();
    for (Member member : entry.members()) {
      Address address = found.get(member.id());
      Directory candidate = candidates.get(member.id());
      if (candidate != null && candidate.incarnation == member.incarnation()) {
        address = candidates.remove(member.id()).address;
      }
      members.add(address == null ? member : member.at(address.host, address.port));
    }
    // A further change of address is reported again.
    found.clear();
    return members.equals(entry.members()) ? entry : entry.with(members);
  }

  /** Returns an entry that updates only addresses, or null if none is due. */
  MembershipEntry alone(MembershipEntry current, long now) {
    if (found.isEmpty()) {
      return null;
    }
    writtenAt.values().removeIf(time -> now - time >= PAUSE_NANOS);
    if (writtenAt.keySet().containsAll(found.keySet())) {
      return null;
    }
    MembershipEntry next = in(current);
    for (Member member : next.members()) {
      if (!member.equals(current.member(member.id()))) {
        writtenAt.put(member.id(), now);
      }
    }
    return next == current ? null : next;
  }

  /** Returns whether an address may still have to be recorded. */
  boolean isPending() {
    return !found.isEmpty();
  }
}
