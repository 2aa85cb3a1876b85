package io.vertxraft.examples.guide;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.GroupOptions;
import io.vertxraft.Member;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftHostClient;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.SessionOptions;
import io.vertxraft.grpc.GrpcTransport;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.leveldb.LevelDbStorage;

final class TenantHost extends VerticleBase {
  private RaftHost host;
  private RaftHostClient client;

  @Override
  public Future<?> start() {
    String nodeId = config().getString("nodeId");
    RaftHostOptions options = new RaftHostOptions().setNodeId(nodeId);
    for (String node : config().getString("nodes").split(",", -1)) {
      options.addNode(Member.parse(node)); // n1=127.0.0.1:7001
    }
    LevelDbStorage storage =
        LevelDbStorage.create(new LevelDbOptions().setDirectory(config().getString("data")));
    host =
        RaftHost.create(vertx, options, storage, GrpcTransport.create(vertx), id -> new Counter());
    return host.start().map(started -> client = host.client(new SessionOptions()));
  }

  Future<Void> addTenant(String tenant) {
    return host.createGroup(tenant, new GroupOptions()); // on the three emptiest nodes
  }

  Future<Buffer> write(String tenant, Buffer command) {
    return client.group(tenant).apply(command); // on any node
  }
}
