package io.vertxraft.console;

import static io.vertxraft.console.ClusterHealth.DEGRADED;
import static io.vertxraft.console.ClusterHealth.HEALTHY;
import static io.vertxraft.console.ClusterHealth.NO_LEADER;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.FollowerStatus;
import io.vertxraft.LatencyStatus;
import io.vertxraft.LeaderLease;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftRole;
import io.vertxraft.RaftStage;
import io.vertxraft.RaftStatus;
import io.vertxraft.StageStatus;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("what members say of themselves, and which links pass messages one way only")
class MemberFindingsTest {
  private static final String LEADS = "; n2 has led term 7 for 4 min, fault tolerance ";
  private static final String ONE_MORE = LEADS + "1";
  private static final String NO_MORE = LEADS + "0";

  static Stream<Arguments> table() {
    return Stream.concat(conditions(), clocksAndLinks());
  }

  private static Stream<Arguments> conditions() {
    return Stream.of(
        row(
            "a damaged member",
            Views.of(
                n1(),
                leader(follower("n3", f -> f.setDamaged(true))),
                n3().setDamage("entries 40 to 90 are gone")),
            DEGRADED,
            "Degraded: n3 has lost entries and does not vote or count for the quorum"
                + " until a leader restores them"
                + NO_MORE),
        row(
            "a damaged member that only the leader reports",
            Views.of(n1(), leader(follower("n3", f -> f.setDamaged(true))))
                .silent("n3", 9_000, "x"),
            DEGRADED,
            "Degraded: n3 has lost entries and does not count for the quorum, according"
                + " to n2"
                + NO_MORE),
        row(
            "low disk space",
            Views.of(n1(), n2(), n3().setStorageShortage("12 MiB left, 64 MiB are needed")),
            DEGRADED,
            "Degraded: n3 rejects entries because of low disk space; n2 has led term 7 for 4 min, fault tolerance 0"),
        row(
            "a member that recovers",
            Views.of(n1().setRecovering(true).setAppliedIndex(200), n2(), n3()),
            DEGRADED,
            "Degraded: n1 is replaying its log and rejects reads until it has finished; n2 has led term 7 for 4 min, fault tolerance 0"),
        row(
            "a stalled disk",
            Views.of(n1(), n2(), n3().setOldestWriteAgeMs(2_400).setWritesInFlight(3)),
            DEGRADED,
            "Degraded: the disk of n3 has not finished a write for 2.4 s" + ONE_MORE),
        row(
            "a slow disk that is not stuck",
            Views.of(n1(), n2(), slow(n3(), RaftStage.LOG, 900_000)),
            DEGRADED,
            "Degraded: the disk of n3 is slow: p50 write latency is 900 ms" + ONE_MORE),
        row(
            "a state machine that takes long for each batch",
            Views.of(n1(), slow(n2(), RaftStage.STATE_MACHINE, 1_500_000), n3()),
            DEGRADED,
            "Degraded: the state machine of n2 is slow: p50 batch latency is 1.5 s" + ONE_MORE),
        row(
            "a disk that is quick enough",
            Views.of(n1(), n2(), slow(n3(), RaftStage.LOG, 249_000)),
            HEALTHY,
            "Healthy: n2 has led term 7 for 4 min; fault tolerance 1"),
        row(
            "a disk that is only busy",
            Views.of(n1(), n2(), n3().setOldestWriteAgeMs(999).setWritesInFlight(3)),
            HEALTHY,
            "Healthy: n2 has led term 7 for 4 min; fault tolerance 1"),
        row(
            "a leadership on its way to another member",
            Views.of(n1(), n2().setTransferTarget("n3"), n3()),
            DEGRADED,
            "Degraded: n2 is transferring leadership to n3; commands wait during the last"
                + " step"
                + ONE_MORE));
  }

