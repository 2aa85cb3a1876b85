package io.vertxraft.console.impl.http;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import io.vertxraft.RaftNode;
import io.vertxraft.console.impl.actions.AuditLog;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The consoles of the groups that have been opened: an LRU cache of {@code groupsOpenMax} entries
 * that never evicts a console with an open stream. Confined to one context.
 */
final class OpenGroups {
  private final Vertx vertx;
  private final ConsoleSetup setup;
  private final AuditLog audit;

  /** By group, the least recently used first. */
  private final Map<String, Open> open = new LinkedHashMap<>(16, 0.75f, true);

  /**
   * An open console.
   *
   * @param mount routes the group's requests below {@code groups/} to it
   */
  private record Open(RaftNode node, ConsoleImpl console, Router mount) {}

  OpenGroups(Vertx vertx, ConsoleSetup setup, AuditLog audit) {
    this.audit = audit;
    this.vertx = vertx;
    this.setup = setup;
  }

  int size() {
    return open.size();
  }

  /**
   * Returns the routes of a group's console, which is created if necessary.
   *
   * @param node the group's current member; with null its console is closed and null is returned
   */
  Router mountOf(String groupId, RaftNode node) {
    Open present = open.get(groupId);
    if (present != null && present.node() != node) {
      open.remove(groupId);
      present.console().close();
      present = null;
    }
    if (node == null) {
      return null;
    }
    if (present == null) {
      evictIdle();
      present = open(node, groupId);
      open.put(groupId, present);
    }
    return present.mount();
  }

  /** Returns whether opening a group would exceed the limit, because all others are watched. */
  boolean isFullFor(String groupId) {
    return !open.containsKey(groupId)
        && open.size() >= setup.options().getGroupsOpenMax()
        && open.values().stream().allMatch(one -> one.console().isWatched());
  }

  /** Closes the consoles whose member is no longer the current one of its group. */
  void retain(Function<String, RaftNode> current) {
    List<String> outdated =
        open.entrySet().stream()
            .filter(entry -> current.apply(entry.getKey()) != entry.getValue().node())
            .map(Map.Entry::getKey)
            .toList();
    outdated.forEach(groupId -> mountOf(groupId, null));
  }

  Future<Void> close() {
    List<Future<Void>> closing = new ArrayList<>();
    open.values().forEach(one -> closing.add(one.console().close()));
    open.clear();
    return closing.isEmpty() ? Future.succeededFuture() : Future.join(closing).mapEmpty();
  }

  /**
   * Ids of groups need no escaping: {@code GroupIdentity} allows letters, digits and . _ - only.
   */
  private Open open(RaftNode node, String groupId) {
    ConsoleImpl console =
        new ConsoleImpl(vertx, node, setup.within("../../"), audit.ofGroup(groupId));
    Router mount = Router.router(vertx);
    mount.route("/" + groupId + "/*").subRouter(console.router());
    return new Open(node, console, mount);
  }

  private void evictIdle() {
    Iterator<Open> oldestFirst = open.values().iterator();
    while (open.size() >= setup.options().getGroupsOpenMax() && oldestFirst.hasNext()) {
      Open oldest = oldestFirst.next();
      if (!oldest.console().isWatched()) {
        oldestFirst.remove();
        oldest.console().close();
      }
    }
  }
}
