package io.vertxraft.examples.benchmark.groups;

import io.vertxraft.examples.benchmark.load.LoadPlan;
import io.vertxraft.examples.benchmark.load.LoadResult;
import io.vertxraft.examples.benchmark.member.JavaCommand;
import io.vertxraft.examples.benchmark.member.MemberProcess;
import io.vertxraft.examples.benchmark.member.Words;
import io.vertxraft.examples.benchmark.peer.Library;
import io.vertxraft.examples.benchmark.report.Numbers;
import io.vertxraft.examples.harness.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** Takes one cluster of three processes through all measurements. All calls block. */
final class GroupsRun implements AutoCloseable {
  private static final int NODES = 3;
  private static final int PAYLOAD_BYTES = 128;
  private static final long PAUSE_MILLIS = 1_200;

  /** Long enough for every election timer that a pause has started. */
  private static final long AFTER_PAUSE_MILLIS = 2_500;

  private static final long BALANCE_SECONDS = 60;

  /** The difference in leaders at which balancing has nearly finished. */
  private static final int EVEN_ENOUGH = 2;

  private static final double MIB = 1 << 20;

  private final GroupsPlan plan;
  private final Library library;
  private final int groups;
  private final GroupsTable.Column figures;
  private final List<MemberProcess> nodes = new ArrayList<>();

  GroupsRun(GroupsPlan plan, Library library, int groups, GroupsTable.Column figures) {
    this.plan = plan;
    this.library = library;
    this.groups = groups;
    this.figures = figures;
  }

  /**
   * Measures as much as possible.
   *
   * @return false if some groups had no leader at the limit; only resources are then measured
   */
  boolean measure(Path data, Path logs) throws IOException, InterruptedException {
    List<Integer> ports = FreePorts.find(NODES);
    long start = System.nanoTime();
    for (int node = 0; node < NODES; node++) {
      nodes.add(launch(node, ports, data, logs));
    }
    Census first = awaitLeaders(start, Row.START);
    figures.put(Row.START_ELECTIONS, (double) first.elections(group -> true));
    figures.put(Row.START_CPU, most(resources(), Resources::cpuNanos) / 1e9);
    if (first.led() < groups) {
      idle(false);
      return false;
    }
    balance(start);
    TimeUnit.SECONDS.sleep(plan.settleSeconds());
    idle(true);
    if (plan.busy().contains(groups)) {
      load();
    }
    pause();
    kill();
    return true;
  }

  private MemberProcess launch(int node, List<Integer> ports, Path data, Path logs)
      throws IOException {
    List<String> arguments =
        List.of(
            library.key(),
            ports.stream().map(Object::toString).collect(Collectors.joining(",")),
            Integer.toString(node),
            data.resolve("node-" + (node + 1)).toString(),
            Integer.toString(groups));
    return new MemberProcess(
        JavaCommand.of(
            List.of(library.libraries()),
            plan.jvmOptions(),
            GroupsNodeMain.class.getName(),
            arguments),
        logs.resolve("output-" + (node + 1) + ".txt"));
  }

  /** Waits until every group has a leader or the limit has passed, and records the time. */
  private Census awaitLeaders(long sinceNanos, Row row) throws InterruptedException {
    while (true) {
      // Counting is cheap; the full lists only confirm it.
      int claimed = leaders().stream().mapToInt(Integer::intValue).sum();
      double seconds = secondsSince(sinceNanos);
      boolean isLate = seconds > plan.limitSeconds();
      if (claimed >= groups || isLate) {
        Census census = census();
        if (census.led() == groups) {
          figures.put(row, seconds);
          return census;
        } else if (isLate) {
          figures.put(row, Numbers.grouped(census.led()) + " led after " + Math.round(seconds));
          return census;
        }
      }
      TimeUnit.MILLISECONDS.sleep(Math.max(50, groups / 40));
    }
  }

  /** Waits until the leaders are spread evenly or a minute has passed. SOFAJRaft moves none. */
  private void balance(long startNanos) throws InterruptedException {
    List<Integer> leaders = leaders();
    while (library == Library.OURS
        && Collections.max(leaders) - Collections.min(leaders) > EVEN_ENOUGH
        && secondsSince(startNanos) < Math.min(BALANCE_SECONDS, plan.limitSeconds())) {
      TimeUnit.MILLISECONDS.sleep(500);
      leaders = leaders();
    }
    figures.put(
        Row.LEADERS,
        leaders.stream().map(count -> Numbers.grouped(count)).collect(Collectors.joining(" · ")));
    figures.put(Row.BALANCED, secondsSince(startNanos));
  }

