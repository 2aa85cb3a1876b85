package io.vertxraft.impl.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.ConfigurationStatus;
import io.vertxraft.FollowerStatus;
import io.vertxraft.Member;
import io.vertxraft.NodeState;
import io.vertxraft.PeerContact;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftRole;
import io.vertxraft.RaftStatus;
import io.vertxraft.WitnessStatus;
import io.vertxraft.impl.quorum.QuorumVerdict.Risk;
import io.vertxraft.impl.quorum.QuorumVerdict.Safety;
import io.vertxraft.impl.quorum.QuorumVerdict.State;
import io.vertxraft.impl.quorum.QuorumVerdict.Writes;
import io.vertxraft.impl.status.OwnAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares the verdict with an oracle that knows the true state of each node and tries every set of
 * failures. Sets of nodes are bit masks; node 0 is the leader.
 */
class QuorumVerdictTest {
  private enum Truth {
    WELL,
    KILLED,
    PARTITIONED,
    LAGGING,
    DISK_FULL,
    DISK_LOST,
    FAILED
  }

  private record Group(int size, int voters, int outgoing, int target, Truth[] truths) {
    int where(Predicate<Truth> test) {
      return IntStream.range(0, size).filter(i -> test.test(truths[i])).map(i -> 1 << i).sum();
    }

    boolean commitsWith(int nodes) {
      return isMajority(nodes, voters) && (outgoing == 0 || isMajority(nodes, outgoing));
    }

    /** Returns the size of the smallest set of failures that stops commits, minus one. */
    int tolerance(int nodes) {
      return IntStream.range(0, 1 << size)
              .filter(failing -> !commitsWith(nodes & ~failing))
              .map(Integer::bitCount)
              .min()
              .orElseThrow()
          - 1;
    }

    @Override
    public String toString() {
      return ids(voters) + "+" + ids(outgoing) + "->" + ids(target) + Arrays.toString(truths);
    }
  }

  private static boolean isMajority(int nodes, int of) {
    return Integer.bitCount(nodes & of) > Integer.bitCount(of & ~nodes);
  }

  @ParameterizedTest(name = "{0} nodes, voters {1}, outgoing {2}, target {3}")
  @CsvSource({
    "1, 1, 0, 1",
    "2, 11, 0, 11",
    "2, 01, 0, 11",
    "3, 111, 0, 111",
    "3, 111, 0, 011",
    "3, 001, 111, 001",
    "3, 110, 111, 110",
    "4, 1111, 0, 1111",
    "4, 0111, 0, 0111",
    "4, 0111, 0, 1111",
    "4, 0111, 0, 1011",
    "4, 1111, 0111, 1111",
    "4, 1011, 0111, 1011",
    "4, 1100, 0011, 1100",
    "5, 11111, 0, 11111",
    "5, 00111, 0, 00111",
    "5, 11001, 00111, 11001"
  })
  @Tag("integration")
  void agreesWithTheOracleInEveryState(int size, String voters, String outgoing, String target) {
    int kinds = Truth.values().length;
    for (int code = 0; code < Math.pow(kinds, size - 1); code++) {
      Truth[] truths = new Truth[size];
      truths[0] = Truth.WELL;
      for (int i = 1, rest = code; i < size; i++, rest /= kinds) {
        truths[i] = Truth.values()[rest % kinds];
      }
      Group group = new Group(size, mask(voters), mask(outgoing), mask(target), truths);
      checkConnected(group, 0);
      if (size > 1 && truths[1] == Truth.PARTITIONED) {
        checkPartitioned(group, 1);
      } else if (size > 1 && truths[1] != Truth.KILLED && truths[1] != Truth.FAILED) {
        checkConnected(group, 1);
      }
    }
  }

  private static int mask(String bits) {
    return Integer.parseInt(bits, 2);
  }

