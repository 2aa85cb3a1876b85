package io.vertxraft.console.impl.host;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import io.vertxraft.DrainReport;
import io.vertxraft.DrainReport.Step;
import io.vertxraft.GroupInfo;
import io.vertxraft.GroupPage;
import io.vertxraft.GroupState;
import io.vertxraft.HostStatus;
import io.vertxraft.NodeInfo;
import io.vertxraft.NodeState;
import io.vertxraft.RaftHost;
import io.vertxraft.RegistryStatus;
import io.vertxraft.RegistryStatus.Gap;
import io.vertxraft.RegistryStatus.Kind;
import io.vertxraft.console.ScriptedHost;
import io.vertxraft.impl.quorum.GroupIndex;
import io.vertxraft.impl.quorum.GroupOverview;
import io.vertxraft.impl.status.OwnAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A cluster whose nodes are named after their zones, and last reported 12 replicas each. */
class ClusterBannerTest {
  private final RaftHost host = new ScriptedHost(0).host();
  private final List<List<String>> groups = new ArrayList<>();
  private List<String> nodes = List.of("a1", "a2", "b1", "b2", "c1", "c2");
  private List<String> down = List.of();
  private List<DrainReport> operations = List.of();
  private List<Gap> gaps = List.of();
  private GroupOverview.Lost lost = GroupOverview.Lost.NONE;

  private Map<String, String> attributes = Map.of();

  private void place(int count, String... voters) {
    for (int i = 0; i < count; i++) {
      groups.add(List.of(voters));
    }
  }

  private GroupInfo group(int number) {
    List<String> voters = groups.get(number);
    List<String> up = voters.stream().filter(id -> !down.contains(id)).toList();
    Map<String, String> conditions =
        voters.stream().collect(toMap(id -> id, id -> up.contains(id) ? "UP" : "DOWN"));
    return new GroupInfo(
        "g" + number,
        up.equals(voters) ? GroupState.QUIESCENT : GroupState.DEGRADED,
        up.get(0),
        1,
        voters,
        List.of(),
        1,
        null,
        up,
        new GroupInfo.Quorum(
            List.of(voters), voters, conditions, false, true, false, List.of(), List.of()));
  }

  private NodeInfo node(String id) {
    return new NodeInfo(
        id, id, !down.contains(id), 0, 12, 0, false, false, id.substring(0, 1), null);
  }

  private HostStatus status(String nodeId) {
    return new HostStatus(
        nodeId,
        NodeState.RUNNING,
        null,
        Map.of(),
        0,
        Map.of(),
        new HostStatus.Budget(100, 0, 0, 0, 0, 0, 0, 0, 0),
        List.of(),
        nodeId.equals("b1") ? operations : List.of(),
        nodes.stream().map(this::node).toList(),
        attributes,
        0,
        nodeId.substring(0, 1),
        null,
        null,
        new RegistryStatus(nodes, "b1", gaps));
  }

  private HostPicture picture() {
    GroupIndex index = new GroupIndex();
    for (int i = 0; i < groups.size(); i++) {
      index.set("g" + i, group(i));
    }
    GroupOverview all = index.overview(down);
    List<HostStatus> statuses =
        nodes.stream().filter(id -> !down.contains(id)).map(this::status).toList();
    return new HostPicture(
        "shop",
        statuses,
        new GroupPage(List.of(), null, 0, all.counts(), down),
        GroupTotals.of(all.cohorts(), lost),
        new ClusterMap(all, null),
        new NodeLayout(statuses, all.cohorts()),
        new JsonObject(),
        Map.of());
  }

  private String banner(String field) {
    return picture().healthJson().getJsonObject("banner").getString(field);
  }

  private JsonObject first(String list) {
    return picture().toJson(host).getJsonArray(list).getJsonObject(0);
  }

  private void run(DrainReport.Kind kind, String nodeId, String... problems) {
    List<Step> steps = new ArrayList<>();
    for (String problem : problems) {
      steps.add(new Step("g" + steps.size(), nodeId, "a2", problem));
    }
    operations = List.of(new DrainReport(kind, nodeId, false, false, 1, steps.size(), steps));
  }

  @Test
  void aClusterThatWasNeverCreatedIsWaiting() {
    down = List.of("c2");
    attributes = Map.of(OwnAttributes.AWAITS_BOOTSTRAP, "no cluster: run `touch`");

    assertThat(banner("title")).isEqualTo("Waiting");
    assertThat(banner("headline")).isEqualTo("no cluster has been created; c2 is down");
    assertThat(banner("nextStep")).isEqualTo("No cluster: run `touch`.");
  }

  @Test
  void aLostZoneIsNamed() {
    place(1, "a1", "b1", "c1");
    down = List.of("a1", "a2", "c2");

    assertThat(banner("cause")).startsWith("zone a is down (a1 and a2); c2 is down;");
  }

