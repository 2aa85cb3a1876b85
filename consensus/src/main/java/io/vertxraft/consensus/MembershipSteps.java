package io.vertxraft.consensus;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.MembershipEntry.Arrival;
import io.vertxraft.protocol.MembershipEntry.Member;
import io.vertxraft.protocol.MembershipEntry.Outcome;
import io.vertxraft.protocol.MembershipEntry.Seat;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Decides which configuration entry a leader appends once the newest one is committed. A pure
 * function of that entry and of what the leader sees, so any leader can continue a change.
 *
 * <pre>
 *   STABLE --> PENDING --> JOINT --> LEAVING --> STABLE
 *                 |                                ^
 *                 +-- cancelled, silent or stalled-+
 * </pre>
 *
 * <p>The pending entry only states the request. New members catch up as learners, and a quorum of
 * the future voters proves that it stores entries by acknowledging that entry. Voters then change
 * by joint consensus (§6). Removed members stay listed for a limited time, so that they learn of
 * their removal.
 *
 * <p>A voter that lost its disk is demoted by a single entry, because any two quorums still
 * intersect then. It is promoted again by joint consensus.
 */
final class MembershipSteps {
  /**
   * What the leader does next.
   *
   * @param next the entry to append, or null
   * @param waitsFor what the change waits for, as a phrase after "waits for"; null for nothing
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

  /** A removed member is dropped after this many election timeouts of silence. */
  private static final int FAREWELL_TIMEOUTS = 2;

  /** A removed member is dropped after this many election timeouts, even if it answers. */
  private static final int FAREWELL_TIMEOUTS_MAX = 5;

  /** The stall limit is at least this many election timeouts. */
  private static final int STALL_TIMEOUTS_MIN = 10;

  private static final long NANOS_PER_MS = 1_000_000;
  private static final long NANOS_PER_SECOND = 1_000_000_000;

  private final MemberView view;
  private final long electionTimeoutNanos;

  MembershipSteps(MemberView view, long electionTimeoutNanos) {
    this.view = view;
    this.electionTimeoutNanos = electionTimeoutNanos;
  }

  /** Returns the first entry of a change. Removing only learners needs no pending phase. */
  MembershipEntry begun(MembershipEntry wished) {
    return wished.isPending() ? wished : seated(wished);
  }

  /** Returns the step that follows the entry in force. */
  Step after(MembershipEntry now) {
    if (now.isJoint()) {
      return Step.write(settled(now));
    }
    if (now.members().stream().anyMatch(now::hasLeft)) {
      return farewell(now);
    }
    Step recovery = directories(now);
    return recovery.next() == null && now.isChanging() ? change(now) : recovery;
  }

  // --- the leaving phase ------------------------------------------------------------------------

  /** Ends the joint phase: the incoming voters decide alone. */
  private MembershipEntry settled(MembershipEntry joint) {
    return without(
        each(joint, member -> member.outgoing() ? member.seated(member.seat(), false) : member),
        this::isGone);
  }

  private Step farewell(MembershipEntry now) {
    boolean overdue = view.phaseNanos() >= FAREWELL_TIMEOUTS_MAX * electionTimeoutNanos;
    MembershipEntry next =
        without(now, member -> overdue || view.knowsInForce(member.id()) || isGone(member));
    return next.members().size() < now.members().size()
        ? Step.write(next)
        : Step.waitFor(format("%s to learn of the removal", ids(now.members(), now::hasLeft)));
  }

  private boolean isGone(Member member) {
    return view.silence(member.id()) >= FAREWELL_TIMEOUTS * electionTimeoutNanos;
  }

  /** Drops those removed members that pass the test. The change is done with the last of them. */
  private static MembershipEntry without(MembershipEntry now, Predicate<Member> test) {
    return doneIfComplete(
        now.with(now.members().stream().filter(m -> !(now.hasLeft(m) && test.test(m))).toList()));
  }

  private static MembershipEntry doneIfComplete(MembershipEntry now) {
    boolean done = now.isChanging() && now.members().stream().allMatch(MembershipSteps::isDone);
    return done ? now.ended(Outcome.DONE, "") : now;
  }

  /** A change does not wait for a voter that recovers from a lost disk. */
  private static boolean isDone(Member member) {
    return !member.outgoing()
        && member.arrival() != Arrival.NEW
        && (member.seat() == member.wish()
            || (member.arrival() == Arrival.REPLACED && !member.isLeaving()));
  }

  // --- the pending phase ------------------------------------------------------------------------

