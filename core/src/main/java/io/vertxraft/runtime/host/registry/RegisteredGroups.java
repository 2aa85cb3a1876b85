package io.vertxraft.runtime.host.registry;

import io.vertx.core.Future;
import io.vertxraft.Member;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.Replica;
import io.vertxraft.runtime.host.wire.BackupMessages.Ids;
import io.vertxraft.runtime.host.wire.BackupMessages.IdsAfter;
import io.vertxraft.runtime.host.wire.HostProtocol;
import io.vertxraft.runtime.node.NodeRuntime;
import java.util.ArrayList;
import java.util.List;

/** Lists the groups in the registry. Confined to the host's context. */
public final class RegisteredGroups {
  private static final int PAGE = 500;

  private RegisteredGroups() {}

  /**
   * Returns the ids of the live groups, linearizably.
   *
   * @return fails without a quorum, and while the registry is being built
   */
  public static Future<List<String>> ids(HostParts parts) {
    Future<List<String>> ids = Future.failedFuture(noReplica(parts));
    for (Member node : parts.nodes().all()) {
      String id = node.getNodeId();
      if (parts.liveness().isUp(id)) {
        // A node without a replica refuses the request.
        ids =
            ids.recover(
                cause ->
                    cause instanceof IllegalStateException
                        ? fetch(parts, id, "", new ArrayList<>())
                        : Future.failedFuture(cause));
      }
    }
    return ids;
  }

  private static Future<List<String>> fetch(
      HostParts parts, String node, String after, List<String> ids) {
    return parts
        .calls()
        .call(node, HostProtocol.REGISTERED, new IdsAfter(after))
        .compose(
            page ->
                ids.addAll(page.ids())
                    ? fetch(parts, node, ids.get(ids.size() - 1), ids)
                    : Future.succeededFuture(ids));
  }

  private static IllegalStateException noReplica(HostParts parts) {
    return new IllegalStateException(parts.nodeId() + " runs no replica of the registry");
  }

  /** Answers from this host's replica. */
  public static Future<Ids> page(HostParts parts, IdsAfter request) {
    Replica own = parts.replicas().get(Roster.REGISTRY);
    NodeRuntime node = own == null ? null : own.node();
    if (node == null) {
      throw noReplica(parts);
    }
    // Resolving a log position waits until a ReadIndex is applied.
    return node.resolve(1, 1)
        .compose(
            current -> {
              RegistryState state = (RegistryState) node.stateMachine();
              return state.roster().isComplete() && own.identity() == parts.roster().registry()
                  ? Future.succeededFuture(
                      new Ids(state.table().liveAfter(request.after()).limit(PAGE).toList()))
                  : Future.failedFuture("the registry is being built");
            });
  }

  /**
   * Returns the ids of the live groups if this host leads the registry and knows all its nodes, and
   * otherwise none. It does not wake the registry.
   */
  public static List<String> ofLeader(HostParts parts) {
    Roster roster = parts.roster();
    Replica own = parts.replicas().get(Roster.REGISTRY);
    NodeRuntime node = own == null ? null : own.node();
    boolean knowsAll =
        roster.nodes().keySet().stream()
            .allMatch(id -> parts.nodes().get(id) != null || roster.state(id) == Roster.State.LEFT);
    return node != null && own.view().ready() && own.identity() == roster.registry() && knowsAll
        ? ((RegistryState) node.stateMachine()).table().live()
        : List.of();
  }
}
