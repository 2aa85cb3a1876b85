package io.vertxraft.runtime.host.replica;

import io.vertxraft.RaftOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.runtime.context.StateMachineContext;
import io.vertxraft.runtime.context.VertxScheduler;
import io.vertxraft.runtime.host.link.HostContexts;
import io.vertxraft.runtime.host.liveness.HostLiveness;
import io.vertxraft.runtime.host.liveness.ReplicaSupervision;
import io.vertxraft.runtime.hosting.HostBudgets;
import io.vertxraft.runtime.hosting.HostServices;
import io.vertxraft.runtime.hosting.HostTraffic;
import io.vertxraft.runtime.hosting.ReplicaFate;
import io.vertxraft.runtime.hosting.ReplicaView;
import io.vertxraft.runtime.hosting.Supervision;
import io.vertxraft.runtime.node.NodeRuntime;
import io.vertxraft.spi.RaftScheduler;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.spi.Transport;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Creates the nodes of a host's replicas on its shared contexts. Confined to the host's context.
 */
public final class NodeFactory {
  private final HostContexts contexts;
  private final RaftStorage storage;
  private final Transport transport;
  private final HostLiveness liveness;
  private final HostBudgets budgets;
  private final HostTraffic traffic = new HostTraffic();
  private int nextLoop;

  public NodeFactory(
      HostContexts contexts,
      RaftStorage storage,
      Transport transport,
      HostLiveness liveness,
      HostBudgets budgets) {
    this.budgets = budgets;
    this.contexts = contexts;
    this.storage = storage;
    this.transport = transport;
    this.liveness = liveness;
  }

  /** Returns the storage in which the nodes open their groups. */
  public RaftStorage storage() {
    return storage;
  }

  /** Returns why a shared context has lost a task, or null. */
  public Throwable lostTask() {
    return Stream.concat(Stream.of(contexts.host()), contexts.loops().stream())
        .map(scheduler -> VertxScheduler.vitalsOf(scheduler).failure())
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  /** Returns the limits that the nodes share. */
  public HostBudgets budgets() {
    return budgets;
  }

  /** Returns the counts of the calls that the nodes have answered. */
  public HostTraffic traffic() {
    return traffic;
  }

  /** Returns a context for the last call of a closed node's state machine; the node may be null. */
  StateMachineContext stateMachineContext(NodeRuntime node, RaftOptions options) {
    int loop = node == null ? 0 : contexts.loops().indexOf(node.scheduler());
    return contexts.stateMachine(Math.max(0, loop), options);
  }

  /**
   * Creates a node that is not started.
   *
   * @param views is given each new view of the node, in order, on the host's context. A node that
   *     fails to start may have none
   */
  public NodeRuntime create(
      RaftOptions options,
      StateMachine stateMachine,
      RaftStorage replicaStorage,
      ReplicaFate fate,
      Consumer<ReplicaView> views) {
    int loop = nextLoop;
    nextLoop = (nextLoop + 1) % contexts.loops().size();
    RaftScheduler scheduler = contexts.loops().get(loop);
    Supervision supervision =
        new ReplicaSupervision(
            options.getGroupId(), liveness.loops().get(loop), liveness, contexts.host(), views);
    return new NodeRuntime(
        options,
        stateMachine,
        contexts.stateMachine(loop, options),
        replicaStorage,
        transport,
        scheduler,
        contexts.probe(options.getGroupId()),
        new HostServices(
            supervision, budgets, fate, fate.servesClients() ? traffic : HostTraffic.NONE));
  }
}
