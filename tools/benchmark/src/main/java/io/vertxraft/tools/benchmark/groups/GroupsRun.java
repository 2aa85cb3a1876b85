package io.vertxraft.tools.benchmark.groups;

import io.vertxraft.tools.benchmark.load.LoadPlan;
import io.vertxraft.tools.benchmark.load.LoadResult;
import io.vertxraft.tools.benchmark.load.WarmUp;
import io.vertxraft.tools.benchmark.member.Directories;
import io.vertxraft.tools.benchmark.member.MemberFailure;
import io.vertxraft.tools.benchmark.member.MemberProcess;
import io.vertxraft.tools.benchmark.peer.Library;
import io.vertxraft.tools.benchmark.report.Numbers;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** Takes one cluster of three processes through all measurements. All calls block. */
final class GroupsRun implements AutoCloseable {
  private static final long SETTLE_MILLIS = 500;
  private static final long PAUSE_MILLIS = 1_200;

  /** Long enough for every election timer that a pause has started. */
  static final long AFTER_PAUSE_MILLIS = 2_500;

  private static final long BALANCE_SECONDS = 60;

  /** The slice of the warm-up that begins at this time is the cold throughput. */
  private static final int COLD_SECONDS = 25;

  /** The difference in leaders at which balancing has nearly finished. */
  private static final int EVEN_ENOUGH = 2;

  private static final double MIB = 1 << 20;

  private final GroupsPlan plan;
  private final Library library;
  private final int groups;
  private final GroupsTable.Column figures;
  private final Consumer<String> progress;
  private final Path logs;
  private final Path data;
  private final GroupsCluster cluster;
  private final List<String> rounds = new ArrayList<>();
  private int loadedSeconds;
  private double coldPerSecond;
  private long failed;
  private boolean hasRecovered;
  private boolean isComplete;

  /** Creates a run whose data and logs are in a new directory below {@code place}. */
  GroupsRun(GroupsPlan plan, GroupsTable.Column figures, Path place, PrintWriter progress)
      throws IOException {
    this.plan = plan;
    this.library = figures.library();
    this.groups = figures.groups();
    this.figures = figures;
    this.progress = line -> progress.println(figures.title() + ": " + line);
    this.logs = Files.createTempDirectory(place, "raft-bench-groups-");
    this.data = Files.createDirectory(logs.resolve("data"));
    this.cluster = new GroupsCluster(plan, library, groups, data, logs);
  }

  /**
   * Starts the cluster, and measures it without load.
   *
   * @return false if some groups had no leader at the limit; only resources are then measured
   */
  boolean start() throws IOException, InterruptedException {
    progress.accept("starting");
    long start = cluster.startAll();
    boolean isLed = awaitLeaders(start, Row.START);
    List<Resources> used = cluster.resources();
    figures.put(Row.START_ELECTIONS, (double) cluster.census().elections(group -> true));
    figures.put(Row.START_CPU, most(used, Resources::cpuNanos) / 1e9);
    figures.put(Row.START_COMPILER, most(used, Resources::compilerNanos) / 1e9);
    if (!isLed) {
      idle(false);
      progress.accept("some groups had no leader after --limit seconds");
      return false;
    }
    if (library != Library.JRAFT) {
      record(
          Row.CREATION, Milestone.CREATED, cluster.await(Milestone.CREATING, start).orElse(start));
    }
    if (plan.parts().stream().anyMatch(part -> part != Part.RESTART)) {
      balance(start);
    }
    if (plan.parts().contains(Part.IDLE)) {
      TimeUnit.SECONDS.sleep(plan.settleSeconds());
      idle(true);
    }
    return true;
  }

  /** Measures the chosen disruptions, which end the run. */
  void disrupt() throws IOException, InterruptedException {
    if (plan.parts().contains(Part.PAUSE)) {
      TimeUnit.SECONDS.sleep(plan.loads(groups) ? plan.settleSeconds() : 0);
      pause();
    }
    if (library != Library.JRAFT) {
      new Recoveries(cluster, groups, progress).measure(plan.recoveries(), figures);
      hasRecovered = true;
    }
    boolean isLed = !plan.parts().contains(Part.CRASH) || kill();
    if (library != Library.JRAFT && plan.parts().contains(Part.RESTART)) {
      isLed &= restart();
    }
    isComplete = isLed;
  }

  /** Returns whether recovery trials were requested, but the run has ended before them. */
  boolean lacksRecoveries() {
    return library != Library.JRAFT && plan.recoveries() > 0 && !hasRecovered;
  }

  /** Reports a failure that ends the run. */
  void failed(MemberFailure failure) {
    progress.accept("failed: " + failure.getMessage());
  }

