package io.vertxraft.console;

import static io.vertxraft.console.ClusterHealth.DEGRADED;
import static io.vertxraft.console.ClusterHealth.HEALTHY;
import static io.vertxraft.console.ClusterHealth.NO_LEADER;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.Member;
import io.vertxraft.NodeState;
import io.vertxraft.PauseReason;
import io.vertxraft.ProcessStatus;
import io.vertxraft.RaftRole;
import io.vertxraft.RaftStage;
import io.vertxraft.RaftStatus;
import io.vertxraft.StageStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("Explain says how the group is and why")
class ExplainTest {
  private static final List<Member> WITNESSED =
      Reports.MEMBERS.stream().map(m -> m.getNodeId().equals("n2") ? m.asWitness() : m).toList();

  static Stream<Arguments> table() {
    return Stream.of(
            followers(),
            laggards(),
            leaders(),
            slowness(),
            slowCommands(),
            noLeader(),
            contradictions())
        .flatMap(rows -> rows);
  }

  /** Followers that answer or are silent. */
  private static Stream<Arguments> followers() {
    return Stream.of(
        row(
            "all is well",
            well(),
            HEALTHY,
            "Healthy: n2 has led term 7 for 4 min; fault tolerance 1"),
        row(
            "a quiescent group is healthy",
            Views.of(n1().setQuiescent(true), n2().setQuiescent(true), n3().setQuiescent(true)),
            HEALTHY,
            "Healthy: n2 has led term 7 for 4 min and is quiescent; fault tolerance 1"),
        row(
            "a learner counts for no majority",
            Views.of(n1(), n2().setLearners(List.of("n3")).setMembersIndex(12), n3()),
            HEALTHY,
            "Healthy: n2 has led term 7 for 4 min; fault tolerance 0"),
        row(
            "a follower does not answer the leader",
            Views.of(Reports.hearing(n1(), "n3", 13_000), leaderHearingNot("n3", 12_000))
                .silent("n3", 12_000, "timed out"),
            DEGRADED,
            "Degraded: n3 has been unreachable for 12 s; n2 has led term 7 for 4 min,"
                + " fault tolerance 0"),
        row(
            "a follower never answered",
            Views.of(Reports.hearing(n1(), "n3", -1), leaderHearingNot("n3", -1))
                .silent("n3", 12_000, "timed out"),
            DEGRADED,
            "Degraded: n3 has never connected; n2 has led term 7 for 4 min, fault"
                + " tolerance 0"),
        row(
            "a member that has just been started is not called silent",
            Views.of(
                n1(),
                leaderHearingNot("n3", 4_700),
                n3().setRoleSinceMs(400)
                    .setTimeMs(1_400)
                    .setProcess(new ProcessStatus().setStartTimeMs(1_000))),
            DEGRADED,
            "Degraded: n3 is catching up (waiting for the leader's first contact); n2 has led term 7"
                + " for 4 min, fault tolerance 0"));
  }

  /** Followers that lag or fail. */
  private static Stream<Arguments> laggards() {
    return Stream.of(
        row(
            "a follower falls behind",
            well().state("n3", FollowerState.FALLING_BEHIND, 12_000),
            DEGRADED,
            "Degraded: n3 is falling behind: 12,000 entries behind n2; n2 has led term 7"
                + " for 4 min, fault tolerance 0"),
        row(
            "a follower catches up",
            well().state("n1", FollowerState.CATCHING_UP, 5_000),
            DEGRADED,
            "Degraded: n1 is catching up: 5,000 entries behind n2; n2 has led term 7 for"
                + " 4 min, fault tolerance 0"),
        row(
            "a learner that catches up takes nothing from the group",
            Views.of(n1(), n2().setLearners(List.of("n3")), n3())
                .state("n3", FollowerState.CATCHING_UP, 5_000),
            HEALTHY,
            "Healthy: n2 has led term 7 for 4 min; fault tolerance 0"),
        row(
            "a follower answers but takes nothing",
            well().state("n1", FollowerState.STALLED, 50),
            DEGRADED,
            "Degraded: n1 responds to leader n2 but accepts no entries: 50 entries"
                + " behind; n2 has led term 7 for 4 min, fault tolerance 0"),
        row(
            "a member failed",
            Views.of(n1(), n2(), failed("n3", "No space left on device")),
            DEGRADED,
            "Degraded: n3 has failed: No space left on device; n2 has led term 7 for 4"
                + " min, fault tolerance 0"),
        row(
            "a member is silent here but answers the leader: no false alarm",
            Views.of(n1(), n2()).silent("n3", 12_000, "connection refused"),
            HEALTHY,
            "Healthy: n2 has led term 7 for 4 min; fault tolerance 1"));
  }

