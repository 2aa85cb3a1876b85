package io.vertxraft.tools.benchmark.cluster;

import io.vertxraft.tools.benchmark.cluster.node.Manager;
import io.vertxraft.tools.benchmark.cluster.node.NodeSetup;
import io.vertxraft.tools.harness.PeerManager;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The node processes of one manager, on loopback. Not thread-safe. */
final class NodeCluster implements AutoCloseable {
  /** The number of members that form the cluster. */
  static final int SIZE = 3;

  private static final String HOST = "127.0.0.1";
  private static final long FORM_SECONDS = 120;
  private static final long POLL_MS = 20;

  private final Manager manager;
  private final Path directory;
  private final List<String> jvmOptions;
  private final List<Integer> ports = Stream.generate(PeerManager::freePort).limit(SIZE).toList();
  private final List<NodeProcess> nodes = new ArrayList<>();

  /** Chooses ports and starts nothing. */
  NodeCluster(Manager manager, Path directory, List<String> jvmOptions) {
    this.manager = manager;
    this.directory = directory;
    this.jvmOptions = List.copyOf(jvmOptions);
  }

  /** Launches the three members at once, and waits until each sees all. */
  void start() throws IOException, InterruptedException {
    for (int i = 0; i < SIZE; i++) {
      launch(NodeSetup.memberName(i), ports.get(i));
    }
    awaitAll();
  }

  /** Adds a node that has no voter, and waits until each node sees all. */
  NodeProcess add(String name) throws IOException, InterruptedException {
    NodeProcess node = launch(name, PeerManager.freePort());
    awaitAll();
    return node;
  }

  private NodeProcess launch(String name, int port) throws IOException {
    NodeSetup setup = new NodeSetup(manager, name, HOST, port, ports, directory.resolve(name));
    NodeProcess node = new NodeProcess(setup, jvmOptions);
    nodes.add(node);
    return node;
  }

  private void awaitAll() throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(FORM_SECONDS);
    for (NodeProcess node : nodes) {
      while (Integer.parseInt(node.call("nodes")) != nodes.size()) {
        if (System.nanoTime() - deadline > 0) {
          throw new IllegalStateException(
              manager.key() + " formed no cluster within " + FORM_SECONDS + " s: see " + directory);
        }
        Thread.sleep(POLL_MS);
      }
    }
  }

  /** Returns the cluster's manager. */
  Manager manager() {
    return manager;
  }

  /** Returns the nodes in the order of their launch. */
  List<NodeProcess> nodes() {
    return List.copyOf(nodes);
  }

  /** Kills all nodes. */
  @Override
  public void close() {
    nodes.forEach(node -> node.process().kill());
    nodes.forEach(NodeProcess::close);
  }
}
