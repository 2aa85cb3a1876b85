package io.vertxraft.tools.benchmark.cluster.node;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.spi.cluster.ClusterManager;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.util.List;
import java.util.function.IntUnaryOperator;

/** The commands of a node, whose arguments are counts and milliseconds. Confined to one context. */
final class NodeCommands {
  private final Vertx vertx;
  private final ClusterManager manager;
  private final NodeSetup setup;
  private final BusLoads bus;
  private LockLoads locks;

  NodeCommands(Vertx vertx, ClusterManager manager, NodeSetup setup) {
    this.manager = manager;
    this.vertx = vertx;
    this.setup = setup;
    this.bus = new BusLoads(vertx.eventBus(), setup.name());
  }

  Future<?> run(List<String> words) {
    IntUnaryOperator number = index -> Integer.parseInt(words.get(index));
    return switch (words.get(0)) {
      case "nodes" -> Future.succeededFuture(manager.getNodes().size());
      case "cycle" -> locks().cycle(number.applyAsInt(1), number.applyAsInt(2));
      case "contend" -> locks().contend(number.applyAsInt(1), number.applyAsInt(2));
      case "hold" -> locks().hold();
      case "queue" -> locks().queue(number.applyAsInt(1));
      case "release" -> locks().release();
      case "register-each" -> bus.registerEach(number.applyAsInt(1));
      case "register-all" -> bus.registerAll(number.applyAsInt(1));
      case "unregister-all" -> bus.unregisterAll();
      case "echo" -> bus.echo(words.get(1));
      case "request" -> bus.request(words.get(1), number.applyAsInt(2));
      case "log-index" -> RaftManagers.logIndex(vertx);
      case "heap" -> vertx.executeBlocking(NodeCommands::heapAfterGc);
      case "join-idle" ->
          vertx
              .executeBlocking(() -> RaftManagers.join(setup, number.applyAsInt(1)))
              .compose(all -> all);
      default -> Future.failedFuture("unknown command " + words.get(0));
    };
  }

  private LockLoads locks() {
    if (locks == null) {
      try {
        Holders holders = new Holders(setup.directory().resolveSibling("holders"));
        locks = new LockLoads(vertx, setup.name(), holders);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return locks;
  }

  private static long heapAfterGc() {
    MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
    // The second collection frees what the cleaners of the first have released.
    memory.gc();
    memory.gc();
    return memory.getHeapMemoryUsage().getUsed();
  }
}
