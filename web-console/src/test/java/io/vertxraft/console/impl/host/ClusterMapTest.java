package io.vertxraft.console.impl.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import io.vertxraft.GroupInfo;
import io.vertxraft.GroupState;
import io.vertxraft.impl.quorum.GroupIndex;
import io.vertxraft.impl.quorum.GroupOverview;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ClusterMapTest {
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
  private final GroupLoad load = new GroupLoad();

  private static GroupInfo group(String id, GroupState state, long term, long commitIndex) {
    String leader = state == GroupState.NO_LEADER ? null : "n1";
    return new GroupInfo(
        id, state, leader, term, List.of("n1", "n2"), List.of("n3"), commitIndex, null);
  }

  private static List<GroupInfo> at(long term, long commitIndex) {
    return List.of(group("g", GroupState.ACTIVE, term, commitIndex));
  }

  private static GroupOverview overview(List<GroupInfo> groups) {
    GroupIndex index = new GroupIndex();
    groups.forEach(group -> index.set(group.groupId(), group));
    return new GroupOverview(index.overview(List.of()).cohorts(), groups, List.of());
  }

  private static JsonObject share(ClusterMap map, String nodeId) {
    return map.toJson(nodeId, GroupInfo::toJson);
  }

  private static List<String> notable(ClusterMap map, String nodeId) {
    return share(map, nodeId).getJsonArray("notable").stream()
        .map(row -> ((JsonObject) row).getString("groupId"))
        .toList();
  }

  @Test
  void aRateNeedsTwoRecentListingsOfOneTerm() {
    assertThat(load.advance(at(1, 100), SECOND)).isEmpty();
    assertThat(load.advance(at(1, 150), 3 * SECOND)).contains(Map.of("g", 25.0));
    assertThat(load.advance(at(9, 1L << 40), 4 * SECOND)).contains(Map.of());
    assertThat(load.advance(at(9, 1L << 41), 60 * SECOND)).isEmpty();
  }

  @Test
  void onlyTheWorstAndTheBusiestGroupsAreNamed() {
    List<GroupInfo> groups = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      groups.add(group("g" + i, GroupState.DEGRADED, 1, 1));
    }
    List.of("m1", "m2", "m3").forEach(id -> groups.add(group(id, GroupState.MOVING, 1, 1)));
    groups.add(group("lost", GroupState.NO_LEADER, 1, 1));

    ClusterMap map =
        new ClusterMap(
            overview(groups), Map.of("g1", 1.0, "g2", 40.0, "g3", 2.0, "g999", 7.0, "m1", 9.0));

    assertThat(notable(map, "n1")).containsExactly("lost", "m1", "m2", "g2", "g999");
    assertThat(notable(map, "n3")).containsExactly("lost", "m1", "m2");
    assertThat(share(map, "n3").getJsonObject("states"))
        .isEqualTo(JsonObject.of("NO_LEADER", 1, "DEGRADED", 1_000, "MOVING", 3));
    assertThat(share(map, "n1").getDouble("entriesPerSecond")).isEqualTo(59);
    assertThat(share(map, "n2").getDouble("entriesPerSecond")).isZero();
    assertThat(share(new ClusterMap(overview(groups), null), "n1").getDouble("entriesPerSecond"))
        .isNull();
  }
}
