package io.vertxraft.compatibility;

import static io.vertxraft.compatibility.Calls.eventually;
import static io.vertxraft.compatibility.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.DrainOptions;
import io.vertxraft.GroupFilter;
import io.vertxraft.GroupInfo;
import io.vertxraft.GroupOptions;
import io.vertxraft.GroupPage;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftStatus;
import io.vertxraft.SnapshotOutcome;
import io.vertxraft.cli.RaftCtlAccess;
import io.vertxraft.runtime.host.HostRuntime;
import io.vertxraft.runtime.host.model.Intent;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.runtime.host.registry.RegistryAccess;
import io.vertxraft.runtime.host.replica.HostParts;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Hosts with three shards of two replicas. One replica has moved, one node is drained, and of two
 * further groups one overrides an option and one is destroyed. The registry has the creations and a
 * rebalance in its snapshot, the destruction in its log, and a changed number of replicas in each.
 * Finally a backup is restored as a further group.
 */
final class KeyValueShards extends KeyValueGroup {
  static final String MOVED = "shard-0-of-3";
  static final String DESTROYED = "scratch";
  static final String TUNED = "tuned";

  KeyValueShards() {
    super("sharded/", "--shards", "3", "--replicas", "2");
  }

  @Override
  String zone(String id) {
    return "zone-of-" + id;
  }

  RaftHost host(String id) {
    return servers.get(id).host();
  }

  private HostParts parts(String id) {
    return ((HostRuntime) host(id)).parts();
  }

  /** Returns the zones, drains and shards that a host has stored. */
  Intent intent(String id) {
    return parts(id).roster().intent();
  }

  /** No public method returns this replica. */
  private RaftNode registry(String id) {
    return Calls.retried(
        () -> Objects.requireNonNull(parts(id).replicas().get(Roster.REGISTRY).node(), id));
  }

  /** Returns what a rebuild of the registry, or a refill of one of its replicas, would change. */
  JsonObject describeRegistry() {
    JsonObject description = new JsonObject();
    for (String id : servers.keySet()) {
      Roster roster = parts(id).roster();
      if (roster.exists()) {
        RaftNode replica = registry(id);
        Calls.retried(() -> result(replica.checkReplicas()));
        RaftStatus status = result(replica.status());
        description.put(
            id,
            JsonObject.of("identity", roster.registry(), "generation", roster.generation())
                .put("incarnation", status.getIncarnation())
                .put("snapshot", status.getSnapshots().getLastIndex()));
      }
    }
    return new JsonObject(description.encode());
  }

  @Override
  Map<String, RaftNode> replicas() {
    Map<String, RaftNode> nodes = new TreeMap<>();
    for (String id : servers.keySet()) {
      eventually(
          () -> {
            GroupFilter local = new GroupFilter().setLocal(true);
            for (GroupInfo group : result(host(id).listGroups(local)).groups()) {
              RaftNode replica = host(id).replica(group.groupId());
              assertThat(replica).as("%s on %s", group, id).isNotNull();
              nodes.put(id + "/" + group.groupId(), replica);
            }
          });
    }
    return nodes;
  }

  @Override
  JsonArray write() throws Exception {
    RaftHost host = host("n1");
    GroupOptions everywhere = new GroupOptions().setReplicas(INITIAL_MEMBERS);
    result(host.createGroup(DESTROYED, everywhere));
    result(host.createGroup(TUNED, everywhere.setOverrides(JsonObject.of("watchesMax", 3))));
    // The nodes are still balanced, so this moves nothing.
    result(host.rebalance());
    writeKeys("snapshot");
    JsonObject inSnapshot = createInSession(host.replica(TUNED), "snapshot-session");
    result(host.moveReplica(MOVED, "n1", "n3"));
    eventually(() -> assertThat(result(host.status()).replicaCount()).isEqualTo(3));
    result(host.setReplicaCount(TUNED, 2));
    for (String id : INITIAL_MEMBERS) {
      RaftNode registry = registry(id);
      Calls.retried(() -> result(registry.checkReplicas()));
      eventually(
          () ->
              assertThat(result(registry.snapshot()).getOutcome())
                  .isEqualTo(SnapshotOutcome.TAKEN));
    }
    result(host.destroyGroup(DESTROYED));
    result(host.setReplicaCount(MOVED, 1));
    eventually(() -> assertThat(replicas()).hasSize(9));
    snapshot();
    writeKeys("log");
    JsonObject inLog = createInSession(host.replica(TUNED), "log-session");
    result(host.drain(new DrainOptions().setNodeId("n2")));
    eventually(() -> assertThat(intent("n1").drained()).containsExactly("n2"));
    restoreCopy();
    String replica = "n1/" + TUNED;
    return JsonArray.of(inSnapshot.put("replica", replica), inLog.put("replica", replica));
  }

  private void restoreCopy() {
    String backup = data("backup.zip").toString();
    raftctl("backup", backup, "--group", TUNED);
    raftctl("groups", "restore", "copy", backup, "--from", TUNED, "--replica-count", "2");
    eventually(() -> assertThat(replicas()).containsKeys("n1/copy", "n3/copy"));
  }

  private void raftctl(String... words) {
    Stream<String> url = Stream.of("--url", "http://127.0.0.1:" + http("n1").port() + "/raft/");
    String[] all = Stream.concat(Stream.of(words), url).toArray(String[]::new);
    assertThat(RaftCtlAccess.commandLine().execute(all)).as("exit code of raftctl").isZero();
  }

  /** Returns the numbers of replicas that the registry records. */
  private JsonObject replicaCounts(String id, List<String> groups) {
    JsonObject counts = new JsonObject();
    if (intent(id).isRecorded()) {
      RaftNode registry = registry(id);
      groups.forEach(group -> counts.put(group, RegistryAccess.replicaCount(registry, group)));
    }
    return counts;
  }

  @Override
  JsonObject readData(String id) throws Exception {
    List<String> groups =
        Calls.retried(
            () -> {
              GroupPage page = result(host(id).listGroups(new GroupFilter()));
              assertThat(page.unreachable()).isEmpty();
              return page.groups().stream().map(GroupInfo::groupId).toList();
            });
    JsonArray drained = new JsonArray();
    for (String other : servers.keySet()) {
      result(host(other).status()).nodes().stream()
          .filter(node -> node.nodeId().equals(other) && node.draining())
          .forEach(node -> drained.add(other));
    }
    return super.readData(id)
        .put("groups", new JsonArray(groups))
        .put("drained", drained)
        .put("registry", describeRegistry())
        .put("replicaCounts", replicaCounts(id, groups))
        .put("overriddenWatchesMax", replicas().get(id + "/" + TUNED).options().getWatchesMax());
  }
}
