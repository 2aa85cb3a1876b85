package io.vertxraft.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.NodeState;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftRole;
import io.vertxraft.RaftStatus;
import io.vertxraft.console.impl.cluster.ClusterFrame;
import io.vertxraft.console.impl.cluster.HealthLog;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

  @ParameterizedTest
  @ValueSource(longs = {0, 1, 2, 5})
  void aSlowFirstElectionIsNoWarning(long term) {
    Views campaign =
        Views.of(
            empty(Reports.lost("n1", RaftRole.FOLLOWER, term)),
            empty(Reports.lost("n2", RaftRole.CANDIDATE, term)),
            empty(Reports.lost("n3", RaftRole.FOLLOWER, term)));

    see(campaign, campaign, campaign);

    assertThat(lines).singleElement().asString().startsWith("INFO").contains("No leader");
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void aMemberThatIsSlowToApplyTheFirstEntryIsNoWarning(long term) {
    see(replaying(term), replaying(term), replaying(term));

    assertThat(lines).singleElement().asString().startsWith("INFO").contains("n3 is replaying");
  }

  @Test
  void theFirstStartDoesNotCountTowardsAWarning() {
    see(replaying(7), failing());
    assertThat(lines).isEmpty();

    see(failing());

    assertThat(lines).singleElement().asString().startsWith("WARNING");
  }

  @Test
  void aFailureThatFollowsASlowFirstStartIsOneWarning() {
    see(replaying(7), replaying(7), failing(), failing(), failing());

    assertThat(lines).hasSize(2).last().asString().startsWith("WARNING").contains("n3 has failed");
  }

  @Test
  void theEndOfASlowFirstStartIsLoggedAfterABriefFailure() {
    see(replaying(7), replaying(7), failing(), well(), well());

    assertThat(lines).hasSize(2).last().asString().startsWith("INFO").contains("Healthy");
  }

  @Test
  void aReplayAfterTheFirstStartIsAWarning() {
    see(well(), replaying(7), replaying(7));

    assertThat(lines).singleElement().asString().startsWith("WARNING");
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void aRestartedGroupWithoutALeaderIsAWarning(long term) {
    Views restarted =
        Views.of(
            Reports.lost("n1", RaftRole.FOLLOWER, term).setAppliedIndex(0),
            Reports.lost("n2", RaftRole.FOLLOWER, term).setAppliedIndex(0),
            Reports.lost("n3", RaftRole.FOLLOWER, term).setAppliedIndex(0));

    see(restarted, restarted);

    assertThat(lines).singleElement().asString().startsWith("WARNING");
  }

  @Test
  void anEmptyReplacementDoesNotMakeAnOldGroupNew() {
    Views views =
        Views.of(
            Reports.lost("n1", RaftRole.FOLLOWER, 8),
            Reports.lost("n2", RaftRole.FOLLOWER, 8),
            empty(Reports.lost("n3", RaftRole.FOLLOWER, 0)));

    see(views, views);

    assertThat(lines).singleElement().asString().startsWith("WARNING");
  }

  @Test
  void anEmptyMemberThatHasLostItsDataIsAWarning() {
    Views views = withThird(empty(Reports.follower("n3", "n2", 7)).setDamage("its log is lost"));

    see(views, views);

    assertThat(lines).singleElement().asString().startsWith("WARNING");
  }

  @Test
  void anEmptyMemberThatHasFailedIsAWarning() {
    Views views =
        withThird(
            empty(Reports.lost("n3", RaftRole.FOLLOWER, 0))
                .setState(NodeState.FAILED)
                .setFailure("no room"));

    see(views, views);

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

  private static RaftStatus empty(RaftStatus status) {
    return status.setLastIndex(0).setDurableIndex(0).setCommitIndex(0).setAppliedIndex(0);
  }

  private static Views withThird(RaftStatus n3) {
    return Views.of(Reports.follower("n1", "n2", 7), Reports.leader("n2", 7), n3);
  }

  private static Views well() {
    return withThird(Reports.follower("n3", "n2", 7));
  }

  private static Views replaying(long term) {
    return Views.of(
        Reports.follower("n1", "n2", term),
        Reports.leader("n2", term),
        Reports.follower("n3", "n2", term).setAppliedIndex(0).setRecovering(true));
  }

  private static Views failing() {
    return withThird(
        Reports.follower("n3", "n2", 7).setState(NodeState.FAILED).setFailure("no\nroom"));
  }

  private static Views leaderless() {
    return Views.of(
        Reports.lost("n1", RaftRole.FOLLOWER, 8),
        Reports.lost("n2", RaftRole.FOLLOWER, 8),
        Reports.lost("n3", RaftRole.FOLLOWER, 8));
  }
}
