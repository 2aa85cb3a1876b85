package io.vertxraft.testkit.impl.run;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.Bootstrap;
import io.vertxraft.LeaderLease;
import io.vertxraft.Member;
import io.vertxraft.NodeState;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftEventType;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftStatus;
import io.vertxraft.StateMachine;
import io.vertxraft.consensus.LogView;
import io.vertxraft.consensus.MembershipLog;
import io.vertxraft.consensus.Probe;
import io.vertxraft.consensus.Progress;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.impl.state.ComposedState;
import io.vertxraft.impl.state.EvaluatingState;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.runtime.context.StateMachineContext;
import io.vertxraft.runtime.node.NodeRuntime;
import io.vertxraft.runtime.peers.CurrentMembers;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.testkit.impl.DiskImage;
import io.vertxraft.testkit.impl.LogChain;
import io.vertxraft.testkit.impl.Probes;
import io.vertxraft.testkit.impl.oracle.NodeProbe;
import io.vertxraft.testkit.impl.oracle.OracleSuite;
import io.vertxraft.testkit.impl.sim.DurableStateMachine;
import io.vertxraft.testkit.impl.sim.NewerVersion;
import io.vertxraft.testkit.impl.sim.PacedStateMachine;
import io.vertxraft.testkit.impl.sim.RecordingStateMachine;
import io.vertxraft.testkit.impl.sim.SimDisk;
import io.vertxraft.testkit.impl.sim.SimMachine;
import io.vertxraft.testkit.impl.sim.SimNetwork;
import io.vertxraft.testkit.impl.sim.SimStateMachine;
import io.vertxraft.testkit.impl.snapshot.SnapshotShelf;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A member on its simulated machine. It runs the production code across restarts and exposes its
 * state to the oracles.
 */
public final class SimNode implements NodeProbe {
  private final SimMachine machine;

  /** The options of the current life. */
  private RaftOptions options;

  private final RaftOptions nextOptions;
  private Bootstrap bootstrapOnNewDisk = Bootstrap.AUTO;
  private final SimNetwork network;
  private final SimRandom pace;
  private long savePauseNanos;
  private double savingHangs;
  private int failingSaves;
  private long databaseNanos;
  private boolean keepsState;
  private boolean newer;
  private boolean isWitness;
  private final Deployment deployment = new Deployment();
  private NodeRuntime runtime;
  private Throwable failure;

  /** Number of the disk that is not this node's own; 0 if there was none. */
  private int strangeDisk;

  private String strangeness;

  /** The life in which the node has left a second group; 0 if it never has. */
  private int rejoinedLife;

  /** Number of the disk that is an older copy; 0 if there was none. */
  private int olderDisk;

  private long heldIndex;

  SimNode(SimMachine machine, SimNetwork network, RaftOptions options, SimRandom pace) {
    this.network = network;
    this.machine = machine;
    this.pace = pace;
    this.options = new RaftOptions(options).setNodeId(machine.nodeId());
    boolean isFounder =
        options.getMembers().stream().anyMatch(m -> m.getNodeId().equals(machine.nodeId()));
    if (!isFounder) {
      this.options.setAddress("sim:" + machine.nodeId().substring(1));
    }
    this.nextOptions = new RaftOptions(this.options);
  }

  /** Keeps the cause of the node's failure for reports. */
  private final class FailureRecorder implements Probe {
    @Override
    public boolean failed(Throwable cause) {
      failure = cause;
      return false;
    }
  }

  /** Reports the state machine's actions to the oracles. */
  private final class Reporter implements RecordingStateMachine.Listener {
    private final OracleSuite oracles;

    Reporter(OracleSuite oracles) {
      this.oracles = oracles;
    }

    @Override
    public void applied(long index, long term, long payloadHash, long stateHash) {
      oracles.applied(SimNode.this, index, term, payloadHash, stateHash);
    }

    @Override
    public void failed(long index, long term) {
      oracles.stuck(SimNode.this, index, term);
    }

    @Override
    public void saving(long index, long term, long stateHash) {
      oracles.snapshotSaving(SimNode.this, index, term, stateHash);
      if (failingSaves > 0) {
        failingSaves--;
        throw new IllegalStateException("the simulated state cannot be saved");
      }
    }

