package io.vertxraft.examples.kv;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.examples.kv.ShardLayout.Phase;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Decides the next step of a node that does not know yet that the shards exist, from what the other
 * nodes advertise.
 *
 * <p>Only the first initial member creates shards, and only if every initial member is new, allows
 * it and has the same settings. A node that has seen the shards records that in its directory, so
 * one such node, or one initial member that does not answer, prevents a second creation. An initial
 * member that the cluster was bootstrapped without is not waited for.
 *
 * @param members the ids of the initial members, sorted
 * @param mayBootstrap whether this node's {@code --bootstrap} is {@code auto}, or its cluster
 *     exists
 * @param absent the initial members that the cluster was bootstrapped without, and still lacks
 */
record ShardCensus(String nodeId, List<String> members, boolean mayBootstrap, Set<String> absent) {
  private static final String LAYOUT = "kv.layout";
  private static final String MEMBERS = "kv.members";
  private static final String NEVER = "never";
  private static final String REMEDY = "; create a new cluster with 'raftctl bootstrap'";

  /** The next step. */
  sealed interface Step {}

  /** Ask again later. */
  record Wait(String reason) implements Step {}

  /** Create the shards, or resume their creation. */
  record Create() implements Step {}

  /** Record the cluster's layout and serve. */
  record Join(ShardLayout layout) implements Step {}

  /** Stop the node. */
  record Refuse(String reason) implements Step {}

  ShardCensus(String nodeId, List<String> members, boolean mayBootstrap) {
    this(nodeId, members, mayBootstrap, Set.of());
  }

  /**
   * Returns the census of a node whose cluster has these nodes, if it exists. Its registry then
   * prevents a second creation of any shard.
   */
  ShardCensus in(Set<String> registered) {
    if (registered.isEmpty()) {
      return this;
    }
    Set<String> missing = new TreeSet<>(members);
    missing.removeAll(registered);
    return new ShardCensus(nodeId, members, true, missing);
  }

  /** Returns the initial members that have to answer. */
  List<String> present() {
    return members.stream().filter(id -> !absent.contains(id)).toList();
  }

  /** Returns what this node advertises. */
  Map<String, String> attributes(ShardLayout own) {
    return Map.of(LAYOUT, own.toJson().encode(), MEMBERS, mayBootstrap ? digest() : NEVER);
  }

  /** The list itself could exceed the size of an attribute. */
  private String digest() {
    return UUID.nameUUIDFromBytes(String.join(",", members).getBytes(StandardCharsets.UTF_8))
        .toString();
  }

  /**
   * Returns the next step.
   *
   * @param peers the attributes of the other initial members and of further nodes that are up;
   *     empty for a node that has not answered
   */
  Step next(ShardLayout own, SortedMap<String, Map<String, String>> peers) {
    boolean resumes = own.phase() == Phase.CREATING;
    String obstacle =
        mayBootstrap || resumes
            ? null
            : "--bootstrap is never, and no node reports any shards" + REMEDY;
    String creator = null;
    for (Map.Entry<String, Map<String, String>> peer : peers.entrySet()) {
      ShardLayout theirs = layoutIn(peer.getValue());
      if (theirs == null || theirs.phase() == Phase.NEW) {
        obstacle = obstacle != null ? obstacle : obstacle(own, peer.getKey(), peer.getValue());
      } else if (theirs.shards() != own.shards()) {
        return new Refuse(
            format(
                "--shards is %d, but the cluster has %d shards, as %s reports; start with --shards %2$d",
                own.shards(), theirs.shards(), peer.getKey()));
      } else if (theirs.phase() == Phase.CREATED) {
        return new Join(theirs);
      } else {
        creator = peer.getKey();
      }
    }
    if (creator != null && !resumes) {
      return new Wait(creator + " is creating them");
    }
    if (obstacle != null) {
      return new Wait(obstacle);
    }
    String first = present().stream().findFirst().orElse(members.get(0));
    return resumes || nodeId.equals(first)
        ? new Create()
        : new Wait(first + " has not created them yet");
  }

  private String obstacle(ShardLayout own, String peer, Map<String, String> attributes) {
    ShardLayout theirs = layoutIn(attributes);
    if (theirs == null) {
      return format(
          "%s does not answer as a sharded node; start all of --members with --shards %d",
          peer, own.shards());
    }
    if (own.phase() == Phase.CREATING || !members.contains(peer)) {
      return null;
    }
    if (!theirs.equals(own)) {
      return format(
          "%s has --shards %d --replicas %d, but %s has --shards %d --replicas %d; restart one of"
              + " them with the other's values",
          peer, theirs.shards(), theirs.replicas(), nodeId, own.shards(), own.replicas());
    }
    if (NEVER.equals(attributes.get(MEMBERS))) {
      return peer + " has --bootstrap never" + REMEDY;
    }
    return digest().equals(attributes.get(MEMBERS))
        ? null
        : format("%s and %s differ in --members; give all nodes the same list", peer, nodeId);
  }

  /** Returns null for a layout that is absent, or that only a later release can read. */
  private static ShardLayout layoutIn(Map<String, String> attributes) {
    try {
      return ShardLayout.parse(attributes.getOrDefault(LAYOUT, "{}"));
    } catch (IllegalArgumentException e) {
      return null;
    }
  }
}
