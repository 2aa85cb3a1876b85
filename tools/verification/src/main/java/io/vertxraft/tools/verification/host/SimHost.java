package io.vertxraft.tools.verification.host;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.Bootstrap;
import io.vertxraft.DelegatingStateMachine;
import io.vertxraft.GroupOptions;
import io.vertxraft.Member;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.consensus.Effects;
import io.vertxraft.consensus.Probe;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.protocol.RaftMessage;
import io.vertxraft.runtime.context.StateMachineContext;
import io.vertxraft.runtime.host.HostRuntime;
import io.vertxraft.runtime.host.link.HostContexts;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.runtime.host.replica.Replica;
import io.vertxraft.runtime.node.NodeRuntime;
import io.vertxraft.spi.RaftScheduler;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.spi.Transport;
import io.vertxraft.testkit.impl.sim.RecordingStateMachine;
import io.vertxraft.testkit.impl.sim.SimMachine;
import io.vertxraft.testkit.impl.sim.SimScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/** One node of {@link SimHosts}: a machine that runs the production host across restarts. */
public final class SimHost {
  private static final long NANOS_PER_MS = 1_000_000;

  private final SimHosts cluster;
  private final SimMachine machine;
  private final RaftHostOptions options;
  private final Map<String, SimReplica> runs = new TreeMap<>();
  private final Map<String, NodeRuntime> plainNodes = new TreeMap<>();
  private final List<SimScheduler> loops = new ArrayList<>();
  private HostRuntime runtime;
  private RaftStorage storage;
  private Transport transport;
  private long replayMs;
  private OptionalLong volumeBytes = OptionalLong.empty();
  private boolean hidesWorkingFiles;

  SimHost(SimHosts cluster, SimMachine machine, RaftHostOptions options) {
    this.cluster = cluster;
    this.machine = machine;
    this.options = new RaftHostOptions(options).setNodeId(machine.nodeId());
    machine.onEnd(how -> ended());
    machine
        .disk()
        .chainsByGroup(
            groupId ->
                (index, term) -> cluster.oracles().chainOfSnapshot(runs.get(groupId), index, term));
  }

  /** Returns the node's id. */
  public String nodeId() {
    return machine.nodeId();
  }

  /** Returns the machine, with its disk, its clock and further faults. */
  public SimMachine machine() {
    return machine;
  }

  /** Returns the options of the node's next starts, to be modified. */
  public RaftHostOptions options() {
    return options;
  }

  /** Returns whether the node's process runs. */
  public boolean isUp() {
    return machine.isUp();
  }

  /** Returns whether the node's process runs a host that has opened its storage and listens. */
  public boolean isHost() {
    return runtime != null && runtime.parts() != null;
  }

  /**
   * Returns the running host. Its futures complete as virtual time passes.
   *
   * @throws IllegalStateException if the node runs none
   */
  public HostRuntime api() {
    if (runtime == null) {
      throw new IllegalStateException(format("node '%s' runs no host: start it", nodeId()));
    }
    return runtime;
  }

  /** Returns the running replica of a group, or null. */
  public SimReplica replica(String groupId) {
    SimReplica replica = runs.get(groupId);
    return replica != null && replica.isRunning() ? replica : null;
  }

  /** Returns the application's running replicas, by group id. */
  public List<SimReplica> replicas() {
    return runs.values().stream()
        .filter(run -> run.isRunning() && !run.groupId().equals(Roster.REGISTRY))
        .toList();
  }

  /** Returns the running member of a group, whether it is hosted or plain, or null. */
  public NodeRuntime node(String groupId) {
    Replica hosted = isHost() ? runtime.parts().replicas().get(groupId) : null;
    return hosted == null ? plainNodes.get(groupId) : hosted.node();
  }

  /** Returns whether the node's catalogue durably lists a replica of a group. */
  public boolean stores(String groupId) {
    return machine.disk().replica(groupId) != null;
  }

  /** Starts the host from what is on the disk. */
  public Future<Void> start() {
    boot();
    for (int i = 0; i < Math.max(1, options.getEventLoops()); i++) {
      loops.add(machine.addContext());
    }
    runtime = new HostRuntime(options, this::stateMachine, storage, transport, new Contexts());
    return runtime.start();
  }

  /**
   * Starts a plain member instead of a host, as an earlier release does. It has default options and
   * takes no part in pings or quiescence.
   */
  public Future<Void> startPlain(String groupId, String... memberIds) {
    if (!machine.isUp()) {
      boot();
    }
    cluster.oracles().plainGroup(groupId);
    List<String> ids = List.of(memberIds);
    List<Member> members =
        options.getNodes().stream().filter(node -> ids.contains(node.getNodeId())).toList();
    SimScheduler scheduler = machine.life().scheduler();
    NodeRuntime node =
        new NodeRuntime(
            options.forGroup(groupId, members, new GroupOptions()).setBootstrap(Bootstrap.AUTO),
            stateMachine(groupId),
            StateMachineContext.of(scheduler),
            storage,
            transport,
            scheduler,
            new Observer(groupId));
    plainNodes.put(groupId, node);
    return node.start();
  }

