package io.vertxraft.examples.kv;

import static io.vertxraft.examples.kv.ProcessStory.served;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.GroupFilter;
import io.vertxraft.GroupInfo;
import io.vertxraft.RaftHost;
import io.vertxraft.examples.kv.Http.Answer;
import io.vertxraft.examples.kv.ShardLayout.Phase;
import io.vertxraft.server.impl.RaftServer;
import io.vertxraft.server.impl.ServerMain;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sharded nodes with their own storage and transport in one process. */
class ShardedClusterTest {
  private static final int KEYS = 24;

  @TempDir Path directory;

  private final Map<String, RaftServer> running = new TreeMap<>();
  private final Map<String, String> addresses = new TreeMap<>();
  private String members;

  @AfterEach
  void stopAll() {
    List<Future<Void>> stops = running.values().stream().map(RaftServer::stop).toList();
    running.clear();
    stops.forEach(stop -> stop.await());
  }

  @Test
  void any_node_serves_any_key_with_more_nodes_than_replicas() throws Exception {
    initialMembers("n1", "n2", "n3");
    String flags = "--shards 6 --replicas 2 --store-bytes-max 60000";
    start("n3", flags);
    start("n1", flags);
    Await.until(
        "n1 names the missing node",
        () -> http("n1").get("/health").text().contains("n2 does not answer"));
    assertThat(http("n1").put("/kv/a", "x").json().getString("outcome")).isEqualTo("rejected");
    assertThat(groups("n1")).isEmpty();

    start("n2", flags);
    fill("n3");

    Await.until(
        "six shards of two voters",
        () -> groups("n2").stream().filter(group -> group.voters().size() == 2).count() == 6);
    for (String id : running.keySet()) {
      assertThat(running.get(id).host().status().await().replicaCount()).isEqualTo(4);
      assertHasAllKeys(id);
      Answer read = served(() -> http(id).get("/kv/k0"));
      assertThat(read.header("X-Raft-Group")).isEqualTo("shard-3-of-6");
      assertThat(served(() -> http(id).put("/kv/k0", "x", "If-None-Match", "*")).status())
          .isEqualTo(412);
      assertThat(
              served(() -> http(id).get("/kv/k0", "If-None-Match", read.header("ETag"))).status())
          .isEqualTo(304);
      assertThat(served(() -> http(id).put("/kv/k0", "x".repeat(10_000))).text())
          .contains("the key's shard would hold more than 10000 bytes");
      Await.until("readiness", () -> http(id).get("/health").status() == 200);
    }
    assertThat(http("n1").call("POST", "/admin/snapshot", null).text())
        .contains("\"taken\":4,\"skipped\":0");
    Await.until(
        "the audit entry",
        () -> http("n1").get("/raft/api/v1/audit").text().contains("took a snapshot of 4"));
    assertThat(http("n1").get("/metrics").text())
        .contains("raft_kv_requests_total")
        .doesNotContain("shard-");
  }

  @Test
  @Tag("long")
  void an_emptied_first_member_of_a_grown_cluster_creates_no_shards() throws Exception {
    initialMembers("n1", "n2");
    String flags = "--shards 2 --replicas 1";
    start("n1", flags);
    start("n2", flags);
    fill("n2");

    start("n3", "--shards 3");
    assertThatThrownBy(() -> running.get("n3").refused().await())
        .hasMessageContaining("--shards is 3, but the cluster has 2 shards");
    stop("n3");
    start("n3", flags);
    assertHasAllKeys("n3");
    RaftHost added = running.get("n3").host();
    for (int shard = 0; shard < 2; shard++) {
      String groupId = new Sharding(2).groupId(shard);
      String from = groups("n3").get(shard).voters().get(0);
      // A move is refused until the leader sees that n3 is up.
      Await.until(
          "the move of " + groupId,
          () ->
              added.moveReplica(groupId, from, "n3").map(true).otherwise(false).await()
                  || groups("n3").stream()
                      .anyMatch(
                          group ->
                              group.groupId().equals(groupId)
                                  && group.voters().equals(List.of("n3"))));
    }

    stop("n1");
    Files.move(directory.resolve("n1"), directory.resolve("lost"));
    start("n1", flags);

    assertHasAllKeys("n1");
    assertThat(running.get("n1").host().status().await().replicaCount()).isZero();
  }

