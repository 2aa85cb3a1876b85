package io.vertxraft.runtime.host.model;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.impl.backup.HostDirectory;
import io.vertxraft.impl.json.JsonLists;
import io.vertxraft.protocol.MembershipEntry;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The part of the registry that every host stores.
 *
 * @param cluster the cluster's identity; 0 until all nodes have accepted its first registry
 * @param generation rises with each attempt to build a registry
 * @param registry the identity of the registry's group
 * @param version {@link #STAMP}, {@link #PROPOSED} or {@link #ACCEPTED}, and then rises with each
 *     change in the registry's log
 * @param nodes all nodes by id, including those that have left
 * @param awaited the nodes whose catalogues the registry still lacks
 * @param purges the number of groups that were destroyed or replaced without their quorum
 * @param duplicates the first ids that have more than one group
 * @param intent where replicas should be
 */
public record Roster(
    long cluster,
    long generation,
    long registry,
    long version,
    Map<String, Node> nodes,
    List<String> awaited,
    long purges,
    List<String> duplicates,
    Intent intent) {
  /** The id of the registry's group, which applications cannot use. */
  public static final String REGISTRY = HostDirectory.REGISTRY;

  /** The version of a roster that only names its registry. */
  public static final long STAMP = 0;

  public static final long PROPOSED = 1;
  public static final long ACCEPTED = 2;

  /** The roster of a host that knows no registry. */
  public static final Roster NONE =
      new Roster(0, 0, 0, STAMP, Map.of(), List.of(), 0, List.of(), Intent.NONE);

  /** A host of an earlier release passes a roster on without the parts that it does not know. */
  private static final Comparator<Roster> AGE =
      Comparator.comparingLong(Roster::generation)
          .thenComparingLong(Roster::registry)
          .thenComparingLong(Roster::version)
          .thenComparing(roster -> roster.intent().isRecorded())
          .thenComparing(roster -> roster.intent().isReconciled());

  /** How far a node's decommission has come. The names are part of the format. */
  public enum State {
    ACTIVE,
    LEAVING,
    LEFT
  }

  /**
   * A node of the cluster.
   *
   * @param changes counts the changes of its state, so that a delayed one is ignored
   */
  public record Node(Member member, State state, long changes) {
    private static Node fromJson(JsonObject json) {
      return new Node(
          address(json), State.valueOf(json.getString("state")), json.getLong("changes"));
    }

    private JsonObject toJson() {
      return address(member).put("state", state.name()).put("changes", changes);
    }
  }

  /** Copies the collections. */
  public Roster {
    nodes = Collections.unmodifiableMap(new TreeMap<>(nodes));
    awaited = List.copyOf(awaited);
    duplicates = List.copyOf(duplicates);
  }

  public boolean exists() {
    return registry != 0;
  }

  /** Returns whether the registry knows every group of the cluster. */
  public boolean isComplete() {
    return version > ACCEPTED && awaited.isEmpty();
  }

  public boolean isNewerThan(Roster other) {
    return AGE.compare(this, other) > 0;
  }

  /** Returns whether two rosters of one registry agree on all but their versions. */
  public boolean hasContentOf(Roster other) {
    return equals(other.with(cluster, version, other.nodes));
  }

  /** Returns a node's state, or null if it is not registered. */
  public State state(String nodeId) {
    Node node = nodes.get(nodeId);
    return node == null ? null : node.state();
  }

  /** Returns whether a node's decommission has begun or finished. */
  public boolean excludes(String nodeId) {
    return nodes.containsKey(nodeId) && state(nodeId) != State.ACTIVE;
  }

  public Roster stamp() {
    return new Roster(
        cluster, generation, registry, STAMP, Map.of(), List.of(), 0, List.of(), Intent.NONE);
  }

  public Roster with(long newCluster, long newVersion, Map<String, Node> newNodes) {
    return new Roster(
        newCluster,
        generation,
        registry,
        newVersion,
        newNodes,
        awaited,
        purges,
        duplicates,
        intent);
  }

  public Roster with(Intent newIntent) {
    return new Roster(
        cluster, generation, registry, version, nodes, awaited, purges, duplicates, newIntent);
  }

  /** Encodes a node's id, address and priority. */
  public static JsonObject address(Member node) {
    String address = MembershipEntry.Member.address(node.getHost(), node.getPort());
    return JsonObject.of(
        "member", node.getNodeId() + "=" + address, "priority", node.getPriority());
  }

  public static Member address(JsonObject json) {
    return Member.parse(json.getString("member")).withPriority(json.getInteger("priority"));
  }

  /** Decodes a roster; null is {@link #NONE}. */
  public static Roster fromJson(JsonObject json) {
    if (json == null) {
      return NONE;
    }
    Map<String, Node> nodes = new TreeMap<>();
    JsonLists.objects(json.getJsonArray("nodes"), Node::fromJson)
        .forEach(node -> nodes.put(node.member().getNodeId(), node));
    return new Roster(
        json.getLong("cluster"),
        json.getLong("generation"),
        json.getLong("registry"),
        json.getLong("version"),
        nodes,
        JsonLists.strings(json.getJsonArray("awaited")),
        json.getLong("purges"),
        JsonLists.strings(json.getJsonArray("duplicates")),
        Intent.fromJson(json.getJsonObject("intent")));
  }

  public JsonObject toJson() {
    JsonObject json =
        new JsonObject()
            .put("cluster", cluster)
            .put("generation", generation)
            .put("registry", registry)
            .put("version", version)
            .put("nodes", new JsonArray(nodes.values().stream().map(Node::toJson).toList()))
            .put("awaited", new JsonArray(awaited))
            .put("purges", purges)
            .put("duplicates", new JsonArray(duplicates));
    return intent.equals(Intent.NONE) ? json : json.put("intent", intent.toJson());
  }
}
