package io.vertxraft.coordination.impl.host;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertxraft.Bootstrap;
import io.vertxraft.Member;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.coordination.Coordination;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.impl.context.Contexts;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.memory.InMemoryNetwork;
import io.vertxraft.impl.memory.InMemoryStorage;
import io.vertxraft.spi.ClientChannel;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;

/** The in-memory voter of development mode. It starts on first use and lives as long as the JVM. */
final class DevelopmentGroup {
  static final Member MEMBER = new Member("development", "localhost", 1);

  private static final long LOG_BYTES = 32L * 1024 * 1024;

  private static Future<RaftNode> node;

  private DevelopmentGroup() {}

  static synchronized Future<RaftNode> node() {
    if (node == null) {
      Logs.of(Coordination.class)
          .log(
              System.Logger.Level.WARNING,
              "development mode: state is in memory and not shared with other processes; set"
                  + " members instead of this mode to form a cluster");
      Vertx vertx = PrivateVertx.acquire();
      Promise<RaftNode> started = Promise.promise();
      Contexts.newEventLoop(vertx)
          .runOnContext(ignored -> CallerFutures.guarded(() -> start(vertx)).onComplete(started));
      node = started.future();
    }
    return node;
  }

  private static Future<RaftNode> start(Vertx vertx) {
    RaftOptions options =
        Voter.raftOptions(
            new RaftOptions()
                .setNodeId(MEMBER.getNodeId())
                .setBootstrap(Bootstrap.AUTO)
                .addMember(MEMBER));
    options.getSnapshots().setLogBytes(LOG_BYTES);
    RaftNode created =
        RaftNode.create(
            vertx,
            options,
            Voter.stateMachine(options),
            new InMemoryStorage(),
            new InMemoryNetwork().transport());
    return created.start().map(created);
  }

  /** Returns a channel to the voter, which must have started. */
  static ClientChannel channel() {
    RaftNode voter = node().result();
    return new ClientChannel() {
      @Override
      public Future<ClientReply> send(String nodeId, ClientRequest request, long timeoutMs) {
        return voter.serve(request);
      }

      @Override
      public Future<Void> close() {
        return Future.succeededFuture();
      }
    };
  }
}