  private static void checkConnected(Group group, int observer) {
    QuorumVerdict verdict = judge(group, observer, observe(group, observer));
    int well = group.where(truth -> truth == Truth.WELL);
    boolean commits = group.commitsWith(well);
    check((verdict.writes() == Writes.AVAILABLE) == commits, "writes", group);
    check(verdict.faultTolerance().orElse(-1) == group.tolerance(well), "tolerance", group);
    int voting = group.voters() | group.outgoing();
    if (verdict.state() == State.HEALTHY) {
      check((voting & ~well) == 0, "healthy despite a problem", group);
    } else {
      check(well != (1 << group.size()) - 1, "not healthy without a problem", group);
    }
    int hopeful = group.where(t -> t == Truth.WELL || t == Truth.LAGGING);
    if (verdict.state() == State.QUORUM_LOST) {
      check(!group.commitsWith(hopeful), "quorum lost", group);
    } else if (verdict.state() == State.DEGRADED) {
      check(group.commitsWith(hopeful), "only degraded", group);
    }
    for (int stopped = 0; stopped < 1 << group.size(); stopped++) {
      // The change continues only once its learners have caught up.
      int later = (well | ~voting) & ~stopped;
      boolean isSafe = group.commitsWith(well & ~stopped) && isMajority(later, group.target());
      boolean saysSafe = verdict.without(ids(stopped)).safety() == Safety.SAFE;
      check(saysSafe == isSafe, "stopping mask " + stopped, group);
    }
  }

  private static void checkPartitioned(Group group, int observer) {
    QuorumVerdict verdict = judge(group, observer, observe(group, observer));
    check(verdict.state() == State.UNKNOWN, "state " + verdict.state(), group);
    check(verdict.faultTolerance().isEmpty(), "tolerance", group);
    check(verdict.without(List.of()).safety() == Safety.UNKNOWN, "safety", group);
  }

  /** Cheaper than a described assertion, which matters for a million checks. */
  private static void check(boolean holds, String what, Group group) {
    if (!holds) {
      throw new AssertionError(what + " is wrong for " + group);
    }
  }

  @Test
  void aMemberThatHasJustStoppedRespondingDoesNotCount() {
    Group group = well(3);
    List<Observation> seen = observe(group, 0);
    seen.set(2, new Observation("n2", seen.get(2).status(), 100, true, 0));

    assertThat(judge(group, 0, seen).without(List.of("n1")).safety()).isEqualTo(Safety.UNSAFE);
  }

  @ParameterizedTest
  @CsvSource({"0", "2"})
  void aStoppingMemberDoesNotCountButStillAcknowledges(int stopping) {
    Group group = well(3);
    List<Observation> seen = observe(group, 1);
    seen.get(stopping).status().setAttributes(Map.of(OwnAttributes.STOPPING, "true"));
    QuorumVerdict verdict = judge(group, 1, seen);

    assertThat(verdict.without(List.of("n1")).safety()).isEqualTo(Safety.UNSAFE);
    assertThat(verdict.without(List.of("n" + stopping)).safety()).isEqualTo(Safety.SAFE);
    assertThat(verdict.state()).isEqualTo(State.DEGRADED);
    assertThat(verdict.writes()).isEqualTo(Writes.AVAILABLE);
  }

  @Test
  void withoutTheLeadersReportNothingIsSafe() {
    Group group = well(5);
    List<Observation> seen = observe(group, 1);
    seen.set(0, new Observation("n0", null, 900, false, 900));
    QuorumVerdict verdict = judge(group, 1, seen);

    assertThat(verdict.state()).isEqualTo(State.DEGRADED);
    assertThat(verdict.writes()).isEqualTo(Writes.UNKNOWN);
    assertThat(verdict.without(List.of("n4")).safety()).isEqualTo(Safety.UNKNOWN);
  }

  @ParameterizedTest
  @CsvSource({"REMOVED, REMOVED", "WAITING, WAITING"})
  void aNodeOutsideTheGroupJudgesNothing(NodeState own, State expected) {
    Group group = well(5);
    List<Observation> seen = observe(group, 4);
    seen.get(4).status().setState(own);
    QuorumVerdict verdict = judge(group, 4, seen);

    assertThat(verdict.state()).isEqualTo(expected);
    assertThat(verdict.faultTolerance()).isEmpty();
    assertThat(verdict.without(List.of("n1")).safety()).isEqualTo(Safety.UNKNOWN);
  }

  @Test
  void theLeaderNeedsASuccessor() {
    Group group = well(3);
    List<Observation> seen = observe(group, 0);
    seen.get(0)
        .status()
        .setMembers(
            List.of(
                new Member("n0", "h", 1), new Member("n1", "h", 2, 0), new Member("n2", "h", 3)));
    assertThat(judge(group, 0, seen).without(List.of("n0")).risk()).isEqualTo(Risk.NONE);

    seen.get(2).status().setIsolated(true);
    assertThat(judge(group, 0, seen).without(List.of("n0")).risk()).isEqualTo(Risk.NO_SUCCESSOR);
  }

