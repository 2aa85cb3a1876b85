package io.vertxraft.runtime.host;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.GroupFilter;
import io.vertxraft.GroupInfo;
import io.vertxraft.GroupOptions;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftHost;
import io.vertxraft.impl.backup.ChunkReader;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.runtime.host.backup.BackupServer;
import io.vertxraft.runtime.host.backup.GroupBackup;
import io.vertxraft.runtime.host.backup.RemoteBackup;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.runtime.host.registry.RegisteredGroups;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.routing.GroupRoute;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;

/** Lists, backs up and restores the groups of a host's cluster, for its console. Thread-safe. */
public final class HostBackups {
  /**
   * The groups of a cluster.
   *
   * @param ids in order; complete if {@code silent} is empty
   * @param listed those of which a replica has answered
   * @param led those that have a leader
   * @param silent the nodes that may hold further groups, if the registry cannot be read
   */
  public record Contents(
      Set<String> ids, Set<String> listed, Set<String> led, Set<String> silent) {}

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
   * Opens the backup of any group, from the local replica if that can take one.
   *
   * @param reader the caller's context, on which the stream's handlers run
   */
  public Future<GroupBackup> open(String groupId, boolean isLocal, Executor reader) {
    return BackupServer.openLocal(parts, groupId, isLocal)
        .recover(
            cause ->
                cause instanceof Rejected
                    ? host.locate(groupId)
                        .compose(route -> relay(route, groupId, isLocal, reader, cause))
                    : Future.failedFuture(cause));
  }

  private Future<GroupBackup> relay(
      GroupRoute route, String groupId, boolean isLocal, Executor reader, Throwable own) {
    Iterator<String> others =
        route.nodes().stream()
            .filter(id -> !id.equals(host.nodeId()) && parts.liveness().isUp(id))
            .iterator();
    return CallerFutures.onContext(
        parts.scheduler(), () -> RemoteBackup.open(parts, others, groupId, isLocal, reader, own));
  }

  /**
   * Creates a group from the {@link io.vertxraft.impl.backup.Upload} of a snapshot. Only {@link
   * io.vertxraft.RaftException.Unknown} leaves open whether it exists afterwards.
   */
  public Future<Void> restore(String groupId, GroupOptions options, ChunkReader content) {
    return host.restoreGroup(groupId, new GroupOptions(options), content);
  }

  /**
   * Lists all groups.
   *
   * @param mayBePartial whether to succeed even if groups may be missing from the list
   * @return fails if an id has two groups
   */
  public Future<Contents> contents(boolean mayBePartial) {
    Contents all = new Contents(new TreeSet<>(), new HashSet<>(), new HashSet<>(), new TreeSet<>());
    return CallerFutures.onContext(parts.scheduler(), () -> RegisteredGroups.ids(parts))
        .transform(
            registered -> {
              if (registered.succeeded()) {
                all.ids().addAll(registered.result());
                // A node may have adopted groups that it has yet to register.
                return list(null, all).andThen(listed -> all.silent().clear());
              }
              // Nodes answer at different times, so one listing can miss a replica that moves.
              return list(null, all).compose(first -> list(null, all));
            })
        .map(
            listed -> {
              all.ids().addAll(all.listed());
              all.silent().removeIf(id -> parts.roster().state(id) == Roster.State.LEFT);
              requireCertainty(mayBePartial ? Set.of() : all.silent());
              return all;
            });
  }

  private Future<Void> list(String after, Contents all) {
    parts.roster().nodes().keySet().stream()
        .filter(id -> parts.nodes().get(id) == null)
        .forEach(all.silent()::add);
    return host.listGroups(new GroupFilter().setAfter(after).setLimit(GroupFilter.LIMIT_MAX))
        .compose(
            page -> {
              for (GroupInfo group : page.groups()) {
                all.listed().add(group.groupId());
                if (group.leaderId() != null) {
                  all.led().add(group.groupId());
                }
              }
              all.silent().addAll(page.unreachable());
              return page.next() == null ? Future.succeededFuture() : list(page.next(), all);
            });
  }

  private void requireCertainty(Set<String> silent) {
    Roster roster = parts.roster();
    if (!silent.isEmpty()) {
      throw new Rejected(
          Rejected.Reason.NODE_UNAVAILABLE,
          format(
              "a backup could lack a group, because %s cannot read the registry and has no answer from %s: start those nodes, or take a partial backup with --skip-unavailable",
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
