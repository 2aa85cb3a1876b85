package io.vertxraft.tools.benchmark.cluster;

import static io.vertxraft.tools.benchmark.cluster.NodeCluster.SIZE;
import static io.vertxraft.tools.benchmark.cluster.Results.Better.HIGHER;
import static io.vertxraft.tools.benchmark.cluster.Results.Better.LOWER;

import io.vertxraft.tools.benchmark.cluster.ClusterPlan.Measure;
import io.vertxraft.tools.benchmark.cluster.node.Manager;
import io.vertxraft.tools.benchmark.report.Numbers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Measures one warm cluster per manager. The clusters take turns, and the node that makes the load
 * changes with each round, so that no result depends on which node leads or owns a lock.
 */
final class WarmClusters implements AutoCloseable {
  private static final int WAITERS = 100;
  private static final int CONTENDERS_PER_NODE = 16;
  private static final int WARM_UP_STEP_MS = 400;
  private static final int WARM_UP_CONSUMERS = 500;

  /** The time for waiters to take their places. */
  private static final long QUEUE_MS = 250;

  /** Idle CPU time is counted in ticks of 10 ms, so it needs a longer window than a load. */
  private static final int IDLE_WINDOW_FACTOR = 3;

  /** One measurement, made from the node with the index {@code from}. */
  private interface Turn {
    void take(NodeCluster cluster, int from) throws InterruptedException;
  }

  private final ClusterPlan plan;
  private final Results results;
  private final List<NodeCluster> clusters = new ArrayList<>();

  WarmClusters(ClusterPlan plan, Results results) {
    this.plan = plan;
    this.results = results;
  }

  void measure() throws IOException, InterruptedException {
    if (List.of(Measure.START, Measure.MEMORY).containsAll(plan.measures())) {
      return;
    }
    for (Manager manager : plan.managers()) {
      NodeCluster cluster = plan.cluster(manager, "warm");
      clusters.add(cluster);
      try {
        cluster.start();
        warmUp(cluster);
      } catch (RuntimeException e) {
        results.fail("warm-up", manager, e);
        clusters.remove(cluster);
        cluster.close();
      }
    }
    rounds(Measure.BUS, this::request);
    rounds(Measure.REGISTER, this::registerEach);
    rounds(Measure.LOCKS, (cluster, from) -> cycle(cluster, from, 1));
    rounds(Measure.HANDOFF, this::handOff);
    rounds(Measure.LOCKS, (cluster, from) -> cycle(cluster, from, 64));
    rounds(Measure.EXCLUSION, (cluster, from) -> contend(cluster));
    // Late, because a manager may be slowed down by the number of locks that it has ever seen.
    rounds(Measure.LOCKS, (cluster, from) -> cycle(cluster, from, 512));
    rounds(Measure.REGISTER, this::registerAll);
    if (plan.has(Measure.IDLE)) {
      idle();
    }
  }

  private void warmUp(NodeCluster cluster) {
    onAll(cluster, node -> List.of("echo", echo(node)));
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(plan.warmUpMs());
    while (System.nanoTime() - end < 0) {
      onAll(cluster, node -> List.of("cycle", 1, WARM_UP_STEP_MS));
      onAll(cluster, node -> List.of("cycle", 20, WARM_UP_STEP_MS));
      onAll(cluster, node -> List.of("contend", 2, WARM_UP_STEP_MS / 2));
      onAll(cluster, node -> List.of("register-each", WARM_UP_STEP_MS));
      onAll(cluster, node -> List.of("register-all", WARM_UP_CONSUMERS));
      onAll(cluster, node -> List.of("unregister-all"));
      onAll(cluster, node -> List.of("request", echo(node + 1), WARM_UP_STEP_MS / 2));
    }
  }

  /** A cluster that fails a turn is killed, because its backlog would slow the others down. */
  private void rounds(Measure measure, Turn turn) throws InterruptedException {
    for (int round = 0; plan.has(measure) && round < plan.rounds(); round++) {
      for (NodeCluster cluster : List.copyOf(clusters)) {
        try {
          turn.take(cluster, round % SIZE);
        } catch (RuntimeException e) {
          results.fail(measure.toString(), cluster.manager(), e);
          clusters.remove(cluster);
          cluster.close();
        }
      }
    }
  }

  private void request(NodeCluster cluster, int from) {
    long[] nanos = numbers(node(cluster, from).call("request", echo(from + 1), plan.loadMs() / 2));
    percentiles("Event bus round trip", cluster, nanos);
  }

  private void registerEach(NodeCluster cluster, int from) {
    long[] nanos = numbers(node(cluster, from).call("register-each", plan.loadMs()));
    percentiles("One registration", cluster, nanos);
  }

  private void percentiles(String title, NodeCluster cluster, long[] nanos) {
    results.add(title + ", p50, µs", LOWER, cluster.manager(), nanos[0] / 1e3);
    results.add(title + ", p99, µs", LOWER, cluster.manager(), nanos[1] / 1e3);
  }

  private void registerAll(NodeCluster cluster, int from) {
    long nanos = plan.registerAll(node(cluster, from));
    String title = Numbers.grouped(plan.consumers()) + " registrations at once, ms";
    results.add(title, LOWER, cluster.manager(), nanos / 1e6);
    node(cluster, from).call("unregister-all");
  }

