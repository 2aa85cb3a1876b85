package io.vertxraft.compatibility;

import static io.vertxraft.compatibility.Calls.eventually;
import static io.vertxraft.compatibility.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.DrainOptions;
import io.vertxraft.GroupOptions;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftHost;
import io.vertxraft.examples.kv.Condition;
import io.vertxraft.examples.kv.KvCodec;
import io.vertxraft.examples.kv.KvCommand;
import io.vertxraft.examples.kv.KvKey;
import io.vertxraft.impl.host.ShardSet;
import io.vertxraft.leveldb.StorageOwner;
import io.vertxraft.protocol.IndexGap;
import io.vertxraft.runtime.host.model.Intent;
import io.vertxraft.runtime.host.model.Rebalance;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Starts key-value servers on directories that earlier releases wrote. Each has a snapshot, later
 * entries and client sessions, and one member of each cluster was not closed.
 */
class EarlierKeyValueTest {
  private static final String SINCE_WITNESSES =
      "io.vertxraft.compatibility.EarlierRelease#sinceWitnesses";

  @TempDir Path directory;
  private Cluster cluster;

  @AfterEach
  void stop() throws Exception {
    if (cluster != null) {
      cluster.close();
    }
  }

  private <C extends Cluster> C open(C members, EarlierRelease release) throws Exception {
    cluster = members;
    members.open(release.file(members.file("members.zip")), directory);
    return members;
  }

  /** Returns the values that the group of 1dc2ad6 acknowledged. */
  private static Map<String, String> written() {
    Map<String, String> all = new TreeMap<>();
    for (int i = 0; i < 120; i++) {
      all.put("key-" + i, "value " + i);
    }
    for (int i = 0; i < 50; i++) {
      all.put("session-" + i, "from a session " + i);
    }
    for (int i = 0; i < 15; i++) {
      all.put("large-" + i, ("large " + i + " ").repeat(600));
    }
    all.remove("key-7");
    return all;
  }

  @Test
  void directories_of_format_5_open_with_every_value() throws Exception {
    EarlierRelease release = EarlierRelease.COMMIT_1DC2AD6;
    JsonObject values = open(new KeyValueGroup(), release).read().getJsonObject("values");

    Map<String, String> found = new TreeMap<>();
    values
        .fieldNames()
        .forEach(key -> found.put(key, values.getJsonObject(key).getString("value")));
    assertThat(found).isEqualTo(written());
    cluster.http("n2").served("PUT", "/kv/key-7", "again");
  }

  static List<EarlierRelease> groups() {
    List<EarlierRelease> all = List.of(EarlierRelease.values());
    return EarlierRelease.selected(all.subList(1, all.size()));
  }

  /** In bac874ae, n4 replaced n3, and then n2 lost its disk and was refilled from a snapshot. */
  @ParameterizedTest
  @MethodSource("groups")
  void a_group_opens_with_every_value_session_and_member(EarlierRelease release) throws Exception {
    KeyValueGroup group = open(new KeyValueGroup(), release);

    group.assertContent(release);

    // The other two form a quorum only if both still count as voters.
    group.stop(List.of("n1"));
    group.http("n2").served("PUT", "/kv/key-7", "again");
  }

  @ParameterizedTest
  @MethodSource("io.vertxraft.compatibility.EarlierRelease#selectedSinceIndexGaps")
  void a_restored_group_continues_after_its_gap(EarlierRelease release) throws Exception {
    assertContinuesAfterGap(open(new RestoredGroup(), release), release);
  }

  @ParameterizedTest
  @MethodSource("io.vertxraft.compatibility.EarlierRelease#selectedSinceIndexGaps")
  void a_force_recovered_group_continues_after_its_gap(EarlierRelease release) throws Exception {
    assertContinuesAfterGap(open(new ForcedGroup(), release), release);
  }

  private static void assertContinuesAfterGap(KeyValueGroup group, EarlierRelease release)
      throws Exception {
    JsonObject values = group.assertContent(release).getJsonObject("values");

    String index = group.http("n1").served("PUT", "/kv/key", "again").header("ETag");
    assertThat(Long.parseLong(index.replace("\"", "")))
        .isGreaterThan(values.getJsonObject("key").getLong("index"))
        .isGreaterThan(IndexGap.INDEXES_MIN);
    for (String id : group.runningIds()) {
      assertThat(StorageOwner.of(group.data(id)).formatVersion()).as(id).isEqualTo(8);
    }
  }

  @ParameterizedTest
  @MethodSource(SINCE_WITNESSES)
  void a_witness_supplies_the_log_that_a_data_member_lacks(EarlierRelease release)
      throws Exception {
    WitnessedGroup group = new WitnessedGroup();
    cluster = group;
    Cluster.unzip(release.file(group.file("members.zip")), directory);
    for (String id : Cluster.INITIAL_MEMBERS) {
      assertThat(StorageOwner.of(directory.resolve(id)).formatVersion()).as(id).isEqualTo(9);
    }

    group.start(directory, List.of("n2", WitnessedGroup.WITNESS));
    assertThat(new JsonObject(group.readData("n2").encode()).getJsonObject("values"))
        .isEqualTo(release.json(group.file("members.json")).getJsonObject("values"));

    group.start(directory, List.of("n1"));
    group.assertContent(release);
    group.stop(List.of("n2"));
    group.http("n1").served("PUT", "/kv/key", "again");
  }

