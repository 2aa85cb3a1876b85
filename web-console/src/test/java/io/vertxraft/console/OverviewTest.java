package io.vertxraft.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import io.vertxraft.ConfigurationStatus;
import io.vertxraft.Member;
import io.vertxraft.NodeState;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftRole;
import io.vertxraft.RaftStatus;
import io.vertxraft.console.impl.cluster.ClusterFrame;
import io.vertxraft.impl.status.OwnAttributes;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The data of the first screen. n2 leads, and n1 serves the console. */
class OverviewTest {
  private final RaftStatus n1 = Reports.follower("n1", "n2", 7);
  private final RaftStatus n2 = Reports.leader("n2", 7);
  private final RaftStatus n3 = Reports.follower("n3", "n2", 7);

  private static ClusterFrame frame(Views views) {
    return new ClusterFrame(views.view(), views.explain());
  }

  private static List<JsonObject> all(JsonObject state, String key) {
    return state.getJsonArray(key).stream().map(JsonObject.class::cast).toList();
  }

  private static void isRefusedBy(RaftStatus reporter, String peer) {
    Reports.hearing(reporter, peer, 42_000).getContacts().stream()
        .filter(contact -> contact.getNodeId().equals(peer))
        .forEach(contact -> contact.setTrouble("Connection refused"));
    reporter.getFollowers().stream()
        .filter(follower -> follower.getNodeId().equals(peer))
        .forEach(follower -> follower.setLastContactAgeMs(42_000));
    reporter
        .getAlarms()
        .add(
            new RaftAlarm().setCode(RaftAlarm.PEER_UNREACHABLE).setPeerId(peer).setText("refused"));
  }

  private Views withN3Down() {
    isRefusedBy(n1, "n3");
    isRefusedBy(n2, "n3");
    return Views.of(n1, n2, n3).silent("n3", 42_000, "no answer");
  }

  @Test
  void aNodeWithoutAGroupShowsItsAdviceEvenIfItsPeersAreDown() {
    RaftStatus empty = Reports.lost("n1", RaftRole.FOLLOWER, 0).setLastIndex(0);
    empty.setAttributes(Map.of(OwnAttributes.AWAITS_BOOTSTRAP, "no group: run `touch`"));

    JsonObject banner = frame(Views.of(empty)).toJson().getJsonObject("banner");

    assertThat(banner.getString("title")).isEqualTo("Waiting");
    assertThat(banner.getString("cause")).isEqualTo("No group has been created.");
    assertThat(banner.getString("nextStep")).isEqualTo("No group: run `touch`.");
  }

  @Test
  void aMajorityOfEmptyDisksLeadsToTheRecoveryProcedure() {
    RaftStatus[] reports =
        Stream.of("n1", "n2", "n3")
            .map(id -> Reports.lost(id, RaftRole.FOLLOWER, 1))
            .toArray(RaftStatus[]::new);
    for (RaftStatus empty : List.of(reports[1], reports[2])) {
      empty.getAlarms().add(new RaftAlarm().setCode(RaftAlarm.DISK_FORGOT).setText("empty"));
    }

    JsonObject banner = frame(Views.of(reports)).toJson().getJsonObject("banner");

    assertThat(banner.getString("nextStep"))
        .contains("original directory of n2", "Recovery from quorum loss");
  }

  @Test
  void anElectionThatWaitsForADiskNamesIt() {
    RaftStatus[] reports =
        Stream.of("n1", "n2", "n3")
            .map(id -> Reports.lost(id, RaftRole.CANDIDATE, 9).setVotedFor(id))
            .toArray(RaftStatus[]::new);
    reports[1].setOldestWriteAgeMs(1_200);

    JsonObject banner = frame(Views.of(reports)).toJson().getJsonObject("banner");

    assertThat(banner.getString("nextStep")).contains("the slow storage of n2.");
  }

  @Test
  void aFailedMemberDoesNotBlameItsNetwork() {
    RaftStatus failed =
        Reports.lost("n1", RaftRole.FOLLOWER, 7).setState(NodeState.FAILED).setFailure("no heap");
    Views views = Views.of(failed, n2, n3).silent("n2", 9_000, "x").silent("n3", 9_000, "x");

    JsonObject banner = frame(views).toJson().getJsonObject("banner");

    assertThat(banner.getString("state")).isEqualTo("UNKNOWN");
    assertThat(banner.getString("nextStep")).containsIgnoringCase("restart");
  }

