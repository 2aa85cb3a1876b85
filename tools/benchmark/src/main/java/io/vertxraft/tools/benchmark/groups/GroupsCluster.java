package io.vertxraft.tools.benchmark.groups;

import io.vertxraft.tools.benchmark.member.JavaCommand;
import io.vertxraft.tools.benchmark.member.MemberProcess;
import io.vertxraft.tools.benchmark.member.Words;
import io.vertxraft.tools.benchmark.peer.Library;
import io.vertxraft.tools.harness.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Three processes that each hold a replica of every group. All calls block. */
final class GroupsCluster implements AutoCloseable {
  static final int NODES = 3;

  private static final long LOOK_MILLIS = 100;

  private final GroupsPlan plan;
  private final Library library;
  private final int groups;
  private final Path data;
  private final Path logs;
  private final List<Integer> ports;
  private final List<MemberProcess> nodes = new ArrayList<>();
  private int launches;

  GroupsCluster(GroupsPlan plan, Library library, int groups, Path data, Path logs)
      throws IOException {
    this.plan = plan;
    this.library = library;
    this.groups = groups;
    this.data = data;
    this.logs = logs;
    this.ports = FreePorts.find(NODES);
  }

  /** Returns the running processes. */
  List<MemberProcess> nodes() {
    return nodes;
  }

  /** Kills any running processes and starts all three. Returns the instant of the start. */
  long startAll() throws IOException {
    close();
    long start = System.currentTimeMillis();
    for (int node = 0; node < NODES; node++) {
      nodes.add(launch(node));
    }
    return start;
  }

  /** Kills one of three running processes and starts it again. */
  void restart(int node) throws IOException {
    nodes.get(node).kill();
    nodes.get(node).close();
    nodes.set(node, launch(node));
  }

  private MemberProcess launch(int node) throws IOException {
    boolean isFirstStart = launches++ < NODES;
    List<String> arguments =
        List.of(
            library.key(),
            ports.stream().map(Object::toString).collect(Collectors.joining(",")),
            Integer.toString(node),
            data.resolve("node-" + (node + 1)).toString(),
            Integer.toString(groups),
            plan.snapshots().of(GroupsPlan.PAYLOAD_BYTES, groups).encode(),
            Boolean.toString(isFirstStart));
    return new MemberProcess(
        JavaCommand.of(
            library, plan.earlierJars(), plan.jvmOptions(), GroupsNodeMain.class, arguments),
        logs.resolve("output-" + (node + 1) + "-launch-" + launches + ".txt"));
  }

  /**
   * Waits until every group has been seen with a leader, or the limit has passed, and returns the
   * number of those groups. A single census would miss the groups whose leadership is moving.
   */
  int awaitLeaders(long sinceMillis) throws InterruptedException {
    Set<Integer> led = new HashSet<>();
    while (true) {
      // Counting is cheap; the full lists only confirm it.
      int claimed = leaders().stream().mapToInt(Integer::intValue).sum();
      boolean isLate = secondsSince(sinceMillis) > plan.limitSeconds();
      if (claimed >= groups - groups / 100 || isLate) {
        led.addAll(census().led());
        if (led.size() == groups || isLate) {
          return led.size();
        }
      }
      TimeUnit.MILLISECONDS.sleep(Math.max(50, groups / 40));
    }
  }

  /** Returns the instant at which the last node reached a milestone; empty after the limit. */
  OptionalLong await(Milestone milestone, long sinceMillis) throws InterruptedException {
    while (true) {
      List<Long> instants =
          askAll(GroupsNodeMain.MILESTONE + " " + milestone).stream().map(Long::valueOf).toList();
      if (!instants.contains(0L)) {
        return instants.stream().mapToLong(Long::longValue).max();
      } else if (secondsSince(sinceMillis) > plan.limitSeconds()) {
        return OptionalLong.empty();
      }
      TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
    }
  }

  List<Integer> leaders() throws InterruptedException {
    return askAll(Words.LEADER).stream().map(Integer::parseInt).toList();
  }

  Census census() throws InterruptedException {
    return new Census(askAll(GroupsNodeMain.REPLICAS).stream().map(ReplicaState::decode).toList());
  }

  List<Resources> resources() throws InterruptedException {
    return askAll(Words.USAGE).stream().map(Resources::decode).toList();
  }

  List<String> askAll(String command) throws InterruptedException {
    List<String> answers = new ArrayList<>();
    for (MemberProcess node : nodes) {
      answers.add(node.ask(command));
    }
    return answers;
  }

  static double secondsSince(long millis) {
    return (System.currentTimeMillis() - millis) / 1e3;
  }

  @Override
  public void close() {
    nodes.forEach(MemberProcess::kill);
    nodes.forEach(MemberProcess::close);
    nodes.clear();
  }
}