  /** Waits until every group has a leader or the limit has passed, and records the time. */
  private boolean awaitLeaders(long sinceMillis, Row row) throws InterruptedException {
    int led = cluster.awaitLeaders(sinceMillis);
    double seconds = GroupsCluster.secondsSince(sinceMillis);
    if (led == groups) {
      figures.put(row, seconds);
    } else {
      figures.put(row, Numbers.grouped(led) + " led after " + Math.round(seconds));
    }
    return led == groups;
  }

  /** Records and returns the seconds until the last node reached a milestone; NaN if too late. */
  private double record(Row row, Milestone milestone, long sinceMillis)
      throws InterruptedException {
    OptionalLong reached = cluster.await(milestone, sinceMillis);
    if (reached.isEmpty()) {
      figures.put(row, "more than " + plan.limitSeconds());
      return Double.NaN;
    }
    double seconds = (reached.getAsLong() - sinceMillis) / 1e3;
    figures.put(row, seconds);
    return seconds;
  }

  private boolean restart() throws IOException, InterruptedException {
    progress.accept("restarting");
    long start = cluster.startAll();
    record(Row.RESTART_JVM, Milestone.STARTING, start);
    double storage = record(Row.RESTART_STORAGE, Milestone.STORAGE_OPEN, start);
    double ratio = record(Row.RESTART_ANSWER, Milestone.ANSWERED, start) / storage;
    if (!Double.isNaN(ratio)) {
      figures.put(Row.OF_STORAGE, ratio);
    }
    return awaitLeaders(start, Row.RESTART_LEADERS) && !Double.isNaN(ratio);
  }

  /** Waits until the leaders are spread evenly or a minute has passed. SOFAJRaft moves none. */
  private void balance(long startMillis) throws InterruptedException {
    List<Integer> leaders = cluster.leaders();
    while (library != Library.JRAFT
        && Collections.max(leaders) - Collections.min(leaders) > EVEN_ENOUGH
        && GroupsCluster.secondsSince(startMillis)
            < Math.min(BALANCE_SECONDS, plan.limitSeconds())) {
      TimeUnit.MILLISECONDS.sleep(500);
      leaders = cluster.leaders();
    }
    figures.put(
        Row.LEADERS,
        leaders.stream().map(count -> Numbers.grouped(count)).collect(Collectors.joining(" · ")));
    figures.put(Row.BALANCED, GroupsCluster.secondsSince(startMillis));
  }

  private void idle(boolean withCpu) throws InterruptedException {
    if (withCpu) {
      List<Resources> before = cluster.resources();
      TimeUnit.SECONDS.sleep(plan.seconds());
      List<Resources> after = cluster.resources();
      figures.put(
          Row.IDLE, perSecond(before, after, Resources::cpuNanos) / 1e9 / GroupsCluster.NODES);
      if (after.get(0).messagesSent() >= 0) {
        figures.put(Row.MESSAGES, Math.rint(perSecond(before, after, Resources::messagesSent)));
      }
    }
    for (MemberProcess node : cluster.nodes()) {
      node.collect();
    }
    List<Resources> collected = cluster.resources();
    figures.put(Row.HEAP, most(collected, Resources::heapBytes) / MIB);
    figures.put(Row.THREADS, most(collected, Resources::threads));
    if (collected.get(0).writtenBytes() >= 0) {
      figures.put(Row.WRITTEN, most(collected, Resources::writtenBytes) / MIB);
    }
  }

  /** Returns the rate at which a counter has grown, summed over the processes. */
  private static double perSecond(
      List<Resources> before, List<Resources> after, ToLongFunction<Resources> counter) {
    double sum = 0;
    for (int i = 0; i < before.size(); i++) {
      long growth = counter.applyAsLong(after.get(i)) - counter.applyAsLong(before.get(i));
      sum += growth * 1e9 / (after.get(i).nanos() - before.get(i).nanos());
    }
    return sum;
  }

  private static double most(List<Resources> all, ToLongFunction<Resources> figure) {
    return (double) all.stream().mapToLong(figure).max().orElseThrow();
  }

  void warmUp() throws InterruptedException {
    progress.accept("warming up");
    figures.put(Row.WARM_UP, WarmUp.run(plan.warmUpSeconds(), this::warmUpSlice));
    if (coldPerSecond > 0) {
      figures.put(Row.COLD, Math.rint(coldPerSecond));
    }
  }

