package io.vertxraft.tools.endurance.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.VertxBuilder;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertxraft.GracefulStop;
import io.vertxraft.cluster.RaftClusterManager;
import io.vertxraft.tools.harness.PeerManager;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * An application node. It writes {@link Event}s to standard output, and takes the commands {@code
 * lock NAME} and {@code ha} from standard input. It leaves the cluster at SIGTERM or the end of its
 * input.
 */
public final class NodeMain {
  private NodeMain() {}

  /**
   * Runs a node.
   *
   * @param arguments the {@link Manager}, this node's number, the number of nodes, the event bus
   *     port or 0 to configure nothing, and for another manager its configuration file and each
   *     node's port
   */
  public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
    Manager manager = Manager.valueOf(arguments[0]);
    int port = Integer.parseInt(arguments[3]);
    VertxOptions options =
        new VertxOptions().setEventLoopPoolSize(2).setHAEnabled(manager == Manager.RAFT);
    VertxBuilder builder = Vertx.builder().with(options);
    if (port != 0) {
      options
          .getEventBusOptions()
          .setHost(Links.PRIVATE_HOST)
          .setPort(port)
          .setClusterPublicHost(Links.PUBLIC_HOST)
          .setClusterPublicPort(port);
      builder.withClusterManager(
          manager == Manager.RAFT ? new RaftClusterManager() : createPeer(manager, arguments));
    }
    try {
      Vertx vertx = builder.buildClustered().await();
      GracefulStop.install(vertx);
      NodeLoad load =
          new NodeLoad(manager, Integer.parseInt(arguments[1]), Integer.parseInt(arguments[2]));
      vertx.deployVerticle(load).await();
      Event.emit(Event.Type.READY, new JsonObject());
      obey(vertx, load);
    } catch (RuntimeException e) {
      e.printStackTrace(System.err);
    }
    System.exit(1);
  }

  private static ClusterManager createPeer(Manager manager, String[] arguments)
      throws IOException, ReflectiveOperationException {
    List<Integer> ports = Stream.of(arguments).skip(5).map(Integer::valueOf).toList();
    int port = ports.get(Integer.parseInt(arguments[1]));
    PeerManager.Addresses addresses = new PeerManager.Addresses(Links.PUBLIC_HOST, port, ports);
    return manager.peer().create(ClusterManager.class, addresses, Path.of(arguments[4]));
  }

  private static void obey(Vertx vertx, NodeLoad load) throws IOException {
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      if (line.equals("ha")) {
        vertx
            .deployVerticle(HaVerticle.class.getName(), new DeploymentOptions().setHa(true))
            .onSuccess(id -> Event.emit(Event.Type.HA_RECORDED, new JsonObject()));
      } else {
        load.contendFor(line.substring("lock ".length()));
      }
    }
  }

  /** Reports its start. */
  public static final class HaVerticle extends VerticleBase {
    /** Called by Vert.x. */
    public HaVerticle() {}

    @Override
    public Future<?> start() {
      Event.emit(Event.Type.HA, new JsonObject());
      return Future.succeededFuture();
    }
  }
}
