package io.vertxraft.testkit.impl.run;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftException;
import io.vertxraft.SessionOptions;
import io.vertxraft.testkit.impl.ChainHash;
import io.vertxraft.testkit.impl.oracle.Violation;
import io.vertxraft.testkit.impl.sim.ClientOperation.Outcome;
import io.vertxraft.testkit.impl.sim.SimClients;
import io.vertxraft.testkit.impl.sim.SimContext;
import io.vertxraft.testkit.impl.sim.SimLoop;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** One client that sends an application's commands to random members at random instants. */
final class ApplicationWorkload implements Workload {
  /** Short enough for the sessions of crashed members to expire within a run. */
  private static final long SESSION_TIMEOUT_MS = 3_000;

  private static final long SETUP_TIMEOUT_MS = 300_000;

  private final SimCluster cluster;
  private final Application<?> application;
  private final SimContext context;
  private final SimRandom random;
  private final SimRandom commands;
  private final long[] outcomes = new long[Outcome.values().length];
  private final Map<String, WatchedStateMachine<?>> newest = new TreeMap<>();

  /** The client of each member's current life; null if commands are sent without sessions. */
  private final Map<String, RaftClient> clients;

  private RaftClient setupClient;
  private long gapNanosMean;
  private boolean running;

  ApplicationWorkload(SimCluster cluster, Application<?> application, boolean usesSessions) {
    this.clients = usesSessions ? new TreeMap<>() : null;
    SimLoop loop = cluster.world().loop();
    this.cluster = cluster;
    this.application = application;
    this.context = cluster.world().clientContext("client");
    this.random = loop.random("application");
    this.commands = loop.random("commands");
    application.companion().join(cluster);
  }

  /** A state machine for a new life of a member. */
  WatchedStateMachine<?> newStateMachine(String nodeId) {
    WatchedStateMachine<?> stateMachine =
        new WatchedStateMachine<>(application, cluster.world().loop());
    newest.put(nodeId, stateMachine);
    if (clients != null) {
      clients.remove(nodeId);
    }
    return stateMachine;
  }

  @Override
  public void setUp() {
    application.companion().setUp(this::applyOnce);
  }

  /** Its session stays open, because its end could undo the setup. */
  private Buffer applyOnce(Buffer command) {
    cluster.runUntil(() -> cluster.leader() != null, SETUP_TIMEOUT_MS);
    SimNode node = Objects.requireNonNullElse(cluster.leader(), cluster.nodes().get(0));
    if (setupClient == null) {
      setupClient =
          node.runtime()
              .client(
                  new SessionOptions()
                      .setKeptMs(SETUP_TIMEOUT_MS)
                      .setApplyTimeoutMs(SETUP_TIMEOUT_MS));
    }
    Future<Buffer> reply = setupClient.apply(command);
    cluster.runUntil(reply::isComplete, 2 * SETUP_TIMEOUT_MS);
    if (reply.cause() instanceof CommandRefusedException refusal) {
      throw refusal;
    } else if (!reply.succeeded()) {
      throw cluster.violation("SETUP", "a command of the setup has failed: " + reply.cause());
    }
    return reply.result();
  }

  @Override
  public void settle(List<SimNode> healthy) {
    application.companion().settle(healthy);
  }

  @Override
  public void start(double commandsPerSecond) {
    gapNanosMean = (long) (1_000_000_000L / commandsPerSecond);
    if (!running) {
      running = true;
      next();
    }
  }

  @Override
  public void send(String nodeId, int count) {
    for (int i = 0; i < count; i++) {
      context.after(1, () -> send(nodeId));
    }
  }

  @Override
  public void pause() {
    running = false;
  }

  @Override
  public void stop() {
    running = false;
    if (clients != null) {
      clients.values().forEach(RaftClient::close);
      clients.clear();
    }
  }

  private void next() {
    context.after(1 + random.exponential(gapNanosMean), this::send);
  }

  private void send() {
    if (!running) {
      return;
    }
    List<SimNode> nodes = cluster.nodes();
    send(nodes.get((int) random.below(nodes.size())).nodeId());
    next();
  }

  private void send(String nodeId) {
    SimClients.Target target = cluster.target(nodeId);
    Buffer command = application.commands().apply(commands);
    if (target != null) {
      outcomes[Outcome.PENDING.ordinal()]++;
      (clients == null ? target.apply(command) : clientOf(nodeId).apply(command))
          .onComplete(done -> completed(command, done));
    }
  }

  private RaftClient clientOf(String nodeId) {
    SessionOptions options =
        new SessionOptions().setKeptMs(SESSION_TIMEOUT_MS).setApplyTimeoutMs(SESSION_TIMEOUT_MS);
    return clients.computeIfAbsent(nodeId, id -> cluster.node(id).runtime().client(options));
  }

  private void completed(Buffer command, AsyncResult<Buffer> done) {
    application.companion().completed(command, done);
    outcomes[Outcome.PENDING.ordinal()]--;
    Outcome outcome = Outcome.FATAL;
    if (done.succeeded() || done.cause() instanceof CommandRefusedException) {
      outcome = Outcome.APPLIED;
    } else if (done.cause() instanceof RaftException.Rejected) {
      outcome = Outcome.REJECTED;
    } else if (done.cause() instanceof RaftException.Unknown) {
      outcome = Outcome.UNKNOWN;
    }
    outcomes[outcome.ordinal()]++;
  }

  @Override
  public long count(Outcome outcome) {
    return outcomes[outcome.ordinal()];
  }

  /** Members that have applied the same log must be in the same state. */
  @Override
  public void finish() {
    Map<Long, String> nodeByLog = new TreeMap<>();
    for (SimNode node : cluster.nodes()) {
      if (!node.isRunning() || node.appliedIndex() != node.lastIndex()) {
        continue;
      }
      long log = ChainHash.link(node.log().chainHashAt(node.lastIndex()), node.lastIndex());
      String other = nodeByLog.putIfAbsent(log, node.nodeId());
      if (other != null && newest.get(other).stateHash() != newest.get(node.nodeId()).stateHash()) {
        SimLoop loop = cluster.world().loop();
        throw new Violation(
            "I15",
            format(
                "%s and %s have applied the same log up to %d and are in different states",
                other, node.nodeId(), node.lastIndex()),
            loop.seed(),
            loop.nowNanos(),
            null);
      }
    }
  }
}
