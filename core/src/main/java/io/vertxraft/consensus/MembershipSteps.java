package io.vertxraft.consensus;

import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.MembershipEntry.Arrival;
import io.vertxraft.protocol.MembershipEntry.Member;
import io.vertxraft.protocol.MembershipEntry.Outcome;
import io.vertxraft.protocol.MembershipEntry.Seat;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * What a leader writes next about the members, if the newest entry about them is committed. A pure
 * function of that entry and of what is seen of the members, so that any leader goes on where
 * another one has stopped.
 *
 * <pre>
 *   STABLE --> CATCHING UP --> JOINT --> LEAVING --> STABLE
 *                  |                                   ^
 *                  +-- a new member is silent too long-+
 * </pre>
 *
 * <p>New members get everything before they vote. Voters change by a joint configuration only, in
 * which the old and the new ones decide separately (§6); whoever has left is told before it is
 * forgotten. The one exception is a voter whose directory is lost: it stops voting by one entry,
 * since any two majorities still have a member in common then, and votes again by the way of all.
 */
final class MembershipSteps {
  /**
   * What is to be done.
   *
   * @param next the entry to write, or null
   * @param waitsFor what has to happen before the next entry, in words; null if nothing is under
   *     way
   */
  record Step(MembershipEntry next, String waitsFor) {
    private static final Step NOTHING = new Step(null, null);

    private static Step write(MembershipEntry next) {
      return new Step(next, null);
    }

    private static Step waitFor(String what) {
      return new Step(null, what);
    }
  }

  /** Whoever has left is told for so many election timeouts after it was heard last. */
  private static final int FAREWELL_TIMEOUTS = 2;

  private static final long NANOS_PER_MS = 1_000_000;

  private final MemberSight sight;
  private final long electionTimeoutNanos;

  MembershipSteps(MemberSight sight, long electionTimeoutNanos) {
    this.sight = sight;
    this.electionTimeoutNanos = electionTimeoutNanos;
  }

  /** The first entry of a change, which names what is wished and has changed nothing yet. */
  MembershipEntry begun(MembershipEntry wished) {
    return wished.members().stream().anyMatch(MembershipSteps::mustCatchUp)
        ? wished
        : seated(wished);
  }

  /** The step that follows the entry in force. */
  Step after(MembershipEntry now) {
    if (now.isJoint()) {
      return Step.write(settled(now));
    }
    if (now.members().stream().anyMatch(Member::isLeaving)) {
      return farewell(now);
    }
    return now.isChanging() ? change(now) : directories(now);
  }

  // --- those who leave
  // ----------------------------------------------------------------------------

  /** The incoming half decides alone from now on. */
  private MembershipEntry settled(MembershipEntry joint) {
    return withoutForgotten(each(joint, member -> member.seated(member.seat(), false)), false);
  }

  private Step farewell(MembershipEntry now) {
    MembershipEntry next = withoutForgotten(now, true);
    return next.members().size() < now.members().size()
        ? Step.write(next)
        : Step.waitFor("those who are no members any more to hear of it");
  }

  /**
   * Leaves out who need not be told any more that it has left; with the last of them, the change is
   * done.
   *
   * @param told whether they may have heard of it already
   */
  private MembershipEntry withoutForgotten(MembershipEntry now, boolean told) {
    List<Member> left = new ArrayList<>();
    for (Member member : now.members()) {
      boolean forgotten =
          member.isLeaving()
              && ((told && sight.knowsInForce(member.id()))
                  || sight.silence(member.id()) >= FAREWELL_TIMEOUTS * electionTimeoutNanos);
      if (!forgotten) {
        left.add(member);
      }
    }
    return doneIfComplete(now.with(left));
  }

  private static MembershipEntry doneIfComplete(MembershipEntry now) {
    boolean done = now.isChanging() && now.members().stream().allMatch(MembershipSteps::isDone);
    return done ? now.ended(Outcome.DONE, "") : now;
  }

  /** A directory that has replaced another one is nothing that a change waits for. */
  private static boolean isDone(Member member) {
    return !member.outgoing()
        && (member.seat() == member.wish()
            || (member.arrival() == Arrival.REPLACED && !member.isLeaving()));
  }

  // --- those who come
  // -----------------------------------------------------------------------------