    @Override
    public void loaded(long index, long term, long stateHash) {
      oracles.snapshotLoaded(SimNode.this, index, term, stateHash);
    }
  }

  /**
   * Sets how slowly the state machine saves snapshots, from the next start on.
   *
   * @param pauseNanos mean pause before each chunk
   * @param hangs probability that a save never completes
   */
  public SimNode saving(long pauseNanos, double hangs) {
    savePauseNanos = pauseNanos;
    savingHangs = hangs;
    return this;
  }

  /**
   * Makes the state machine durable, from the next start on.
   *
   * @param paceNanos mean time that its database takes for a change; 0 for no database
   */
  public SimNode database(long paceNanos) {
    databaseNanos = paceNanos;
    return this;
  }

  /** Tells the node which nodes are witnesses, before its first start. */
  void witnesses(Set<String> nodeIds) {
    isWitness = nodeIds.contains(nodeId());
    List<Member> members =
        options.getMembers().stream()
            .map(each -> nodeIds.contains(each.getNodeId()) ? each.asWitness() : each)
            .toList();
    options.setMembers(members);
    nextOptions.setMembers(members);
  }

  @Override
  public boolean isWitness() {
    return isWitness;
  }

  /** Makes the state machine fail at its next saves. */
  void failSaves(int count) {
    failingSaves = count;
  }

  /** Returns the options of the node's next lives, to be modified. */
  public RaftOptions nextOptions() {
    return nextOptions;
  }

  /** Returns the options of the node's current or last life. */
  RaftOptions options() {
    return options;
  }

  /** Sets the bootstrap mode of the next lives, once the node's first disk has been replaced. */
  void bootstrapOnNewDisk(Bootstrap mode) {
    bootstrapOnNewDisk = mode;
  }

  GroupIdentity identity() {
    return new GroupIdentity(options.getClusterId(), options.getGroupId(), nodeId());
  }

  Deployment deployment() {
    return deployment;
  }

  /** The node's next lives run in a newer version. */
  void upgrade() {
    newer = true;
  }

  /** Returns whether the node's next life runs in a newer version. */
  boolean isNewer() {
    return newer;
  }

  /** Starts a new life of the node, from what is on its disk. */
  void boot(OracleSuite oracles, StateMachine application, Function<SimNode, Probe> probes) {
    if (isBehind(oracles)) {
      machine.database().empty();
      machine.disk().empty();
    }
    options = new RaftOptions(nextOptions);
    if (disks() > 1 && bootstrapOnNewDisk == Bootstrap.NEVER) {
      options.setBootstrap(Bootstrap.NEVER);
    }
    failure = null;
    SimMachine.Life life = machine.boot();
    StateMachine paced =
        new PacedStateMachine(
            deployment.start(application, life.scheduler()),
            life.scheduler(),
            pace,
            savePauseNanos,
            savingHangs);
    RecordingStateMachine recording = new RecordingStateMachine(paced, new Reporter(oracles));
    StateMachine stateMachine = isWitness ? StateMachine.witness() : recording;
    keepsState = false;
    if (databaseNanos > 0 && !isWitness && application instanceof SimStateMachine own) {
      keepsState = true;
      stateMachine =
          new DurableStateMachine(
              recording, own, machine.database(), life.scheduler(), pace, databaseNanos);
    }
    runtime =
        new NodeRuntime(
            options,
            stateMachine,
            StateMachineContext.of(
                evaluates(application) && deployment.mayLag()
                    ? new LaggingContext(life.scheduler(), pace)
                    : life.scheduler()),
            newer ? NewerVersion.storage(life.storage()) : life.storage(),
            newer ? NewerVersion.transport(life.transport()) : life.transport(),
            life.scheduler(),
            Probes.all(new FailureRecorder(), probes.apply(this)));
    runtime.start().onFailure(this::notStarted);
    if (options.getReplicaCheckIntervalMs() > 0 && !deployment.mayDiverge()) {
      forbidDivergence(runtime);
    }
  }

  private static boolean evaluates(Object state) {
    return state instanceof EvaluatingState
        || (state instanceof ComposedState composed
            && composed.parts().stream().anyMatch(SimNode::evaluates));
  }

