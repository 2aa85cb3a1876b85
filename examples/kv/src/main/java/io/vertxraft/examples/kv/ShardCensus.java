package io.vertxraft.examples.kv;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.examples.kv.ShardLayout.Phase;
import io.vertxraft.impl.host.ShardSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;

/**
 * Decides the next step of a node that does not know yet that the shards exist.
 *
 * <p>The registry decides which store the cluster has, and keeps each shard unique. What the other
 * nodes advertise only exposes a mistyped count before it is recorded, and speaks for a store whose
 * upgrade is not finalized.
 *
 * @param recorded the store in the registry, or null
 * @param peers the attributes of the other nodes that are up; empty for one that has not answered
 */
record ShardCensus(String nodeId, ShardSet recorded, SortedMap<String, Map<String, String>> peers) {
  /** The host attribute with a node's {@link ShardLayout}. */
  static final String LAYOUT = "kv.layout";

  /** The next step. */
  sealed interface Step {}

  /** Ask again later. */
  record Wait(String reason) implements Step {}

  /** Record the store and create its shards, or resume that. */
  record Create() implements Step {}

  /** Store the cluster's layout and serve. */
  record Join(ShardLayout layout) implements Step {}

  /** Stop the node. */
  record Refuse(String reason) implements Step {}

  Step next(ShardLayout own) {
    Map<String, ShardLayout> known = new LinkedHashMap<>();
    if (recorded != null) {
      Phase phase = recorded.isComplete() ? Phase.CREATED : Phase.CREATING;
      known.put("its registry", new ShardLayout(phase, recorded.shards(), recorded.replicas()));
    }
    peers.forEach((id, attributes) -> known.put(id, layoutIn(attributes)));
    String obstacle = null;
    for (Map.Entry<String, ShardLayout> source : known.entrySet()) {
      ShardLayout theirs = source.getValue();
      if (theirs != null && theirs.phase() != Phase.NEW && theirs.shards() != own.shards()) {
        return new Refuse(
            format(
                "--shards is %d, but the cluster has %d shards, as %s reports; start with --shards %2$d",
                own.shards(), theirs.shards(), source.getKey()));
      } else if (theirs != null && theirs.phase() == Phase.CREATED) {
        return new Join(theirs);
      } else if (obstacle == null && recorded == null) {
        obstacle = obstacle(own, source.getKey(), theirs);
      }
    }
    if (own.phase() == Phase.CREATING) {
      return new Create();
    }
    if (obstacle != null) {
      return new Wait(obstacle);
    }
    // Any node could create them, but one node places them evenly.
    return peers.keySet().stream()
        .filter(id -> id.compareTo(nodeId) < 0 && known.get(id) != null)
        .findFirst()
        .<Step>map(first -> new Wait(first + " is creating them"))
        .orElseGet(Create::new);
  }

  private String obstacle(ShardLayout own, String peer, ShardLayout theirs) {
    if (theirs == null) {
      return silence(peer, own);
    }
    if (theirs.phase() == Phase.CREATING) {
      return peer + " is creating them";
    }
    return theirs.equals(own)
        ? null
        : format(
            "%s has --shards %d --replicas %d, but %s has --shards %d --replicas %d; restart one of them with the other's values",
            peer, theirs.shards(), theirs.replicas(), nodeId, own.shards(), own.replicas());
  }

  static String silence(String peer, ShardLayout own) {
    return format(
        "%s does not answer as a sharded node; start all of --members with --shards %d",
        peer, own.shards());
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