  /** Leaders that are silent, not ready or new. */
  private static Stream<Arguments> leaders() {
    return Stream.of(
        row(
            "the leader is silent here but others hear it",
            Views.of(n1(), n3()).silent("n2", 12_000, "connection refused"),
            DEGRADED,
            "Degraded: n2 leads term 7 and reaches n1 and n3, but does not respond to n1"),
        row(
            "a leader has fallen silent and nobody has noticed yet",
            killed("n2", 700, n1().setLeaderContactAgeMs(750), n3().setLeaderContactAgeMs(800)),
            DEGRADED,
            "Degraded: n2, the leader of term 7, has been unreachable for 700 ms"),
        row(
            "a leader has fallen silent and nobody leads yet",
            killed(
                    "n2",
                    1_100,
                    lost("n1", RaftRole.FOLLOWER, 7),
                    lost("n3", RaftRole.PRE_CANDIDATE, 7))
                .noLeaderFor(100),
            NO_LEADER,
            "No leader for 100 ms: n2, the leader of term 7, has been unreachable for 1.1 s"),
        row(
            "a killed leader does not lead any more as soon as another one does",
            killed("n2", 400, elected("n1", 100), n3().setTerm(8).setLeaderId("n1")),
            DEGRADED,
            "Degraded: n2 has been unreachable for 400 ms; n1 has led term 8 for 100 ms,"
                + " fault tolerance 0"),
        row(
            "the leader does not serve yet",
            Views.of(n1(), n2().setLeaderReady(false), n3()),
            DEGRADED,
            "Degraded: n2 is not ready: it has not applied the first entry of term 7; n2"
                + " has led term 7 for 4 min, fault tolerance 1"),
        row(
            "a witness is no leader that serves",
            Views.of(n1(), n2().setMembers(WITNESSED), n3()),
            NO_LEADER,
            "No leader: n2 is a witness, and leads term 7 only until a data member has caught up"),
        row(
            "a leader was just elected",
            Views.of(
                lost("n1", RaftRole.FOLLOWER, 8), newLeader(), lost("n3", RaftRole.FOLLOWER, 8)),
            DEGRADED,
            "Degraded: n2 has just won term 8 and is waiting for responses from a quorum"));
  }

  /** Slow parts of a member. */
  private static Stream<Arguments> slowness() {
    return Stream.of(
        row(
            "a slow state machine",
            Views.of(n1().setAppliedIndex(1).setCommitIndex(5_001), n2(), n3()),
            DEGRADED,
            "Degraded: n1 has 5,000 entries committed but not applied: its state machine"
                + " is slow; n2 has led term 7 for 4 min, fault tolerance 1"),
        row(
            "a slow disk",
            Views.of(n1(), n2().setLastIndex(9_000).setDurableIndex(1_000), n3()),
            DEGRADED,
            "Degraded: n2 has 8,000 entries not yet durable: its disk is slow; n2 has led"
                + " term 7 for 4 min, fault tolerance 1"));
  }