  private void cycle(NodeCluster cluster, int from, int concurrency) {
    // Untimed: a manager may have to create each lock when it is first used.
    node(cluster, from).call("cycle", concurrency, plan.loadMs() / 8);
    long firstIndex = logIndex(cluster);
    long[] before = cpuNanos(cluster);
    long[] done = numbers(node(cluster, from).call("cycle", concurrency, plan.loadMs()));
    double cpuNanos = Arrays.stream(cpuNanos(cluster)).sum() - Arrays.stream(before).sum();
    String title = "Acquire + release, " + concurrency + " at a time, ";
    results.add(title + "per second", HIGHER, cluster.manager(), done[0] * 1e9 / done[1]);
    results.add(title + "CPU µs", LOWER, cluster.manager(), cpuNanos / 1e3 / done[0]);
    if (cluster.manager().isOurs()) {
      double entries = logIndex(cluster) - firstIndex;
      results.add(title + "per log entry", HIGHER, cluster.manager(), done[0] / entries);
    }
  }

  /** Returns the highest commit index of the voters, or 0 for another manager. */
  private static long logIndex(NodeCluster cluster) {
    return cluster.manager().isOurs()
        ? cluster.nodes().stream()
            .mapToLong(node -> Long.parseLong(node.call("log-index")))
            .max()
            .orElse(0)
        : 0;
  }

  private void handOff(NodeCluster cluster, int from) throws InterruptedException {
    node(cluster, from).call("hold");
    List<CompletableFuture<String>> waiters =
        askAll(cluster, node -> List.of("queue", (WAITERS + node) / SIZE));
    Thread.sleep(QUEUE_MS);
    long start = System.nanoTime();
    node(cluster, from).call("release");
    long[] grants = sum(waiters);
    double millis = (System.nanoTime() - start) / 1e6;
    String title = "A lock through " + WAITERS + " waiters, ";
    results.add(title + "ms", LOWER, cluster.manager(), millis);
    results.add(title + "granted while held", LOWER, cluster.manager(), (double) grants[1]);
  }

  private void contend(NodeCluster cluster) {
    long[] grants =
        sum(askAll(cluster, node -> List.of("contend", CONTENDERS_PER_NODE, plan.loadMs() / 2)));
    results.add("Contended locks, grants", HIGHER, cluster.manager(), (double) grants[0]);
    results.add(
        "Contended locks, granted while held", LOWER, cluster.manager(), (double) grants[1]);
  }

  /** One further process runs the idle nodes, each with its own session and connections. */
  private void idle() throws IOException, InterruptedException {
    NodeCluster cluster =
        clusters.stream().filter(each -> each.manager().isOurs()).findFirst().orElse(null);
    if (cluster == null) {
      return;
    }
    clusters.stream().filter(other -> other != cluster).forEach(NodeCluster::close);
    try {
      cluster.add("idle").call("join-idle", plan.idleNodes() - 1);
      long windowMs = (long) IDLE_WINDOW_FACTOR * plan.loadMs();
      Thread.sleep(windowMs);
      String title =
          "CPU of the busiest voter with " + plan.idleNodes() + " idle nodes, % of a core";
      for (int round = 0; round < plan.rounds(); round++) {
        long[] before = cpuNanos(cluster);
        Thread.sleep(windowMs);
        long[] after = cpuNanos(cluster);
        long most = IntStream.range(0, SIZE).mapToLong(i -> after[i] - before[i]).max().orElse(0);
        results.add(title, LOWER, cluster.manager(), most / 1e4 / windowMs);
      }
      int nodes = Integer.parseInt(node(cluster, 0).call("nodes"));
      if (nodes != SIZE + plan.idleNodes()) {
        throw new IllegalStateException("only " + nodes + " nodes are in the cluster");
      }
    } catch (RuntimeException e) {
      results.fail(Measure.IDLE.toString(), cluster.manager(), e);
    }
  }

  private static long[] cpuNanos(NodeCluster cluster) {
    return cluster.nodes().stream()
        .map(node -> node.process().handle().info().totalCpuDuration().orElse(Duration.ZERO))
        .mapToLong(Duration::toNanos)
        .toArray();
  }

  private static NodeProcess node(NodeCluster cluster, int index) {
    return cluster.nodes().get(index);
  }

  private static String echo(int node) {
    return "echo-" + node % SIZE;
  }

  private static List<CompletableFuture<String>> askAll(
      NodeCluster cluster, IntFunction<List<?>> command) {
    return IntStream.range(0, SIZE)
        .mapToObj(i -> node(cluster, i).ask(command.apply(i).toArray()))
        .toList();
  }

  private static void onAll(NodeCluster cluster, IntFunction<List<?>> command) {
    askAll(cluster, command).forEach(NodeProcess::await);
  }

  /** Adds up replies of two numbers. */
  private static long[] sum(List<CompletableFuture<String>> replies) {
    return replies.stream()
        .map(reply -> numbers(NodeProcess.await(reply)))
        .reduce(new long[2], (a, b) -> new long[] {a[0] + b[0], a[1] + b[1]});
  }

  private static long[] numbers(String reply) {
    return Arrays.stream(reply.split(" ", -1)).mapToLong(Long::parseLong).toArray();
  }

  @Override
  public void close() {
    clusters.forEach(NodeCluster::close);
  }
}
