package io.vertxraft.impl.host;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Chooses the nodes of replicas: for new groups, restores, moves, repairs and the registry. An
 * instance serves one plan, and counts the replicas that the plan places.
 */
public final class Placement {
  /** Whether a node can take a replica, from best to worst. */
  public enum Condition {
    READY("is ready"),
    DISK_FULL("has a full disk"),
    AT_LIMIT("is at groupsMax"),
    DOWN("is down"),
    DRAINED("is drained");

    private final String phrase;

    Condition(String phrase) {
      this.phrase = phrase;
    }
  }

  /**
   * What is known of a node.
   *
   * @param zone null if the node is a zone of its own
   * @param failure 0 if it has not failed to take a replica lately; higher for later failures
   * @param mayLead whether its priority is above 0
   */
  public record Node(
      Condition condition, String zone, int groupsMax, int failure, boolean mayLead) {}

  private static final Node UNKNOWN = new Node(Condition.DOWN, null, 0, 0, false);

  private final Map<String, Node> nodes;
  private final Map<String, Integer> counts = new TreeMap<>();

  /** Creates a placement in which the nodes have no replicas. */
  public Placement(Map<String, Node> nodes) {
    this.nodes = new TreeMap<>(nodes);
  }

  private Node node(String nodeId) {
    return nodes.getOrDefault(nodeId, UNKNOWN);
  }

  /** Returns the nodes whose condition is no worse than the given one, ordered by id. */
  public List<String> nodes(Condition worst) {
    return nodes.keySet().stream().filter(id -> condition(id).compareTo(worst) <= 0).toList();
  }

  public Condition condition(String nodeId) {
    Node node = node(nodeId);
    boolean isAvailable = node.condition().compareTo(Condition.AT_LIMIT) < 0;
    return isAvailable && replicas(nodeId) >= node.groupsMax()
        ? Condition.AT_LIMIT
        : node.condition();
  }

  public boolean mayLead(String nodeId) {
    return node(nodeId).mayLead();
  }

  /** Describes the nodes that are not ready; empty if there are none. */
  public String obstacles() {
    return nodes.keySet().stream()
        .filter(id -> condition(id) != Condition.READY)
        .map(id -> id + " " + condition(id).phrase)
        .collect(Collectors.joining(", "));
  }

  public int replicas(String nodeId) {
    return counts.getOrDefault(nodeId, 0);
  }

  public void addReplicas(String nodeId, int count) {
    counts.merge(nodeId, count, Integer::sum);
  }

  /** Orders nodes by their recent failures, and then by their replicas. */
  public Comparator<String> byLoad() {
    return Comparator.comparingInt((String id) -> node(id).failure())
        .thenComparingInt(this::replicas);
  }

  /** Returns the best candidate by condition, zone and {@linkplain #byLoad load}, or null. */
  public String choose(Collection<String> candidates, Collection<String> voters, int size) {
    return choose(candidates, voters, size, Comparator.comparing(this::condition), byLoad());
  }

  /**
   * Returns the best candidate for a further voter, the first among equals, or null.
   *
   * @param voters the other voters so far
   * @param size the number of voters that the group will have
   * @param need the order that matters more than the zones
   * @param preference the order that matters less
   */
  public String choose(
      Collection<String> candidates,
      Collection<String> voters,
      int size,
      Comparator<String> need,
      Comparator<String> preference) {
    return candidates.stream()
        .filter(id -> !voters.contains(id))
        .min(need.thenComparingInt(id -> crowding(id, voters, size)).thenComparing(preference))
        .orElse(null);
  }

  /** Returns by how many voters a node's zone, with that node, exceeds what the group can lose. */
  public int crowding(String nodeId, Collection<String> voters, int size) {
    if (node(nodeId).zone() == null) {
      return 0;
    }
    long others =
        voters.stream().filter(id -> !id.equals(nodeId) && haveSameLabel(id, nodeId)).count();
    return (int) Math.max(0, others + 1 - Math.max(1, (size - 1) / 2));
  }

  /** Returns whether the loss of one zone would cost a group of these voters its quorum. */
  public boolean dependsOnZone(Collection<String> voters) {
    return voters.stream().anyMatch(id -> crowding(id, voters, voters.size()) > 0);
  }

  /** Returns whether two nodes name the same zone, or both name none. */
  public boolean haveSameLabel(String one, String other) {
    return Objects.equals(node(one).zone(), node(other).zone());
  }
}
