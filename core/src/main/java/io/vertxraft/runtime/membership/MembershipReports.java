package io.vertxraft.runtime.membership;

import io.vertxraft.MembershipPhase;
import io.vertxraft.MembershipReport;
import io.vertxraft.consensus.Quorum;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.MembershipEntry.Arrival;
import io.vertxraft.protocol.MembershipEntry.Member;
import io.vertxraft.protocol.MembershipEntry.Seat;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reports the voters and the fault tolerance in each phase of a membership change. */
final class MembershipReports {
  private MembershipReports() {}

  /**
   * Creates the report.
   *
   * @param next the members with their target roles, or null if nothing changes
   * @param answers whether a member is currently responsive
   */
  static MembershipReport of(
      MembershipEntry now, MembershipEntry next, long version, Predicate<String> answers) {
    List<MembershipPhase> phases = new ArrayList<>();
    Set<String> before = now.configuration().voters();
    phases.add(phase("now", Configuration.of(before), answers));
    if (next != null) {
      Set<String> after = ids(next, member -> member.wish() == Seat.VOTER);
      Set<String> fresh = ids(next, member -> member.arrival() == Arrival.NEW);
      Set<String> moved = ids(now, member -> hasMoved(member, next));
      Predicate<String> then =
          id -> fresh.contains(id) || (answers.test(id) && !moved.contains(id));
      if (!after.equals(before)) {
        phases.add(phase("between", Configuration.joint(after, before, Set.of()), then));
      }
      phases.add(phase("after", Configuration.of(after), then));
    }
    return new MembershipReport().setChanged(next != null).setVersion(version).setPhases(phases);
  }

  /** A member that answers at its old address is absent until it runs at the new one. */
  private static boolean hasMoved(Member member, MembershipEntry next) {
    Member after = next.member(member.id());
    return after != null && !after.address().equals(member.address());
  }

  private static Set<String> ids(MembershipEntry entry, Predicate<Member> test) {
    return entry.members().stream()
        .filter(test)
        .map(Member::id)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static MembershipPhase phase(
      String name, Configuration configuration, Predicate<String> answers) {
    List<String> silent = configuration.members().stream().filter(id -> !answers.test(id)).toList();
    int spare = spare(configuration.voters(), answers);
    if (configuration.isJoint()) {
      spare = Math.min(spare, spare(configuration.outgoing(), answers));
    }
    return new MembershipPhase()
        .setName(name)
        .setVoters(List.copyOf(configuration.voters()))
        .setOutgoing(List.copyOf(configuration.outgoing()))
        .setSilent(silent)
        .setMayFail(Math.max(0, spare))
        .setAble(spare >= 0);
  }

  private static int spare(Set<String> voters, Predicate<String> answers) {
    return (int) voters.stream().filter(answers).count() - Quorum.majority(voters.size());
  }
}