  @Test
  void theNextStepFollowsARepair() {
    place(2, "a1", "b1", "c1");
    down = List.of("a1");
    assertThat(banner("nextStep")).startsWith("Start a1").contains("Decommission");

    run(DrainReport.Kind.REPAIR, "a1", "the members are changing", null);
    assertThat(banner("nextStep")).isEqualTo("Wait for the repair of a1 to finish.");
    assertThat(first("operations").getString("pauseReason")).isNull();

    run(DrainReport.Kind.REPAIR, "a1", "a2 is short of heap", "a2 is short of heap");
    assertThat(banner("nextStep"))
        .startsWith("The repair of a1 is paused: a2 is short of heap. Start a1");
    assertThat(first("operations").getString("pauseReason")).isEqualTo("a2 is short of heap");

    run(DrainReport.Kind.DECOMMISSION, "a1", "no leader", "a2 is short of heap");
    assertThat(banner("nextStep")).startsWith("The decommission of a1 is paused: g0: no leader.");
  }

  @Test
  void aRepairDoesNotHideAnotherNodeThatIsDown() {
    place(1, "a1", "b1", "c1");
    place(1, "a2", "b2", "c2");
    down = List.of("a1", "c2");
    run(DrainReport.Kind.REPAIR, "a1", (String) null);

    assertThat(banner("nextStep")).startsWith("Wait for the repair of a1").contains("c2 at c2");
  }

  @Test
  void aDeadNodeHasTheReplicasThatGroupsStillList() {
    place(5, "a1", "b1", "c1");
    down = List.of("a1");
    assertThat(first("nodes").getInteger("replicas")).isEqualTo(5);

    groups.replaceAll(voters -> List.of("a2", "b1", "c1"));
    assertThat(first("nodes").getInteger("replicas")).isZero();
    assertThat(banner("nextStep")).startsWith("No group has a replica on a1.");

    lost = new GroupOverview.Lost(List.of("only-on-a1"), 1, Set.of("a1"));
    assertThat(first("nodes").getInteger("replicas")).isEqualTo(12);
  }

  @Test
  void aNodeThatReturnsEmptyNeedsARebalance() {
    place(6, "a2", "b1", "c1");
    place(6, "a2", "b2", "c2");
    assertThat(banner("state")).isEqualTo("HEALTHY");
    assertThat(banner("nextStep"))
        .isEqualTo("a1 holds far fewer replicas than other nodes. Run 'raftctl nodes rebalance'.");

    run(DrainReport.Kind.REBALANCE, "b1", (String) null);
    assertThat(banner("nextStep")).startsWith("Wait for the rebalance");
  }

  @Test
  void noRebalanceIsAdvisedThatTheZonesRuleOut() {
    nodes = List.of("a1", "a2", "a3", "b1", "c1");
    List.of("a1", "a2", "a3").forEach(id -> place(4, id, "b1", "c1"));

    assertThat(banner("nextStep")).isNull();
  }

  @Test
  void aGapAwaitsTheOperationThatClosesIt() {
    place(1, "a1", "b1");
    gaps = List.of(new Gap(Kind.FEW_REPLICAS, 1, List.of("g0")));
    run(DrainReport.Kind.REPAIR, "*", (String) null);

    assertThat(banner("nextStep"))
        .isEqualTo("Wait for the addition of missing replicas to finish.");
  }

  @Test
  void singleCopiesAreNamedWithTheirRemedyButAreNoFault() {
    place(4, "a1");
    gaps = List.of(new Gap(Kind.SINGLE_COPY, 4, List.of("g0")));

    assertThat(banner("state")).isEqualTo("HEALTHY");
    assertThat(banner("effect")).endsWith("As recorded, 4 groups have a single copy.");
    assertThat(banner("nextStep")).contains("raftctl nodes rebalance --replicas 3");
  }

  private String headline(int number) {
    return GroupRows.row(group(number), host, picture().layout()).getString("headline");
  }

  @Test
  void fragileGroupsAreCountedAndNotCalledHealthy() {
    place(1, "a1", "b1", "c1");
    place(1, "b1");
    place(1, "b1", "c1");
    place(6, "a1", "a2", "b1");

    assertThat(picture().toJson(host).getInteger("fragile")).isEqualTo(8);
    assertThat(List.of(headline(0), headline(1), headline(2), headline(3)))
        .containsExactly(
            "Healthy and idle",
            "Available, but has a single copy",
            "Available, but has only two voters",
            "Available, but depends on one zone");

    nodes = List.of("b1", "c1");
    assertThat(headline(1)).isEqualTo("Healthy and idle");
  }
}