  /** Why commands take longer than usual. */
  private static Stream<Arguments> slowCommands() {
    return Stream.of(
        row(
            "the leader's process pauses repeatedly",
            Views.of(n1(), slowCommands(paused(n2(), 16_400, PauseReason.STOPPED)), n3()),
            DEGRADED,
            "Degraded: n2 was paused for 16 s of the last 20 s because its process was"
                + " stopped by a signal, a debugger or its machine, so commands take 200 ms"
                + " (normally 27 ms); n2 has led term 7 for 4 min, fault tolerance 1"),
        row(
            "a member far from the leader that pauses briefly is no trouble",
            Views.of(paused(n1(), 900, PauseReason.COLLECTOR), n2(), n3()),
            HEALTHY,
            "Healthy: n2 has led term 7 for 4 min; fault tolerance 1"),
        row(
            "a disk comes before those that fall behind because of it",
            Views.of(n1(), n2(), slower(n3(), RaftStage.LOG))
                .state("n3", FollowerState.FALLING_BEHIND, 5_000),
            DEGRADED,
            "Degraded: the disk of n3 takes 200 ms per write (normally 27 ms); n2 has led"
                + " term 7 for 4 min, fault tolerance 0"),
        row(
            "catching up is not a slow disk",
            Views.of(n1(), n2(), slower(n3().setLastIndex(9_000), RaftStage.LOG))
                .state("n3", FollowerState.CATCHING_UP, 5_000),
            DEGRADED,
            "Degraded: n3 is catching up: 5,000 entries behind n2; n2 has led term 7 for"
                + " 4 min, fault tolerance 0"),
        row(
            "nothing explains it",
            Views.of(n1(), slowCommands(n2()), n3()),
            DEGRADED,
            "Degraded: commands take 200 ms (normally 27 ms), and no member reports a"
                + " cause; n2 has led term 7 for 4 min, fault tolerance 1"));
  }

  private static RaftStatus slowCommands(RaftStatus status) {
    return slower(status, RaftStage.NODE);
  }

  private static RaftStatus slower(RaftStatus status, RaftStage stage) {
    return status.setStages(
        List.of(
            new StageStatus()
                .setStage(stage)
                .setMeanMicros(200_000)
                .setUsualMicros(27_000)
                .setSlowMs(22_000)));
  }

  private static RaftStatus paused(RaftStatus status, long ms, PauseReason reason) {
    status.getProcess().setPauses(47).setPausedMs(ms).setLongestPauseMs(350).setPauseReason(reason);
    return status;
  }

  /** Groups without a leader. */
  private static Stream<Arguments> noLeader() {
    return Stream.of(
        row(
            "too few members left",
            Views.of(lost("n1", RaftRole.PRE_CANDIDATE, 7))
                .silent("n2", 6_200, "connection refused")
                .silent("n3", 6_300, "connection refused")
                .noLeaderFor(6_200),
            NO_LEADER,
            "No leader for 6.2 s: no quorum reachable: 1 of 3 voters reachable from n1, 2 required"),
        row(
            "a leader that hears nobody",
            Views.of(
                    lost("n1", RaftRole.FOLLOWER, 7),
                    deafLeader(),
                    lost("n3", RaftRole.FOLLOWER, 7))
                .noLeaderFor(5_000),
            NO_LEADER,
            "No leader for 5.0 s: n2 claims to lead term 7, but reaches only 1 of 3"
                + " voters; 2 are required"),
        row(
            "a split vote",
            Views.of(
                    lost("n1", RaftRole.CANDIDATE, 9).setVotedFor("n1"),
                    lost("n2", RaftRole.CANDIDATE, 9).setVotedFor("n2"),
                    lost("n3", RaftRole.FOLLOWER, 8))
                .noLeaderFor(2_000),
            NO_LEADER,
            "No leader for 2.0 s: split vote in term 9 between 2 candidates"),
        row(
            "a campaign",
            Views.of(
                lost("n1", RaftRole.PRE_CANDIDATE, 9),
                lost("n2", RaftRole.FOLLOWER, 9),
                lost("n3", RaftRole.FOLLOWER, 9)),
            NO_LEADER,
            "No leader: n1 is running a pre-vote for term 10"),
        row(
            "a candidate whose log is behind",
            Views.of(
                lost("n1", RaftRole.CANDIDATE, 9).setVotedFor(null).setLastIndex(900),
                lost("n2", RaftRole.FOLLOWER, 9).setVotedFor(null),
                lost("n3", RaftRole.FOLLOWER, 9).setVotedFor(null)),
            NO_LEADER,
            "No leader: n1 is a candidate in term 9, but n2 and n3 have longer logs and"
                + " are unlikely to vote for it"),
        row(
            "nobody campaigns yet",
            Views.of(
                lost("n1", RaftRole.FOLLOWER, 9),
                lost("n2", RaftRole.FOLLOWER, 9),
                lost("n3", RaftRole.FOLLOWER, 9)),
            NO_LEADER,
            "No leader: no election has started yet; election timers are running"));
  }