  /** The oracles verify that the states are equal, so a divergence alarm would be false. */
  private void forbidDivergence(NodeRuntime node) {
    node.events()
        .handler(
            event -> {
              if (event.getType() == RaftEventType.ALARM_RAISED) {
                node.status().onSuccess(this::requireNoDivergence);
              }
            });
  }

  private void requireNoDivergence(RaftStatus status) {
    for (RaftAlarm alarm : status.getAlarms()) {
      if (alarm.getCode().equals(RaftAlarm.STATE_DIVERGED)) {
        machine.fail("FALSE_ALARM", alarm.getText(), null);
      }
    }
  }

  /** Cuts the power if necessary, and removes the node's persistent data. */
  void takeOut() {
    if (machine.isUp()) {
      machine.crash();
    }
    machine.database().empty();
  }

  /**
   * Records that the node has just learned that its disk is an older copy.
   *
   * @param held index of the last entry that others assume it holds
   */
  void mustCatchUp(long held) {
    olderDisk = machine.disk().directories();
    heldIndex = held;
  }

  /**
   * Returns whether the node still lacks entries that it learned it lost, and would not detect that
   * again.
   */
  boolean isBehind(OracleSuite oracles) {
    return olderDisk == machine.disk().directories()
        && !oracles.coversCommitted(
            disk().log(), Math.min(heldIndex, oracles.ledger().lastIndex()));
  }

  /**
   * Mounts a foreign disk while the node is down.
   *
   * @param why text that the node's failure message must contain when it starts with this disk
   */
  void mountStrange(SimDisk.Copy copy, String why) {
    machine.disk().restore(copy);
    strangeDisk = machine.disk().directories();
    strangeness = why;
  }

  @Override
  public boolean isStranger() {
    return strangeDisk == machine.disk().directories();
  }

  /** Exempts the node's current disk from the group's invariants, or ends that. */
  void ofSecondGroup(boolean isSo) {
    rejoinedLife = isSo ? 0 : life();
    strangeDisk = isSo ? machine.disk().directories() : 0;
    strangeness = null;
  }

  @Override
  public boolean hasRejoined() {
    return rejoinedLife == life();
  }

  @Override
  public boolean isOfSecondGroup() {
    return isStranger() && strangeness == null;
  }

  /** Returns the text that the failure message for the foreign disk must contain. */
  String strangeness() {
    return strangeness;
  }

  /** Only a disk fault may keep a member from starting. */
  private void notStarted(Throwable cause) {
    if (cause instanceof IllegalStateException && !Deployment.explains(cause)) {
      machine.fail("SELF", nodeId() + " cannot start: " + cause.getMessage(), cause);
    }
  }

  /**
   * Returns whether the node has stopped serving and needs a restart, for example because its
   * storage failed or could not be opened.
   */
  boolean hasFailed() {
    return runtime != null && runtime.hasEnded();
  }

  /** Returns why the current life has failed, or null. */
  Throwable failure() {
    return failure;
  }

  /** Returns whether the node would start with bootstrap NEVER on a new disk. */
  boolean neverBootstrapsAgain() {
    return bootstrapOnNewDisk == Bootstrap.NEVER;
  }

  /** Returns the state that the node reports. */
  NodeState state() {
    return CurrentMembers.state(options, core());
  }

  /** Returns whether the node follows a leader that it has heard within the time. */
  boolean hasHeardLeader(long withinMs) {
    long age = core().leaderContactAge(machine.clock().nanoTime());
    return age >= 0 && age < withinMs * 1_000_000;
  }

  /** Returns a short description of the node's state. */
  String describe() {
    if (!isRunning()) {
      return nodeId() + " is " + (machine.isUp() ? "up but not serving" : "down");
    }
    return format(
        "%s is %s%s of term %d, log ..%d, committed %d, applied %d%s",
        nodeId(),
        (machine.isFrozen() ? "frozen " : "") + (hasFailed() ? "ended " : ""),
        core().roleKind(),
        term(),
        lastIndex(),
        commitIndex(),
        appliedIndex(),
        failure == null ? "" : " (" + failure + ")");
  }

  /** Returns the node's machine. */
  public SimMachine machine() {
    return machine;
  }

