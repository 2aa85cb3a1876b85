package io.vertxraft.runtime.host.listing;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertxraft.DrainReport.Step;
import io.vertxraft.GroupInfo;
import io.vertxraft.GroupState;
import io.vertxraft.impl.host.Placement;
import io.vertxraft.impl.quorum.QuorumSummary;
import io.vertxraft.runtime.host.reconciliation.Capacity;
import io.vertxraft.runtime.host.reconciliation.MovePlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The rows of listings, their merging, and the moves that are planned from them. */
class GroupListingTest {
  private static final List<String> THREE = List.of("n1", "n2", "n3");
  private static final Set<String> ALL = new TreeSet<>(THREE);

  private static ReplicaRow row(
      GroupState state, String leaderId, long term, long identity, boolean leads) {
    return new ReplicaRow(
        new GroupInfo("g", state, leaderId, term, THREE, List.of(), 9, "why"),
        identity,
        leads,
        false,
        0);
  }

  @Test
  void theFormOfARowIsFixedAndMayGrow() {
    String sent = "[\"g\",\"DEGRADED\",\"n1\",4,\"n1,n2,n3\",\"\",9,\"why\",-7,true";
    ReplicaRow row = row(GroupState.DEGRADED, "n1", 4, -7, true);

    assertThat(RowCodec.encode(row).encode())
        .isEqualTo(sent + ",\"\",\"n1,n2,n3;n1,n2,n3;;L;\",false,0]");
    assertThat(new RowCodec().decode(RowCodec.encode(row))).isEqualTo(row);
    JsonArray grown =
        new JsonArray(
            sent + ",\"n1,n3\",\"n1,n2|n1,n3;n1,n3;n1=UP,n3=NEW;CRX;n3;later\",\"later\"]");
    assertThat(new RowCodec().decode(grown).info().inSync()).containsExactly("n1", "n3");
    assertThat(new RowCodec().decode(grown).info().quorum())
        .isEqualTo(
            new GroupInfo.Quorum(
                List.of(List.of("n1", "n2"), List.of("n1", "n3")),
                List.of("n1", "n3"),
                Map.of("n1", "UP", "n3", "NEW"),
                true,
                false,
                true,
                List.of(),
                List.of("n3")));
    JsonArray newer = RowCodec.encode(row).set(1, "SPLITTING");
    assertThat(new RowCodec().decode(newer)).isEqualTo(row);
  }

  private static ReplicaRow ledByN1(boolean leads, long term, String... inSync) {
    GroupInfo info =
        new GroupInfo(
            "g", GroupState.ACTIVE, "n1", term, THREE, List.of(), 9, null, List.of(inSync));
    return new ReplicaRow(info, 1, leads, false, 0);
  }

  private static List<String> inSync(Map<String, ReplicaRow> rows) {
    return GroupMerge.of(rows, rows.keySet(), false).inSync();
  }

  @Test
  void aVoterIsInSyncOnlyIfTheLeaderAndTheVoterItselfReportIt() {
    ReplicaRow leader = ledByN1(true, 4, "n1", "n2", "n3");
    ReplicaRow n2 = ledByN1(false, 4, "n2");
    ReplicaRow n3 = ledByN1(false, 4, "n3");

    assertThat(inSync(Map.of("n1", leader, "n2", n2, "n3", n3))).isEqualTo(THREE);
    assertThat(inSync(Map.of("n1", leader, "n3", n3))).containsExactly("n1", "n3");
    assertThat(inSync(Map.of("n1", leader, "n2", ledByN1(false, 4), "n3", ledByN1(false, 3, "n3"))))
        .containsExactly("n1");
    assertThat(inSync(Map.of("n1", ledByN1(true, 4, "n1", "n2"), "n2", n2, "n3", n3)))
        .containsExactly("n1", "n2");
    assertThat(inSync(Map.of("n2", n2, "n3", n3))).isEmpty();
  }

  @Test
  void anIsolatedFollowerCannotSucceedTheLeader() {
    JsonArray sent = RowCodec.encode(ledByN1(false, 4, "n2"));
    ReplicaRow n2 = new RowCodec().decode(sent.set(11, sent.getString(11) + "n2"));

    GroupInfo group =
        GroupMerge.of(Map.of("n1", ledByN1(true, 4, "n1", "n2"), "n2", n2), ALL, false);

    assertThat(QuorumSummary.of(group).ineligible()).containsExactly("n2");
  }

  @Test
  void aGroupWhoseReplicasAreAllStartingHasNotLostItsQuorum() {
    GroupInfo starting =
        new GroupInfo("g", GroupState.NO_LEADER, null, 0, List.of(), List.of(), 0, "starting");

    assertThat(QuorumSummary.of(starting).state()).hasToString("UNKNOWN");
  }

  @Test
  void theLeaderOfTheNewestTermIsBelieved() {
    Map<String, ReplicaRow> rows =
        Map.of(
            "n1",
            row(GroupState.ACTIVE, "n1", 4, 1, true),
            "n2",
            row(GroupState.QUIESCENT, "n2", 5, 1, true),
            "n3",
            row(GroupState.NO_LEADER, null, 5, 1, false));

    assertThat(GroupMerge.of(rows, ALL, false)).isEqualTo(rows.get("n2").info());
  }

  @Test
  void aFollowerIsBelievedOnlyIfItsLeaderHasNotAnswered() {
    Map<String, ReplicaRow> rows = Map.of("n2", row(GroupState.ACTIVE, "n1", 4, 1, false));

    assertThat(GroupMerge.of(rows, Set.of("n2"), false).leaderId()).isEqualTo("n1");
    assertThat(GroupMerge.of(rows, ALL, false).state()).isEqualTo(GroupState.NO_LEADER);
  }

  @Test
  void aFailedReplicaShowsAndAFormerGroupOfTheSameIdDoesNot() {
    ReplicaRow leader = row(GroupState.ACTIVE, "n1", 1, 2, true);
    ReplicaRow former = row(GroupState.NO_LEADER, null, 8, 1, false);

    GroupInfo merged =
        GroupMerge.of(
            Map.of("n1", leader, "n2", row(GroupState.FAILED, null, 1, 2, false), "n4", former),
            ALL,
            false);

    assertThat(merged)
        .extracting(GroupInfo::state, GroupInfo::term, GroupInfo::detail)
        .containsExactly(GroupState.FAILED, 1L, "n2: why");
  }

  @Test
  void aPlanEvensOutTenThousandGroupsWithinTheCapacities() {
    List<GroupInfo> groups = new ArrayList<>();
    for (int i = 0; i < 10_000; i++) {
      groups.add(new GroupInfo("g" + i, GroupState.QUIESCENT, "n1", 1, THREE, List.of(), 1, null));
    }
    Map<String, Integer> capacities =
        Map.of("n1", 10_000, "n2", 10_000, "n3", 10_000, "n4", 10_000, "n5", 2_000);

    Map<String, Placement.Node> nodes = new TreeMap<>();
    capacities.forEach(
        (id, limit) ->
            nodes.put(id, new Placement.Node(Placement.Condition.READY, null, limit, 0, true)));

    List<Step> steps =
        new MovePlan(groups, new Placement(nodes), new Capacity(Map.of()), Map.of()).even();

    Map<String, Integer> gains = new TreeMap<>();
    for (Step step : steps) {
      gains.merge(step.from(), -1, Integer::sum);
      gains.merge(step.to(), 1, Integer::sum);
    }
    assertThat(gains.values()).containsExactly(-3_000, -3_000, -3_000, 7_000, 2_000);
    assertThat(steps).hasSize(9_000);
  }
}
