package io.vertxraft.tools.benchmark.groups;

import io.vertxraft.tools.benchmark.member.MemberFailure;
import io.vertxraft.tools.benchmark.member.Words;
import io.vertxraft.tools.benchmark.report.Numbers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Repeatedly disrupts three hosts, and measures the time until they have recovered. */
final class Recoveries {
  /** Three election timeouts, so that the other hosts take over. */
  private static final long PAUSE_MILLIS = 3_000;

  private enum Fault {
    COLLECTION(Row.AFTER_COLLECTION),
    PAUSE(Row.AFTER_PAUSE),
    KILL(Row.AFTER_KILL),
    RESTART(Row.AFTER_RESTART);

    private final Row row;

    Fault(Row row) {
      this.row = row;
    }
  }

  private final GroupsCluster cluster;
  private final int groups;
  private final Consumer<String> progress;

  Recoveries(GroupsCluster cluster, int groups, Consumer<String> progress) {
    this.cluster = cluster;
    this.groups = groups;
    this.progress = progress;
  }

  /**
   * Runs each fault in each trial.
   *
   * @throws MemberFailure at the first fault from which the hosts do not recover within the limit
   */
  void measure(int trials, GroupsTable.Column figures) throws IOException, InterruptedException {
    Map<Fault, List<String>> times = new EnumMap<>(Fault.class);
    for (int trial = 0; trial < trials; trial++) {
      for (Fault fault : Fault.values()) {
        long start = System.currentTimeMillis();
        inject(fault, trial % GroupsCluster.NODES);
        String seconds =
            Numbers.brief(recover(start, fault.row.title() + ", trial " + (trial + 1)));
        List<String> all = times.computeIfAbsent(fault, first -> new ArrayList<>());
        all.add(seconds);
        figures.put(fault.row, all.size() + " of " + trials + ": " + String.join(" · ", all));
        progress.accept(fault.row.title() + ": " + seconds);
      }
    }
  }

  private void inject(Fault fault, int node) throws IOException, InterruptedException {
    switch (fault) {
      case COLLECTION -> cluster.askAll(Words.COLLECT);
      case PAUSE -> cluster.nodes().get(node).pause(PAUSE_MILLIS);
      case KILL -> cluster.restart(node);
      case RESTART -> cluster.startAll();
    }
  }

  /** Returns the seconds until the recovery. It checks twice, because elections may begin late. */
  private double recover(long start, String what) throws InterruptedException {
    check(start, what);
    double seconds = GroupsCluster.secondsSince(start);
    TimeUnit.MILLISECONDS.sleep(GroupsRun.AFTER_PAUSE_MILLIS);
    check(System.currentTimeMillis(), what);
    return seconds;
  }

  private void check(long start, String what) throws InterruptedException {
    if (cluster.await(Milestone.STARTED, start).isEmpty()) {
      throw new MemberFailure(what + ": a host has not started after --limit seconds");
    }
    cluster.askAll(GroupsNodeMain.CALL);
    if (cluster.await(Milestone.ANSWERED, start).isEmpty()) {
      throw new MemberFailure(what + ": a group has accepted no command after --limit seconds");
    }
    int led = cluster.awaitLeaders(start);
    if (led < groups) {
      throw new MemberFailure(
          what + ": only " + led + " of " + groups + " groups have a leader after --limit seconds");
    }
  }
}
