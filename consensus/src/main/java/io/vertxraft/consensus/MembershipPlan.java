package io.vertxraft.consensus;

import static io.vertxraft.impl.text.Text.format;
import static java.util.stream.Collectors.joining;

import io.vertxraft.impl.witness.WitnessVoters;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.MembershipEntry.Arrival;
import io.vertxraft.protocol.MembershipEntry.Member;
import io.vertxraft.protocol.MembershipEntry.Seat;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Turns a request into the first entry of a change, or refuses it. A change is refused if the
 * future voters could not commit; a single failed member never prevents additions or its own
 * removal.
 */
final class MembershipPlan {
  static final int VOTERS_MAX = 9;
  static final int MEMBERS_MAX = 32;

  /** The refusal of a request, with a message for operators. */
  static final class Refused extends Exception {
    private static final long serialVersionUID = 1L;

    private Refused(String why) {
      super(why, null, false, false);
    }
  }

  private final MembershipEntry now;
  private final MembershipRequest request;
  private final MemberView view;

  /**
   * Creates a plan.
   *
   * @param now the configuration in force, with no change in progress
   */
  MembershipPlan(MembershipEntry now, MembershipRequest request, MemberView view) {
    this.now = now;
    this.request = request;
    this.view = view;
  }

  /**
   * Returns the configuration with each member's requested seat.
   *
   * @param version index of the entry that begins the change
   * @return null if the request changes nothing
   */
  MembershipEntry wished(long version) throws Refused {
    Map<String, Member> members = new TreeMap<>();
    List<Member> before = now.members().stream().map(MembershipPlan::restorable).toList();
    for (Member member : before) {
      boolean goes =
          request.removed().contains(member.id())
              || (request.complete() && wanted(member.id()) == null);
      members.put(member.id(), goes ? member.wished(Seat.NONE) : member);
    }
    for (MembershipRequest.Member wanted : request.members()) {
      Seat seat = wanted.votes() ? Seat.VOTER : Seat.LEARNER;
      Member known = members.get(wanted.id());
      members.put(
          wanted.id(), known == null ? comes(wanted, seat) : known(known, wanted).wished(seat));
    }
    List<Member> next = new ArrayList<>(members.values());
    next.sort(Comparator.comparing(Member::id));
    if (next.equals(before)) {
      return null;
    }
    checkRemoved();
    checkNewAddresses(next);
    check(next);
    return now.changing(
        new MembershipEntry.Change(version, request.id(), request.silenceLimitMs()), next);
  }

  /**
   * Returns the only entry of a move, which both begins and ends the change.
   *
   * @param version index of that entry
   * @return null if the member has the address already
   */
  MembershipEntry moved(long version, String leaderId) throws Refused {
    MembershipRequest.Move move = request.moved().get(0);
    if (request.complete()
        || request.moved().size() + request.members().size() + request.removed().size() > 1) {
      throw new Refused(
          format("the move of %s is combined with another change: request it alone", move.id()));
    }
    Member member = now.member(move.id());
    if (member == null) {
      throw new Refused(
          format(
              "cannot move %s: not among the members %s; correct the id, or add it",
              move.id(), ids(now.members(), ", ")));
    }
    if (move.isFulfilledBy(now)) {
      return null;
    }
    if (member.id().equals(leaderId)) {
      throw new Refused(
          format(
              "cannot move %s while it is the leader: transfer the leadership, or stop it first",
              leaderId));
    }
    Member moved = member.at(move.host(), move.port());
    checkAddressIsFree(moved);
    checkQuorumWithout(member);
    return now.changing(new MembershipEntry.Change(version, request.id(), 0), now.members())
        .with(moved)
        .ended(MembershipEntry.Outcome.DONE, "");
  }

  private void checkAddressIsFree(Member moved) throws Refused {
    for (Member other : now.members()) {
      if (!other.id().equals(moved.id()) && other.address().equalsIgnoreCase(moved.address())) {
        throw new Refused(
            format(
                "%s is the address of %s: choose another for %s, or move %s first",
                moved.address(), other.id(), moved.id(), other.id()));
      }
    }
  }