  private void idle(boolean withCpu) throws InterruptedException {
    if (withCpu) {
      List<Resources> before = resources();
      TimeUnit.SECONDS.sleep(plan.seconds());
      List<Resources> after = resources();
      figures.put(Row.IDLE, perSecond(before, after, Resources::cpuNanos) / 1e9 / NODES);
      if (after.get(0).messagesSent() >= 0) {
        figures.put(Row.MESSAGES, Math.rint(perSecond(before, after, Resources::messagesSent)));
      }
    }
    for (MemberProcess node : nodes) {
      node.collect();
    }
    List<Resources> collected = resources();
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

  private void load() throws InterruptedException {
    LoadPlan load =
        new LoadPlan(
            LoadPlan.Operation.WRITE,
            PAYLOAD_BYTES,
            Math.max(1, plan.inFlight() / groups),
            0,
            TimeUnit.SECONDS.toMillis(plan.warmUpSeconds()),
            TimeUnit.SECONDS.toMillis(plan.seconds()));
    List<MemberProcess> leading = new ArrayList<>();
    for (MemberProcess node : nodes) {
      if (node.leaders() > 0) {
        leading.add(node);
      }
    }
    leading.forEach(node -> node.startLoad(load));
    for (MemberProcess node : leading) {
      node.awaitOpened(load);
    }
    List<Resources> before = resources();
    leading.get(0).awaitClosed(load);
    double cpuNanosPerSecond = perSecond(before, resources(), Resources::cpuNanos);
    List<LoadResult> results = new ArrayList<>();
    for (MemberProcess node : leading) {
      results.add(node.awaitResult());
    }
    LoadResult all = results.stream().reduce(LoadResult::plus).orElseThrow();
    figures.put(Row.THROUGHPUT, Math.rint(all.perSecond()));
    figures.put(Row.COMMAND_CPU, cpuNanosPerSecond / 1e3 / Math.max(1, all.perSecond()));
    figures.put(Row.P99, all.latencyMicros().getValueAtPercentile(99) / 1e3);
    figures.put(Row.FAILED, (double) all.failed());
    TimeUnit.SECONDS.sleep(plan.settleSeconds());
  }

  /** Pauses the node that leads the fewest groups, which leaves the most others to disturb. */
  private void pause() throws IOException, InterruptedException {
    Census before = census();
    int node = before.leadersPerNode().indexOf(Collections.min(before.leadersPerNode()));
    Set<Integer> own = before.ledBy(node);
    nodes.get(node).pause(PAUSE_MILLIS);
    TimeUnit.MILLISECONDS.sleep(AFTER_PAUSE_MILLIS);
    Census after = census();
    long inOwn = after.elections(own::contains) - before.elections(own::contains);
    long inAll = after.elections(group -> true) - before.elections(group -> true);
    figures.put(Row.PAUSED_LED, (double) own.size());
    figures.put(Row.PAUSED_OWN, (double) inOwn);
    figures.put(Row.PAUSED_OTHERS, (double) (inAll - inOwn));
  }

  /** Kills the node that leads the most groups. */
  private void kill() throws InterruptedException {
    List<Integer> leaders = leaders();
    int most = Collections.max(leaders);
    try (MemberProcess killed = nodes.remove(leaders.indexOf(most))) {
      killed.kill();
      awaitLeaders(System.nanoTime(), Row.RECOVERED);
    }
    figures.put(Row.KILLED_LED, (double) most);
  }

  private List<Integer> leaders() throws InterruptedException {
    return askAll(Words.LEADER).stream().map(Integer::parseInt).toList();
  }

  private Census census() throws InterruptedException {
    return new Census(askAll(GroupsNodeMain.REPLICAS).stream().map(ReplicaState::decode).toList());
  }

  private List<Resources> resources() throws InterruptedException {
    return askAll(Words.USAGE).stream().map(Resources::decode).toList();
  }

  private List<String> askAll(String word) throws InterruptedException {
    List<String> answers = new ArrayList<>();
    for (MemberProcess node : nodes) {
      answers.add(node.ask(word));
    }
    return answers;
  }

  private static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }

  @Override
  public void close() {
    nodes.forEach(MemberProcess::kill);
    nodes.forEach(MemberProcess::close);
  }
}
