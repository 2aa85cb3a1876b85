package io.vertxraft.tools.endurance.cluster;

import io.vertxraft.testkit.linearizability.CheckResult;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The scenarios that apply to other cluster managers. They observe, and expect nothing. */
final class PeerScenarios extends Scenarios {
  /** The node that suffers the fault. It joins last, so it does not coordinate the cluster. */
  private static final int HOLDER = Cluster.NODES - 1;

  /** The history ends here, because these managers keep their data in memory. */
  private long allKilledAt = Long.MAX_VALUE;

  PeerScenarios(Cluster cluster, Report report) {
    super(cluster, report);
  }

  @Override
  Map<String, Scenario> byName() {
    Map<String, Scenario> all = new LinkedHashMap<>();
    all.put("kill-holder", this::killHolder);
    all.put("pause-holder", () -> pause(List.of(HOLDER)));
    all.put("cut-both", () -> cut(Links.Direction.BOTH));
    all.put("cut-outgoing", () -> cut(Links.Direction.OUTGOING));
    all.put("cut-incoming", () -> cut(Links.Direction.INCOMING));
    all.put("pause-all", () -> pause(Cluster.ALL));
    all.put("rolling-restart", this::rollingRestart);
    all.put("kill-all", this::killAll);
    return all;
  }

  /** Starts the first node alone, because simultaneous starts can form separate clusters. */
  @Override
  void startCluster() throws IOException, InterruptedException {
    cluster.start(List.of(0));
    cluster.start(othersThan(HOLDER).subList(1, HOLDER));
    cluster.start(List.of(HOLDER));
  }

  private void killHolder() throws IOException, InterruptedException {
    Event lock = giveLockTo(HOLDER);
    long killed = now();
    cluster.kill(List.of(HOLDER));
    observe("next grant", killed, settings.patience(), successorOf(lock));
    sleep(settings.session());
    report.time("last request sent to the dead node", lastLostRequest(killed));
    cluster.start(List.of(HOLDER));
  }

  private void pause(List<Integer> nodes) throws IOException, InterruptedException {
    Event lock = giveLockTo(HOLDER);
    long paused = now();
    cluster.signal(nodes, "STOP");
    sleep(settings.fault());
    long resumed = now();
    cluster.signal(nodes, "CONT");
    observeRecovery(lock, paused, resumed);
  }

  private void cut(Links.Direction direction) throws IOException, InterruptedException {
    Event lock = giveLockTo(HOLDER);
    cluster.cut(HOLDER, direction);
    long cut = now();
    sleep(settings.fault());
    long healed = now();
    cluster.heal();
    observeRecovery(lock, cut, healed);
  }

  private void observeRecovery(Event lock, long began, long ended)
      throws IOException, InterruptedException {
    observe("reachable again", ended, settings.patience(), answerOf(HOLDER, ended));
    sleep(settings.session());
    observe("next grant, while the holder keeps its lock", began, Duration.ZERO, successorOf(lock));
    report.note(
        "failed calls",
        journal.since(began, e -> e.type() == Event.Type.RETURN && e.failed()).size());
    report.time("longest call", longestCall(began));
    report.time("last lost request, after the fault's end", lastLostRequest(ended));
  }

  private void rollingRestart() throws IOException, InterruptedException {
    List<Restart> restarts = restartOneByOne();
    report.time("longest call", longestCall(restarts.get(0).signalled()));
    List<Event> failures = failuresOutside(restarts);
    report.note("failures while no node was stopping", failures.size());
    failures.stream().limit(3).forEach(failure -> report.note("such as", failure));
  }

  private void killAll() throws IOException, InterruptedException {
    Event lock = giveLockTo(HOLDER);
    cluster.kill(Cluster.ALL);
    long launched = now();
    allKilledAt = Math.min(allKilledAt, launched);
    cluster.launch(0);
    contend(List.of(0), lock);
    observe("launch until the next grant", launched, settings.patience(), successorOf(lock));
    cluster.start(othersThan(0));
    report.time("launch until all nodes work", untilAllWork(launched));
    report.note(
        "the counter with the restart", new History(journal.all()).checkCounter().verdict());
  }

  private void observe(String what, long from, Duration timeout, Predicate<Event> filter)
      throws InterruptedException {
    Optional<Event> event = journal.await(from, timeout, filter);
    report.note(
        what,
        event.isPresent()
            ? Report.seconds(event.get().at() - from)
            : "not within " + Report.seconds(now() - from));
  }

  @Override
  void checkHistory() {
    History history =
        new History(journal.all().stream().filter(e -> e.at() < allKilledAt).toList());
    CheckResult map = history.checkMap();
    CheckResult counter = history.checkCounter();
    report.note(map.operations() + " map operations before kill-all", map.verdict());
    report.note(counter.operations() + " counter operations before kill-all", counter.verdict());
  }
}