  @Test
  void an_interrupted_creation_is_resumed_and_keeps_its_data() throws Exception {
    initialMembers("n1");
    start("n1", "--shards 3");
    fill("n1");
    stop("n1");
    new LayoutFile(directory.resolve("n1")).write(new ShardLayout(Phase.CREATING, 3, 1));

    start("n1", "--shards 3 --bootstrap never");

    assertHasAllKeys("n1");
  }

  @Test
  void a_destroyed_shard_is_reported_and_not_created_again() throws Exception {
    initialMembers("n1");
    start("n1", "--shards 2");
    fill("n1");
    running.get("n1").host().destroyGroup("shard-1-of-2").await();
    stop("n1");
    new LayoutFile(directory.resolve("n1")).write(new ShardLayout(Phase.NEW, 2, 1));

    start("n1", "--shards 2");

    Await.until(
        "the alarm",
        () -> http("n1").get("/health").text().contains("shard-1-of-2 is missing from the store"));
    assertThat(groups("n1")).extracting(GroupInfo::groupId).containsExactly("shard-0-of-2");
  }

  @Test
  void a_bootstrap_creates_the_shards_and_can_leave_out_the_first_member() throws Exception {
    initialMembers("n1", "n2", "n3");
    String flags = "--shards 2 --bootstrap never";
    start("n2", flags);
    start("n3", flags);
    Await.until(
        "n2 names the remedy",
        () -> http("n2").get("/health").text().contains("raftctl bootstrap"));

    assertThat(running.get("n3").host().bootstrap(List.of("n1")).await()).isTrue();

    fill("n3");
    start("n1", flags);
    assertHasAllKeys("n1");
  }

  @Test
  void an_unsharded_directory_is_refused_and_stays_usable() throws Exception {
    initialMembers("n1");
    start("n1", "--shards 0");
    fill("n1");
    stop("n1");

    assertThatThrownBy(() -> start("n1", "--shards 2"))
        .hasMessageContaining("it holds an unsharded store, but --shards is 2");

    start("n1", "--bootstrap never");
    assertHasAllKeys("n1");
    assertThat(http("n1").get("/kv/k0").header("X-Raft-Group")).isNull();
  }

  private void initialMembers(String... ids) throws IOException {
    List<String> all = new ArrayList<>();
    for (String id : ids) {
      all.add(id + "=" + address(id));
    }
    members = String.join(",", all);
  }

  private String address(String id) throws IOException {
    addresses.putIfAbsent(id, "127.0.0.1:" + FreePorts.next());
    return addresses.get(id);
  }

  private void start(String id, String flags) throws IOException {
    List<String> words = new ArrayList<>(List.of(flags.split(" ")));
    if (!words.contains("--bootstrap")) {
      words.addAll(List.of("--bootstrap", "auto"));
    }
    words.addAll(List.of("--id", id, "--members", members, "--address", address(id)));
    words.addAll(List.of("--http", "127.0.0.1:" + FreePorts.next(), "--stop-delay-ms", "0"));
    words.addAll(List.of("--data", directory.resolve(id).toString()));
    ServerMain.run(
        new KvProgram(),
        words.toArray(String[]::new),
        Map.of(),
        System.out,
        System.err,
        server -> {
          running.put(
              id, RaftServer.create(server.options(), server.application()).start().await());
          return null;
        });
  }

  private void stop(String id) {
    running.remove(id).stop().await();
  }

  private Http http(String id) {
    return new Http(running.get(id).httpPort());
  }

  private List<GroupInfo> groups(String id) {
    return running.get(id).host().listGroups(new GroupFilter()).await().groups();
  }

  private void fill(String id) throws Exception {
    for (int i = 0; i < KEYS; i++) {
      String key = "k" + i;
      assertThat(served(() -> http(id).put("/kv/" + key, "of " + key)).status()).isEqualTo(200);
    }
  }

  private void assertHasAllKeys(String id) throws Exception {
    List<String> listed = new ArrayList<>();
    JsonObject page;
    do {
      String after = listed.isEmpty() ? "" : listed.get(listed.size() - 1);
      page = served(() -> http(id).get("/kv?limit=10&after=" + after)).json();
      page.getJsonArray("keys").forEach(key -> listed.add(((JsonObject) key).getString("key")));
    } while (page.getBoolean("more"));
    assertThat(listed).isEqualTo(IntStream.range(0, KEYS).mapToObj(i -> "k" + i).sorted().toList());
    for (String key : listed) {
      assertThat(served(() -> http(id).get("/kv/" + key)).text()).isEqualTo("of " + key);
    }
  }
}
