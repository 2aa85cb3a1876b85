package io.vertxraft.console.impl.http;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.RaftNode;
import io.vertxraft.console.impl.host.ClusterBundle;
import io.vertxraft.console.impl.text.WrongParameter;
import java.util.function.Supplier;

/** The groups that a {@link GroupsConsole} shows. Confined to its context, unless stated. */
interface GroupSource {
  /** Returns the id of the node, or null if the groups may have different ones. Thread-safe. */
  default String nodeId() {
    return null;
  }

  /** Returns the local member of a group, or null. Fails if it may not be opened now. */
  Future<RaftNode> member(String groupId);

  /**
   * Reads the query of the group list, and returns the call that lists it. Thread-safe.
   *
   * @throws WrongParameter if the query is invalid
   */
  Supplier<Future<JsonObject>> list(RoutingContext request);

  /** Responds for a group without a local member. Thread-safe. */
  void absent(RoutingContext request, String groupId);

  /** Adds its own fields and endpoints to the {@code capabilities}. Thread-safe. */
  default void describe(JsonObject capabilities) {}

  /** Adds its own routes. */
  default void addRoutes(GroupsRoutes routes) {}

  /** Audits a denied request for one of its actions. Thread-safe. */
  default void denied(RoutingContext request, String action, String why) {}

  /** Gathers a diagnostic bundle of all groups. */
  default Future<ClusterBundle> bundle(String reason) {
    return Future.failedFuture(
        "a bundle covers one group: request groups/{groupId}/api/v1/diagnostics.zip");
  }

  /** Is called once a second. */
  default void tick() {}
}
