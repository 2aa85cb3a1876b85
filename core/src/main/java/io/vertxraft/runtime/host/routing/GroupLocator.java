package io.vertxraft.runtime.host.routing;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.runtime.host.replica.HostAccess;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.Replica;
import io.vertxraft.runtime.host.replica.ReplicaTable;
import io.vertxraft.runtime.host.wire.GroupRef;
import io.vertxraft.runtime.host.wire.ReplicaMessages.Location;
import io.vertxraft.runtime.hosting.ReplicaView;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Finds the nodes that hold a group, by asking all hosts, and caches the result. Confined to the
 * host's context.
 *
 * <p>A miss is never answered from the cache, because the group may have been created since. A
 * group is looked up at most once per heartbeat interval instead, for all callers that wait.
 */
final class GroupLocator {
  private static final int ROUTES_MAX = 16_384;
  private static final int LOOKUPS_MAX = 4_096;
  private static final int WAITERS_MAX = 65_536;

  /** A route, with the number of its nodes that have failed since one last served. */
  private record Cached(GroupRoute route, int failures) {}

  private final HostParts parts;
  private final long pauseNanos;

  /** Least recently used first. */
  private final Map<String, Cached> routes = new LinkedHashMap<>(16, 0.75f, true);

  /** The callers of the next lookup, for each group whose last one is running or has just ended. */
  private final Map<GroupRef, List<Promise<GroupRoute>>> lookups = new LinkedHashMap<>();

  private int waiters;

  GroupLocator(HostParts parts) {
    this.parts = parts;
    this.pauseNanos =
        TimeUnit.MILLISECONDS.toNanos(parts.options().getGroupDefaults().getHeartbeatIntervalMs());
  }

  /** See {@link GroupRouter#locate}; identity 0 matches any group of this id. */
  Future<GroupRoute> locate(String groupId, long identity) {
    Cached cached = routes.get(groupId);
    if (cached != null && matches(cached.route().identity(), identity)) {
      return Future.succeededFuture(cached.route());
    }
    GroupRef key = new GroupRef(groupId, identity);
    List<Promise<GroupRoute>> next = lookups.get(key);
    if (waiters >= WAITERS_MAX || (next == null && lookups.size() >= LOOKUPS_MAX)) {
      return Future.failedFuture(
          new Rejected(
              Rejected.Reason.OVERLOADED,
              format(
                  "%s is looking up %d groups for %d calls; retry with backoff",
                  parts.nodeId(), lookups.size(), waiters),
              null));
    }
    Promise<GroupRoute> route = Promise.promise();
    waiters++;
    if (next == null) {
      lookUp(key, List.of(route));
    } else {
      next.add(route);
    }
    return route.future();
  }

  static boolean matches(long identity, long wanted) {
    return identity == 0 || wanted == 0 || identity == wanted;
  }

  private void lookUp(GroupRef key, List<Promise<GroupRoute>> callers) {
    lookups.put(key, new ArrayList<>());
    new GroupLookup(parts, key)
        .ask(describe(key))
        .onComplete(
            found -> {
              List<Promise<GroupRoute>> answered = new ArrayList<>(callers);
              if (found.succeeded()) {
                put(key.groupId(), new Cached(found.result(), 0));
                answered.addAll(lookups.put(key, new ArrayList<>()));
              }
              parts.scheduler().schedule(pauseNanos, () -> lookUpAgain(key));
              waiters -= answered.size();
              answered.forEach(caller -> caller.handle(found));
            });
  }

  private void lookUpAgain(GroupRef key) {
    List<Promise<GroupRoute>> callers = lookups.remove(key);
    if (!callers.isEmpty()) {
      lookUp(key, callers);
    }
  }

  /** Returns this host's answer to a lookup. */
  Location describe(GroupRef group) {
    String groupId = group.groupId();
    long identity = group.identity();
    parts.replicas().need(groupId, ReplicaTable.Need.CALL);
    boolean isDestroyed = parts.replicas().isDestroyed(groupId, identity);
    Replica replica = parts.replicas().get(groupId);
    ReplicaView view = replica == null ? null : replica.view();
    if (view == null
        || !matches(view.identity(), identity)
        || (view.identity() != 0 && parts.replicas().isDestroyed(groupId, view.identity()))) {
      return Location.absent(isDestroyed);
    }
    List<String> members =
        view.configuration().members().stream().map(MembershipEntry.Member::id).toList();
    boolean isServing = HostAccess.servingNode(replica, parts.nodeId()) != null;
    return new Location(
        isDestroyed, view.identity(), members, isServing, isServing ? view.leaderId() : null);
  }

  private void put(String groupId, Cached cached) {
    routes.put(groupId, cached);
    if (routes.size() > ROUTES_MAX) {
      routes.remove(routes.keySet().iterator().next());
    }
  }

  /** Records that a node has served a group, and the leader that it named. */
  void served(String groupId, String leaderId) {
    Cached cached = routes.get(groupId);
    if (cached != null) {
      GroupRoute route = leaderId == null ? cached.route() : cached.route().ledBy(leaderId);
      if (cached.failures() > 0 || !route.equals(cached.route())) {
        routes.put(groupId, new Cached(route, 0));
      }
    }
  }

  /** Moves on to the route's next node, or drops the route if all have failed. */
  void failed(String groupId, String nodeId, String leaderId) {
    Cached cached = routes.remove(groupId);
    if (cached != null && cached.failures() + 1 < cached.route().nodes().size()) {
      GroupRoute route = cached.route().avoiding(nodeId);
      boolean namesAnother = leaderId != null && !leaderId.equals(nodeId);
      put(groupId, new Cached(namesAnother ? route.ledBy(leaderId) : route, cached.failures() + 1));
    }
  }

  void forget(String groupId) {
    routes.remove(groupId);
  }
}
