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
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Hosts with three shards of two replicas. One replica has moved, one node is drained, and of two
 * further groups one overrides an option and one is destroyed.
 */
final class KeyValueShards extends KeyValueGroup {
  static final String MOVED = "shard-0-of-3";
  static final String DESTROYED = "scratch";
  private static final String TUNED = "tuned";

  KeyValueShards() {
    super("sharded/", "--shards", "3", "--replicas", "2");
  }

  RaftHost host(String id) {
    return servers.get(id).host();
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
    writeKeys("snapshot");
    JsonObject inSnapshot = createInSession(host.replica(TUNED), "snapshot-session");
    result(host.moveReplica(MOVED, "n1", "n3"));
    eventually(() -> assertThat(result(host.status()).replicaCount()).isEqualTo(3));
    result(host.destroyGroup(DESTROYED));
    eventually(() -> assertThat(replicas()).hasSize(9));
    snapshot();
    writeKeys("log");
    JsonObject inLog = createInSession(host.replica(TUNED), "log-session");
    result(host.drain(new DrainOptions().setNodeId("n2")));
    String replica = "n1/" + TUNED;
    return JsonArray.of(inSnapshot.put("replica", replica), inLog.put("replica", replica));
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
        .put("overriddenWatchesMax", replicas().get(id + "/" + TUNED).options().getWatchesMax());
  }
}
