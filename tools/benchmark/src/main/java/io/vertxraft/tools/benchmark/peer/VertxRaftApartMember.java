package io.vertxraft.tools.benchmark.peer;

import io.vertxraft.socket.SocketTransport;
import io.vertxraft.socket.SocketTransportOptions;
import java.util.List;

/** As {@link VertxRaftSocketMember}, called from an event loop that is not the member's. */
public final class VertxRaftApartMember {
  private VertxRaftApartMember() {}

  /** Starts a member of each group and returns once they run. Blocks. */
  public static List<RaftMember> startAll(MemberSetup setup) throws Exception {
    SocketTransportOptions options = new SocketTransportOptions().setBindPort(setup.listenPort());
    return VertxRaftMember.startAll(
        setup, vertx -> SocketTransport.create(vertx, options), VertxRaftMember.Caller.ELSEWHERE);
  }
}
