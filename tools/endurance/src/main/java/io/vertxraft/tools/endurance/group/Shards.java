package io.vertxraft.tools.endurance.group;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.tools.endurance.load.Answer;
import io.vertxraft.tools.endurance.load.KvClient;
import io.vertxraft.tools.harness.Launcher;
import io.vertxraft.tools.harness.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Operates and checks a sharded cluster through its consoles. Its nodes are the running members of
 * a {@link Group}. All calls block. Not thread-safe.
 */
public final class Shards {
  /** The number of each shard's replicas. */
  public static final int REPLICAS = 3;

  static final int COUNT = 8;

  private static final String API = "/raft/api/v1/";
  private static final long PATIENCE_SECONDS = 120;
  private static final int LOOK_MS = 200;
  private static final int PAGES = 3;

  /** A condition to wait for. */
  public interface Goal {
    /** Returns what is still missing, or null. */
    String missing() throws IOException, InterruptedException;
  }

  /** A move whose target has joined the group and does not vote yet. */
  public record Move(ServerProcess source, ServerProcess target, ServerProcess leader) {}

  private final Group group;
  private final KvClient client;
  private int looks;

  Shards(Group group, KvClient client) {
    this.group = group;
    this.client = client;
  }

  /** Returns whether a key-value server has the option {@code --shards}, according to its help. */
  public static boolean areSupportedBy(Path server) throws IOException, InterruptedException {
    String help = Launcher.jar(server, Launcher.LIGHT_JVM).arguments("--help").runChecked();
    return help.contains("--shards");
  }

  /** Returns the running nodes. */
  public List<ServerProcess> nodes() {
    return group.members().stream().filter(ServerProcess::isAlive).toList();
  }

  /** Waits for a goal; a violation if it takes too long. */
  public void await(Goal goal) throws IOException, InterruptedException {
    long seconds = group.patienceSeconds(PATIENCE_SECONDS);
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    for (String missing = goal.missing(); missing != null; missing = goal.missing()) {
      if (System.nanoTime() - end > 0) {
        throw violation("after %d s, %s", seconds, missing);
      }
      Thread.sleep(LOOK_MS);
    }
  }

  /** Waits until exactly these nodes are up, each of them is ready, and every shard is healthy. */
  public void awaitSettled(List<ServerProcess> nodes) throws IOException, InterruptedException {
    for (ServerProcess node : nodes) {
      await(
          () -> {
            Group.requireAlive(node);
            Answer health = Group.await(client.get(node.httpPort(), "/health"));
            if (!health.isDone()) {
              return node + " is not ready: " + health.body();
            }
            List<JsonObject> known = objects(get(node, API + "nodes"), "nodes");
            return known.stream().filter(one -> one.getBoolean("up")).count() == nodes.size()
                ? null
                : node + " does not see exactly " + nodes + " as up: " + known;
          });
    }
    awaitHealthy();
  }

  private static boolean isSettled(JsonObject shard) {
    return List.of("ACTIVE", "QUIESCENT").contains(shard.getString("state"))
        && shard.getJsonArray("voters").size() == REPLICAS
        && shard.getJsonArray("learners").isEmpty();
  }

  /** Runs an action of a node's console, and repeats it until it is accepted. */
  public void act(ServerProcess node, String action, JsonObject parameters)
      throws IOException, InterruptedException {
    await(
        () -> {
          Answer answer = Group.await(client.action(node.httpPort(), action, parameters));
          return answer.isDone() ? null : node + " refuses the " + action + ": " + answer.body();
        });
  }

  /** Returns the moves that are copying data now. */
  public List<Move> moves() throws InterruptedException {
    List<JsonObject> steps = new ArrayList<>();
    for (JsonObject operation : objects(get(nodes().get(0), API + "nodes"), "operations")) {
      steps.addAll(objects(operation, "steps"));
    }
    List<Move> moves = new ArrayList<>();
    for (JsonObject shard : shards()) {
      for (JsonObject step : steps) {
        if (step.getString("groupId").equals(shard.getString("groupId"))
            && shard.getJsonArray("learners").contains(step.getString("to"))
            && shard.getString("leaderId") != null) {
          moves.add(
              new Move(
                  node(step.getString("from")),
                  node(step.getString("to")),
                  node(shard.getString("leaderId"))));
        }
      }
    }
    return moves;
  }

  /** Returns a random shard, one of its nodes, and a node that has no replica of it. */
  public List<String> possibleMove(Random random) throws IOException, InterruptedException {
    JsonObject shard = awaitHealthy().get(random.nextInt(COUNT));
    JsonArray voters = shard.getJsonArray("voters");
    String target =
        nodes().stream()
            .map(ServerProcess::id)
            .filter(id -> !voters.contains(id))
            .findFirst()
            .orElseThrow();
    return List.of(shard.getString("groupId"), voters.getString(random.nextInt(REPLICAS)), target);
  }

  /** Returns why these nodes do not hold all replicas in equal shares, or null if they do. */
  public String imbalance(List<ServerProcess> nodes) throws InterruptedException {
    List<JsonObject> shards = shards();
    List<Long> held = new ArrayList<>();
    for (ServerProcess node : nodes) {
      held.add(
          shards.stream()
              .filter(shard -> isSettled(shard) && shard.getJsonArray("voters").contains(node.id()))
              .count());
    }
    long all = (long) COUNT * REPLICAS;
    long share = all / nodes.size();
    return held.stream().mapToLong(Long::longValue).sum() == all
            && held.stream().allMatch(replicas -> replicas == share || replicas == share + 1)
        ? null
        : nodes + " hold " + held + " settled replicas: " + get(nodes.get(0), API + "nodes");
  }

