package io.vertxraft.examples.seats;

import io.vertxraft.tools.harness.FreePorts;
import io.vertxraft.tools.harness.LocalCluster;
import io.vertxraft.tools.harness.WorkDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Starts three nodes as processes, with their data in a temporary directory. */
public final class SeatsMain {
  static final List<String> IDS = List.of("n1", "n2", "n3");

  private SeatsMain() {}

  /** Runs until {@code quit} is typed or the process is interrupted. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    WorkDirectory data = WorkDirectory.create();
    LocalCluster cluster = cluster(data.path(), FreePorts.find(IDS.size()), System.out::println);
    LocalCluster.closeOnExit(cluster, data);
    cluster.startAll().serveCommands();
    System.exit(0);
  }

  static LocalCluster cluster(Path directory, List<Integer> httpPorts, Consumer<String> output) {
    String members =
        IDS.stream()
            .map(id -> id + "=127.0.0.1:" + FreePorts.next())
            .collect(Collectors.joining(","));
    List<Integer> consolePorts = FreePorts.find(IDS.size());
    return new LocalCluster(
        directory,
        SeatsNode.class,
        IDS,
        id -> {
          int at = IDS.indexOf(id);
          List<String> arguments =
              new ArrayList<>(
                  List.of(id, members, "" + httpPorts.get(at), "" + consolePorts.get(at)));
          httpPorts.forEach(port -> arguments.add("http://127.0.0.1:" + port));
          return arguments;
        },
        output);
  }
}
