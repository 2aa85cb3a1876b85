package io.vertxraft.tools.benchmark.peer;

import io.vertxraft.socket.SocketTransport;
import io.vertxraft.socket.SocketTransportOptions;
import java.util.List;

/**
 * Members of this project with the socket transport, and all else as in {@link VertxRaftMember}.
 */
public final class VertxRaftSocketMember {
  private VertxRaftSocketMember() {}

  /** Starts a member of each group and returns once they run. Blocks. */
  public static List<RaftMember> startAll(MemberSetup setup) throws Exception {
    SocketTransportOptions options = new SocketTransportOptions().setBindPort(setup.listenPort());
    return VertxRaftMember.startAll(
        setup, vertx -> SocketTransport.create(vertx, options), VertxRaftMember.Caller.IN_MEMBER);
  }
}