  /** Returns the runtime of the current life, or of the last one if the machine is down. */
  public NodeRuntime runtime() {
    return runtime;
  }

  /** Returns the term of a lease under which the node would serve reads now, or 0. */
  @Override
  public long validLeaseTerm() {
    LeaderLease lease = runtime.lease();
    return lease.valid() && !isOfSecondGroup() ? lease.getEpoch() : 0;
  }

  /** Returns the configurations in the node's log. */
  MembershipLog memberships() {
    return core().log().memberships();
  }

  private RaftCore core() {
    return runtime.core();
  }

  @Override
  public Configuration configuration() {
    return core().configuration();
  }

  @Override
  public Configuration electorate() {
    LogView log = core().log();
    // The leader's first entry did not exist yet when the votes were counted.
    MembershipEntry before = log.memberships().at(log.firstIndexOfTermAt(log.lastIndex()) - 1);
    return before.isKnown() ? before.configuration() : founders();
  }

  private Configuration founders() {
    return Configuration.of(
        options.getMembers().stream().map(Member::getNodeId).collect(Collectors.toSet()));
  }

  @Override
  public String nodeId() {
    return machine.nodeId();
  }

  @Override
  public int life() {
    return machine.isUp() ? machine.life().number() : 0;
  }

  @Override
  public boolean isRunning() {
    return machine.isUp() && runtime != null && core() != null;
  }

  @Override
  public long term() {
    return core().term();
  }

  @Override
  public String votedFor() {
    return core().votedFor();
  }

  @Override
  public boolean isLeader() {
    return core().isLeader();
  }

  @Override
  public long durableIndex() {
    return core().log().durableIndex();
  }

  @Override
  public long matchIndex(String follower) {
    for (Progress progress : core().followers()) {
      if (progress.nodeId().equals(follower)) {
        return progress.matchIndex();
      }
    }
    return 0;
  }

  @Override
  public long matchSum(List<NodeProbe> nodes) {
    long sum = 0;
    for (Progress progress : core().followers()) {
      sum += progress.matchIndex();
    }
    return sum;
  }

  @Override
  public long commitIndex() {
    return core().commitIndex();
  }

  /** Returns the node's applied index. */
  public long appliedIndex() {
    return core().appliedIndex();
  }

  @Override
  public long lastIndex() {
    return core().log().lastIndex();
  }

  @Override
  public long lastTerm() {
    return core().log().lastTerm();
  }

  @Override
  public String exceededBound() {
    for (Progress follower : core().followers()) {
      if (follower.messagesInFlight() > options.getReplicationMessagesInFlightMax()) {
        return follower.messagesInFlight() + " messages in flight to " + follower.nodeId();
      }
      // One message is always allowed, however large.
      if (follower.messagesInFlight() > 1
          && follower.bytesInFlight()
              > options.getReplicationBytesInFlightMax() + options.getAppendBytesMax()) {
        return follower.bytesInFlight() + " bytes in flight to " + follower.nodeId();
      }
    }
    int proposals = runtime.proposalsInFlight();
    return proposals > options.getProposalsInFlightMax() ? proposals + " proposals" : null;
  }

  @Override
  public LogChain log() {
    return machine.disk().acceptedLog(options.getGroupId());
  }

  @Override
  public int disks() {
    return machine.disk().directories();
  }

  @Override
  public boolean hasLostEntries() {
    return machine.disk().hasLostEntries(options.getGroupId());
  }

  @Override
  public long heldBefore() {
    return olderDisk == machine.disk().directories() ? heldIndex : 0;
  }

  @Override
  public boolean keepsState() {
    return keepsState;
  }

  @Override
  public boolean hasDiskBudget() {
    return machine.disk().room().budget() != null;
  }

  @Override
  public boolean isShortOfRoom() {
    return machine.disk().room().low();
  }

  @Override
  public boolean reaches(String nodeId) {
    return !network.link(nodeId(), nodeId).isCut();
  }

  @Override
  public SnapshotShelf snapshots() {
    return machine.disk().snapshots(options.getGroupId());
  }

  @Override
  public DiskImage disk() {
    return machine.disk().image(options.getGroupId());
  }
}
