package io.vertxraft.console.impl.outage;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftEvent;
import io.vertxraft.RaftEventType;
import io.vertxraft.RaftRole;
import io.vertxraft.impl.event.EventCodes;
import io.vertxraft.impl.event.WriteCounts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("members' events tell the story of an outage, and no more than they carry")
class OutageReportsTest {
  private static final List<String> MEMBERS = List.of("n1", "n2", "n3");
  private static final long START = 1_785_000_000_000L;

  private final List<RaftEvent> events = new ArrayList<>();

  /** By how much a member's clock is wrong. */
  private final Map<String, Long> clocks = new HashMap<>();

  private RaftEvent add(long atMs, String node, long term, RaftEventType type) {
    RaftEvent event =
        new RaftEvent()
            .setTimeMs(START + atMs + clocks.getOrDefault(node, 0L))
            .setNodeId(node)
            .setTerm(term)
            .setType(type)
            .setNumber(events.size() + 1);
    events.add(event);
    return event;
  }

  /** Elected by the votes of the others, 20 ms before the time. */
  private void leads(long atMs, String leader, long term, String... others) {
    for (String other : others) {
      add(atMs - 25, other, term, RaftEventType.VOTED).setPeerId(leader);
    }
    add(atMs - 20, leader, term, RaftEventType.ROLE_CHANGED).setRole(RaftRole.LEADER);
    add(atMs - 20, leader, term, RaftEventType.LEADER_CHANGED).setLeaderId(leader);
    for (String other : others) {
      add(atMs - 15, other, term, RaftEventType.LEADER_CHANGED).setLeaderId(leader);
    }
    add(atMs, leader, term, RaftEventType.LEADER_READY);
  }

  private void loses(long atMs, String node, long term, String leader, long silentMs) {
    add(atMs, node, term, RaftEventType.LEADER_CHANGED).setPeerId(leader).setDurationMs(silentMs);
  }

  private List<Outage> reports() {
    return OutageReports.of(events, MEMBERS, "n1", START + 1_000_000);
  }

  /** n3 leads from the 10th second on; the others lose it at the 100th. */
  private void fallsSilent() {
    leads(10_000, "n3", 1, "n1", "n2");
    loses(101_000, "n1", 1, "n3", 1_000);
    loses(101_200, "n2", 1, "n3", 1_210);
  }

  @Test
  void aPauseIsReportedWithItsReasonDespiteClockOffsets() {
    clocks.put("n2", 3_000L);
    clocks.put("n3", -2_000L);
    fallsSilent();
    leads(101_300, "n2", 2, "n1");
    add(103_000, "n3", 2, RaftEventType.LEADER_CHANGED).setLeaderId("n2");
    add(103_000, "n3", 2, RaftEventType.PAUSED)
        .setDurationMs(3_000)
        .setDetails(new JsonObject().put("reason", "COLLECTOR").put("count", 1));

    assertThat(reports()).hasSize(1);
    Outage outage = reports().get(0);
    assertThat(outage.cause()).isEqualTo(OutageCause.PAUSED);
    assertThat(outage.culprit()).isEqualTo("n3");
    assertThat(outage.durationMs(0)).isBetween(1_250L, 1_350L);
    assertThat(outage.text())
        .contains("n3, the leader of term 1, paused for 3.0 s because of garbage collection.")
        .contains("n2 won term 2 with the vote of n1.")
        .contains("as a follower");
    assertThat(outage.events())
        .extracting(RaftEvent::getType)
        .as("a vote comes before the election that it decides, whatever the clocks say")
        .containsSubsequence(
            RaftEventType.VOTED, RaftEventType.ROLE_CHANGED, RaftEventType.LEADER_READY);
  }

  @Test
  void unknownFactsAreNotReported() {
    fallsSilent();
    leads(101_300, "n2", 2, "n1");
    Outage outage = reports().get(0);
    assertThat(outage.cause()).isEqualTo(OutageCause.UNKNOWN);
    assertThat(outage.culprit()).isNull();
    assertThat(outage.text())
        .contains("became unreachable (crash, pause or network partition)")
        .endsWith("n3 has not rejoined.");
  }

