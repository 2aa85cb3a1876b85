package io.vertxraft.runtime.host.balancing;

import io.vertx.core.Future;
import io.vertxraft.Member;
import io.vertxraft.impl.quorum.GroupOverview;
import io.vertxraft.runtime.host.listing.GroupCensus;
import io.vertxraft.runtime.host.registry.RegisteredGroups;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.wire.HostProtocol;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the registered groups of which no node that answers holds a replica, and which no listing
 * therefore shows. It wakes no group. Confined to the host's context.
 */
public final class LostGroups {
  /** The ids in a reply must fit the smallest {@code messageBytesMax}. */
  private static final int NAMED_BYTES_MAX = 56 * 1024;

  private final HostParts parts;
  private final GroupCensus census;

  LostGroups(HostParts parts, GroupCensus census) {
    this.parts = parts;
    this.census = census;
  }

  /** Asks all nodes that are up, of which the registry's leader answers. Never fails. */
  Future<GroupOverview.Lost> find() {
    List<Future<GroupOverview.Lost>> replies =
        parts.nodes().all().stream()
            .map(Member::getNodeId)
            .filter(id -> parts.roster().isComplete() && parts.liveness().isUp(id))
            .map(
                id ->
                    parts
                        .calls()
                        .call(id, HostProtocol.LOST_GROUPS, null)
                        .otherwise(GroupOverview.Lost.NONE))
            .toList();
    return Future.all(replies)
        .map(
            all ->
                replies.stream()
                    .map(Future::result)
                    .filter(reply -> reply.count() > 0)
                    .findFirst()
                    .orElse(GroupOverview.Lost.NONE));
  }

  /**
   * A replica is prepared before its group is registered, and deleted after its destruction is. A
   * group that is registered both before and after a listing must therefore be in it.
   */
  public Future<GroupOverview.Lost> compare() {
    Set<String> silent = new TreeSet<>();
    // Nodes answer at different times, so one listing can miss a replica that moves.
    return unlisted(RegisteredGroups.ofLeader(parts), silent)
        .compose(ids -> unlisted(ids, silent))
        .map(
            ids ->
                ids.isEmpty()
                    ? ids
                    : ids.stream()
                        .filter(Set.copyOf(RegisteredGroups.ofLeader(parts))::contains)
                        .toList())
        .map(ids -> new GroupOverview.Lost(named(ids), ids.size(), silent));
  }

  private static List<String> named(List<String> ids) {
    int bytesEach = ids.stream().mapToInt(String::length).max().orElse(0) + "\"\",".length();
    return ids.stream().limit(NAMED_BYTES_MAX / bytesEach).toList();
  }

  /**
   * Returns the ids that no listing has, and adds the nodes that do not answer to {@code silent}.
   */
  private Future<List<String>> unlisted(List<String> ids, Set<String> silent) {
    return ids.isEmpty()
        ? Future.succeededFuture(ids)
        : census
            .take()
            .map(
                all -> {
                  silent.addAll(all.unreachable());
                  return ids.stream().filter(id -> !isHeld(id, all)).toList();
                });
  }

  private static boolean isHeld(String groupId, GroupCensus.Result all) {
    return all.answered().values().stream().anyMatch(node -> node.rows().containsKey(groupId));
  }
}