  /** A new member may take only the address of a member that is gone. */
  private void checkNewAddresses(List<Member> next) throws Refused {
    for (Member added : next.stream().filter(m -> now.member(m.id()) == null).toList()) {
      for (Member other : next) {
        if (!other.equals(added)
            && other.address().equalsIgnoreCase(added.address())
            && (now.member(other.id()) == null || view.answers(other.id()))) {
          throw new Refused(
              format(
                  "%s is the address of %s: choose another for %s",
                  added.address(), other.id(), added.id()));
        }
      }
    }
  }

  /** The process at the old address stops counting, and the new address may be wrong. */
  private void checkQuorumWithout(Member moving) throws Refused {
    List<Member> voters = now.members().stream().filter(Member::votes).toList();
    List<Member> others = voters.stream().filter(voter -> !voter.equals(moving)).toList();
    List<Member> hindered = hindered(others);
    int majority = Quorum.majority(voters.size());
    if (view.answers(moving.id()) && others.size() - hindered.size() < majority) {
      throw new Refused(
          format(
              "%s still answers at %s, and the other voters are no quorum of %d without it: %s first",
              moving.id(),
              moving.address(),
              majority,
              hindered.isEmpty()
                  ? "add a voter"
                  : format("repair them (%s)", hindrances(hindered))));
    }
  }

  /**
   * Drops the mark of a learner's replaced disk. The entry has no field for a member's earlier
   * wish, so withdrawal takes every marked member for a former voter.
   */
  private static Member restorable(Member member) {
    return member.wish() == Seat.LEARNER ? member.seated(Seat.LEARNER, false) : member;
  }

  /**
   * Refuses to carry out the rest of a request that removes an unknown id, which may be mistyped. A
   * repeated request changes nothing and does not get here.
   */
  private void checkRemoved() throws Refused {
    List<String> unknown =
        request.removed().stream().filter(id -> now.member(id) == null).sorted().toList();
    if (!unknown.isEmpty()) {
      throw new Refused(
          format(
              "cannot remove %s: not among the members %s; correct the id, or leave it out",
              String.join(", ", unknown),
              String.join(", ", now.members().stream().map(Member::id).toList())));
    }
  }

  private MembershipRequest.Member wanted(String id) {
    for (MembershipRequest.Member member : request.members()) {
      if (member.id().equals(id)) {
        return member;
      }
    }
    return null;
  }

  private static Member comes(MembershipRequest.Member wanted, Seat seat) {
    return new Member(
        wanted.id(),
        0,
        wanted.host(),
        wanted.port(),
        wanted.priority(),
        Seat.LEARNER,
        false,
        seat,
        Arrival.NEW,
        wanted.witness());
  }

  /**
   * Refuses a different address for an existing member, because only a move changes it. The
   * requested priority is ignored, because priorities are changed in the options.
   */
  private static Member known(Member known, MembershipRequest.Member wanted) throws Refused {
    boolean same = known.host().equals(wanted.host()) && known.port() == wanted.port();
    if (!same) {
      throw new Refused(
          format(
              "%s is already a member, at %s: to change its address, run `raftctl members move %s %s`",
              known.id(),
              known.address(),
              known.id(),
              Member.address(wanted.host(), wanted.port())));
    }
    if (known.witness() != wanted.witness()) {
      throw new Refused(
          format(
              "%s is already a %s: list it as such, or replace it by a member with another id to change the role",
              known.id(), known.witness() ? "witness" : "data member"));
    }
    return known;
  }

