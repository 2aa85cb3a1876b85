package io.vertxraft.examples.benchmark.cluster.node;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.shareddata.Lock;
import io.vertx.core.spi.cluster.ClusterManager;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The commands of a node. They use only the Vert.x API, and run on one event loop. */
final class NodeCommands {
  private final Vertx vertx;
  private final ClusterManager manager;
  private final NodeSetup setup;
  private final Map<String, Lock> held = new HashMap<>();

  NodeCommands(Vertx vertx, ClusterManager manager, NodeSetup setup) {
    this.vertx = vertx;
    this.manager = manager;
    this.setup = setup;
  }

  Future<?> run(String command, List<String> arguments) {
    return switch (command) {
      case "id" -> Future.succeededFuture(manager.getNodeId());
      case "nodes" -> Future.succeededFuture(manager.getNodes().size());
      case "lock" -> lock(arguments.get(0), Long.parseLong(arguments.get(1)));
      case "unlock" -> unlock(arguments.get(0));
      case "consume" -> consume(arguments.get(0));
      case "request" -> request(arguments.get(0), Long.parseLong(arguments.get(1)));
      default -> Future.failedFuture("unknown command " + command);
    };
  }

  private Future<Void> lock(String name, long timeoutMs) {
    return vertx
        .sharedData()
        .getLockWithTimeout(name, timeoutMs)
        .onSuccess(lock -> held.put(name, lock))
        .mapEmpty();
  }

  private Future<Void> unlock(String name) {
    Lock lock = held.remove(name);
    if (lock == null) {
      return Future.failedFuture("this node does not hold " + name);
    }
    lock.release();
    return Future.succeededFuture();
  }

  /** Registers a consumer that replies with the node's name. */
  private Future<Void> consume(String address) {
    return vertx.eventBus().consumer(address, message -> message.reply(setup.name())).completion();
  }

  private Future<Object> request(String address, long timeoutMs) {
    return vertx
        .eventBus()
        .request(address, "", new DeliveryOptions().setSendTimeout(timeoutMs))
        .map(Message::body);
  }
}