  @Test
  void aWitnessCountsForTheQuorumButIsNeitherACopyNorASuccessor() {
    Group group = well(3);
    List<Observation> seen = observe(group, 0);
    seen.get(0)
        .status()
        .setMembers(
            List.of(
                new Member("n0", "h", 1),
                new Member("n1", "h", 2),
                new Member("n2", "h", 3).asWitness()));
    QuorumVerdict verdict = judge(group, 0, seen);
    assertThat(verdict.faultTolerance()).hasValue(1);
    assertThat(verdict.copies()).containsExactly("n0", "n1");
    assertThat(verdict.without(List.of("n0")).risk()).isEqualTo(Risk.NONE);

    seen.get(1).status().setIsolated(true);
    assertThat(judge(group, 0, seen).without(List.of("n0")).risk()).isEqualTo(Risk.NO_SUCCESSOR);
  }

  @Test
  void aReplayingMemberCommitsWritesButIsNotCountedOn() {
    Group group = well(3);
    List<Observation> seen = observe(group, 0);
    seen.get(1).status().setRecovering(true);
    QuorumVerdict one = judge(group, 0, seen);

    assertThat(one.counted()).containsExactly("n0", "n2");
    assertThat(one.state()).isEqualTo(QuorumVerdict.State.DEGRADED);
    assertThat(one.without(List.of("n2")).risk()).isEqualTo(Risk.QUORUM);
    assertThat(one.without(List.of("n1")).risk()).isEqualTo(Risk.NONE);

    // The leader's report suffices.
    seen.get(0).status().getFollowers().forEach(follower -> follower.setRecovering(true));
    QuorumVerdict both = judge(group, 0, seen);

    assertThat(both.copies()).containsExactly("n0");
    assertThat(both.writes()).isEqualTo(QuorumVerdict.Writes.AVAILABLE);
  }

  @Test
  void aFullWitnessIsNotReportedAsAFullDisk() {
    Group group = well(3);
    List<Observation> seen = observe(group, 0);
    seen.get(1).status().setStorageShortage("full");
    seen.get(2).status().setStorageShortage("full").setWitness(new WitnessStatus());

    assertThat(judge(group, 0, seen).members())
        .extracting(MemberVerdict::condition)
        .containsExactly(
            MemberCondition.UP, MemberCondition.DISK_FULL, MemberCondition.WITNESS_FULL);
  }

  @Test
  void aConfigurationThatFollowersStillHaveMustKeepItsQuorum() {
    Truth[] truths = {Truth.WELL, Truth.WELL, Truth.KILLED, Truth.WELL};
    Group group = new Group(4, 0b1011, 0, 0b1011, truths);
    List<Observation> seen = observe(group, 0);
    assertThat(judge(group, 0, seen).without(List.of("n0")).risk()).isEqualTo(Risk.NONE);

    seen.get(1).status().getConfiguration().setOutgoingVoters(ids(0b0111));
    assertThat(judge(group, 0, seen).without(List.of("n0")).risk()).isEqualTo(Risk.PENDING_CHANGE);
  }

  @Test
  void aVoterWithAReplacedDirectoryDegradesTheGroupUntilItVotesAgain() {
    Group group = new Group(3, 0b011, 0, 0b111, well(3).truths());
    List<Observation> seen = observe(group, 0);
    seen.forEach(member -> member.status().getConfiguration().setChanging(false));

    assertThat(judge(group, 0, seen).state()).isEqualTo(State.DEGRADED);
    assertThat(judge(group, 0, seen).faultTolerance()).hasValue(0);
  }

  @Test
  void anEarlierReleaseReportsNoConfiguration() {
    Group group = well(4);
    List<Observation> seen = observe(group, 0);
    seen.forEach(member -> member.status().setConfiguration(null).setLearners(List.of("n3")));

    assertThat(judge(group, 0, seen).tally()).isEqualTo(new Tally(3, 3));
    assertThat(judge(group, 0, seen).learners()).containsExactly("n3");
  }

  @Test
  void readOnlyModeIsHealthy() {
    Group group = well(3);
    List<Observation> seen = observe(group, 1);
    seen.get(0).status().setReadOnly(true);

    assertThat(judge(group, 1, seen).writes()).isEqualTo(Writes.READ_ONLY);
    assertThat(judge(group, 1, seen).state()).isEqualTo(State.HEALTHY);
  }