  /** Moves replicas until all running nodes hold equal shares. */
  public void rebalance() throws IOException, InterruptedException {
    if (imbalance(nodes()) != null) {
      act(nodes().get(0), "rebalance", new JsonObject());
      await(() -> imbalance(nodes()));
    }
  }

  /** Returns the incarnation of each replica on a node, by group id. */
  public Map<String, String> incarnations(ServerProcess node)
      throws IOException, InterruptedException {
    Map<String, String> incarnations = new TreeMap<>();
    for (JsonObject shard : awaitHealthy()) {
      if (shard.getJsonArray("voters").contains(node.id())) {
        String id = shard.getString("groupId");
        await(
            () -> {
              JsonObject status =
                  get(node, "/raft/groups/" + id + "/api/v1/state").getJsonObject("status");
              incarnations.put(id, status == null ? null : status.getString("incarnation"));
              return incarnations.get(id) == null ? node + " has no incarnation for " + id : null;
            });
      }
    }
    return incarnations;
  }

  /** Waits until every shard is healthy, and returns them. */
  private List<JsonObject> awaitHealthy() throws IOException, InterruptedException {
    List<JsonObject> all = new ArrayList<>();
    await(
        () -> {
          all.clear();
          all.addAll(shards());
          return all.size() == COUNT && all.stream().allMatch(Shards::isSettled)
              ? null
              : "not all shards are healthy: " + all;
        });
    return all;
  }

  /** Waits until a node reports that it has no replica of a shard. */
  public void awaitNoReplicas(ServerProcess node) throws IOException, InterruptedException {
    await(
        () ->
            objects(get(node, API + "nodes"), "nodes").stream()
                    .anyMatch(
                        one ->
                            one.getString("nodeId").equals(node.id())
                                && one.getInteger("replicas") == 0)
                ? null
                : node + " still has replicas");
  }

  /** Waits until a node has neither replicas nor their files. */
  public void awaitEmpty(ServerProcess node) throws IOException, InterruptedException {
    awaitNoReplicas(node);
    await(
        () -> {
          List<String> files = new ArrayList<>(names(node.data().resolve("snapshots")));
          files.addAll(names(node.data().resolve("events")));
          // These files belong to no single group.
          files.removeAll(List.of("history", "marks", "0.mark"));
          return files.isEmpty() ? null : node + " still has " + files;
        });
  }

  private static List<String> names(Path directory) throws IOException {
    if (!Files.exists(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(file -> file.getFileName().toString()).toList();
    }
  }

  /**
   * Reads and lists every key through every node.
   *
   * @return the number of reads
   */
  public int checkKeys() throws IOException, InterruptedException {
    List<ServerProcess> nodes = nodes();
    int reads =
        Group.await(group.load().check(nodes.stream().map(ServerProcess::httpPort).toList(), 0));
    for (ServerProcess node : nodes) {
      checkListing(node);
    }
    return reads;
  }

  /** Compares the replicas of every shard. */
  void checkReplicas() throws IOException, InterruptedException {
    for (JsonObject shard : awaitHealthy()) {
      await(() -> unverified(shard.getString("groupId")));
    }
    Replicas.requireNoAlarm(group.members());
  }

  private void checkListing(ServerProcess node) throws IOException, InterruptedException {
    List<String> listed = new ArrayList<>();
    int keys = group.load().keys();
    await(
        () -> {
          String after = listed.isEmpty() ? "" : listed.get(listed.size() - 1);
          JsonObject page = get(node, "/kv?limit=" + (keys / PAGES + 1) + "&after=" + after);
          objects(page, "keys").forEach(key -> listed.add(key.getString("key")));
          return page.getBoolean("more", true) ? node + " has not listed all keys" : null;
        });
    if (!listed.equals(IntStream.range(0, keys).mapToObj(KvClient::name).sorted().toList())) {
      throw violation("%s does not list the %d keys in order: %s", node, keys, listed);
    }
  }

  private String unverified(String groupId) throws InterruptedException {
    for (JsonObject shard : shards()) {
      if (shard.getString("groupId").equals(groupId) && shard.getString("leaderId") != null) {
        int port = node(shard.getString("leaderId")).httpPort();
        Answer check = Group.await(client.groupAction(port, groupId, "check-replicas"));
        return Replicas.allAgree(check) ? null : groupId + " is not verified: " + check.body();
      }
    }
    return groupId + " has no leader";
  }

  /** A console reuses a listing for a second, unless the request differs. */
  private List<JsonObject> shards() throws InterruptedException {
    return objects(get(nodes().get(0), API + "groups?limit=" + (COUNT + looks++ % 100)), "groups");
  }

  private ServerProcess node(String id) {
    return group.members().stream().filter(one -> one.id().equals(id)).findFirst().orElseThrow();
  }

  /** Returns an empty object if the request fails. */
  private JsonObject get(ServerProcess node, String uri) throws InterruptedException {
    Answer answer = Group.await(client.get(node.httpPort(), uri));
    return answer.isDone() ? answer.json() : new JsonObject();
  }

  private static List<JsonObject> objects(JsonObject json, String key) {
    return json.getJsonArray(key, new JsonArray()).stream().map(JsonObject.class::cast).toList();
  }

  private static Violation violation(String format, Object... values) {
    return new Violation(String.format(Locale.ROOT, format, values));
  }
}
