package io.vertxraft.examples.cluster;

import io.vertx.core.Vertx;
import io.vertxraft.tools.harness.FreePorts;
import io.vertxraft.tools.harness.LocalCluster;
import io.vertxraft.tools.harness.WorkDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Starts the three nodes of an example as processes, with their data in a temporary directory. */
public final class ClusterMain {
  static final List<String> IDS = List.of("n1", "n2", "n3");

  private ClusterMain() {}

  /**
   * Runs {@code jobs} or {@code shop}, until {@code quit} is typed or the process is interrupted.
   */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    String example = String.join(" ", arguments);
    if (!example.equals("jobs") && !example.equals("shop")) {
      System.err.println("the example is '" + example + "': choose jobs or shop");
      System.exit(2);
    }
    Consumer<String> output = System.out::println;
    WorkDirectory data = WorkDirectory.create();
    LocalCluster cluster =
        example.equals("jobs")
            ? jobs(data.path(), output)
            : shop(Vertx.vertx(), data.path(), FreePorts.next(), output);
    LocalCluster.closeOnExit(cluster, data);
    cluster.startAll().serveCommands();
    System.exit(0);
  }

  static LocalCluster jobs(Path directory, Consumer<String> output) {
    String members = members();
    return new LocalCluster(directory, JobsNode.class, IDS, id -> List.of(id, members), output);
  }

  static LocalCluster shop(Vertx vertx, Path directory, int port, Consumer<String> output) {
    String members = members();
    List<Integer> ports = FreePorts.find(IDS.size());
    vertx.deployVerticle(new LoadBalancer(port, ports)).await();
    output.accept("Open http://127.0.0.1:" + port + "/ when the nodes are ready.");
    return new LocalCluster(
        directory,
        ShopNode.class,
        IDS,
        id -> List.of(id, members, "" + ports.get(IDS.indexOf(id))),
        output);
  }

  private static String members() {
    return IDS.stream()
        .map(id -> id + "=127.0.0.1:" + FreePorts.next())
        .collect(Collectors.joining(","));
  }
}
