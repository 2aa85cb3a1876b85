package io.vertxraft.runtime.host.registry;

import io.vertx.core.Future;
import io.vertxraft.runtime.NodeRuntime;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.Replica;
import java.util.List;

/** Lists the groups in this host's replica of the registry. Thread-safe. */
public final class RegisteredGroups {
  private RegisteredGroups() {}

  /**
   * Returns the ids of the live groups, linearizably.
   *
   * @return fails without a local replica, without a quorum, and while the registry is being built
   */
  public static Future<List<String>> ids(HostParts parts) {
    Replica own = parts.replicas().get(Roster.REGISTRY);
    NodeRuntime node = own == null ? null : own.node();
    if (node == null) {
      return Future.failedFuture(parts.nodeId() + " runs no replica of the registry");
    }
    // Resolving a log position waits until a ReadIndex is applied.
    return node.resolve(1, 1)
        .compose(
            current -> {
              RegistryState state = (RegistryState) node.stateMachine();
              return state.roster().isComplete() && own.identity() == parts.roster().registry()
                  ? Future.succeededFuture(state.table().live())
                  : Future.failedFuture("the registry is being built");
            });
  }

  /**
   * Returns the ids of the live groups if this host leads the registry and knows all its nodes, and
   * otherwise none. It does not wake the registry. Confined to the host's context.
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
