package io.vertxraft.console.impl.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.GroupInfo;
import io.vertxraft.GroupState;
import io.vertxraft.impl.quorum.GroupOverview.Cohort;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Which unavailable groups the outage of n3 is charged with. It led 10 of 32. */
class NodeOutageTest {
  private static final List<String> VOTERS = List.of("n1", "n2", "n3");

  private long nowMs = 1_000_000;
  private NodeOutage outage = new NodeOutage("n3", 32, 10, nowMs);

  private static Cohort groups(int size, String leader, List<String> voters, String... down) {
    Map<String, String> conditions = new HashMap<>();
    voters.forEach(id -> conditions.put(id, List.of(down).contains(id) ? "DOWN" : "UP"));
    GroupInfo.Quorum quorum =
        new GroupInfo.Quorum(
            List.of(voters), voters, conditions, false, true, false, List.of(), List.of());
    GroupState state = leader == null ? GroupState.NO_LEADER : GroupState.ACTIVE;
    return new Cohort(
        List.of(
            new GroupInfo("g", state, leader, 1, voters, List.of(), 1, null, List.of(), quorum)),
        size);
  }

  private String see(long afterMs, Cohort... cohorts) {
    nowMs += afterMs;
    outage.see(List.of(cohorts), 0, 0, 32, nowMs);
    return outage.toJson(nowMs).getString("headline");
  }

  @Test
  void itsFailoverCountsButNotALaterDrain() {
    see(1_000, groups(10, "n3", VOTERS));
    see(1_000, groups(4, null, VOTERS, "n3"));
    see(1_000, groups(32, "n1", VOTERS, "n3"));
    see(1_000, groups(16, null, VOTERS, "n3"));
    assertThat(see(1_000, groups(32, "n2", VOTERS, "n3")))
        .endsWith("led 10 groups, which could not accept writes for up to 3.0 s.");
  }

  @Test
  void aFailoverBetweenTwoSamplesIsNotCalledHarmless() {
    assertThat(see(2_000, groups(10, "n3", VOTERS)))
        .endsWith("led 10 groups, which needed an election to accept writes again.");
    assertThat(see(1_000, groups(32, "n1", VOTERS, "n3")))
        .endsWith("led 10 groups, which could not accept writes for up to 3.0 s.");
  }

  @Test
  void anOutageThatWasPartlyObservedIsNotCalledHarmless() {
    outage = NodeOutage.sinceStart("n3", nowMs);
    assertThat(see(6_000, groups(32, "n1", VOTERS, "n3"))).doesNotContain("No group");
    see(1_000, groups(7, null, VOTERS, "n2", "n3"));
    assertThat(see(1_000, groups(7, null, VOTERS, "n2", "n3")))
        .contains("7 of 32 groups were without a quorum, for at least 1.0 s.");
  }

  @Test
  void electionsAreNotChargedToANodeThatLedNothing() {
    outage = new NodeOutage("n3", 32, 0, nowMs);
    assertThat(see(60_000, groups(16, null, VOTERS, "n3")))
        .endsWith("No group was seen unavailable because of it.");
  }

  @Test
  void aLostQuorumCountsAtAnyTimeIfTheNodeIsAVoter() {
    Cohort others = groups(5, null, List.of("n1", "n2", "n4"), "n2", "n4");
    assertThat(see(60_000, groups(7, null, VOTERS, "n2", "n3"), others))
        .endsWith("Up to 7 of 32 groups were without a quorum.");
  }
}
