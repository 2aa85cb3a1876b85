package io.vertxraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The options and value types of a host. */
class RaftHostOptionsTest {
  private static final Member N1 = new Member("n1", "::1", 7101);
  private static final Member N2 = new Member("n2", "localhost", 7102);

  private final RaftHostOptions host =
      new RaftHostOptions().setClusterId("c").setNodeId("n1").addNode(N1).addNode(N2);

  private static JsonObject wire(JsonObject json) {
    return new JsonObject(json.encode());
  }

  @Test
  void optionsSurviveJsonAndCopying() {
    host.setFreeHeapPercentMin(5);
    host.setGroupsMax(7).setBalanceLeaders(false).getGroupDefaults().setElectionTimeoutMs(700);
    GroupOptions group =
        new GroupOptions().setReplicas("n1", "n2").setOverrides(JsonObject.of("watchesMax", 3));
    GroupFilter filter = new GroupFilter().addState(GroupState.FAILED).setAfter("x").setLimit(3);
    DrainOptions drain = new DrainOptions().setNodeId("n2").setDryRun(true).setWaitMs(0);

    assertThat(new RaftHostOptions(new RaftHostOptions(wire(host.toJson()))).validate())
        .hasToString(host.toString());
    assertThat(new GroupOptions(new GroupOptions(wire(group.toJson()))).validate())
        .hasToString(group.toString());
    assertThat(new GroupFilter(new GroupFilter(wire(filter.toJson()))))
        .hasToString(filter.toString());
    assertThat(new DrainOptions(new DrainOptions(wire(drain.toJson()))))
        .hasToString(drain.toString());
    assertThat(host.effectiveQuiesceAfterMs()).isEqualTo(1_400);
  }

  @Test
  void theLimitsDefaultTo10000GroupsAndAQuarterOfTheHeap() {
    assertThat(host.getGroupsMax()).isEqualTo(10_000);
    assertThat(host.effectiveMemoryBytesMax()).isEqualTo(Runtime.getRuntime().maxMemory() / 4);
  }

  @Test
  void valuesSurviveJson() {
    GroupInfo info =
        new GroupInfo("g", GroupState.NO_LEADER, null, 3, List.of("n1"), List.of("n2"), 9, "why");
    GroupPage page =
        new GroupPage(List.of(info), "g", 2, Map.of(GroupState.NO_LEADER, 2), List.of("n3"));
    DrainReport report =
        new DrainReport(
            DrainReport.Kind.DRAIN,
            "n1",
            true,
            false,
            1,
            2,
            List.of(new DrainReport.Step("g", "n1", null, "why")));
    HostStatus status =
        new HostStatus(
            "n1",
            NodeState.FAILED,
            "why",
            page.counts(),
            1,
            Map.of("command", 4L),
            new HostStatus.Budget(1, 2, 3, 4, 5, 6, 7, 8, 9),
            List.of(),
            List.of(report),
            List.of(new NodeInfo("n1", "h:1", true, 1, 2, 3, true, false)),
            Map.of("a", "b"));

    assertThat(GroupPage.fromJson(wire(page.toJson()))).isEqualTo(page);
    assertThat(HostStatus.fromJson(wire(status.toJson()))).isEqualTo(status);
    assertThat(status.replicas()).containsEntry(GroupState.ACTIVE, 0);
  }

  @Test
  void overridesReplaceOnlyTheDefaultsThatTheyName() {
    host.getGroupDefaults().setWatchesMax(5).setReadsInFlightMax(6).getSnapshots().setKept(7);
    JsonObject overrides =
        JsonObject.of("watchesMax", 50, "snapshots", JsonObject.of("entries", 70_000));

    RaftOptions options =
        host.forGroup("g", List.of(N1, N2), new GroupOptions().setOverrides(overrides));

    assertThat(options.getClusterId() + options.getGroupId() + options.getNodeId())
        .isEqualTo("cgn1");
    assertThat(options.getWatchesMax()).isEqualTo(50);
    assertThat(options.getReadsInFlightMax()).isEqualTo(6);
    assertThat(options.getSnapshots().toJson().getInteger("kept")).isEqualTo(7);
    assertThat(options.getSnapshots().toJson().getInteger("entries")).isEqualTo(70_000);
    assertThat(host.getGroupDefaults().getWatchesMax()).isEqualTo(5);
  }

  @Test
  void aJoiningReplicaAdvertisesItsNodesAddress() {
    assertThat(host.forGroup("g", List.of(N2), new GroupOptions()).getAddress())
        .isEqualTo("[::1]:7101");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"electionTimeoutMs\":500}",
        "{\"election-timeout-ms\":500}",
        "{\"nodeId\":\"n2\"}",
        "{\"stateBytesMax\":1}",
        "{\"watchMax\":1}",
        "{\"watchesMax\":0}"
      })
  void invalidOverridesAreRefused(String overrides) {
    GroupOptions group = new GroupOptions().setOverrides(new JsonObject(overrides));

    assertThatIllegalArgumentException().isThrownBy(() -> host.forGroup("g", List.of(N1), group));
  }

  @Test
  void invalidNodesAndReplicasAreRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(new RaftHostOptions(host).setNodeId("n3")::validate)
        .withMessageContaining("'n3' is not among the nodes");
    assertThatIllegalArgumentException()
        .isThrownBy(host.addNode(N2)::validate)
        .withMessage("nodes lists the id 'n2' twice");
    assertThatIllegalArgumentException()
        .isThrownBy(new GroupOptions().setReplicas("n1", "n1")::validate)
        .withMessage("replicas lists the node 'n1' twice");
    assertThatIllegalArgumentException()
        .isThrownBy(new GroupOptions().setReplicas("n1").setReplicaCount(3)::validate)
        .withMessageContaining("set only one");
  }

  /** A repeated creation compares them with the stored ones, and earlier releases read them. */
  @Test
  void overridesFromSnapshotOptionsHaveTheKeysOfEarlierReleases() {
    JsonObject overrides = JsonObject.of("snapshots", new SnapshotOptions().setKept(3).toJson());
    String keys =
        "intervalMs entries logBytes entriesMin kept retainEntries retainBytes compressed"
            + " retainForFollowersBytesMax saveTimeoutMs receiveTimeoutMs loadTimeoutMs chunkBytes"
            + " chunksInFlightMax chunkTimeoutMs fromFollowers";

    for (GroupOptions options :
        List.of(
            new GroupOptions().setOverrides(overrides),
            new GroupOptions(JsonObject.of("overrides", overrides)))) {
      assertThat(options.getOverrides().getJsonObject("snapshots").fieldNames())
          .containsExactlyInAnyOrder(keys.split(" "));
    }
  }

  @Test
  void anOverriddenSnapshotTriggerIsExact() {
    GroupOptions exact =
        new GroupOptions()
            .setOverrides(JsonObject.of("snapshots", JsonObject.of("entries", 100_000)));
    GroupOptions other = new GroupOptions().setOverrides(JsonObject.of("watchesMax", 3));

    assertThat(exact.applyTo(new RaftOptions()).getSnapshots().isProportional()).isFalse();
    assertThat(other.applyTo(new RaftOptions()).getSnapshots().isProportional()).isTrue();
  }
}
