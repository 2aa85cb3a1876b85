package io.vertxraft.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Bootstrap;
import io.vertxraft.Consistency;
import io.vertxraft.Member;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftStatus;
import io.vertxraft.StateMachine;
import io.vertxraft.consensus.Probe;
import io.vertxraft.runtime.context.StateMachineContext;
import io.vertxraft.runtime.node.NodeRuntime;
import io.vertxraft.testkit.impl.run.SimCluster;
import io.vertxraft.testkit.impl.sim.SimMachine;
import io.vertxraft.testkit.impl.sim.SimWorld;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Members n1 to n3, and a spare n4, in virtual time. Unlike a {@link SimCluster} it has no oracles,
 * so that their state machines may differ.
 */
public final class ApplicationGroup {
  public static final List<String> IDS = List.of("n1", "n2", "n3");
  private static final long PATIENCE_MS = 60_000;

  public final SimWorld world = new SimWorld(5, List.of("n1", "n2", "n3", "n4"));
  public final RaftOptions options =
      new RaftOptions().setGroupId("sim").setBootstrap(Bootstrap.AUTO);
  private final Map<String, NodeRuntime> nodes = new TreeMap<>();

  public ApplicationGroup() {
    IDS.forEach(id -> options.addMember(member(id)));
  }

  public static Member member(String id) {
    return new Member(id, "sim", Integer.parseInt(id.substring(1)));
  }

  /** Starts the three members, and makes n1 the leader. */
  public void startAll(Function<String, StateMachine> stateMachines) {
    IDS.forEach(id -> start(id, stateMachines.apply(id)));
    lead("n1");
  }

  /** Starts a node, after a power cut if it runs. */
  public void start(String id, StateMachine stateMachine) {
    crash(id);
    RaftOptions own = new RaftOptions(options).setNodeId(id);
    if (!IDS.contains(id)) {
      own.setAddress("sim:" + member(id).getPort());
    }
    SimMachine.Life life = world.machine(id).boot();
    NodeRuntime node =
        new NodeRuntime(
            own,
            stateMachine,
            StateMachineContext.of(life.scheduler()),
            life.storage(),
            life.transport(),
            life.scheduler(),
            Probe.NONE);
    nodes.put(id, node);
    node.start();
  }

  /** Starts a node, and waits until it has caught up or failed. */
  public void restart(String id, StateMachine stateMachine) {
    start(id, stateMachine);
    run(5_000);
  }

  public void crash(String id) {
    if (nodes.remove(id) != null) {
      world.machine(id).crash();
    }
  }

  public NodeRuntime node(String id) {
    return nodes.get(id);
  }

  /** Returns the id of a leader that serves, or null. */
  public String leader() {
    return nodes.values().stream()
        .filter(node -> node.core() != null && !node.hasEnded())
        .filter(node -> node.core().isLeader() && node.core().isReady())
        .map(NodeRuntime::nodeId)
        .findFirst()
        .orElse(null);
  }

  public void lead(String id) {
    until(() -> leader() != null);
    run(500);
    if (!id.equals(leader())) {
      await(node(leader()).transferLeadership(id));
    }
    until(() -> id.equals(leader()));
  }

  public String apply(String id, String command) {
    return await(node(id).apply(Buffer.buffer(command))).toString();
  }

  public Future<Buffer> read(String id) {
    return node(id).read(Consistency.LINEARIZABLE, Buffer.buffer("0"));
  }

  /** Returns the result of a linearizable read on each of the three members. */
  public List<String> states() {
    return IDS.stream().map(id -> await(read(id)).toString()).toList();
  }

  public RaftStatus status(String id) {
    return await(node(id).status());
  }

  /** Returns the text of a member's divergence alarm, or null. */
  public String alarm(String id) {
    return status(id).getAlarms().stream()
        .filter(alarm -> alarm.getCode().equals(RaftAlarm.STATE_DIVERGED))
        .map(RaftAlarm::getText)
        .findFirst()
        .orElse(null);
  }

  public <T> T await(Future<T> future) {
    until(future::isComplete);
    assertThat(future.cause()).isNull();
    return future.result();
  }

  public Throwable failure(Future<?> future) {
    until(future::isComplete);
    assertThat(future.failed()).as("failed, instead of %s", future.result()).isTrue();
    return future.cause();
  }

  public void run(long ms) {
    world.loop().runFor(TimeUnit.MILLISECONDS.toNanos(ms));
  }

  public void until(BooleanSupplier condition) {
    assertThat(world.loop().runUntil(condition, TimeUnit.MILLISECONDS.toNanos(PATIENCE_MS)))
        .as("the condition holds within a minute")
        .isTrue();
  }
}