  @Test
  void aLeaderThatKeptRunningWasPartitioned() {
    fallsSilent();
    leads(101_300, "n2", 2, "n1");
    add(101_500, "n3", 1, RaftEventType.ROLE_CHANGED).setRole(RaftRole.FOLLOWER);
    add(109_000, "n3", 2, RaftEventType.LEADER_CHANGED).setLeaderId("n2");
    assertThat(reports().get(0).cause()).isEqualTo(OutageCause.CUT_OFF);
  }

  @Test
  void aFollowerThatLosesItsLeaderAloneHasNoOutage() {
    leads(10_000, "n3", 1, "n1", "n2");
    loses(101_000, "n1", 1, "n3", 1_000);
    add(105_000, "n1", 1, RaftEventType.LEADER_CHANGED).setLeaderId("n3");
    assertThat(reports()).isEmpty();
    loses(111_000, "n1", 1, "n3", 1_000);
    assertThat(reports()).isEmpty();
  }

  @Test
  void aLeaderThatIsLeftAloneIsNotToBlame() {
    leads(10_000, "n1", 1, "n2", "n3");
    add(101_000, "n1", 1, RaftEventType.LEADER_CHANGED).setDurationMs(1_000);
    add(120_000, "n2", 1, RaftEventType.STARTED);
    add(121_000, "n3", 1, RaftEventType.STARTED);
    leads(122_000, "n2", 2, "n1", "n3");
    assertThat(reports()).hasSize(1);
    Outage outage = reports().get(0);
    assertThat(outage.culprit()).isEqualTo("n2");
    assertThat(outage.durationMs(0)).isEqualTo(22_000);
    assertThat(outage.headline())
        .isEqualTo(
            "No writes for 22 s: n1, the leader of term 1, lost its quorum: n2 was killed"
                + " or crashed; n3 was killed or crashed");
  }

  /** n1 loses its quorum at the 100th second. The others then read 10 s old heartbeats. */
  private void followersResume() {
    leads(10_000, "n1", 1, "n2", "n3");
    add(101_000, "n1", 1, RaftEventType.LEADER_CHANGED).setDurationMs(1_000);
    loses(110_070, "n2", 1, "n1", 70);
    loses(110_090, "n3", 1, "n1", 90);
    leads(110_200, "n2", 2, "n1", "n3");
  }

  private void paused(long untilMs, String node, long ms) {
    add(untilMs, node, 1, RaftEventType.PAUSED)
        .setDurationMs(ms)
        .setDetails(JsonObject.of("reason", "COLLECTOR"));
  }

  @Test
  void pausedFollowersAreNamedOnlyOnEvidenceAndNeverShortenTheOutage() {
    followersResume();
    String start = "No writes for 10 s: n1, the leader of term 1, lost its quorum: ";
    assertThat(reports().get(0).headline()).isEqualTo(start + "too few voters answered it");
    assertThat(reports().get(0).cause()).isEqualTo(OutageCause.UNKNOWN);

    events.stream()
        .filter(
            event -> event.getType() == RaftEventType.LEADER_CHANGED && event.getPeerId() != null)
        .forEach(loss -> EventCodes.addPause(loss, 10_000, 50));
    assertThat(reports().get(0).headline())
        .isEqualTo(start + "n2 paused for 10 s; n3 paused for 10 s");

    paused(110_000, "n2", 9_900);
    assertThat(reports().get(0).headline())
        .contains("n2 paused for 9.9 s because of garbage collection; n3 paused");
    assertThat(reports().get(0).cause()).isEqualTo(OutageCause.PAUSED);
  }

