package io.vertxraft.examples.demo;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertxraft.DrainOptions;
import io.vertxraft.HostStatus;
import io.vertxraft.NodeInfo;
import io.vertxraft.RaftHost;
import io.vertxraft.console.RaftConsoleServer;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Runs the demo with many groups on hosts. All state is confined to the verticle's context. */
final class GroupsDemo extends VerticleBase implements Playable {
  private static final long TICK_MS = 10;
  private static final long POLL_MS = 100;
  private static final int POLLS_MAX = 300;
  private static final long STATUS_MS = 1_000;
  private static final String KEYS =
      """
      keys:
        k  kill the node that leads the most groups
        r  restart all dead nodes from their data
        a  add a node, and rebalance the replicas
        d  drain the node that leads the most groups, or undrain the drained one
        +  double the load
        -  halve the load
        v  check now that no acknowledged write is lost
        ?  show this help
        q  quit""";

  private final DemoOptions options;
  private final Demo.Environment environment;
  private final Promise<Integer> ended = Promise.promise();
  private RaftConsoleServer server;
  private DemoHosts hosts;
  private GroupsLoad load;
  private Screen screen;
  private Future<Void> actions = Future.succeededFuture();
  private List<Long> timers = List.of();
  private int rate;
  private long tickNanos;
  private double due;
  private long reported;
  private boolean wrong;
  private boolean ending;
  private volatile boolean interrupted;
  private volatile boolean begun;

  GroupsDemo(DemoOptions options, Demo.Environment environment) {
    this.options = options;
    this.environment = environment;
    this.rate = options.load();
  }

  @Override
  public Future<?> start() {
    long runId = new SplittableRandom().nextLong();
    server = ConsoleHost.server(vertx, options.port());
    hosts = new DemoHosts(vertx, options, environment, server, runId);
    load = new GroupsLoad(hosts, options, runId);
    screen = new Screen(vertx, environment.out(), environment.terminal(), environment.colors());
    return ConsoleHost.listen(server)
        .compose(listening -> hosts.startAll())
        .onSuccess(
            ids ->
                screen.print(
                    String.format(
                        Locale.ROOT,
                        "nodes up: %d, data in %s%nconsole %s",
                        ids.size(),
                        environment.data(),
                        server.address())))
        .compose(ids -> whenConnected(POLLS_MAX))
        .compose(connected -> load.create(anyHost()))
        .onSuccess(created -> begin())
        .recover(cause -> close().transform(closed -> Future.failedFuture(cause)));
  }

  private void begin() {
    screen.print(String.format(Locale.ROOT, "%,d groups are running", options.groups()));
    if (environment.keys()) {
      screen.print(KEYS);
    }
    tickNanos = System.nanoTime();
    timers =
        List.of(
            vertx.setPeriodic(TICK_MS, id -> tick()), vertx.setPeriodic(STATUS_MS, id -> report()));
    if (options.seconds() > 0) {
      vertx.setTimer(TimeUnit.SECONDS.toMillis(options.seconds()), id -> end());
    }
    if (options.script() != null) {
      options.script().play(vertx, this::perform);
    }
    begun = true;
    if (interrupted) {
      end();
    }
  }

  private void tick() {
    long now = System.nanoTime();
    due += rate * (now - tickNanos) / 1e9;
    tickNanos = now;
    load.write((long) due);
    due %= 1;
  }

  private void report() {
    long writes = load.acknowledged() - reported;
    reported += writes;
    nodes()
        .onSuccess(
            nodes -> {
              String leaders =
                  nodes.stream().map(GroupsDemo::describe).collect(Collectors.joining(", "));
              if (!ending) {
                screen.status(
                    String.format(Locale.ROOT, "%,d writes/s; leaders: %s", writes, leaders));
              }
            });
  }

  private static String describe(NodeInfo node) {
    return node.nodeId()
        + " "
        + (node.up() ? String.valueOf(node.leaders()) : "down")
        + (node.draining() ? " (drained)" : "");
  }

  private RaftHost anyHost() {
    return hosts.running().values().iterator().next().api();
  }

  private Future<List<NodeInfo>> nodes() {
    return hosts.running().isEmpty()
        ? Future.failedFuture("no node is up: press r")
        : anyHost().status().map(HostStatus::nodes);
  }