  private void boot() {
    SimMachine.Life life = machine.boot();
    storage = new ObservedStorage(life.storage(), this, cluster.deletions());
    transport = new ObservedTransport(life.transport(), this, cluster.traffic(), cluster.oracles());
  }

  /** Cuts the power: unsynced writes may be lost, and the peers notice only the silence. */
  public void crash() {
    machine.crash();
  }

  /** Kills the process: no write is lost, and the peers learn at once that it is gone. */
  public void kill() {
    machine.kill();
  }

  /** Cuts the power if the node is up, and replaces its disk with an empty one. */
  public void wipe() {
    if (isUp()) {
      crash();
    }
    machine.disk().empty();
  }

  /** Pauses the whole process. */
  public void pause(long ms) {
    machine.freeze(ms * NANOS_PER_MS);
  }

  /** Delays the first load or batch of each replica that is opened from now on; 0 for no delay. */
  public void slowReplays(long ms) {
    replayMs = ms;
  }

  /** Sets the size that the node's storage states for its volume; call it before a start. */
  public void volumeBytes(long bytes) {
    volumeBytes = OptionalLong.of(bytes);
  }

  /** Lets the storage state its volume without having working files; call it before a start. */
  public void hideWorkingFiles() {
    hidesWorkingFiles = true;
  }

  boolean hidesWorkingFiles() {
    return hidesWorkingFiles;
  }

  OptionalLong volumeBytes() {
    return volumeBytes;
  }

  /** Lets no disk operation finish for a time. */
  public void stallDisk(long ms) {
    machine.disk().stall(ms * NANOS_PER_MS);
  }

  /** Blocks one of the replicas' event loops, counted from 0. The host's own context runs on. */
  public void stallLoop(int loop, long ms) {
    loops.get(loop).freeze(ms * NANOS_PER_MS);
  }

  /** Returns whether the process or one of its event loops is paused. */
  public boolean isPaused() {
    return machine.isFrozen() || loops.stream().anyMatch(SimScheduler::isFrozen);
  }

  /** Returns the number of the replicas' event loops. */
  public int loops() {
    return loops.size();
  }

  SimReplica lastRun(String groupId) {
    return runs.get(groupId);
  }

  void opened(String groupId, long incarnation) {
    left(groupId);
    SimReplica last = runs.get(groupId);
    long identity = last != null && last.incarnation() == incarnation ? last.identity() : 0;
    runs.put(groupId, new SimReplica(this, groupId, incarnation, identity));
  }

  void announced(String groupId, long incarnation) {
    cluster.deletions().announced(this, groupId, incarnation);
  }

  void left(String groupId) {
    SimReplica replica = runs.get(groupId);
    if (replica != null) {
      replica.stopped();
      cluster.deletions().stopped(replica);
    }
  }

  private void ended() {
    runs.keySet().forEach(this::left);
    plainNodes.clear();
    loops.clear();
    runtime = null;
  }

  private StateMachine stateMachine(String groupId) {
    StateMachine observed = observed(groupId);
    long nanos = replayMs * NANOS_PER_MS;
    SimScheduler scheduler = machine.life().scheduler();
    return nanos == 0
        ? observed
        : new SlowStart(
            observed, () -> Future.future(end -> scheduler.schedule(nanos, end::complete)));
  }

  private StateMachine observed(String groupId) {
    StateMachine application = cluster.stateMachine(this, groupId);
    if (!cluster.oracles().isEnabled()) {
      return application;
    }
    RecordingStateMachine.Listener reporter = cluster.oracles().reporter(() -> runs.get(groupId));
    return new DelegatingStateMachine(new RecordingStateMachine(application, reporter)) {
      @Override
      public Future<Void> destroy() {
        cluster.deletions().deleting(SimHost.this, groupId);
        return super.destroy();
      }
    };
  }

  private final class Contexts implements HostContexts {
    private final RaftScheduler host = machine.life().scheduler();
    private final List<RaftScheduler> shared = List.copyOf(loops);

    @Override
    public RaftScheduler host() {
      return host;
    }

    @Override
    public List<RaftScheduler> loops() {
      return shared;
    }

    @Override
    public StateMachineContext stateMachine(int loop, RaftOptions group) {
      return StateMachineContext.of(shared.get(loop));
    }

    @Override
    public Probe probe(String groupId) {
      return new Observer(groupId);
    }
  }

  /** Observes the members of one group. */
  private final class Observer implements Probe {
    private final String groupId;
    private SimReplica replica;

    Observer(String groupId) {
      this.groupId = groupId;
    }

    @Override
    public void stepped(Step step, String from, RaftMessage message, RaftCore core) {
      observe(core);
    }

    @Override
    public void turnEnded(RaftCore core, Effects effects) {
      observe(core);
    }

    private void observe(RaftCore core) {
      if (replica == null || replica.core() != core) {
        replica = runs.get(groupId);
        replica.started(core);
      }
      cluster.oracles().stepped(replica);
    }

    @Override
    public boolean failed(Throwable cause) {
      cluster.failed(SimHost.this, groupId, cause);
      return true;
    }
  }
}