  @Test
  void oldHeartbeatsThatAPausedFollowerReadsDoNotDateTheLossOfTheLeader() {
    leads(10_000, "n3", 1, "n1", "n2");
    loses(101_000, "n1", 1, "n3", 1_000);
    paused(110_000, "n2", 10_000);
    loses(110_070, "n2", 1, "n3", 70);
    leads(110_200, "n1", 2, "n2");
    assertThat(reports().get(0).durationMs(0)).isEqualTo(10_200);
    assertThat(reports().get(0).down()).containsExactly("n3", "n2");
  }

  /** n2 and n3 pause from the 100th to the 108th second, and then miss their leader n1. */
  private void followersResumeWithoutLeader(String connectError) {
    leads(10_000, "n1", 1, "n2", "n3");
    for (String follower : List.of("n2", "n3")) {
      loses(108_100, follower, 1, "n1", 80);
      RaftEvent loss = events.get(events.size() - 1);
      EventCodes.addPause(loss.setDetails(EventCodes.leaderLoss(connectError)), 8_000, 100);
    }
    leads(108_300, "n3", 2, "n2");
  }

  @Test
  void pausedFollowersCannotDateTheFailureOfTheirLeader() {
    followersResumeWithoutLeader("Connection refused");

    Outage outage = reports().get(0);
    assertThat(outage.text())
        .isEqualTo(
            "No writes for 8.3 s: the quorum was lost: n1, the leader of term 1, went down"
                + " (connection refused) at an unknown time; n2 paused for 8.0 s; n3 paused for"
                + " 8.0 s. n3 won term 2 with the vote of n2. n1 has not rejoined.");
    assertThat(outage.cause()).isEqualTo(OutageCause.PAUSED);
    assertThat(outage.culprit()).isEqualTo("n2");
  }

  @Test
  void aPauseOfAllMembersNamesEachOfThem() {
    followersResumeWithoutLeader(null);
    paused(108_000, "n1", 8_000);

    assertThat(reports().get(0).text())
        .startsWith(
            "No writes for 8.3 s: the quorum was lost: n1, the leader of term 1, paused for 8.0 s"
                + " because of garbage collection; n2 paused for 8.0 s; n3 paused for 8.0 s. n3 won");
  }

  @Test
  void briefPausesOfTheFollowersDoNotReplaceACrash() {
    fallsSilent();
    events.forEach(event -> event.setDetails(EventCodes.leaderLoss("Connection refused")));
    paused(100_800, "n1", 700);
    paused(100_800, "n2", 700);
    leads(101_300, "n2", 2, "n1");

    assertThat(reports().get(0).text())
        .contains("went down (connection refused). n1 detected the failure first, after 1.0 s.");
  }

  @Test
  void aLeaderThatNeverServedDoesNotEndTheOutage() {
    fallsSilent();
    leads(101_300, "n2", 2, "n1");
    events.removeIf(event -> event.getType() == RaftEventType.LEADER_READY && event.getTerm() == 2);
    assertThat(reports()).singleElement().matches(Outage::isOngoing);
    add(102_400, "n2", 2, RaftEventType.LEADER_CHANGED).setDurationMs(1_100);
    assertThat(reports()).singleElement().matches(Outage::isOngoing);

    leads(105_000, "n1", 3, "n2");
    assertThat(reports()).extracting(outage -> outage.durationMs(0)).containsExactly(5_000L);
  }

  @Test
  void laterEventsOfTheLostLeaderAreNoEvidenceOfAPartition() {
    fallsSilent();
    events.forEach(event -> event.setDetails(EventCodes.leaderLoss("Connection refused")));
    leads(101_300, "n2", 2, "n1");
    String headline = reports().get(0).headline();
    assertThat(headline).endsWith("went down (connection refused)");

    add(500_000, "n3", 2, RaftEventType.READY).setRole(RaftRole.FOLLOWER);
    assertThat(reports().get(0).headline()).isEqualTo(headline);
  }

