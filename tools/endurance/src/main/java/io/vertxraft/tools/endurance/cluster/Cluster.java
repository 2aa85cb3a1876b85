package io.vertxraft.tools.endurance.cluster;

import io.vertxraft.tools.harness.FreePorts;
import io.vertxraft.tools.harness.Launcher;
import io.vertxraft.tools.harness.LineProcess;
import io.vertxraft.tools.harness.ManagedProcess;
import io.vertxraft.tools.harness.PeerManager;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The application nodes of a run, their voters if they have any, and the links between them. */
final class Cluster implements AutoCloseable {
  static final int NODES = 4;
  static final List<Integer> ALL = IntStream.range(0, NODES).boxed().toList();
  static final List<String> JVM_OPTIONS =
      Stream.concat(Launcher.LIGHT_JVM.stream(), Stream.of("-Xmx512m")).toList();

  private final Settings settings;
  private final Path directory;
  private final Links links = new Links();
  private final Journal journal = new Journal();
  private final Voters voters;
  private final List<Integer> peerPorts =
      Stream.generate(PeerManager::freePort).limit(NODES).toList();
  private final Map<Integer, Node> nodes = new ConcurrentHashMap<>();

  private record Node(LineProcess lines, List<Integer> ports, long startedAt) {
    ManagedProcess process() {
      return lines.process();
    }
  }

  Cluster(Settings settings, Path directory) throws IOException {
    this.settings = settings;
    this.directory = Files.createDirectories(directory);
    this.voters = new Voters(settings, links, directory);
  }

  Settings settings() {
    return settings;
  }

  Path directory() {
    return directory;
  }

  Journal journal() {
    return journal;
  }

  Voters voters() {
    return voters;
  }

  /** Starts a node without waiting for it. Like most applications, it gets a new event bus port. */
  void launch(int node) throws IOException {
    List<Integer> ports = new ArrayList<>(List.of(FreePorts.next()));
    List<String> options;
    if (settings.manager() == Manager.RAFT) {
      options =
          List.of(
              "-Dvertx.raft.members=" + voters.seeds(),
              "-Dvertx.raft.nodeName=" + NodeLoad.addressOf(node),
              "-Dvertx.raft.sessionTimeoutMs=" + settings.session().toMillis());
    } else {
      ports.addAll(settings.manager().peer().portsOf(peerPorts.get(node)));
      options = List.of("-Djava.net.preferIPv4Stack=true");
    }
    for (int port : ports) {
      links.open(port);
    }
    launch(node, NODES, ports, options);
  }

  /** Starts node 0 alone, with no option but the mode. */
  void launchInDevelopmentMode() throws IOException {
    launch(0, 1, List.of(), List.of("-Dvertx.raft.mode=development"));
  }

  private void launch(int node, int count, List<Integer> ports, List<String> options)
      throws IOException {
    String classPath = System.getProperty("java.class.path");
    if (settings.libraries() != null) {
      classPath = settings.libraries().resolve("*") + File.pathSeparator + classPath;
    }
    long startedAt = System.nanoTime();
    Launcher java =
        Launcher.jdkTool("java")
            .arguments(JVM_OPTIONS)
            .arguments(options)
            .arguments("-cp", classPath, NodeMain.class.getName(), settings.manager().name())
            .arguments(Integer.toString(node), Integer.toString(count))
            .arguments(ports.isEmpty() ? "0" : ports.get(0).toString())
            .arguments(directory.resolve("node-" + node + ".xml").toString())
            .arguments(peerPorts.stream().map(Object::toString).toList());
    Path log = directory.resolve("node-" + node + ".log");
    LineProcess lines = LineProcess.start(java, log, line -> receive(node, line));
    nodes.put(node, new Node(lines, ports, startedAt));
  }

  private void receive(int node, String line) {
    // Libraries print banners too.
    if (line.startsWith("{") && line.endsWith("}")) {
      journal.add(Event.parse(node, line));
    }
  }

  /** Waits until a node has joined and registered its consumers. */
  void awaitReady(int node) throws IOException, InterruptedException {
    Node started = nodes.get(node);
    Predicate<Event> isReady = e -> e.node() == node && e.type() == Event.Type.READY;
    started
        .process()
        .await(
            "the cluster",
            settings.patience(),
            () -> !journal.since(started.startedAt(), isReady).isEmpty());
  }

  void start(List<Integer> numbers) throws IOException, InterruptedException {
    for (int node : numbers) {
      launch(node);
    }
    for (int node : numbers) {
      awaitReady(node);
    }
  }

  /** Sends a command to a node; see {@link NodeMain}. */
  void tell(int node, String command) {
    nodes.get(node).lines().send(command);
  }

  String log(int node) throws IOException {
    return nodes.get(node).process().output();
  }

  void signal(List<Integer> numbers, String signal) throws IOException, InterruptedException {
    for (int node : numbers) {
      nodes.get(node).process().signal(signal);
    }
  }

  /** Sends SIGKILL, through the handle so that the node's last events can still be read. */
  void kill(List<Integer> numbers) throws IOException, InterruptedException {
    for (int node : numbers) {
      closePorts(node);
      nodes.get(node).process().handle().destroyForcibly();
    }
    for (int node : numbers) {
      nodes.get(node).process().awaitExit(settings.patience());
    }
  }

  /** Sends SIGTERM and waits until the node has left. */
  void stop(int node) throws IOException, InterruptedException {
    nodes.get(node).process().handle().destroy();
    nodes.get(node).process().awaitExit(settings.patience());
    closePorts(node);
  }

  private void closePorts(int node) {
    for (int port : nodes.get(node).ports()) {
      links.close(port);
    }
  }

  void cut(int node, Links.Direction direction) {
    links.cut(nodes.get(node).process().handle().pid(), nodes.get(node).ports(), direction);
  }

  void heal() {
    links.heal();
  }

  @Override
  public void close() {
    nodes.values().forEach(node -> node.process().close());
    voters.close();
    links.close();
  }
}
