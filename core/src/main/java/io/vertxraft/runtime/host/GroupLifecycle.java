package io.vertxraft.runtime.host;

import io.vertx.core.Future;
import io.vertxraft.GroupOptions;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;

/** Creates, starts, moves and destroys replicas. Confined to the host's context. */
public final class GroupLifecycle {
  GroupLifecycle(HostParts parts, GroupRouter router) {}

  Future<Void> start() {
    return Future.succeededFuture();
  }

  Future<Void> close() {
    return Future.succeededFuture();
  }

  Future<Void> createGroup(String groupId, GroupOptions options) {
    throw new UnsupportedOperationException();
  }

  Future<Void> destroyGroup(String groupId) {
    throw new UnsupportedOperationException();
  }

  Future<Void> moveReplica(String groupId, String from, String to) {
    throw new UnsupportedOperationException();
  }

  Future<Void> stopReplica(String groupId) {
    throw new UnsupportedOperationException();
  }

  Future<Void> startReplica(String groupId) {
    throw new UnsupportedOperationException();
  }

  void unknownGroup(String from, String groupId, Origin origin, Message message) {}
}
