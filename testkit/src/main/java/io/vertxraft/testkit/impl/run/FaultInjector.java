package io.vertxraft.testkit.impl.run;

import io.vertxraft.spi.StorageException.Kind;
import io.vertxraft.testkit.impl.sim.SimMachine;
import io.vertxraft.testkit.impl.sim.SimNetwork;
import io.vertxraft.testkit.impl.sim.SnapshotFault;
import io.vertxraft.testkit.impl.sim.StorageCallMoment;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Injects the faults of a schedule into a cluster. */
final class FaultInjector {
  private static final long NANOS_PER_MS = 1_000_000;

  private final SimCluster cluster;
  private final Workload workload;
  private final Operator operator;
  private final SimRandom random;
  private final SimulationPlan plan;
  private final MembershipTraffic members;
  private final DirectoryFaults directories;
  private final OptionFaults options;
  private final ForeignTraffic foreign;
  private final TriggeredFaults triggered;
  private final OperationFaults operations;
  private final String groupId;
  private final long startMs;
  private Succession succession;

  /** Members that were targeted as leader and may need a restart. */
  private final Set<SimNode> felled = new LinkedHashSet<>();

  FaultInjector(RunContext run, ForeignTraffic foreign) {
    this.cluster = run.cluster();
    this.workload = run.workload();
    this.operator = run.operator();
    this.plan = run.plan();
    this.foreign = foreign;
    this.random = cluster.world().loop().random("faults");
    this.groupId = plan.options().getGroupId();
    this.members = new MembershipTraffic(cluster, run.changes(), plan);
    this.directories = new DirectoryFaults(cluster, run.history(), plan);
    this.options = new OptionFaults(cluster);
    this.operations = new OperationFaults(run);
    this.startMs = run.origin() == null ? 0 : run.origin().atMs();
    BootstrapWatch bootstraps = new BootstrapWatch(cluster, run.history(), plan.members());
    this.triggered =
        new TriggeredFaults(cluster, bootstraps, plan.options().getElectionTimeoutMs());
  }

  /**
   * Starts the cluster and its clients, runs them for {@code plan.ms()} of virtual time, and
   * injects the faults at the planned times and states.
   *
   * @return the passage to a new group if a fault has ended this one, else null
   */
  Succession run() {
    plan.faults().stream()
        .filter(fault -> fault.atMs() == 0 && OptionFaults.isAboutOptions(fault))
        .forEach(this::strike);
    cluster.bootAll();
    workload.setUp();
    workload.start(plan.load().commandsPerSecond());
    long now = startMs;
    for (Fault fault : plan.faults()) {
      if (fault.atMs() > plan.ms()) {
        break;
      }
      triggered.run(fault.atMs() - now, this::strike);
      now = fault.atMs();
      directories.look();
      if (fault.trigger() == null) {
        strike(fault);
      } else {
        triggered.arm(fault);
      }
      if (succession != null) {
        foreign.stop();
        return succession;
      }
    }
    triggered.run(plan.ms() - now, this::strike);
    foreign.stop();
    return succession;
  }

  private void strike(Fault fault) {
    if (!fault.kind().isOperation()) {
      strikeEnvironment(fault);
    } else if (succession == null) {
      succession = operations.strike(fault, target(fault.node()));
    }
  }

  private void strikeEnvironment(Fault fault) {
    switch (fault.kind()) {
      case HEAL -> cluster.network().healAll();
      case PARTITION -> {
        Set<String> side = new TreeSet<>();
        fault.nodes().forEach(id -> side.add(target(id).nodeId()));
        cluster.network().partition(side);
      }
      case CUT, CLOG, RESET -> strikeLink(fault);
      case BRIDGE -> cluster.network().bridge(target(fault.node()).nodeId());
      case HALF_ISOLATE -> {
        String node = target(fault.node()).nodeId();
        if (fault.value() == 0) {
          cluster.network().mute(node);
        } else {
          cluster.network().deafen(node);
        }
      }
      case WRITE_APART -> {
        String node = target(fault.node()).nodeId();
        cluster.network().partition(Set.of(node));
        workload.send(node, (int) fault.value());
      }
      case SEND_UNREADABLE -> {
        workload.sendUnreadable(target(fault.node()).nodeId());
        operator.begin(fault.value());
      }
      case SEND_NEWER -> {
        SimNode leader = cluster.leader();
        if (leader != null && leader.isNewer()) {
          workload.sendNewer(leader.nodeId());
        }
      }
      case UPGRADE -> {
        operator.begin(fault.value());
        operator.upgrade(cluster.node(fault.node()));
      }
      case SET_BOOTSTRAP, SET_ELECTION_TIMEOUT, SET_LIMITS ->
          options.strike(fault, target(fault.node()));
      case MISDIRECT ->
          foreign.misdirect(
              fault.nodes(), fault.value(), !plan.changesMembers() && plan.members() >= 3);
      case CHANGE_WITH_DISTANT_MEMBER, CHANGE_WITH_FULL_DISK, CHANGE_WITH_WRONG_NODE -> {
        // The liveness phase runs these.
      }
      case SWIZZLE_CLOG -> cluster.network().swizzleClog(random, fault.value() * NANOS_PER_MS);
      case RESTART -> {
        if (fault.node().equals(Fault.LEADER)) {
          felled.forEach(cluster::restart);
          felled.clear();
        } else {
          cluster.restart(cluster.node(fault.node()));
        }
      }
      default -> {
        SimNode node = target(fault.node());
        if (fault.node().equals(Fault.LEADER)) {
          felled.add(node);
        }
        strike(fault, node);
      }
    }
  }

