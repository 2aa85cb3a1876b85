package io.vertxraft.runtime.context;

import io.vertxraft.RaftOptions;
import io.vertxraft.consensus.Mark;
import io.vertxraft.consensus.Probe;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.runtime.events.Alarms;
import io.vertxraft.runtime.events.MemberEvents;
import io.vertxraft.runtime.hosting.HostServices;
import io.vertxraft.runtime.peers.MemberAddresses;
import io.vertxraft.runtime.peers.PeerCalls;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.RaftScheduler;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The dependencies that a member's components share.
 *
 * @param options the member's options
 * @param scheduler the clock and the node's context
 * @param storage the group's storage
 * @param stateMachine the application's state machine, wrapped so that its calls are monitored
 * @param features what the state machine offers beyond its public interface
 * @param stateMachineContext the context on which the state machine runs
 * @param core the consensus core
 * @param host runs the core in turns
 * @param peers sends messages and requests to the peers, once the member has started
 * @param addresses gives the transport the addresses of the peers
 * @param bootstrap the request to create the group
 * @param events publishes events
 * @param alarms tracks lasting problems
 * @param failed ends the member because of an error, or only its state after a failed read of it
 * @param probe the hook for tests
 * @param shared the services of the host, if there is one
 */
public record MemberContext(
    RaftOptions options,
    RaftScheduler scheduler,
    GroupStorage storage,
    StateMachineCalls stateMachine,
    StateFeatures features,
    CallContext stateMachineContext,
    RaftCore core,
    ConsensusHost host,
    PeerCalls peers,
    MemberAddresses addresses,
    BootstrapRequest bootstrap,
    MemberEvents events,
    Alarms alarms,
    Consumer<Throwable> failed,
    Probe probe,
    HostServices shared) {

  /** Returns the election timeout, which can change at runtime. */
  public long electionTimeoutNanos() {
    return TimeUnit.MILLISECONDS.toNanos(options.getElectionTimeoutMs());
  }

  /** Ends the member because its storage has failed. */
  public void storageFailed(Throwable cause) {
    probe.reached(Mark.STORAGE_FAILED);
    failed.accept(cause);
  }
}
