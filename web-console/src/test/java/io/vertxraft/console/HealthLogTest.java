package io.vertxraft.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.NodeState;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftRole;
import io.vertxraft.console.impl.cluster.ClusterFrame;
import io.vertxraft.console.impl.cluster.HealthLog;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("health in the log")
class HealthLogTest {
  private long timeMs = 1_700_000_000_000L;
  private long stepMs = HealthLog.LASTS_MS;
  private final List<String> lines = new ArrayList<>();
  private final HealthLog log = new HealthLog((level, line) -> lines.add(level + " " + line));

  @Test
  void degradationIsAWarningAndRecoveryIsInfoAndEachIsLoggedOnce() {
    see(well(), well(), well());
    assertThat(lines).isEmpty();
    see(leaderless(), leaderless(), leaderless());
    assertThat(lines)
        .containsExactly(
            "WARNING group 'orders' as seen from node 'n1', term 8: No leader: no"
                + " election has started yet; election timers are running");
    lines.clear();
    see(failing(), failing());
    assertThat(lines)
        .singleElement()
        .asString()
        .startsWith("INFO group 'orders' as seen from node 'n1', term 7: Degraded: n3 has failed");
    lines.clear();
    see(well(), well());
    assertThat(lines)
        .containsExactly(
            "INFO group 'orders' as seen from node 'n1', term 7: Healthy: n2 has led term"
                + " 7 for 4 min; fault tolerance 1");
  }

  @Test
  void aSlowFirstElectionIsNoWarning() {
    Views campaign =
        Views.of(
            Reports.lost("n1", RaftRole.CANDIDATE, 1),
            Reports.lost("n2", RaftRole.FOLLOWER, 1),
            Reports.lost("n3", RaftRole.FOLLOWER, 1));

    see(campaign, campaign, campaign);

    assertThat(lines).singleElement().asString().startsWith("INFO");
  }

  @Test
  void aMemberThatIsSlowToApplyTheFirstEntryIsNoWarning() {
    see(replaying(), replaying(), replaying());

    assertThat(lines).singleElement().asString().startsWith("INFO").contains("n3 is replaying");
  }

  @Test
  void aReplayAfterTheFirstStartIsAWarning() {
    Views started =
        Views.of(
            Reports.follower("n1", "n2", 1),
            Reports.leader("n2", 1),
            Reports.follower("n3", "n2", 1));

    see(started, replaying(), replaying());

    assertThat(lines).singleElement().asString().startsWith("WARNING");
  }

  @Test
  void anAlarmThatTheMemberHasLoggedIsNotLoggedAgain() {
    RaftAlarm alarm = new RaftAlarm().setCode(RaftAlarm.NO_LEADER).setText("no leader is known");
    Views views =
        Views.of(
            Reports.lost("n1", RaftRole.FOLLOWER, 8).setAlarms(List.of(alarm)),
            Reports.lost("n2", RaftRole.FOLLOWER, 8),
            Reports.lost("n3", RaftRole.FOLLOWER, 8));
    see(views, views, well(), well());
    assertThat(lines).hasSize(2).allMatch(line -> line.startsWith("DEBUG "));
  }

  @Test
  void aNewGroupThatAwaitsItsFirstElectionIsNoWarning() {
    Views views =
        Views.of(
            Reports.lost("n1", RaftRole.FOLLOWER, 0),
            Reports.lost("n2", RaftRole.FOLLOWER, 0),
            Reports.lost("n3", RaftRole.FOLLOWER, 0));
    see(views, views, views);
    assertThat(lines).singleElement().asString().startsWith("INFO ");
  }

  @Test
  void aBriefChangeIsNotLogged() {
    stepMs = 400;
    see(well(), leaderless(), leaderless(), leaderless(), well(), leaderless(), failing(), well());
    assertThat(lines).isEmpty();
    see(leaderless(), leaderless(), leaderless(), leaderless());
    assertThat(lines).hasSize(1);
  }

  private void see(Views... views) {
    for (Views each : views) {
      timeMs += stepMs;
      ClusterView view = each.at(timeMs).view();
      log.see(new ClusterFrame(view, Explain.of(view)));
    }
  }

  private static Views well() {
    return Views.of(
        Reports.follower("n1", "n2", 7), Reports.leader("n2", 7), Reports.follower("n3", "n2", 7));
  }

  private static Views replaying() {
    return Views.of(
        Reports.follower("n1", "n2", 1),
        Reports.leader("n2", 1),
        Reports.follower("n3", "n2", 1).setRecovering(true));
  }

  private static Views failing() {
    return Views.of(
        Reports.follower("n1", "n2", 7),
        Reports.leader("n2", 7),
        Reports.follower("n3", "n2", 7).setState(NodeState.FAILED).setFailure("no\nroom"));
  }

  private static Views leaderless() {
    return Views.of(
        Reports.lost("n1", RaftRole.FOLLOWER, 8),
        Reports.lost("n2", RaftRole.FOLLOWER, 8),
        Reports.lost("n3", RaftRole.FOLLOWER, 8));
  }
}
