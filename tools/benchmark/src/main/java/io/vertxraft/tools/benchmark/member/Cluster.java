package io.vertxraft.tools.benchmark.member;

import io.vertxraft.tools.benchmark.load.LoadPlan;
import io.vertxraft.tools.benchmark.load.LoadResult;
import io.vertxraft.tools.benchmark.peer.Library;
import io.vertxraft.tools.benchmark.peer.SnapshotPlan;
import io.vertxraft.tools.harness.FreePorts;
import io.vertxraft.tools.harness.TcpProxy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/** Three members per group of one library, in one process or in three. All calls block. */
public final class Cluster implements AutoCloseable {
  private static final int MEMBERS = 3;
  private static final long LEADER_SECONDS = 60;
  private static final long SAME_SECONDS = 30;
  private static final long LOOK_MILLIS = 50;

  private final Launch launch;
  private final List<MemberProcess> processes = new ArrayList<>();
  private final List<TcpProxy> proxies = new ArrayList<>();
  private List<MemberProcess> leading = List.of();
  private long probes;

  private Cluster(Launch launch) {
    this.launch = launch;
  }

  /**
   * The configuration of a cluster.
   *
   * @param directory a directory without member data
   * @param jvmOptions the options of each process
   * @param groups the number of groups, each with three members and its own leader
   * @param synced whether logs are synced
   * @param roundTripMillis the delay that is added to a round trip between members; 0 for none
   * @param snapshots when members take snapshots
   * @param earlierJars the jars of {@link Library#EARLIER}
   */
  public record Spec(
      Library library,
      Shape shape,
      Path directory,
      List<String> jvmOptions,
      int groups,
      boolean synced,
      int roundTripMillis,
      SnapshotPlan snapshots,
      List<Path> earlierJars) {
    /** Creates the configuration of a cluster without delay and without snapshots. */
    public Spec(
        Library library,
        Shape shape,
        Path directory,
        List<String> jvmOptions,
        int groups,
        boolean synced) {
      this(library, shape, directory, jvmOptions, groups, synced, 0, SnapshotPlan.NONE, List.of());
    }
  }

  /** Starts members and waits for their leaders. */
  public static Cluster start(Spec spec) throws IOException, InterruptedException {
    Files.createDirectories(spec.directory());
    boolean delayed = spec.roundTripMillis() > 0;
    List<Integer> ports = FreePorts.find(MEMBERS);
    List<Integer> listenPorts = delayed ? FreePorts.find(MEMBERS) : ports;
    Cluster cluster = new Cluster(new Launch(spec, ports, listenPorts));
    try {
      for (int place = 0; delayed && place < MEMBERS; place++) {
        cluster.proxies.add(
            new TcpProxy(ports.get(place), listenPorts.get(place))
                .roundTrip(Duration.ofMillis(spec.roundTripMillis()))
                .start());
      }
      for (int process = 0; process < cluster.launch.processes(); process++) {
        cluster.processes.add(cluster.launch.start(process));
      }
      for (MemberProcess process : cluster.processes) {
        process.awaitStart();
      }
      cluster.awaitLeader();
      return cluster;
    } catch (IOException | InterruptedException | RuntimeException failure) {
      cluster.close();
      throw failure;
    }
  }

  /** Kills the leader's process and returns the time until a command is acknowledged. */
  public double failOverMillis() throws IOException, InterruptedException {
    awaitLeader();
    MemberProcess killed = leading.get(0);
    List<MemberProcess> others = processes.stream().filter(other -> other != killed).toList();
    killed.kill();
    long start = System.nanoTime();
    probe(others);
    double millis = (System.nanoTime() - start) / 1e6;
    int place = processes.indexOf(killed);
    processes.set(place, launch.start(place));
    processes.get(place).awaitStart();
    awaitLeader();
    awaitSame(MEMBERS);
    return millis;
  }