  @ParameterizedTest
  @MethodSource(SINCE_WITNESSES)
  void lineages_and_commit_marks_are_read(EarlierRelease release) throws Exception {
    for (String folder : List.of("", "witness/")) {
      Path archive = release.file(folder + "members.zip");

      assertThat(StoredHistories.read(archive, directory.resolve(folder + "stored")))
          .isEqualTo(release.json(folder + StoredHistories.FILE));
    }
  }

  /** With a quorum, the hosts would record all this again. */
  @ParameterizedTest
  @MethodSource(SINCE_WITNESSES)
  void a_lone_host_knows_the_zones_drains_shards_and_rebalance(EarlierRelease release)
      throws Exception {
    KeyValueShards shards = new KeyValueShards();
    cluster = shards;
    Cluster.unzip(release.file(shards.file("members.zip")), directory);
    shards.start(directory, List.of());
    Map<String, String> zones = Map.of("n1", "zone-of-n1", "n2", "zone-of-n2", "n3", "zone-of-n3");
    Rebalance rebalance =
        EarlierRelease.sinceTransactions().contains(release)
            ? new Rebalance(Rebalance.State.FINISHED, "n1", 2)
            : null;

    Cluster.Running host = shards.launch("n1");
    try {
      assertThat(Calls.retried(() -> shards.intent("n1")))
          .isEqualTo(new Intent(true, zones, List.of("n2"), new ShardSet(3, 2, true), rebalance));
    } finally {
      result(host.stop().get());
    }
  }

  @ParameterizedTest
  @MethodSource("io.vertxraft.compatibility.EarlierRelease#selectedSinceHosts")
  void a_sharded_store_opens_with_every_value_and_replica(EarlierRelease release) throws Exception {
    KeyValueShards shards = open(new KeyValueShards(), release);

    JsonObject values = shards.assertContent(release).getJsonObject("values");

    // Without the tombstones, the group would merely be unknown.
    Buffer delete = KvCodec.encode(new KvCommand.Delete(KvKey.of("key"), Condition.NONE));
    eventually(
        () ->
            assertThatThrownBy(
                    () -> result(shards.host("n1").group(KeyValueShards.DESTROYED).apply(delete)))
                .isInstanceOfSatisfying(
                    Rejected.class,
                    refusal ->
                        assertThat(refusal.reason()).isEqualTo(Rejected.Reason.GROUP_DESTROYED)));
    // With two replicas, each of them must acknowledge a write.
    for (String key : List.of("log-0", "log-1", "log-2", "log-3", "log-4", "log-5")) {
      String index = shards.http("n1").served("PUT", "/kv/" + key, "again").header("ETag");
      assertThat(Long.parseLong(index.replace("\"", "")))
          .isGreaterThan(values.getJsonObject(key).getLong("index"));
    }
  }

  @Test
  void a_registry_of_an_earlier_format_is_rebuilt_without_a_lost_voter() throws Exception {
    KeyValueShards shards = open(new KeyValueShards(), EarlierRelease.COMMIT_3E66B3A4);
    RaftHost host = shards.host("n1");
    DrainOptions lost = new DrainOptions().setNodeId("n3").setDryRun(true);
    shards.stop(List.of("n3"));
    eventually(
        () ->
            assertThatThrownBy(() -> result(host.decommission(lost)))
                .hasMessageContaining("rebuild-registry --lost"));

    eventually(() -> result(host.rebuildRegistry(List.of("n3"))));

    eventually(() -> assertThat(result(host.decommission(lost)).dryRun()).isTrue());
    assertThat(shards.intent("n1").isReconciled()).isTrue();
    GroupOptions here = new GroupOptions().setReplicas(List.of("n1"));
    assertThatThrownBy(() -> result(host.createGroup(KeyValueShards.TUNED, here)))
        .isInstanceOfSatisfying(
            Rejected.class,
            refusal -> assertThat(refusal.reason()).isEqualTo(Rejected.Reason.GROUP_EXISTS));
  }

  @ParameterizedTest
  @MethodSource("io.vertxraft.compatibility.EarlierRelease#sinceRegistry")
  void a_registry_knows_its_groups_and_records_new_ones(EarlierRelease release) throws Exception {
    KeyValueShards shards = open(new KeyValueShards(), release);
    RaftHost host = shards.host("n1");
    GroupOptions here = new GroupOptions().setReplicas(List.of("n1"));

    eventually(
        () ->
            assertThatThrownBy(() -> result(host.createGroup(KeyValueShards.TUNED, here)))
                .isInstanceOfSatisfying(
                    Rejected.class,
                    refusal ->
                        assertThat(refusal.reason()).isEqualTo(Rejected.Reason.GROUP_EXISTS)));
    eventually(() -> result(host.createGroup(KeyValueShards.DESTROYED, here)));

    assertThat(shards.describeRegistry())
        .isEqualTo(release.json(shards.file("members.json")).getJsonObject("registry"));
  }
}