  private Step change(MembershipEntry now) {
    List<Member> joining = now.members().stream().filter(Member::mustCatchUp).toList();
    long limitNanos = now.change().silenceLimitMs() * NANOS_PER_MS;
    for (Member member : joining) {
      String obstacle = member.arrival() == Arrival.NEW ? view.obstacle(member.id()) : null;
      if (obstacle != null) {
        return giveUp(now, obstacle);
      }
      String failure = view.failure(member.id());
      if (failure != null) {
        return giveUp(
            now, format("%s does not serve (%s): repair it and retry", member.id(), failure));
      }
      if (limitNanos > 0 && view.silence(member.id()) > limitNanos) {
        return giveUp(now, silent(member));
      }
    }
    List<Member> behind = joining.stream().filter(m -> !view.hasJoined(m.id())).toList();
    List<Member> missing = behind.isEmpty() ? missingVoters(now) : behind;
    if (missing.isEmpty()) {
      return Step.write(seated(now));
    }
    long stalled = view.stalledNanos();
    if (stalled > stallLimitNanos(joining, limitNanos)) {
      String cause =
          behind.isEmpty()
              ? "the new configuration had no working quorum for %d s (%s): repair or remove them"
              : "catching up made no progress for %d s (%s): check the disk and the network, or"
                  + " reduce the write load";
      return giveUp(
          now, String.format(Locale.ROOT, cause, stalled / NANOS_PER_SECOND, conditions(missing)));
    }
    return Step.waitFor(
        String.format(
            Locale.ROOT,
            behind.isEmpty()
                ? "a quorum of the new configuration (%s)"
                : "members to catch up (%s)",
            conditions(missing)));
  }

  /** The requested limit applies to changes that add or promote members; 0 means no limit. */
  private long stallLimitNanos(List<Member> joining, long limitNanos) {
    long least = STALL_TIMEOUTS_MIN * electionTimeoutNanos;
    if (joining.isEmpty()) {
      return least;
    }
    return limitNanos == 0 ? Long.MAX_VALUE : Math.max(least, limitNanos);
  }

  private static Step giveUp(MembershipEntry now, String cause) {
    return Step.write(withdrawn(now, Outcome.GIVEN_UP, cause));
  }

  private String silent(Member member) {
    String trouble = view.trouble(member.id());
    return format(
        "%s did not answer at %s for %d s%s: start it, or correct its address",
        member.id(),
        member.address(),
        view.silence(member.id()) / NANOS_PER_SECOND,
        trouble == null ? "" : format(" (%s)", trouble));
  }

  private String conditions(List<Member> members) {
    return members.stream().map(this::condition).collect(Collectors.joining(", "));
  }

  private String condition(Member member) {
    String hindrance = view.hindrance(member.id());
    String trouble = view.trouble(member.id());
    String work = view.isReplaying(member.id()) ? "is replaying its log" : "is catching up";
    return format(
        "%s %s%s",
        member.id(), hindrance == null ? work : hindrance, trouble == null ? "" : ": " + trouble);
  }

  /** Describes the members that the change in progress waits for; empty if there are none. */
  String progress(MembershipEntry now) {
    List<String> behind = new ArrayList<>();
    for (Member member : now.members()) {
      String id = member.id();
      if (member.mustCatchUp() && !view.hasJoined(id)) {
        behind.add(
            view.answers(id)
                ? format("%s is catching up, %d %%", id, view.percent(id))
                : id + " does not answer");
      }
    }
    return String.join(", ", behind);
  }

  /**
   * Returns the voters that keep the joint phase from starting; empty if it may start. A joint
   * entry cannot be withdrawn, so both halves need a replicating quorum, and one of the incoming
   * voters must be able to lead at once.
   */
  private List<Member> missingVoters(MembershipEntry now) {
    List<Member> outgoing = now.members().stream().filter(Member::votes).toList();
    List<Member> incoming = now.members().stream().filter(this::willVote).toList();
    boolean ready =
        incoming.equals(outgoing)
            || (hasQuorum(outgoing)
                && hasQuorum(incoming)
                && hasDataQuorum(incoming)
                && incoming.stream().anyMatch(m -> isInSync(m) && mayLead(m)));
    if (ready) {
      return List.of();
    }
    List<Member> voters = now.members().stream().filter(Member::votesOrIsToVote).toList();
    List<Member> missing = voters.stream().filter(member -> !isInSync(member)).toList();
    return missing.isEmpty() ? voters : missing;
  }

  private boolean hasQuorum(List<Member> voters) {
    return voters.stream().filter(this::replicates).count() >= Quorum.majority(voters.size());
  }

  /**
   * A witness may have discarded any entry before the newest configuration; see {@link Witnesses}.
   */
  private boolean hasDataQuorum(List<Member> voters) {
    return voters.stream().filter(voter -> !voter.witness() && replicates(voter)).count()
        >= Quorum.majority(voters.size());
  }

  private boolean mayLead(Member member) {
    return view.obstacleToLeading(member.id()) == null;
  }