  private Step change(MembershipEntry now) {
    long limit = now.change().silenceLimitMs();
    List<String> behind = new ArrayList<>();
    for (Member member : now.members()) {
      if (!mustCatchUp(member)) {
        continue;
      }
      String obstacle = member.arrival() == Arrival.NEW ? sight.obstacle(member.id()) : null;
      if (obstacle != null) {
        return Step.write(withdrawn(now, Outcome.GIVEN_UP, obstacle));
      }
      String trouble = sight.trouble(member.id());
      String why = trouble == null ? "" : " (%s)".formatted(trouble);
      long silentMs = sight.silence(member.id()) / NANOS_PER_MS;
      if (limit > 0 && silentMs > limit) {
        return Step.write(
            withdrawn(
                now,
                Outcome.GIVEN_UP,
                "%s did not answer at %s:%d for %d s%s: start it, or correct its address"
                    .formatted(member.id(), member.host(), member.port(), silentMs / 1_000, why)));
      }
      if (!sight.hasCaughtUp(member.id())) {
        behind.add(member.id() + why);
      }
    }
    if (!behind.isEmpty()) {
      return Step.waitFor("%s: to be given everything".formatted(String.join(", ", behind)));
    }
    MembershipEntry next = seated(now);
    String missing = missing(next.configuration());
    return missing == null ? Step.write(next) : Step.waitFor(missing);
  }

  /** How far the members are that the change under way waits for, in words; empty for none. */
  String progress(MembershipEntry now) {
    List<String> behind = new ArrayList<>();
    for (Member member : now.members()) {
      String id = member.id();
      if (mustCatchUp(member) && !sight.hasCaughtUp(id)) {
        behind.add(
            sight.answers(id)
                ? "%s is catching up, %d %%".formatted(id, sight.percent(id))
                : id + " does not answer");
      }
    }
    return String.join(", ", behind);
  }

  /** Whether the change under way waits for a member to have everything. */
  private static boolean mustCatchUp(Member member) {
    return member.arrival() == Arrival.NEW
        || (member.arrival() == Arrival.SETTLED
            && member.seat() == Seat.LEARNER
            && member.wish() == Seat.VOTER);
  }

  /** Who could not agree to the next step; null if a majority of either half can. */
  private String missing(Configuration next) {
    if (Quorum.reached(next, sight::answers)) {
      return null;
    }
    List<String> silent =
        next.members().stream().filter(id -> next.isVoter(id) && !sight.answers(id)).toList();
    return "%s: to answer, since a majority has to".formatted(String.join(", ", silent));
  }

  /**
   * Gives all members the seats that they shall have, as far as they are ready: by a joint
   * configuration if the voters change.
   */
  private MembershipEntry seated(MembershipEntry now) {
    boolean votersChange =
        now.members().stream()
            .anyMatch(member -> (member.seat() == Seat.VOTER) != willVote(member));
    MembershipEntry next =
        each(
            now,
            member -> {
              Member bound =
                  member.incarnation() == 0 && willVote(member)
                      ? member.with(sight.incarnation(member.id()))
                      : member;
              return bound.seated(
                  willVote(member) ? Seat.VOTER : Seat.LEARNER,
                  votersChange && member.seat() == Seat.VOTER);
            });
    return votersChange ? next : doneIfComplete(next);
  }

  private boolean willVote(Member member) {
    return member.wish() == Seat.VOTER
        && (member.arrival() != Arrival.REPLACED || sight.hasCaughtUp(member.id()));
  }

  /** Whether nobody votes by the change yet. */
  boolean mayBeWithdrawn(MembershipEntry now) {
    return !now.isJoint() && now.members().stream().anyMatch(MembershipSteps::mustCatchUp);
  }

  /** The members as they were before a change, which nobody votes by yet. */
  static MembershipEntry withdrawn(MembershipEntry now, Outcome outcome, String cause) {
    List<Member> before = new ArrayList<>();
    for (Member member : now.members()) {
      if (member.arrival() == Arrival.REPLACED) {
        before.add(member.wished(member.wish() == Seat.NONE ? Seat.VOTER : member.wish()));
      } else if (member.arrival() == Arrival.SETTLED) {
        before.add(member.wished(member.seat()));
      }
    }
    return now.with(before).ended(outcome, cause);
  }

  // --- their directories
  // --------------------------------------------------------------------------

  /** Writes down which directory each member has, and takes in one that has replaced another. */
  private Step directories(MembershipEntry now) {
    for (Member member : now.members()) {
      long replacement = sight.replacement(member.id());
      if (replacement != 0) {
        return Step.write(now.with(member.replacedBy(replacement)));
      }
    }
    for (Member member : now.members()) {
      boolean isThere = sight.hasCaughtUp(member.id());
      if (member.arrival() == Arrival.REPLACED && isThere) {
        MembershipEntry next = seated(now);
        return missing(next.configuration()) == null ? Step.write(next) : Step.NOTHING;
      }
      if (member.incarnation() == 0 && isThere) {
        return Step.write(now.with(member.with(sight.incarnation(member.id()))));
      }
    }
    return Step.NOTHING;
  }

  private static MembershipEntry each(MembershipEntry now, UnaryOperator<Member> change) {
    return now.with(now.members().stream().map(change).toList());
  }
}