  private void strikeLink(Fault fault) {
    SimNode one = target(fault.node());
    SimNode two = target(fault.nodes().get(1));
    if (one == two) {
      two = cluster.nodes().get(one == cluster.nodes().get(0) ? 1 : 0);
    }
    SimNetwork network = cluster.network();
    switch (fault.kind()) {
      case CUT -> network.cutOneWay(one.nodeId(), two.nodeId());
      case CLOG -> network.clog(one.nodeId(), two.nodeId(), fault.value() * NANOS_PER_MS);
      case RESET -> network.reset(one.nodeId(), two.nodeId());
      default -> throw new IllegalStateException(fault + " is not about a link");
    }
  }

  /** Resolves a target. If the leader is meant and there is none, returns any member. */
  private SimNode target(String id) {
    if (!id.equals(Fault.LEADER)) {
      return cluster.node(id);
    }
    SimNode leader = cluster.leader();
    List<SimNode> nodes = cluster.nodes();
    return leader != null ? leader : nodes.get((int) random.below(nodes.size()));
  }

  private void strike(Fault fault, SimNode node) {
    SimMachine machine = node.machine();
    switch (fault.kind()) {
      case STALL -> machine.disk().stall(fault.value() * NANOS_PER_MS);
      case SLOW_DISK -> machine.disk().latencyFactor((double) fault.value());
      case FAIL_SYNC -> machine.disk().failNextSync(Kind.IO_ERROR);
      case FILL_DISK -> machine.disk().fill();
      case RUN_LOW -> machine.disk().runLow();
      case FREE_DISK -> machine.disk().freeSpace();
      case FAIL_SNAPSHOT ->
          machine.disk().failNextSnapshotStep(SnapshotFault.values()[(int) fault.value()]);
      case FLIP_SNAPSHOT_BIT -> machine.disk().flipSnapshotBit(groupId, random);
      case LOSE_SNAPSHOT_SYNC -> machine.disk().failNextSnapshotStep(SnapshotFault.LOST_SYNC);
      case FLIP_BIT -> {
        // This could corrupt the very entry that identifies the disk as foreign.
        if (!node.isStranger()) {
          machine.disk().flipBit(random);
        }
      }
      case EMPTY_DISK -> directories.empty(node);
      case LOSE_DISK -> directories.lose(node, fault.value() == 1);
      case COPY_DISK -> directories.copy(node);
      case PUT_DISK_BACK -> {
        if (fault.value() == 2) {
          directories.putLeaderBack(node);
        } else {
          directories.putBack(node, fault.value() == 1);
        }
      }
      case SWAP_DISK -> directories.mountCopyOf(cluster.node(fault.nodes().get(1)), node);
      case MOUNT_FOREIGN_DISK -> directories.mountForeign(node, fault.value());
      case MOUNT_TWIN_DISK -> directories.mountTwin(node, fault.value());
      case SET_WALL_CLOCK -> machine.clock().jumpWall(fault.value());
      case CLOCK_RATE -> machine.clock().setRate(fault.value() / 1_000.0);
      default -> {
        // Requests to a second group would be taken for those of the first.
        if (machine.isUp() && (fault.kind().family() != null || !node.isOfSecondGroup())) {
          strikeProcess(fault, node);
        }
      }
    }
  }

  private void strikeProcess(Fault fault, SimNode node) {
    SimMachine machine = node.machine();
    switch (fault.kind()) {
      case CRASH -> machine.crash();
      case KILL -> machine.kill();
      case KILL_IN_SYNC -> machine.killInSync((int) fault.value());
      case CRASH_IN_STORAGE -> machine.crashAtStorageCall((int) fault.value(), moment(fault));
      case CRASH_IN_SNAPSHOT -> machine.crashAtSnapshotStep((int) fault.value(), moment(fault));
      case FREEZE -> machine.freeze(fault.value() * NANOS_PER_MS);
      case SLEEP -> machine.sleep(fault.value() * NANOS_PER_MS);
      case TRANSFER -> {
        if (fault.value() == 0) {
          node.runtime().transferLeadership(fault.nodes().get(1));
        } else {
          node.runtime().transferLeadership();
        }
      }
      case CHANGE_MEMBERS -> members.ask(node, fault.value());
      case RESIZE -> members.resize(node, (int) fault.value());
      case FORWARD_AS_NON_MEMBER -> foreign.forward(node, fault.value());
      case PART_MEMBERS -> members.part(node, fault.value());
      case CLOSE -> node.runtime().close();
      case TAKE_SNAPSHOT -> node.runtime().snapshot();
      case REPAIR_REPLICA -> operations.repair(fault, node);
      default -> throw new IllegalStateException(fault + " is not about one node");
    }
  }

  private static StorageCallMoment moment(Fault fault) {
    return fault.value() % 2 == 0 ? StorageCallMoment.ACCEPTED : StorageCallMoment.START;
  }
}
