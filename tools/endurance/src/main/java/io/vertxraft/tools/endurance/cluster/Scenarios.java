package io.vertxraft.tools.endurance.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The scenarios for one kind of cluster manager, and the steps that all kinds share. */
abstract class Scenarios {
  /** Time for the nodes to queue for a lock, and for late events to arrive. */
  static final Duration SETTLE = Duration.ofSeconds(1);

  final Cluster cluster;
  final Settings settings;
  final Journal journal;
  final Report report;
  private int locksUsed;

  interface Scenario {
    void run() throws IOException, InterruptedException;
  }

  /** A node's restart: when it got SIGTERM, had exited, and answered again. */
  record Restart(int node, long signalled, long exited, long reachable) {}

  Scenarios(Cluster cluster, Report report) {
    this.cluster = cluster;
    this.settings = cluster.settings();
    this.journal = cluster.journal();
    this.report = report;
  }

  /** Returns the scenarios by name, in the order in which they run. */
  abstract Map<String, Scenario> byName();

  abstract void startCluster() throws IOException, InterruptedException;

  abstract void checkHistory();

  static long now() {
    return System.nanoTime();
  }

  static void sleep(Duration duration) throws InterruptedException {
    Thread.sleep(duration.toMillis());
  }

  static List<Integer> othersThan(int node) {
    return Cluster.ALL.stream().filter(other -> other != node).toList();
  }

  /** Waits for the first matching event from a time on. */
  Event await(String what, long from, Predicate<Event> filter)
      throws IOException, InterruptedException {
    return journal
        .await(from, settings.patience(), filter)
        .orElseThrow(
            () ->
                new IOException(
                    "waited " + settings.patience().toSeconds() + " s in vain for " + what));
  }

  /** Matches the answer to an event bus request that was sent to a node from a time on. */
  static Predicate<Event> answerOf(int node, long from) {
    return e -> e.isRequestTo(NodeLoad.addressOf(node)) && e.asked() >= from && !e.failed();
  }

  /** Matches a successful map or counter call that a node has made from a time on. */
  static Predicate<Event> callOf(int node, long from) {
    return e ->
        e.type() == Event.Type.RETURN && e.node() == node && e.asked() >= from && !e.failed();
  }

  /** Returns how long after {@code from} a node answers a new request. */
  long untilReachable(int node, long from) throws IOException, InterruptedException {
    return await("an answer of node " + node, from, answerOf(node, from)).at() - from;
  }

  /** Returns how long after {@code from} every node has answered, and has made a call. */
  long untilAllWork(long from) throws IOException, InterruptedException {
    long longest = 0;
    for (int node : Cluster.ALL) {
      long call = await("a call of node " + node, from, callOf(node, from)).at() - from;
      longest = Math.max(longest, Math.max(call, untilReachable(node, from)));
    }
    return longest;
  }

  /** Gives a new lock to a node, and lets the others wait for it. */
  Event giveLockTo(int holder) throws IOException, InterruptedException {
    String name = "lock-" + ++locksUsed;
    long from = now();
    cluster.tell(holder, "lock " + name);
    Event grant = await("a grant of " + name, from, e -> e.is(Event.Type.GRANT, name));
    contend(othersThan(holder), grant);
    sleep(SETTLE);
    return grant;
  }

  void contend(List<Integer> nodes, Event grant) {
    for (int node : nodes) {
      cluster.tell(node, "lock " + grant.name());
    }
  }

  static Predicate<Event> successorOf(Event grant) {
    return e -> e.is(Event.Type.GRANT, grant.name()) && e.node() != grant.node();
  }

  /** Returns how long after {@code from} the last request was sent that timed out or broke. */
  long lastLostRequest(long from) {
    return journal.since(from, Scenarios::isLostRequest).stream()
        .mapToLong(e -> e.asked() - from)
        .reduce(0, Math::max);
  }

  private static boolean isLostRequest(Event event) {
    return event.type() == Event.Type.REQUEST
        && event.failed()
        && !event.data().getString("error").equals("NO_HANDLERS");
  }

  /** Returns the duration of the longest map or counter call that has ended from a time on. */
  long longestCall(long from) {
    return journal.since(from, e -> e.type() == Event.Type.RETURN).stream()
        .mapToLong(e -> e.at() - e.asked())
        .reduce(0, Math::max);
  }

  /** Waits until every request that is in flight has been answered or has timed out. */
  static void drainRequests() throws InterruptedException {
    sleep(SETTLE.plusMillis(NodeLoad.REQUEST_TIMEOUT_MS));
  }

  /** Restarts the nodes in turn, and reports the requests that were in flight and failed. */
  List<Restart> restartOneByOne() throws IOException, InterruptedException {
    List<Restart> restarts = new ArrayList<>();
    long from = now();
    for (int round = 0; round < settings.rounds(); round++) {
      int node = round % Cluster.NODES;
      long signalled = now();
      cluster.stop(node);
      long exited = now();
      cluster.start(List.of(node));
      restarts.add(new Restart(node, signalled, exited, exited + untilReachable(node, exited)));
    }
    drainRequests();
    report.note("restarts", restarts.size());
    report.time(
        "longest stop",
        restarts.stream().mapToLong(r -> r.exited() - r.signalled()).reduce(0, Math::max));
    report.time(
        "longest time from launch until reachable",
        restarts.stream().mapToLong(r -> r.reachable() - r.exited()).reduce(0, Math::max));
    List<Event> requests = journal.since(from, e -> e.isRequestTo(NodeLoad.ANY_NODE));
    report.note(
        "failed requests to any node",
        requests.stream().filter(Event::failed).count() + " of " + requests.size());
    return restarts;
  }

  /** Returns the failures that were not in flight while a node was stopping. */
  List<Event> failuresOutside(List<Restart> restarts) {
    Predicate<Event> isFailure =
        e -> e.failed() && (e.type() == Event.Type.RETURN || e.isRequestTo(NodeLoad.ANY_NODE));
    return journal.since(restarts.get(0).signalled(), isFailure).stream()
        .filter(failure -> restarts.stream().noneMatch(restart -> explains(restart, failure)))
        .toList();
  }

  private static boolean explains(Restart restart, Event failure) {
    return (failure.type() == Event.Type.REQUEST || failure.node() == restart.node())
        && failure.asked() <= restart.exited()
        && failure.at() >= restart.signalled();
  }
}