  private boolean isInSync(Member member) {
    return replicates(member) && !view.isReplaying(member.id());
  }

  private boolean replicates(Member member) {
    return view.replicates(member.id());
  }

  /** Gives all members their requested seats, by a joint configuration if the voters change. */
  private MembershipEntry seated(MembershipEntry now) {
    boolean votersChange =
        now.members().stream().anyMatch(member -> member.votes() != willVote(member));
    MembershipEntry next =
        each(
            now,
            member -> {
              Member bound =
                  member.incarnation() == 0 && willVote(member)
                      ? member.with(view.incarnation(member.id()))
                      : member;
              return bound.seated(
                  willVote(member) ? Seat.VOTER : Seat.LEARNER, votersChange && member.votes());
            });
    return votersChange ? next : doneIfComplete(next);
  }

  private boolean willVote(Member member) {
    return member.wish() == Seat.VOTER
        && (member.arrival() != Arrival.REPLACED || view.hasCaughtUp(member.id()));
  }

  /**
   * Restores the members as they were before a pending change. During a change, only former voters
   * are marked as replaced.
   */
  static MembershipEntry withdrawn(MembershipEntry now, Outcome outcome, String cause) {
    List<Member> before = new ArrayList<>();
    for (Member member : now.members()) {
      if (member.arrival() == Arrival.REPLACED) {
        before.add(member.wished(Seat.VOTER));
      } else if (member.arrival() == Arrival.SETTLED) {
        before.add(member.wished(member.seat()));
      }
    }
    return now.with(before).ended(outcome, cause);
  }

  // --- storage directories ----------------------------------------------------------------------

  /** Binds incarnations and recovers lost disks, also while a change is pending. */
  private Step directories(MembershipEntry now) {
    for (Member member : now.members()) {
      if (member.isAbsent() && view.answers(member.id())) {
        long directory = view.incarnation(member.id());
        // Unless another directory may have counted for it, it has nothing to catch up on first.
        boolean isFirst =
            member.incarnation() == Member.ABSENT || member.matches(directory) || !member.votes();
        return Step.write(
            now.with(isFirst ? member.with(directory) : member.replacedBy(directory)));
      }
      long replacement = view.replacement(member.id());
      if (replacement != 0) {
        boolean keepsArrival = now.isChanging() && !member.votes();
        return Step.write(
            now.with(keepsArrival ? member.with(replacement) : member.replacedBy(replacement)));
      }
    }
    for (Member member : now.members()) {
      if (member.arrival() == Arrival.NEW || !view.hasCaughtUp(member.id())) {
        continue;
      }
      if (member.arrival() == Arrival.REPLACED && member.wish() == Seat.VOTER) {
        if (member.witness() && !hasDataQuorumWith(now, member)) {
          continue;
        }
        return promoted(now, member);
      }
      if (member.arrival() == Arrival.REPLACED && !now.isChanging()) {
        return Step.write(now.with(member.seated(Seat.LEARNER, false)));
      }
      if (member.incarnation() == 0) {
        return Step.write(now.with(member.with(view.incarnation(member.id()))));
      }
    }
    return Step.NOTHING;
  }

  /**
   * Returns the entry with which a witness promotes a refilled data member that can lead, or null.
   * After two demotions, witnesses can be a quorum by themselves, and have no other successor.
   */
  MembershipEntry promotedSuccessor(MembershipEntry now) {
    if (now.isJoint() || now.members().stream().anyMatch(now::hasLeft)) {
      return null;
    }
    return now.members().stream()
        .filter(member -> member.arrival() == Arrival.REPLACED && willVote(member))
        .filter(member -> !member.witness() && mayLead(member))
        .findFirst()
        .map(member -> promoted(now, member).next())
        .orElse(null);
  }

  /** Only the vote of a witness can let a quorum do with fewer data members than before. */
  private boolean hasDataQuorumWith(MembershipEntry now, Member witness) {
    return hasDataQuorum(
        now.members().stream().filter(m -> m.votes() || m.equals(witness)).toList());
  }

  /** Lets a refilled member vote again, and leaves the rest of a pending change as it is. */
  private Step promoted(MembershipEntry now, Member refilled) {
    if (!hasQuorum(now.members().stream().filter(Member::votes).toList())) {
      return Step.NOTHING;
    }
    MembershipEntry joint =
        each(now, member -> member.votes() ? member.seated(Seat.VOTER, true) : member);
    return Step.write(joint.with(refilled.seated(Seat.VOTER, false)));
  }

  private static String ids(List<Member> members, Predicate<Member> test) {
    return members.stream().filter(test).map(Member::id).collect(Collectors.joining(", "));
  }

  private static MembershipEntry each(MembershipEntry now, UnaryOperator<Member> change) {
    return now.with(now.members().stream().map(change).toList());
  }
}