  private double warmUpSlice(int seconds) throws InterruptedException {
    Loaded loaded = load(0, seconds);
    boolean isWarm = loaded.compilerPercent() < WarmUp.COMPILER_PERCENT_MAX;
    if (loadedSeconds == COLD_SECONDS || (loadedSeconds < COLD_SECONDS && isWarm)) {
      coldPerSecond = loaded.result().perSecond();
    }
    loadedSeconds += seconds;
    return loaded.compilerPercent();
  }

  /** Measures the throughput once more. */
  void round() throws InterruptedException {
    Loaded loaded = load(SETTLE_MILLIS, plan.seconds());
    LoadResult all = loaded.result();
    double ownCpu = loaded.cpu() - loaded.compiler();
    rounds.add(Numbers.grouped(all.perSecond()));
    figures.put(Row.THROUGHPUT, Math.rint(all.perSecond()));
    figures.put(Row.ROUNDS, String.join(" · ", rounds));
    figures.put(Row.COMMAND_CPU, ownCpu / 1e3 / Math.max(1, all.perSecond()));
    figures.put(Row.COMPILER, loaded.compilerPercent());
    figures.put(Row.COLLECTOR, 100 * loaded.collector() / ownCpu);
    figures.put(Row.P99, all.latencyMicros().getValueAtPercentile(99) / 1e3);
    failed += all.failed();
    figures.put(Row.FAILED, Numbers.grouped((double) failed));
    long snapshots =
        cluster.askAll(GroupsNodeMain.SNAPSHOTS).stream().mapToLong(Long::parseLong).sum();
    figures.put(Row.SNAPSHOTS, Numbers.grouped((double) snapshots));
  }

  /** The result of a load, and the nanoseconds of CPU time that all processes used per second. */
  private record Loaded(LoadResult result, double cpu, double compiler, double collector) {
    double compilerPercent() {
      return 100 * compiler / cpu;
    }
  }

  private Loaded load(long settleMillis, int seconds) throws InterruptedException {
    LoadPlan load =
        new LoadPlan(
            LoadPlan.Operation.WRITE,
            GroupsPlan.PAYLOAD_BYTES,
            Math.max(1, plan.inFlight() / groups),
            0,
            settleMillis,
            TimeUnit.SECONDS.toMillis(seconds));
    List<MemberProcess> leading = new ArrayList<>();
    for (MemberProcess node : cluster.nodes()) {
      if (node.leaders() > 0) {
        leading.add(node);
      }
    }
    leading.forEach(node -> node.startLoad(load));
    for (MemberProcess node : leading) {
      node.awaitOpened(load);
    }
    List<Resources> before = cluster.resources();
    leading.get(0).awaitClosed(load);
    List<Resources> after = cluster.resources();
    List<LoadResult> results = new ArrayList<>();
    for (MemberProcess node : leading) {
      results.add(node.awaitResult());
    }
    return new Loaded(
        results.stream().reduce(LoadResult::plus).orElseThrow(),
        perSecond(before, after, Resources::cpuNanos),
        perSecond(before, after, Resources::compilerNanos),
        perSecond(before, after, Resources::collectorNanos));
  }

  /** Pauses the node that leads the fewest groups, which leaves the most others to disturb. */
  private void pause() throws IOException, InterruptedException {
    Census before = cluster.census();
    int node = before.leadersPerNode().indexOf(Collections.min(before.leadersPerNode()));
    Set<Integer> own = before.ledBy(node);
    cluster.nodes().get(node).pause(PAUSE_MILLIS);
    TimeUnit.MILLISECONDS.sleep(AFTER_PAUSE_MILLIS);
    Census after = cluster.census();
    long inOwn = after.elections(own::contains) - before.elections(own::contains);
    long inAll = after.elections(group -> true) - before.elections(group -> true);
    figures.put(Row.PAUSED_LED, (double) own.size());
    figures.put(Row.PAUSED_OWN, (double) inOwn);
    figures.put(Row.PAUSED_OTHERS, (double) (inAll - inOwn));
  }

  /** Kills the node that leads the most groups. */
  private boolean kill() throws InterruptedException {
    List<Integer> leaders = cluster.leaders();
    int most = Collections.max(leaders);
    figures.put(Row.KILLED_LED, (double) most);
    try (MemberProcess killed = cluster.nodes().remove(leaders.indexOf(most))) {
      killed.kill();
      return awaitLeaders(System.currentTimeMillis(), Row.RECOVERED);
    }
  }

  /** Ends the cluster and deletes its data. The logs are kept unless every figure was measured. */
  @Override
  public void close() throws IOException {
    cluster.close();
    Directories.delete(isComplete ? logs : data);
    if (!isComplete) {
      progress.accept("the logs are in " + logs);
    }
  }
}
