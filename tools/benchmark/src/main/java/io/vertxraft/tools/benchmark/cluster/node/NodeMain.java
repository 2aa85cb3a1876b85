package io.vertxraft.tools.benchmark.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertxraft.tools.harness.PeerManager;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Joins a cluster and executes the {@link NodeCommands} on standard input, concurrently. A line is
 * {@code ID COMMAND ARGUMENT...}; its reply is {@code @ID ok TEXT} or {@code @ID failed TEXT}. The
 * process halts when its input ends.
 */
public final class NodeMain {
  /** Starts a reply, to tell it from other output. */
  public static final String MARK = "@";

  /** Follows the id in the reply to a command that has succeeded. */
  public static final String OK = "ok";

  private NodeMain() {}

  /** Takes {@link NodeSetup#arguments()}. */
  public static void main(String[] arguments) {
    // The DNS client of Vert.x would open a UDP socket on all interfaces.
    System.setProperty("vertx.disableDnsResolver", "true");
    try {
      serve(NodeSetup.parse(arguments));
      Runtime.getRuntime().halt(0);
    } catch (Exception e) {
      exit(e);
    }
  }

  private static void serve(NodeSetup setup) throws IOException, ReflectiveOperationException {
    ClusterManager manager =
        switch (setup.manager()) {
          case RAFT_DISK, RAFT_MEMORY -> RaftManagers.create(setup);
          case HAZELCAST -> create(PeerManager.HAZELCAST, setup);
          case INFINISPAN -> create(PeerManager.INFINISPAN, setup);
        };
    VertxOptions options = new VertxOptions();
    options.getEventBusOptions().setHost(setup.host());
    Vertx vertx =
        Vertx.builder().with(options).withClusterManager(manager).buildClustered().await();
    Context context = vertx.getOrCreateContext();
    NodeCommands commands = new NodeCommands(vertx, manager, setup);
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      List<String> words = List.of(line.split(" ", -1));
      context.runOnContext(
          ignored ->
              Future.succeededFuture()
                  .compose(nothing -> commands.run(words.subList(1, words.size())))
                  .onComplete(
                      result -> reply(words.get(0), OK, result == null ? "" : result),
                      cause -> reply(words.get(0), "failed", cause)));
    }
  }

  private static ClusterManager create(PeerManager peer, NodeSetup setup)
      throws IOException, ReflectiveOperationException {
    return peer.create(
        ClusterManager.class,
        new PeerManager.Addresses(setup.host(), setup.port(), setup.memberPorts()),
        setup.directory().resolve("cluster.xml"));
  }

  private static void reply(String id, String outcome, Object text) {
    System.out.println(MARK + id + " " + outcome + " " + text.toString().replace('\n', ' '));
  }

  static void exit(Throwable cause) {
    Logger.getLogger(NodeMain.class.getName()).log(Level.SEVERE, "the node has failed", cause);
    Runtime.getRuntime().halt(1);
  }
}
