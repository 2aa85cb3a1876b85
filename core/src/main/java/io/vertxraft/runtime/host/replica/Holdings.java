package io.vertxraft.runtime.host.replica;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.GroupOptions;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.protocol.LogHistory;
import io.vertxraft.runtime.host.model.Holding;
import io.vertxraft.runtime.host.model.LifecycleErrors;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The result of an {@link Inventory}.
 *
 * @param byNode the answers, ordered by node id
 * @param unreachable the hosts that were not asked or did not answer, ordered by id
 */
public record Holdings(Map<String, Holding> byNode, List<String> unreachable) {
  /** Returns whether any node has the tombstone of the given destroyed group. */
  public boolean isDestroyed(long identity) {
    return byNode.values().stream().anyMatch(holding -> holding.destroyed().contains(identity));
  }

  /** Returns the histories in which the nodes have seen the group that was asked for end. */
  public List<LogHistory> endings(long identity) {
    return byNode.values().stream()
        .filter(holding -> holding.destroyed().contains(identity))
        .map(Holding::ending)
        .toList();
  }

  /**
   * Returns whether the requested group exists.
   *
   * @param isEarly whether the caller can still wait for silent nodes, as after a restart
   * @throws Rejected if a different group has the id, or if the caller is to ask again
   */
  public boolean hasGroup(String groupId, GroupOptions request, boolean isEarly) {
    if (isEarly && isDoubtful()) {
      throw LifecycleErrors.busy(format("group '%s' is looking for its leader", groupId));
    }
    for (Holding.Held live : live().values()) {
      live.charter().requireRepeatedBy(groupId, request);
    }
    return !live().isEmpty();
  }

  /** Returns whether any group of this id has been destroyed. */
  public boolean hasDestroyed() {
    return byNode.values().stream().anyMatch(holding -> !holding.destroyed().isEmpty());
  }

  /** Returns whether a node has given up its replica of a group that may still exist. */
  public boolean hasMoved(Predicate<Long> identities) {
    return byNode.values().stream()
        .flatMap(holding -> holding.moved().stream())
        .anyMatch(identity -> identities.test(identity) && !isDestroyed(identity));
  }

  /** Returns the replicas that pass a test, by node id. */
  public Map<String, Holding.Held> replicas(Predicate<Holding.Held> test) {
    Map<String, Holding.Held> found = new TreeMap<>();
    byNode.forEach(
        (node, holding) -> {
          if (holding.replica() != null && test.test(holding.replica())) {
            found.put(node, holding.replica());
          }
        });
    return found;
  }

  /** Returns the replicas of groups that were created and are not known to be destroyed. */
  public Map<String, Holding.Held> live() {
    return replicas(held -> !held.isPrepared() && !isDestroyed(held.identity()));
  }

  /** Returns whether the replicas found may be left over, and silent nodes have the tombstones. */
  public boolean isDoubtful() {
    Collection<Holding.Held> live = live().values();
    return !live.isEmpty()
        && !unreachable.isEmpty()
        && live.stream().allMatch(held -> held.leaderId() == null);
  }

  /** Returns whether any replica of the given group knows a leader. */
  public boolean isLed(long identity) {
    return started(identity).values().stream().anyMatch(held -> held.leaderId() != null);
  }

  /** Returns whether a group that a forced recovery has made of the given one lists a node. */
  public boolean hasSuccessorOn(long identity, String nodeId) {
    return live().values().stream()
        .anyMatch(
            held -> held.formerIdentities().contains(identity) && held.members().contains(nodeId));
  }

  /** Returns the replicas of the given group, unless they are only prepared. */
  public Map<String, Holding.Held> started(long identity) {
    return replicas(held -> !held.isPrepared() && held.identity() == identity);
  }

  /** Returns whether a node is working on the given creation. */
  public boolean isDeciding(long identity) {
    return identity != 0
        && byNode.values().stream().anyMatch(holding -> holding.deciding() == identity);
  }
}