  @Test
  void aDeadFollowerIsOneAlertWithItsRemedy() {
    JsonObject state = frame(withN3Down()).toJson();

    assertThat(state.getJsonObject("banner").getMap())
        .containsEntry("state", "DEGRADED")
        .containsEntry("cause", "n3 is down (connection refused, 42 s).")
        .containsEntry("effect", "Writes are available. One more failure loses the quorum.")
        .containsEntry("nextStep", "Start n3 at 127.0.0.1:7003, or replace it.");
    assertThat(all(state, "alerts")).hasSize(1);
    assertThat(all(state, "nodes").get(0).getMap())
        .containsEntry("nodeId", "n3")
        .containsEntry("conditionText", "Down 42 s")
        .containsEntry("role", null)
        .containsEntry("safeToStop", true);
    assertThat(all(state, "nodes").get(1).getBoolean("safeToStop")).isFalse();
    assertThat(WhatIf.without(withN3Down().view(), List.of("n2")).text())
        .isEqualTo("Not safe: n3 is down. Stopping n2 leaves 1 of 3 voters; 2 are required.");
  }

  @Test
  void aBacklogIsNamedAndWritesAreNotCalledAvailable() {
    String work = "3 pending writes and 900 overdue timers";
    n2.getAlarms().add(new RaftAlarm().setCode(RaftAlarm.BACKLOG).setText("behind " + work));
    n2.setAttributes(Map.of(OwnAttributes.BACKLOG, work));

    JsonObject banner = frame(Views.of(n1, n2, n3)).toJson().getJsonObject("banner");
    assertThat(banner.getString("headline")).contains("Degraded", work);
    assertThat(banner.getString("effect")).startsWith("Writes wait behind " + work);
    assertThat(banner.getString("nextStep")).contains("send fewer writes");
    assertThat(banner.getString("writes")).isEqualTo("AVAILABLE");

    n2.setAttributes(Map.of(OwnAttributes.BACKLOG, work, OwnAttributes.STALLED, "true"));
    assertThat(frame(Views.of(n1, n2, n3)).toJson().getJsonObject("banner").getMap())
        .containsEntry("effect", "No write succeeds: writes wait behind " + work + ".")
        .containsEntry("writes", "UNAVAILABLE");
  }

  @Test
  void nearTheStateLimitTheBannerSaysWhatStillWorks() {
    n2.getAlarms().add(new RaftAlarm().setCode(RaftAlarm.STATE_LIMIT).setText("large"));

    assertThat(frame(Views.of(n1, n2, n3)).toJson().getJsonObject("banner").getString("effect"))
        .contains("reads, deletions and writes that fit")
        .doesNotContain("Writes are available");
  }

  @Test
  void aLostQuorumNamesCauseAndRemedy() {
    RaftStatus alone = Reports.lost("n1", RaftRole.PRE_CANDIDATE, 7);
    isRefusedBy(alone, "n2");
    isRefusedBy(alone, "n3");
    ClusterFrame frame =
        frame(Views.of(alone, n2, n3).silent("n2", 42_000, "x").silent("n3", 42_000, "x"));

    assertThat(frame.toJson().getJsonObject("banner").getMap())
        .containsEntry("state", "QUORUM_LOST")
        .containsEntry("cause", "n2 and n3 are down (connection refused).")
        .containsEntry(
            "nextStep", "Start at least 1 of n2 at 127.0.0.1:7002 and n3 at 127.0.0.1:7003.")
        .containsEntry("exitCode", 3);
    assertThat(frame.toText()).containsPattern("n2 +- +down 42 s +- ").doesNotContain("LEADER");
  }

  @Test
  void aPendingChangeShowsItsObstacleOrProgress() {
    n2.setConfiguration(
        new ConfigurationStatus()
            .setVoters(List.of("n1", "n2"))
            .setNextVoters(List.of("n1", "n2", "n3"))
            .setJoining(List.of("n3"))
            .setChanging(true));
    n2.getFollowers().get(1).setMatchIndex(620);
    JsonObject state =
        frame(Views.of(n1, n2, n3).state("n3", FollowerState.CATCHING_UP, 380)).toJson();
    assertThat(state.getJsonObject("change").getString("text"))
        .isEqualTo("Adding n3 (learner): catching up, 62 %");
    assertThat(state.getJsonObject("quorum").getString("text")).isEqualTo("2 voters, 1 learner");
    assertThat(state.getString("health")).isEqualTo("HEALTHY");

    state = frame(withN3Down()).toJson();
    assertThat(all(state, "alerts"))
        .extracting(alert -> alert.getString("text"))
        .containsExactly("Adding n3 (learner): connection refused at 127.0.0.1:7003");
    assertThat(state.getJsonObject("banner").getString("nextStep")).contains("cancel");
  }

