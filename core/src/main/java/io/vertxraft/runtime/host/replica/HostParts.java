package io.vertxraft.runtime.host.replica;

import io.vertxraft.RaftHostOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.impl.state.StateBudget;
import io.vertxraft.runtime.host.link.HostCalls;
import io.vertxraft.runtime.host.link.HostRecord;
import io.vertxraft.runtime.host.link.KnownCluster;
import io.vertxraft.runtime.host.link.NodeDirectory;
import io.vertxraft.runtime.host.liveness.HostLiveness;
import io.vertxraft.runtime.host.liveness.NodeConditions;
import io.vertxraft.runtime.host.liveness.UnknownHosts;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.spi.GroupCatalog;
import io.vertxraft.spi.HostEndpoint;
import io.vertxraft.spi.RaftScheduler;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The dependencies that a started host's components share. All are confined to the host's context
 * unless they state otherwise.
 *
 * @param options validated, and never modified
 * @param scheduler the clock and the host's context
 * @param stateMachines the application's factory, by group id
 * @param stored the host's persistent settings
 * @param nodeFactory creates the nodes of replicas
 */
public record HostParts(
    RaftHostOptions options,
    RaftScheduler scheduler,
    Function<String, ? extends StateMachine> stateMachines,
    GroupCatalog catalog,
    HostEndpoint endpoint,
    HostRecord stored,
    KnownCluster cluster,
    HostCalls calls,
    NodeDirectory nodes,
    UnknownHosts unknown,
    HostLiveness liveness,
    ReplicaTable replicas,
    NodeFactory nodeFactory,
    NodeConditions conditions) {
  /** Returns the local node's id. */
  public String nodeId() {
    return options.getNodeId();
  }

  /** Returns the election timeout, which all groups share. */
  public long electionTimeoutNanos() {
    return TimeUnit.MILLISECONDS.toNanos(options.getGroupDefaults().getElectionTimeoutMs());
  }

  /** Returns the size and the limit of the local states. Thread-safe. */
  public StateBudget states() {
    return liveness.stateOf(nodeId());
  }

  /** Returns what this host knows of the registry. Thread-safe. */
  public Roster roster() {
    return cluster.roster();
  }
}