  @Test
  void neitherABriefPauseNorALaterShutdownReplacesAPartition() {
    fallsSilent();
    paused(100_400, "n3", 250);
    add(101_500, "n3", 1, RaftEventType.ROLE_CHANGED).setRole(RaftRole.FOLLOWER);
    add(130_000, "n3", 1, RaftEventType.STOPPED);
    leads(140_000, "n2", 2, "n1");
    assertThat(reports().get(0).cause()).isEqualTo(OutageCause.CUT_OFF);
  }

  @Test
  void onlyTheCallsOfThisOutageAreCounted() {
    fallsSilent();
    leads(101_300, "n2", 2, "n1");
    RaftEventType type = RaftEventType.COMMANDS_DELAYED;
    add(103_300, "n1", 2, type)
        .setDetails(new WriteCounts(1, 1_028, 1_200, 3).toJson().put(WriteCounts.LED_TERM, 2));
    add(103_300, "n2", 2, type)
        .setDetails(new WriteCounts(0, 0, 29, 2).toJson().put(WriteCounts.LED_TERM, 2));
    // Of the next outage, and the attempts that an earlier release counts.
    add(104_000, "n2", 3, type)
        .setDetails(new WriteCounts(0, 0, 7, 0).toJson().put(WriteCounts.LED_TERM, 3));
    add(103_300, "n3", 2, type).setDetails(JsonObject.of("rejected", 50));

    assertThat(reports().get(0).text())
        .contains(
            "While n1 and n2 knew no leader, 1 write waited, 1,028 writes had an unknown outcome,"
                + " at least 3 writes of clients were delayed or failed and at least 1,229 writes were"
                + " rejected, which callers may have retried.");
  }

  @Test
  void aReportUsesTheMembershipOfItsTime() {
    leads(10_000, "n1", 1, "n2", "n3");
    events.forEach(event -> EventCodes.addVoters(event, MEMBERS, List.of()));
    add(101_000, "n1", 1, RaftEventType.LEADER_CHANGED).setDurationMs(1_000);
    add(120_000, "n2", 1, RaftEventType.STARTED);
    add(121_000, "n3", 1, RaftEventType.STARTED);
    leads(122_000, "n2", 2, "n1", "n3");
    String text = reports().get(0).text();
    List<String> later = List.of("n1", "n3", "n4");
    EventCodes.addVoters(add(200_000, "n1", 2, RaftEventType.MEMBERSHIP_CHANGED), later, List.of());

    Outage outage = OutageReports.of(events, later, "n1", START + 300_000).get(0);
    assertThat(outage.text()).isEqualTo(text);
    assertThat(outage.down()).containsExactly("n2", "n3");
  }

  @Test
  void anOutageOfAllNodesIsDatedByTheirLastAliveTimes() {
    leads(10_000, "n1", 1, "n2", "n3");
    add(120_000, "n2", 1, RaftEventType.STARTED).setDurationMs(21_000);
    add(121_000, "n1", 1, RaftEventType.STARTED).setDurationMs(22_500);
    leads(122_000, "n2", 2, "n1");
    assertThat(reports().get(0).cause())
        .as("n3 may have kept running")
        .isEqualTo(OutageCause.ENDED);

    add(130_000, "n3", 1, RaftEventType.STARTED).setDurationMs(30_000);
    assertThat(reports()).hasSize(1);
    assertThat(reports().get(0).headline())
        .isEqualTo("No writes for 22 s: all nodes were down from about 17:21:40 to 17:22:00 UTC");
  }

  @Test
  void aSecondFailureThatPreventsTheElectionIsNamed() {
    leads(10_000, "n3", 1, "n1", "n2");
    loses(101_000, "n1", 1, "n3", 1_000);
    Outage ongoing =
        OutageReports.of(events, MEMBERS, "n1", START + 101_500, true, List.of("n2", "n3")).get(0);
    assertThat(ongoing.down()).containsExactly("n3", "n2");

    add(170_000, "n2", 1, RaftEventType.STARTED);
    add(172_000, "n3", 1, RaftEventType.STARTED);
    leads(173_000, "n1", 2, "n2");
    assertThat(reports().get(0).headline())
        .isEqualTo(
            "No writes for 73 s: the quorum was lost: n3, the leader of term 1, was killed or"
                + " crashed; n2 was killed or crashed");
  }