  /** Members that contradict each other. */
  private static Stream<Arguments> contradictions() {
    return Stream.of(
        row(
            "a former leader still believes it leads",
            Views.of(Reports.leader("n1", 6), n2(), n3()),
            DEGRADED,
            "Degraded: n1 still believes that it leads term 6, while n2 leads term 7; n2"
                + " has led term 7 for 4 min, fault tolerance 1"),
        row(
            "two leaders of one term",
            Views.of(Reports.leader("n1", 7), n2(), n3()),
            DEGRADED,
            "Degraded: n1 and n2 both claim to lead term 7; n1 has led term 7 for 4 min,"
                + " fault tolerance 1"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("table")
  void headlineFollowsFromTheReports(
      String story, Views views, ClusterHealth health, String headline) {
    Explanation explanation = views.explain();
    assertThat(explanation.headline()).isEqualTo(headline);
    assertThat(explanation.health()).isEqualTo(health);
  }

  @Test
  void everyWarningCarriesItsSourceAndAge() {
    Explanation explanation =
        Views.of(n1(), leaderHearingNot("n3", 12_000)).silent("n3", 12_000, "timed out").explain();
    Sentence first = explanation.sentences().get(0);
    assertThat(first.severity()).isEqualTo(Sentence.Severity.WARNING);
    assertThat(first.evidence())
        .containsExactly(
            new Sentence.Evidence("n2", 10, "match 1000 of 1000, last contact 12 s ago"));
  }

  @Test
  void silenceIsReportedWithTheErrorOfTheCollector() {
    Explanation explanation =
        Views.of(n1(), n2()).silent("n3", 12_000, "connection refused").explain();
    assertThat(explanation.sentences())
        .contains(
            new Sentence(
                Sentence.Severity.INFO,
                "n3 does not respond to n1, but other members reach it",
                List.of(new Sentence.Evidence("n1", 0, "connection refused"))));
  }

  @Test
  void theMostImportantSentencesComeFirst() {
    Explanation explanation =
        Views.of(lost("n1", RaftRole.PRE_CANDIDATE, 7), failed("n2", "disk gone"))
            .silent("n3", 9_000, "x")
            .explain();
    assertThat(explanation.sentences()).extracting(Sentence::severity).isSorted();
    assertThat(explanation.sentences().get(0).evidence())
        .extracting(Sentence.Evidence::fact)
        .containsExactly("n2 has failed (disk gone)", "n3 has been unreachable for 40 ms");
  }

  @Test
  void membersOfAnotherGroupOrMembershipAreADisagreement() {
    RaftStatus other = n3().setGroupId("payments").setMembers(Reports.MEMBERS.subList(1, 3));
    assertThat(Views.of(n1(), n2(), other).explain().disagreements())
        .extracting(Sentence::text)
        .containsExactly(
            "n3 belongs to shop/payments, but n1 to shop/orders",
            "n3 has a different member list (n2=127.0.0.1:7002, n3=127.0.0.1:7003) than"
                + " n1 (n1=127.0.0.1:7001, n2=127.0.0.1:7002, n3=127.0.0.1:7003)");
  }

  @Test
  void aMemberThatHasNotLearnedOfAMembershipChangeIsNoContradiction() {
    RaftStatus late = n3().setMembers(Reports.MEMBERS.subList(1, 3));
    assertThat(Views.of(n1().setMembersIndex(90), n2().setMembersIndex(90), late).explain())
        .extracting(Explanation::disagreements)
        .isEqualTo(List.of());
    assertThat(Views.of(n1(), n2().setMembersIndex(90), late.setMembersIndex(70)).explain())
        .extracting(Explanation::disagreements)
        .isEqualTo(List.of());
  }

  @Test
  void aSingleLeadingMemberIsHealthyAndToleratesNoFailure() {
    RaftStatus alone =
        Reports.leader("n1", 3).setMembers(Reports.MEMBERS.subList(0, 1)).setFollowers(List.of());
    MemberReport report = new MemberReport("n1", "127.0.0.1", 7001, alone, 0, null);
    Explanation explanation =
        Explain.of(new ClusterView("n1", 0, 3_000, 0, List.of(report), List.of()));
    assertThat(explanation.headline())
        .isEqualTo("Healthy: n1 has led term 3 for 4 min; fault tolerance 0");
  }

  @Test
  void nothingIsKnownWithoutASingleReport() {
    Explanation explanation = Views.of().silent("n1", 4_000, "node is closed").explain();
    assertThat(explanation.health()).isEqualTo(NO_LEADER);
    assertThat(explanation.headline())
        .isEqualTo("No leader: no quorum reachable: 0 of 3 voters available, 2 required");
  }

  private static Arguments row(String story, Views views, ClusterHealth health, String headline) {
    return Arguments.of(story, views, health, headline);
  }

  private static Views well() {
    return Views.of(n1(), n2(), n3());
  }

  private static RaftStatus n1() {
    return Reports.follower("n1", "n2", 7);
  }

  private static RaftStatus n2() {
    return Reports.leader("n2", 7);
  }

  private static RaftStatus n3() {
    return Reports.follower("n3", "n2", 7);
  }

  private static RaftStatus lost(String id, RaftRole role, long term) {
    return Reports.lost(id, role, term);
  }

  private static RaftStatus failed(String id, String why) {
    return Reports.follower(id, null, 7)
        .setLeaderContactAgeMs(-1)
        .setState(NodeState.FAILED)
        .setFailure(why);
  }

  private static RaftStatus leaderHearingNot(String id, long contactAgeMs) {
    RaftStatus leader = n2();
    leader.getFollowers().stream()
        .filter(f -> f.getNodeId().equals(id))
        .forEach(f -> f.setLastContactAgeMs(contactAgeMs));
    return Reports.hearing(leader, id, contactAgeMs);
  }

  private static RaftStatus deafLeader() {
    RaftStatus leader = n2();
    leader.getFollowers().forEach(f -> f.setLastContactAgeMs(5_000));
    return leader;
  }

  /**
   * The old leader's report still says that it leads; nobody has heard it since.
   *
   * @param reports of the others, to which it has been silent for as long as to the console
   */
  private static Views killed(String id, long ageMs, RaftStatus... reports) {
    List<RaftStatus> all = new ArrayList<>(List.of(reports));
    all.forEach(
        report ->
            report.getContacts().stream()
                .filter(contact -> contact.getNodeId().equals(id))
                .forEach(
                    contact ->
                        contact.setHeardAgeMs(Math.max(ageMs, report.getLeaderContactAgeMs()))));
    all.add(Reports.leader(id, 7));
    return Views.of(all.toArray(RaftStatus[]::new)).silent(id, ageMs, "no response yet");
  }

  /** A leader of term 8 that has not heard n2. */
  private static RaftStatus elected(String id, long sinceMs) {
    RaftStatus leader = Reports.leader(id, 8).setRoleSinceMs(sinceMs);
    leader.getFollowers().stream()
        .filter(follower -> follower.getNodeId().equals("n2"))
        .forEach(follower -> follower.setLastContactAgeMs(-1));
    return leader;
  }

  private static RaftStatus newLeader() {
    RaftStatus leader = Reports.leader("n2", 8).setRoleSinceMs(120).setLeaderReady(false);
    leader.getFollowers().forEach(f -> f.setLastContactAgeMs(-1));
    return leader;
  }
}
