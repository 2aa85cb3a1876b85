package io.vertxraft.runtime.host;

import io.vertx.core.Future;
import io.vertxraft.RaftCommands;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;

/** Routes calls to any group. */
public final class GroupRouter {
  GroupRouter(HostParts parts) {}

  Future<Void> close() {
    return Future.succeededFuture();
  }

  RaftCommands group(String groupId) {
    throw new UnsupportedOperationException();
  }

  Future<ClientReply> serve(String groupId, ClientRequest request) {
    throw new UnsupportedOperationException();
  }
}