  @Test
  void aRemovedNodeIsShownAsRemoved() {
    Views views = Views.of(n1.setState(NodeState.REMOVED), n2, n3);

    assertThat(frame(views).toJson().getJsonObject("banner").getMap())
        .containsEntry("state", "REMOVED")
        .containsEntry("cause", "This node (n1) was removed from the group.")
        .containsEntry("health", "NO_LEADER");
  }

  @Test
  void resourcesAndAdvertisedWarningsAlertWithoutDegrading() {
    n1.getProcess().setHeapMaxBytes(100).setHeapUsedBytes(99).setHeapLiveBytes(79);
    n2.getProcess().setDiskTotalBytes(100).setDiskFreeBytes(20);
    n3.getProcess().setOpenFilesMax(100).setOpenFiles(90);
    n1.setAttributes(Map.of(RaftStatus.WARNING, "open", RaftStatus.CONSOLE_URL, "https://a/"));
    n2.setAttributes(Map.of(RaftStatus.WARNING, "open", RaftStatus.CONSOLE_URL, "javascript:0"));
    JsonObject state = frame(Views.of(n1, n2, n3)).toJson();

    assertThat(all(state, "alerts"))
        .extracting(alert -> alert.getString("severity") + " " + alert.getString("text"))
        .containsExactly(
            "CRITICAL n3 uses 90 % of its file descriptors",
            "WARNING n2 uses 80 % of its disk", "WARNING open");
    assertThat(all(state, "nodes"))
        .extracting(node -> node.getString("consoleUrl"))
        .containsExactly("https://a/", null, null);
    assertThat(state.getString("health")).isEqualTo("HEALTHY");
  }

  @Test
  void theTextViewShortensLongIds() {
    String id = "orders-raft-0.orders-raft.production.svc.cluster.local-00001";
    RaftStatus alone =
        Reports.leader(id, 3).setMembers(List.of(new Member(id, "h", 1))).setFollowers(List.of());
    ClusterView view =
        new ClusterView(
            id, 0, 3_000, 0, List.of(new MemberReport(id, "h", 1, alone, 0, null)), List.of());

    assertThat(new ClusterFrame(view, Explain.of(view)).toText())
        .contains("orders-ra…ocal-00001")
        .doesNotContain(id);
  }

  private static void ignores(RaftStatus reporter, String peer) {
    String why = "its storage directory belongs to another group";
    isRefusedBy(reporter, peer);
    reporter.getContacts().stream()
        .filter(contact -> contact.getNodeId().equals(peer))
        .forEach(contact -> contact.setTrouble(why));
    reporter
        .getAlarms()
        .add(
            new RaftAlarm()
                .setCode(RaftAlarm.OTHER_GROUP)
                .setPeerId(peer)
                .setText(peer + " is ignored: " + why));
  }

  @Test
  void aMemberWithTheDataOfAnotherGroupIsNotCalledUnreachable() {
    ignores(n2, "n3");
    RaftStatus stray = Reports.lost("n3", RaftRole.PRE_CANDIDATE, 7);
    ignores(stray, "n1");
    ignores(stray, "n2");

    for (Views views :
        List.of(Views.of(n1, n2, stray), Views.of(n1, n2, n3).silent("n3", 42_000, "x"))) {
      JsonObject state = frame(views).toJson();
      assertThat(state.getJsonObject("banner").getMap())
          .containsEntry("cause", "n3 has the data of another group.")
          .containsEntry("effect", "Writes are available. One more failure loses the quorum.");
      assertThat(state.getJsonObject("banner").getString("nextStep"))
          .startsWith("Check the address and the directory of n3 at 127.0.0.1:7003");
      assertThat(all(state, "nodes").get(0).getMap()).containsEntry("conditionText", "Other group");
    }
  }

  @Test
  void theConsoleOfTheIgnoredMemberDoesNotBlameTheNetwork() {
    RaftStatus alone = Reports.lost("n1", RaftRole.PRE_CANDIDATE, 7);
    ignores(alone, "n2");
    ignores(alone, "n3");
    Views views = Views.of(alone, n2, n3).silent("n2", 42_000, "x").silent("n3", 42_000, "x");

    JsonObject banner = frame(views).toJson().getJsonObject("banner");
    assertThat(banner.getString("cause")).isEqualTo("n2 and n3 have the data of another group.");
    assertThat(banner.getString("nextStep")).contains("directory").doesNotContain("network");
  }

  @Test
  void aStrangerWithTheIdOfAMemberThatIsDownDoesNotHideThat() {
    n2.getAlarms()
        .add(new RaftAlarm().setCode(RaftAlarm.OTHER_GROUP).setPeerId("n3").setText("a stranger"));

    assertThat(all(frame(withN3Down()).toJson(), "nodes").get(0).getMap())
        .containsEntry("condition", "DOWN");
  }
}