  /**
   * Kills and restarts all processes. Returns the time until all members are running, and until a
   * command is acknowledged, which requires the leader to replay its log.
   */
  public Restarted restart() throws IOException, InterruptedException {
    killAll();
    long start = System.nanoTime();
    for (int place = 0; place < processes.size(); place++) {
      processes.set(place, launch.start(place));
    }
    for (MemberProcess process : processes) {
      process.awaitStart();
    }
    double runMillis = (System.nanoTime() - start) / 1e6;
    probe(processes);
    return new Restarted(runMillis, (System.nanoTime() - start) / 1e6);
  }

  /** Kills all processes; {@link #restart} starts them again. */
  public void killAll() {
    processes.forEach(MemberProcess::kill);
    processes.forEach(MemberProcess::close);
  }

  private void probe(List<MemberProcess> among) throws InterruptedException {
    long number = ++probes;
    among.forEach(process -> process.startProbe(number));
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(LEADER_SECONDS);
    while (System.nanoTime() - end < 0) {
      for (MemberProcess process : among) {
        if (process.acknowledged(number)) {
          return;
        }
      }
    }
    throw new MemberFailure("no command is acknowledged after " + LEADER_SECONDS + " s");
  }

  private void awaitLeader() throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(LEADER_SECONDS);
    while (System.nanoTime() - end < 0) {
      List<MemberProcess> found = new ArrayList<>();
      int leaders = 0;
      for (MemberProcess process : processes) {
        int here = process.leaders();
        leaders += here;
        if (here > 0) {
          found.add(process);
        }
      }
      if (leaders == launch.spec().groups()) {
        leading = List.copyOf(found);
        return;
      }
      TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
    }
    throw new MemberFailure("some group has no single leader after " + LEADER_SECONDS + " s");
  }

  /** Runs a load on each group's leader, and returns its result and resource usage. */
  public Measured measure(LoadPlan plan) throws InterruptedException {
    awaitLeader();
    for (MemberProcess process : leading) {
      process.startLoad(plan);
    }
    for (MemberProcess process : leading) {
      process.awaitOpened(plan);
    }
    List<Usage> before = usage();
    for (MemberProcess process : leading) {
      process.awaitClosed(plan);
    }
    List<Usage> after = usage();
    LoadResult result = leading.get(0).awaitResult();
    for (MemberProcess process : leading.subList(1, leading.size())) {
      result = result.plus(process.awaitResult());
    }
    // Some libraries pass reads to the state machine of the leader, so counts differ after those.
    long applied = plan.kind().isWrite() ? awaitSame(MEMBERS / 2 + 1) : 0;
    long allocatedBytes = 0;
    long heapBytes = 0;
    long snapshots = 0;
    for (MemberProcess process : leading) {
      int place = processes.indexOf(process);
      allocatedBytes += after.get(place).allocatedBytes() - before.get(place).allocatedBytes();
      heapBytes += after.get(place).heapBytes();
      snapshots += after.get(place).snapshots() - before.get(place).snapshots();
    }
    return new Measured(
        result,
        growth(before, after, Usage::cpuNanos),
        growth(before, after, Usage::compilerNanos),
        allocatedBytes,
        heapBytes,
        applied,
        snapshots);
  }

  private static long growth(List<Usage> before, List<Usage> after, ToLongFunction<Usage> time) {
    long nanos = 0;
    for (int i = 0; i < before.size(); i++) {
      nanos += time.applyAsLong(after.get(i)) - time.applyAsLong(before.get(i));
    }
    return nanos;
  }

  /** Returns the mean size of the latest commands in the leader's log. */
  public double logBytesPerCommand() throws InterruptedException {
    awaitLeader();
    return Double.parseDouble(leading.get(0).ask(Words.LOG_BYTES));
  }

  /** Waits until every member has applied all commands, so that none is busy afterwards. */
  public void awaitAllApplied() throws InterruptedException {
    awaitSame(MEMBERS);
  }

  /** Measures the resource usage of all processes without load. */
  public Idle idle(long millis) throws InterruptedException {
    for (MemberProcess process : processes) {
      process.collect();
    }
    List<Usage> before = usage();
    long start = System.nanoTime();
    TimeUnit.MILLISECONDS.sleep(millis);
    List<Usage> after = usage();
    double nanos = System.nanoTime() - start;
    return new Idle(
        growth(before, after, Usage::cpuNanos) / nanos,
        before.stream().mapToLong(Usage::heapBytes).sum());
  }

  /**
   * Waits until {@code members} members of each group have caught up, and returns the total number
   * of applied commands. The load must have stopped.
   */
  private long awaitSame(int members) throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(SAME_SECONDS);
    while (true) {
      List<List<Long>> groups = appliedByGroup();
      if (groups.stream().allMatch(group -> group.get(members - 1).equals(group.get(0)))) {
        return groups.stream().mapToLong(group -> group.get(0)).sum();
      } else if (System.nanoTime() - end > 0) {
        throw new MemberFailure(
            members
                + " members have not converged after "
                + SAME_SECONDS
                + " s: the applied commands per group and member are "
                + groups);
      }
      TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
    }
  }

  /** Returns the members' applied counts per group, in descending order. */
  private List<List<Long>> appliedByGroup() throws InterruptedException {
    int groups = launch.spec().groups();
    // Each process lists its places one after the other, each with a member of every group.
    List<Long> applied = usage().stream().flatMap(usage -> usage.applied().stream()).toList();
    return IntStream.range(0, groups)
        .mapToObj(
            group ->
                IntStream.range(0, MEMBERS)
                    .mapToObj(place -> applied.get(place * groups + group))
                    .sorted(Comparator.reverseOrder())
                    .toList())
        .toList();
  }

  private List<Usage> usage() throws InterruptedException {
    processes.forEach(MemberProcess::askUsage);
    List<Usage> all = new ArrayList<>();
    for (MemberProcess process : processes) {
      all.add(process.awaitUsage());
    }
    return all;
  }

  @Override
  public void close() {
    processes.forEach(MemberProcess::close);
    proxies.forEach(TcpProxy::close);
  }

  /**
   * The result and resource usage of a load.
   *
   * @param load the result
   * @param cpuNanos the CPU time of all processes during the measurement
   * @param compilerNanos the part of it that the JIT compilers used
   * @param leaderAllocatedBytes the allocation in the leaders' processes during the measurement
   * @param leaderHeapBytes the heap in use in the leaders' processes at the end
   * @param applied commands that a majority has applied since its start; 0 after reads
   * @param leaderSnapshots the snapshots written in the leaders' processes during the measurement
   */
  public record Measured(
      LoadResult load,
      long cpuNanos,
      long compilerNanos,
      long leaderAllocatedBytes,
      long leaderHeapBytes,
      long applied,
      long leaderSnapshots) {
    /** Returns the JIT compilers' share of the CPU time. */
    public double compilerPercent() {
      return 100.0 * compilerNanos / Math.max(1, cpuNanos);
    }
  }

  /**
   * The resource usage of all processes without load.
   *
   * @param cores CPU time divided by elapsed time
   * @param heapBytes the heap in use after a collection
   */
  public record Idle(double cores, long heapBytes) {}

  /**
   * The duration of a restart of all processes.
   *
   * @param runMillis until all members were running
   * @param commandMillis until a command was acknowledged
   */
  public record Restarted(double runMillis, double commandMillis) {}

  /** How processes are started, and started again. */
  private record Launch(Spec spec, List<Integer> ports, List<Integer> listenPorts) {
    int processes() {
      return spec.shape() == Shape.A ? 1 : MEMBERS;
    }

    private static String join(List<Integer> ports) {
      return String.join(",", ports.stream().map(Object::toString).toList());
    }

    MemberProcess start(int process) throws IOException {
      String places = spec.shape() == Shape.A ? "0,1,2" : Integer.toString(process);
      List<String> arguments =
          List.of(
              spec.library().key(),
              join(ports),
              places,
              spec.directory().toString(),
              Integer.toString(spec.groups()),
              Boolean.toString(spec.synced()),
              join(listenPorts),
              spec.snapshots().encode());
      return new MemberProcess(
          JavaCommand.of(
              spec.library(), spec.earlierJars(), spec.jvmOptions(), MemberMain.class, arguments),
          spec.directory().resolve("output-" + (process + 1) + ".txt"));
    }
  }
}