  /** Completes when {@link #anyHost} has heard all running nodes. */
  private Future<Void> whenConnected(int polls) {
    return nodes()
        .compose(
            nodes -> {
              if (nodes.stream()
                  .filter(NodeInfo::up)
                  .map(NodeInfo::nodeId)
                  .toList()
                  .containsAll(hosts.running().keySet())) {
                return Future.succeededFuture();
              }
              return polls == 0
                  ? Future.failedFuture("the nodes do not reach each other")
                  : vertx.timer(POLL_MS).compose(later -> whenConnected(polls - 1));
            });
  }

  private Optional<String> busiest(List<NodeInfo> nodes, Predicate<NodeInfo> test) {
    return nodes.stream()
        .filter(node -> hosts.running().containsKey(node.nodeId()) && test.test(node))
        .max(Comparator.comparingInt(NodeInfo::leaders))
        .map(NodeInfo::nodeId);
  }

  private void perform(Action action) {
    if (ending) {
      return;
    }
    switch (action) {
      case KILL_LEADER -> inTurn(() -> nodes().compose(this::kill));
      case RESTART -> inTurn(this::restart);
      case ADD -> inTurn(this::add);
      case DRAIN -> inTurn(() -> nodes().compose(this::drain));
      case LOAD_UP, LOAD_DOWN -> {
        rate = action.changeLoad(rate);
        screen.print(String.format(Locale.ROOT, "load is now %,d writes/s", rate));
      }
      case VERIFY -> inTurn(() -> check().map(Object::toString));
      case QUIT -> end();
      case HELP, KILL_FOLLOWER, CUT_LEADER, HEAL, REMOVE -> screen.print(KEYS);
    }
  }

  /** Queues an action, and prints its result. */
  private void inTurn(Supplier<Future<String>> action) {
    actions =
        actions.transform(
            before ->
                interrupted
                    ? Future.succeededFuture()
                    : action
                        .get()
                        .otherwise(Throwable::getMessage)
                        .onSuccess(screen::print)
                        .mapEmpty());
  }

  private Future<String> kill(List<NodeInfo> nodes) {
    String id = busiest(nodes, node -> true).orElseThrow();
    return hosts.kill(id).map(id + " was killed");
  }

  private Future<String> restart() {
    return hosts
        .startAll()
        .compose(ids -> whenConnected(POLLS_MAX).map(ids))
        .map(ids -> ids.isEmpty() ? "no node is dead" : "restarted " + String.join(", ", ids));
  }

  private Future<String> add() {
    return hosts
        .add()
        .compose(
            id ->
                whenConnected(POLLS_MAX)
                    .compose(connected -> anyHost().rebalance(new DrainOptions().setWaitMs(0)))
                    .map(id + " was added; replicas move to it"));
  }

  private Future<String> drain(List<NodeInfo> nodes) {
    Optional<String> drained = busiest(nodes, NodeInfo::draining);
    String id = drained.or(() -> busiest(nodes, node -> true)).orElseThrow();
    return drained.isPresent()
        ? anyHost().undrain(id).map(id + " was undrained")
        : anyHost()
            .drain(new DrainOptions().setNodeId(id).setWaitMs(0))
            .map(id + " transfers its leaderships");
  }

  private Future<GroupsLoad.Report> check() {
    return load.check().onSuccess(report -> wrong |= report.wrong() > 0);
  }

  private void end() {
    if (ending) {
      return;
    }
    ending = true;
    actions
        .onComplete(done -> timers.forEach(vertx::cancelTimer))
        .transform(done -> check())
        .onSuccess(
            report -> {
              wrong |= !interrupted && report.unchecked() > 0;
              screen.print(report.toString());
            })
        .transform(done -> close())
        .onComplete(done -> ended.complete(wrong ? 1 : 0));
  }

  private Future<Void> close() {
    return hosts.close().transform(done -> server.close()).transform(done -> screen.close());
  }

  @Override
  public Future<Integer> ended() {
    return ended.future();
  }

  @Override
  public void print(String message) {
    if (begun) {
      context.runOnContext(v -> screen.print(message));
    } else {
      environment.out().println(message);
    }
  }

  @Override
  public void keyPressed(int key) {
    context.runOnContext(v -> Action.ofKey(key).ifPresent(this::perform));
  }

  @Override
  public void interrupt() {
    interrupted = true;
    if (begun) {
      context.runOnContext(v -> end());
    }
  }
}