  private static Stream<Arguments> clocksAndLinks() {
    return Stream.of(
        row(
            "a clock that runs too fast",
            Views.of(n1(), leader(follower("n3", f -> f.setClockSuspect(true))), n3()),
            DEGRADED,
            "Degraded: the clock of n3 exceeds the drift that leases allow, so n3 does"
                + " not count for leases"
                + ONE_MORE),
        row(
            "a follower that hears its leader in vain",
            Views.of(n1(), Reports.hearing(n2(), "n3", 8_000), n3()),
            DEGRADED,
            "Degraded: one-way partition: n3 receives from n2, but n2 does not receive"
                + " from n3"
                + ONE_MORE),
        row(
            "a link that never worked one way",
            Views.of(n1(), n2(), Reports.hearing(n3(), "n2", -1)),
            DEGRADED,
            "Degraded: one-way partition: n2 receives from n3, but n3 does not receive"
                + " from n2"
                + ONE_MORE),
        row(
            "a member that has just started has heard nobody but its leader",
            Views.of(n1(), n2(), Reports.hearing(n3(), "n2", -1).setRoleSinceMs(72)),
            HEALTHY,
            "Healthy: n2 has led term 7 for 4 min; fault tolerance 1"),
        row(
            "damage in a group without a leader",
            Views.of(
                Reports.lost("n1", RaftRole.FOLLOWER, 9),
                Reports.lost("n2", RaftRole.FOLLOWER, 9).setDamage("entries 40 to 90 are gone"),
                Reports.lost("n3", RaftRole.FOLLOWER, 9)),
            NO_LEADER,
            "No leader: no election has started yet; election timers are running"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("table")
  void theHeadlineNamesIt(String story, Views views, ClusterHealth health, String headline) {
    Explanation explanation = views.explain();
    assertThat(explanation.headline()).isEqualTo(headline);
    assertThat(explanation.health()).isEqualTo(health);
  }

  @Test
  void followersThatNeitherLeadNorCampaignAreNotJudgedByTheirSilence() {
    RaftStatus second = Reports.hearing(Reports.follower("n2", "n1", 7), "n3", 9_000);
    Explanation explanation = Views.of(Reports.leader("n1", 7), second, follower3()).explain();
    assertThat(explanation.disagreements()).isEmpty();
  }

  @Test
  void aRequesterCountsAReplyHoweverLongBothWereSilentBefore() {
    RaftStatus asker = Reports.hearing(n1(), "n3", 60_000);
    assertThat(Views.of(asker, n2(), n3()).explain().health()).isEqualTo(HEALTHY);
    RaftStatus asked = Reports.hearing(n3(), "n1", -1);
    assertThat(Views.of(n1(), n2(), asked).explain().health()).isEqualTo(HEALTHY);
  }

  @Test
  void aNewCandidateIsNotReportedAsDeafBeforeAnyReplyIsDue() {
    RaftStatus candidate = Reports.lost("n2", RaftRole.PRE_CANDIDATE, 9);
    Views views =
        Views.of(
            Reports.lost("n1", RaftRole.FOLLOWER, 9),
            Reports.hearing(candidate, "n3", 60_000),
            Reports.lost("n3", RaftRole.FOLLOWER, 9));
    assertThat(views.explain().disagreements()).isEmpty();
  }

  @Test
  void anAlarmOfAMemberIsAFindingWithTheSameText() {
    RaftAlarm unreachable =
        new RaftAlarm()
            .setCode(RaftAlarm.PEER_UNREACHABLE)
            .setPeerId("n3")
            .setText("n3 cannot be reached at 127.0.0.1:7003: connection refused")
            .setAgeMs(41_000);
    RaftStatus leader = leader(follower("n3", f -> f.setLastContactAgeMs(41_000)));
    Explanation explanation =
        Views.of(n1(), leader.setAlarms(List.of(unreachable)))
            .silent("n3", 41_000, "timeout")
            .explain();
    assertThat(explanation.sentences())
        .filteredOn(sentence -> sentence.severity() == Sentence.Severity.WARNING)
        .singleElement()
        .satisfies(
            finding ->
                assertThat(finding.evidence())
                    .extracting(Sentence.Evidence::fact)
                    .contains(unreachable.getText()));

    RaftAlarm newer = new RaftAlarm().setCode("FROM_LATER").setText("the moon is full");
    assertThat(Views.of(n1().setAlarms(List.of(newer)), n2(), n3()).explain().headline())
        .startsWith("Degraded: n1 reports: the moon is full;");
  }

  @Test
  void aCertificateThatExpiresInWeeksIsReportedAndTheGroupStaysHealthy() {
    RaftAlarm expiry =
        new RaftAlarm()
            .setCode(RaftAlarm.CERTIFICATE_EXPIRES)
            .setText("the certificate in n1.crt expires on 2027-01-03");
    Explanation explanation = Views.of(n1().setAlarms(List.of(expiry)), n2(), n3()).explain();

    assertThat(explanation.health()).isEqualTo(HEALTHY);
    assertThat(explanation.sentences())
        .extracting(Sentence::text)
        .contains("n1 reports: the certificate in n1.crt expires on 2027-01-03");
  }

  @Test
  void aOneWayLinkHasTheEvidenceOfBothEnds() {
    Explanation explanation = Views.of(n1(), Reports.hearing(n2(), "n3", 8_000), n3()).explain();
    assertThat(explanation.disagreements().get(0).evidence())
        .containsExactly(
            new Sentence.Evidence("n3", 10, "received from n2 30 ms ago"),
            new Sentence.Evidence("n2", 10, "received from n3 8.0 s ago"));
  }

  @Test
  void corruptionIsReportedEvenWithoutALeader() {
    RaftStatus damaged = Reports.lost("n2", RaftRole.FOLLOWER, 9).setDamage("gone: 40 to 90");
    assertThat(Views.of(Reports.lost("n1", RaftRole.FOLLOWER, 9), damaged).explain().sentences())
        .anySatisfy(
            sentence -> {
              assertThat(sentence.text()).startsWith("n2 has lost entries");
              assertThat(sentence.evidence())
                  .containsExactly(new Sentence.Evidence("n2", 10, "gone: 40 to 90"));
            });
  }

  @Test
  void theLeaseIsReportedWithItsStateAndIsNoWarning() {
    assertThat(lease(n2()))
        .isEqualTo("INFO The lease of n2 is valid: expires in 900 ms unless renewed");
    RaftStatus notReady =
        n2().setLeaderLease(new LeaderLease().setState(LeaderLease.State.NOT_READY));
    assertThat(lease(notReady))
        .isEqualTo(
            "INFO n2 has no valid lease: lease reads need a round of heartbeats: lease"
                + " not ready");
  }

  @Test
  void whyTheLeaderLeadsIsPartOfTheEvidence() {
    Explanation explanation =
        Views.of(n1(), n2().setRoleCause("won the votes of n1 and n2"), n3()).explain();
    assertThat(explanation.sentences().stream().flatMap(s -> s.evidence().stream()))
        .extracting(Sentence.Evidence::fact)
        .contains("cause: won the votes of n1 and n2");
  }

  private static String lease(RaftStatus leader) {
    return Views.of(n1(), leader, n3()).explain().sentences().stream()
        .filter(sentence -> sentence.text().contains("lease"))
        .map(s -> s.severity() + " " + s.text() + ": " + s.evidence().get(0).fact())
        .findFirst()
        .orElseThrow();
  }

  private static Arguments row(String story, Views views, ClusterHealth health, String headline) {
    return Arguments.of(story, views, health, headline);
  }

  private static RaftStatus slow(RaftStatus status, RaftStage stage, long p50Micros) {
    LatencyStatus latency =
        new LatencyStatus().setCount(40).setP50Micros(p50Micros).setP99Micros(2 * p50Micros);
    return status.setStages(List.of(new StageStatus().setStage(stage).setLatency(latency)));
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

  private static RaftStatus follower3() {
    return Reports.follower("n3", "n1", 7);
  }

  private static RaftStatus leader(FollowerStatus third) {
    return n2().setFollowers(List.of(Reports.heard("n1"), third));
  }

  private static FollowerStatus follower(String id, Consumer<FollowerStatus> change) {
    FollowerStatus follower = Reports.heard(id);
    change.accept(follower);
    return follower;
  }
}