  private static Group well(int size) {
    Truth[] truths = new Truth[size];
    Arrays.fill(truths, Truth.WELL);
    return new Group(size, (1 << size) - 1, 0, (1 << size) - 1, truths);
  }

  private static QuorumVerdict judge(Group group, int observer, List<Observation> seen) {
    return QuorumVerdict.of(
        "n" + observer,
        seen,
        3_000,
        follower ->
            group.truths()[follower.getNodeId().charAt(1) - '0'] == Truth.LAGGING
                ? MemberCondition.CATCHING_UP
                : MemberCondition.UP);
  }

  private static List<String> ids(int nodes) {
    List<String> ids = new ArrayList<>();
    for (int i = 0; nodes >> i != 0; i++) {
      if ((nodes >> i & 1) != 0) {
        ids.add("n" + i);
      }
    }
    return ids;
  }

  private static boolean reaches(Group group, int from, int to) {
    return from == to
        || (group.truths()[from] != Truth.PARTITIONED
            && group.truths()[to] != Truth.PARTITIONED
            && group.truths()[to] != Truth.KILLED);
  }

  private static List<Observation> observe(Group group, int observer) {
    List<Observation> seen = new ArrayList<>();
    for (int i = 0; i < group.size(); i++) {
      seen.add(
          reaches(group, observer, i)
              ? Observation.of(status(group, i))
              : new Observation("n" + i, null, 9_000, false, 9_000));
    }
    return seen;
  }

  private static RaftStatus status(Group group, int node) {
    Truth truth = group.truths()[node];
    RaftStatus status =
        new RaftStatus()
            .setNodeId("n" + node)
            .setState(truth == Truth.FAILED ? NodeState.FAILED : NodeState.RUNNING)
            .setRole(node == 0 ? RaftRole.LEADER : RaftRole.FOLLOWER)
            .setLeaderReady(node == 0)
            .setRoleSinceMs(60_000)
            .setLeaderId(reaches(group, node, 0) ? "n0" : null)
            .setLeaderContactAgeMs(reaches(group, node, 0) ? 20 : 9_000)
            .setStorageShortage(truth == Truth.DISK_FULL ? "full" : null)
            .setConfiguration(
                new ConfigurationStatus()
                    .setVoters(ids(group.voters()))
                    .setOutgoingVoters(ids(group.outgoing()))
                    .setNextVoters(ids(group.target()))
                    .setChanging(group.outgoing() != 0 || group.target() != group.voters()));
    if (truth == Truth.DISK_LOST) {
      status.getAlarms().add(new RaftAlarm().setCode(RaftAlarm.DISK_FORGOT));
    }
    for (int i = 0; i < group.size(); i++) {
      status.getMembers().add(new Member("n" + i, "host", 7_000 + i));
      long ageMs = reaches(group, node, i) ? 20 : 9_000;
      boolean refuses = group.truths()[i] == Truth.KILLED && truth != Truth.PARTITIONED;
      if (i != node) {
        PeerContact contact = new PeerContact().setNodeId("n" + i).setHeardAgeMs(ageMs);
        status.getContacts().add(contact.setTrouble(refuses ? "Connection refused" : null));
      }
      if (i != node && node == 0) {
        status
            .getFollowers()
            .add(new FollowerStatus().setNodeId("n" + i).setLastContactAgeMs(ageMs));
      }
    }
    return status;
  }

  @ParameterizedTest
  @CsvSource({"true, 5, DOWN", "false, -1, DOWN", "false, 5, UNREACHABLE"})
  void aMemberBehindARelayIsDownIfAllThatHeardItSawItStop(
      boolean stopped, long heardAgeMs, MemberCondition expected) {
    List<Observation> reports = List.of(reportOnN3(true, 9), reportOnN3(stopped, heardAgeMs));
    MemberJudge judge = new MemberJudge(reports.get(0), reports, 1, follower -> MemberCondition.UP);

    assertThat(judge.judge(new Observation("n3", null, 5, false, 5), true, null).condition())
        .isEqualTo(expected);
  }

  private static Observation reportOnN3(boolean stopped, long heardAgeMs) {
    PeerContact contact =
        new PeerContact().setNodeId("n3").setStopped(stopped).setHeardAgeMs(heardAgeMs);
    return Observation.of(
        new RaftStatus().setState(NodeState.RUNNING).setContacts(List.of(contact)));
  }
}
