package io.vertxraft.runtime.host;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.GroupFilter;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftHost;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.runtime.host.registry.RegisteredGroups;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.Replica;
import io.vertxraft.runtime.host.replica.ReplicaTable;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** Determines what a backup of a host's cluster must contain. Thread-safe. */
public final class HostBackups {
  private final HostRuntime host;
  private final HostParts parts;

  /**
   * Creates the view of a started host.
   *
   * @throws UnsupportedOperationException if the host is not the library's own
   */
  public HostBackups(RaftHost host) {
    if (!(host instanceof HostRuntime runtime)) {
      throw new UnsupportedOperationException(
          "a backup of a cluster needs the host that RaftHost.create has returned: give that to the console");
    }
    this.host = runtime;
    this.parts = runtime.parts();
    if (parts == null) {
      throw new Rejected(
          Rejected.Reason.RECOVERING, host.nodeId() + " has not started: retry", null);
    }
  }

  /** Returns what distinguishes the cluster from others with its id; "0" without a registry. */
  public String clusterIdentity() {
    return Long.toHexString(parts.roster().cluster());
  }

  /**
   * Returns whether a restarted host has yet to open a group's replica, which it then does first.
   */
  public boolean isOpening(String groupId) {
    Replica replica = parts.replicas().get(groupId);
    parts.scheduler().execute(() -> parts.replicas().need(groupId, ReplicaTable.Need.CALL));
    return replica != null && replica.isReopening();
  }

  /** Returns the overrides of a local replica's group, or null if there is no such replica. */
  public JsonObject overrides(String groupId) {
    Replica replica = parts.replicas().get(groupId);
    return replica == null ? null : replica.record().charter().overrides().copy();
  }

  /**
   * Returns the ids of all groups. The list is complete if the registry or every node has answered.
   *
   * @return fails if the list may be incomplete, or an id has two groups
   */
  public Future<SortedSet<String>> groupIds() {
    SortedSet<String> ids = new TreeSet<>();
    SortedSet<String> silent = new TreeSet<>();
    return RegisteredGroups.ids(parts)
        .transform(
            registered -> {
              if (registered.succeeded()) {
                ids.addAll(registered.result());
                // A node may have adopted groups that it has yet to register.
                return list(null, ids, new TreeSet<>());
              }
              // Nodes answer at different times, so one listing can miss a replica that moves.
              return list(null, ids, silent).compose(first -> list(null, ids, silent));
            })
        .map(
            listed -> {
              requireCertainty(silent);
              return ids;
            });
  }

  private Future<Void> list(String after, Set<String> ids, Set<String> silent) {
    parts.roster().nodes().keySet().stream()
        .filter(id -> parts.nodes().get(id) == null)
        .forEach(silent::add);
    return host.listGroups(new GroupFilter().setAfter(after).setLimit(GroupFilter.LIMIT_MAX))
        .compose(
            page -> {
              page.groups().forEach(group -> ids.add(group.groupId()));
              silent.addAll(page.unreachable());
              return page.next() == null
                  ? Future.succeededFuture()
                  : list(page.next(), ids, silent);
            });
  }

  private void requireCertainty(Set<String> silent) {
    Roster roster = parts.roster();
    silent.removeIf(id -> roster.state(id) == Roster.State.LEFT);
    if (!silent.isEmpty()) {
      throw new Rejected(
          Rejected.Reason.NODE_UNAVAILABLE,
          format(
              "a backup could lack a group, because %s cannot read the registry and has no answer from %s: start those nodes, or back up single groups with --group",
              host.nodeId(), String.join(", ", silent)),
          null);
    }
    if (!roster.exists() && !parts.replicas().hasHistory()) {
      throw new Rejected(
          Rejected.Reason.RECOVERING,
          format(
              "%s is empty, and may not know all nodes of its cluster yet: use another node",
              host.nodeId()),
          null);
    }
    if (!host.duplicates().isEmpty()) {
      throw new Rejected(
          Rejected.Reason.GROUP_EXISTS,
          format(
              "the ids %s have more than one group, of which a backup could hold only one: destroy the others first",
              host.duplicates()),
          null);
    }
  }
}
