package io.vertxraft.tools.benchmark.cluster.node;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertxraft.Bootstrap;
import io.vertxraft.Member;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftStatus;
import io.vertxraft.cluster.RaftClusterManager;
import io.vertxraft.coordination.Coordination;
import io.vertxraft.coordination.CoordinationOptions;
import io.vertxraft.coordination.impl.host.Voter;
import io.vertxraft.grpc.GrpcTransport;
import io.vertxraft.impl.memory.InMemoryStorage;
import io.vertxraft.spi.Transport;

/** Creates our manager with its defaults. A node that is one of the members hosts a voter. */
final class RaftManagers {
  /** The voter of this process, if its storage is in memory. */
  private static volatile RaftNode inMemoryVoter;

  private RaftManagers() {}

  static ClusterManager create(NodeSetup setup) {
    CoordinationOptions options = clientOptions(setup);
    options.getRaft().setBootstrap(Bootstrap.AUTO);
    if (options.getMembers().stream().anyMatch(member -> member.getNodeId().equals(setup.name()))) {
      if (setup.manager() == Manager.RAFT_DISK) {
        options.setVoterId(setup.name()).setDirectory(setup.directory().resolve("data").toString());
      } else {
        startInMemory(new CoordinationOptions(options).setVoterId(setup.name()));
      }
    }
    return new RaftClusterManager(options);
  }

  /** Starts further nodes without a voter in this process, which run until it ends. */
  static Future<Void> join(NodeSetup setup, int count) {
    VertxOptions options = new VertxOptions().setEventLoopPoolSize(1);
    options.getEventBusOptions().setHost(setup.host());
    return Loops.all(
        count,
        number ->
            Vertx.builder()
                .with(options)
                .withClusterManager(new RaftClusterManager(clientOptions(setup)))
                .buildClustered());
  }

  /** Returns the commit index of the voter in this process. */
  static Future<Long> logIndex(Vertx vertx) {
    Future<RaftNode> voter =
        inMemoryVoter == null
            ? Coordination.of(vertx).voter()
            : Future.succeededFuture(inMemoryVoter);
    return voter.compose(RaftNode::status).map(RaftStatus::getCommitIndex);
  }

  private static CoordinationOptions clientOptions(NodeSetup setup) {
    CoordinationOptions options = new CoordinationOptions().setNodeName(setup.name());
    for (int i = 0; i < setup.memberPorts().size(); i++) {
      options.addMember(
          Member.parse(
              NodeSetup.memberName(i) + "=" + setup.host() + ":" + setup.memberPorts().get(i)));
    }
    return options;
  }

  /** Like an embedded voter, except for the storage. The product has no such option. */
  private static void startInMemory(CoordinationOptions options) {
    Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(2));
    RaftOptions raft = Voter.raftOptions(options);
    vertx.runOnContext(
        ignored -> {
          Transport transport =
              GrpcTransport.create(vertx, Voter.transportOptions(options.getTransport(), raft));
          inMemoryVoter =
              RaftNode.create(
                  vertx, raft, Voter.stateMachine(raft), new InMemoryStorage(), transport);
          inMemoryVoter.start().onFailure(NodeMain::exit);
        });
  }
}
