package io.vertxraft.cluster;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.spi.cluster.NodeListener;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertxraft.coordination.CoordinationOptions;
import io.vertxraft.coordination.impl.host.CoordinationHost;
import io.vertxraft.coordination.impl.host.Voter;
import io.vertxraft.grpc.GrpcClientChannel;
import java.util.List;
import java.util.function.Consumer;

/** A clustered Vert.x whose channel to the voters can be disturbed. */
final class TestNode {
  final FaultyChannel channel = new FaultyChannel();
  final RaftClusterManager manager;
  final Vertx vertx;
  volatile CoordinationHost host;

  TestNode(CoordinationOptions options, VertxOptions vertxOptions) {
    manager = new RaftClusterManager(() -> createHost(options));
    vertx =
        Outcomes.await(
            Vertx.builder().with(vertxOptions).withClusterManager(manager).buildClustered());
  }

  private CoordinationHost createHost(CoordinationOptions options) {
    host =
        CoordinationHost.create(
            options,
            true,
            own -> channel.around(GrpcClientChannel.create(own, Voter.channelOptions(options))));
    return host;
  }

  String id() {
    return manager.getNodeId();
  }

  /** Registers a consumer that replies with the id of this node. */
  MessageConsumer<Object> consume(String address) {
    return vertx.eventBus().consumer(address, message -> message.reply(id()));
  }

  /** Returns the id of the node that replies. */
  Object request(String address) {
    return Outcomes.await(vertx.eventBus().request(address, "")).body();
  }

  boolean reaches(String address, TestNode other) {
    try {
      return other.id().equals(request(address));
    } catch (ReplyException e) {
      return false;
    }
  }

  Future<List<RegistrationInfo>> lookUp(String address) {
    return Future.future(promise -> manager.getRegistrations(address, promise));
  }

  /** Returns the ids of the nodes with consumers of an address. */
  List<String> consumersOf(String address) {
    return Outcomes.await(lookUp(address)).stream().map(RegistrationInfo::nodeId).toList();
  }

  Future<Void> leave() {
    return Future.future(manager::leave);
  }

  /** Sets a node listener that passes on each event as {@code +id} or {@code -id}. */
  void listen(Consumer<String> events) {
    manager.nodeListener(
        new NodeListener() {
          @Override
          public void nodeAdded(String nodeId) {
            events.accept("+" + nodeId);
          }

          @Override
          public void nodeLeft(String nodeId) {
            events.accept("-" + nodeId);
          }
        });
    Outcomes.await(host.run(client -> Future.succeededFuture()));
  }
}
