package io.vertxraft.tools.benchmark.peer;

import io.vertxraft.grpc.GrpcTransport;
import io.vertxraft.grpc.GrpcTransportOptions;
import java.util.List;

/**
 * Members of this project that speak nothing but gRPC, and all else as in {@link VertxRaftMember}.
 */
public final class VertxRaftGrpcMember {
  private VertxRaftGrpcMember() {}

  /** Starts a member of each group and returns once they run. Blocks. */
  public static List<RaftMember> startAll(MemberSetup setup) throws Exception {
    GrpcTransportOptions options =
        new GrpcTransportOptions().setPlainSockets(false).setBindPort(setup.listenPort());
    return VertxRaftMember.startAll(
        setup, vertx -> GrpcTransport.create(vertx, options), VertxRaftMember.Caller.IN_MEMBER);
  }
}
