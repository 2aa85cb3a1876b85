package io.vertxraft.examples.guide;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Member;
import io.vertxraft.RaftHostClient;
import io.vertxraft.SessionOptions;
import io.vertxraft.grpc.GrpcClientChannel;
import io.vertxraft.grpc.GrpcClientChannelOptions;

final class Tenants {
  private final RaftHostClient cluster;

  Tenants(Vertx vertx) {
    GrpcClientChannelOptions seeds =
        new GrpcClientChannelOptions()
            .addMember(new Member("n1", "10.0.0.1", 7001))
            .addMember(new Member("n2", "10.0.0.2", 7001));
    cluster =
        RaftHostClient.create(vertx, new SessionOptions(), GrpcClientChannel.create(vertx, seeds));
  }

  Future<Buffer> write(String tenant, Buffer command) {
    return cluster.group(tenant).apply(command);
  }
}