  @Test
  void aVoteAfterTheWinIsNotNamed() {
    fallsSilent();
    leads(101_300, "n2", 2, "n1");
    events.stream()
        .filter(event -> event.getRole() == RaftRole.LEADER && event.getTerm() == 2)
        .forEach(event -> event.setDetails(EventCodes.victory(List.of("n1"))));
    add(104_000, "n3", 2, RaftEventType.VOTED).setPeerId("n2");
    assertThat(reports().get(0).text()).contains("n2 won term 2 with the vote of n1.");
  }

  @Test
  void aLeadershipTransferIsNotAnOutage() {
    leads(10_000, "n3", 1, "n1", "n2");
    loses(101_000, "n1", 1, "n3", 10);
    loses(101_000, "n2", 1, "n3", 10);
    add(101_001, "n2", 2, RaftEventType.ROLE_CHANGED)
        .setRole(RaftRole.CANDIDATE)
        .setCause("n3 hands over");
    leads(101_030, "n2", 2, "n1");
    assertThat(reports()).isEmpty();
  }

  @Test
  void anOutageLastsUntilALeaderIsElected() {
    fallsSilent();
    Outage outage = reports().get(0);
    assertThat(outage.isOngoing()).isTrue();
    assertThat(outage.headline()).startsWith("No leader since n3, the leader of term 1,");
    assertThat(outage.toJson(START + 110_000).getLong("durationMs")).isEqualTo(10_000);
  }

  @Test
  void anIsolatedMemberHasAnOutageIfItKnowsNoLeader() {
    leads(10_000, "n3", 1, "n1", "n2");
    loses(101_000, "n1", 1, "n3", 1_000);
    assertThat(reports()).isEmpty();
    List<Outage> alone = OutageReports.of(events, MEMBERS, "n1", START + 110_000, true);
    assertThat(alone).hasSize(1);
    assertThat(alone.get(0).isOngoing()).isTrue();
  }

  @Test
  void repeatedEventsAreCounted() {
    fallsSilent();
    leads(101_300, "n2", 2, "n1");
    add(105_000, "n3", 1, RaftEventType.STARTED);
    leads(200_000, "n3", 3, "n1", "n2");
    loses(301_000, "n1", 3, "n3", 1_000);
    loses(301_000, "n2", 3, "n3", 1_000);
    leads(301_300, "n1", 4, "n2");
    add(305_000, "n3", 3, RaftEventType.STARTED);
    assertThat(reports().get(0).text()).endsWith("This has happened twice in 3 min.");
  }

  @Test
  void slowCommandsAreExplainedByWhatTheLeaderDidMeanwhile() {
    leads(10_000, "n3", 1, "n1", "n2");
    JsonObject commands =
        new JsonObject().put("stage", "NODE").put("tookMs", 200).put("usualMs", 27);
    add(102_000, "n1", 1, RaftEventType.STAGE_SLOW).setDetails(commands);
    add(122_000, "n1", 1, RaftEventType.STAGE_NORMAL).setDurationMs(22_000).setDetails(commands);
    assertThat(reports().get(0).cause()).isEqualTo(OutageCause.UNKNOWN);
    for (int i = 1; i <= 4; i++) {
      add(100_000 + 5_000L * i, "n3", 1, RaftEventType.PAUSED)
          .setDurationMs(3_850)
          .setDetails(new JsonObject().put("reason", "CPU").put("count", 11).put("spanMs", 4_700));
    }
    Outage outage = reports().get(0);
    assertThat(outage.kind()).isEqualTo(Outage.Kind.SLOW);
    assertThat(outage.headline())
        .isEqualTo(
            "Writes took 200 ms (normally 27 ms) for 22 s: n3 paused 44 times, for 15 s in"
                + " total because of CPU starvation");
  }
}