  private void check(List<Member> next) throws Refused {
    List<Member> voters = next.stream().filter(m -> m.wish() == Seat.VOTER).toList();
    long staying = next.stream().filter(m -> m.wish() != Seat.NONE).count();
    if (voters.isEmpty()) {
      throw new Refused("no voter would remain: keep one, or close the members instead");
    }
    if (voters.size() > VOTERS_MAX) {
      throw new Refused(
          format(
              "%d voters exceed the maximum of %d: make one a learner", voters.size(), VOTERS_MAX));
    }
    if (staying > MEMBERS_MAX) {
      throw new Refused(format("%d members exceed the maximum of %d", staying, MEMBERS_MAX));
    }
    if (voters.stream().allMatch(member -> priority(member) == 0)) {
      throw new Refused(
          "every voter would have priority 0, so none could lead: give one a higher priority");
    }
    for (Member member : next) {
      String obstacle = view.obstacle(member.id());
      if (obstacle != null) {
        throw new Refused(obstacle);
      }
    }
    checkWitnesses(next, voters);
    checkMajority(voters);
  }

  private void checkWitnesses(List<Member> next, List<Member> voters) throws Refused {
    String objection =
        WitnessVoters.objection(voters, Member::id, Member::witness, voter -> priority(voter) > 0);
    if (objection != null) {
      throw new Refused(objection);
    }
    if (!now.hasWitness() && next.stream().anyMatch(Member::witness)) {
      for (Member member : next) {
        // A member that is being removed need not answer.
        boolean mustKnow =
            member.arrival() != Arrival.NEW
                && (member.wish() != Seat.NONE || view.answers(member.id()));
        String obstacle = mustKnow ? view.obstacleToWitnesses(member.id()) : null;
        if (obstacle != null) {
          throw new Refused(obstacle);
        }
      }
    }
    List<Member> data = voters.stream().filter(voter -> !voter.witness()).toList();
    List<Member> hindered = hindered(data);
    boolean votersChange =
        next.stream().anyMatch(member -> member.votes() != (member.wish() == Seat.VOTER));
    if (votersChange
        && data.size() < voters.size()
        && data.size() - hindered.size() < Quorum.majority(voters.size())) {
      throw new Refused(
          format(
              "new voters with a witness need %d working data members, but %s: repair or replace them first",
              Quorum.majority(voters.size()), hindrances(hindered)));
    }
  }

  private List<Member> hindered(List<Member> members) {
    return members.stream()
        .filter(member -> member.arrival() != Arrival.NEW)
        .filter(member -> view.hindrance(member.id()) != null)
        .toList();
  }

  private String hindrances(List<Member> hindered) {
    return hindered.stream().map(m -> m.id() + " " + view.hindrance(m.id())).collect(joining(", "));
  }

  /**
   * Requires a working quorum of future voters. New members count: the pending phase waits for
   * them.
   */
  private void checkMajority(List<Member> voters) throws Refused {
    List<Member> hindered = hindered(voters);
    List<Member> working = voters.stream().filter(member -> !hindered.contains(member)).toList();
    String reasons = hindrances(hindered);
    int majority = Quorum.majority(voters.size());
    if (working.size() < majority) {
      boolean allSilent = hindered.stream().noneMatch(member -> view.answers(member.id()));
      throw new Refused(
          format(
              "of the future voters %s only %s would %s, %d are needed: %s %s, or remove them too",
              ids(voters, ", "),
              working.isEmpty() ? "none" : ids(working, ", "),
              allSilent ? "answer" : format("store entries (%s)", reasons),
              majority,
              allSilent ? "start" : "repair",
              ids(hindered, " or ")));
    }
    List<String> obstacles = working.stream().map(this::obstacleToLeading).toList();
    if (obstacles.stream().allMatch(Objects::nonNull)) {
      throw new Refused(
          format(
              "none of the working future voters could lead (%s): keep or add one that can",
              String.join(", ", obstacles)));
    }
  }

  private int priority(Member member) {
    return member.arrival() == Arrival.NEW ? member.priority() : view.priority(member.id());
  }

  private String obstacleToLeading(Member member) {
    if (member.witness()) {
      return member.id() + " is a witness";
    }
    if (member.arrival() != Arrival.NEW) {
      return view.obstacleToLeading(member.id());
    }
    return member.priority() > 0 ? null : member.id() + " has priority 0 and never leads";
  }

  private static String ids(List<Member> members, String separator) {
    return members.stream().map(Member::id).collect(joining(separator));
  }
}
