package io.vertxraft.testkit.impl.run;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.Bootstrap;
import io.vertxraft.Member;
import io.vertxraft.RaftOptions;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.HardState;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.MembershipCodec;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.SnapshotChunk;
import io.vertxraft.spi.SnapshotDraft;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StorageWrite;
import io.vertxraft.spi.Survivor;
import io.vertxraft.testkit.impl.LogChain;
import io.vertxraft.testkit.impl.oracle.CommitLedger;
import io.vertxraft.testkit.impl.oracle.NodeProbe;
import io.vertxraft.testkit.impl.oracle.Oracle;
import io.vertxraft.testkit.impl.sim.NodeClock;
import io.vertxraft.testkit.impl.sim.SimLoop;
import io.vertxraft.testkit.impl.sim.SimMachine;
import io.vertxraft.testkit.impl.sim.WorldMark;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The passage from a group to its successor, by a restore or a forced recovery. The successor runs
 * in a new cluster, whose ledger begins with the surviving entries of the former one. All oracles
 * therefore hold for it, and require exactly the surviving state.
 *
 * <p>Also checks Successor Group (I22): the first entry gives the group an identity and binds its
 * voters, and its terms and the indexes of its commands are above all of the former group. Its
 * terms also follow the clock.
 */
final class Succession implements Oracle {
  private static final long DISK_PATIENCE_MS = 60_000;
  private static final long OPERATOR_PAUSE_MS = 500;
  private static final long IMPORTS_WITHIN_MS = 60_000;

  /** A survivor serves without its gap only after so many attempts to save it. */
  private static final int GAP_SAVES_MIN = 3;

  private final SimCluster former;
  private final GuardedCommands formerCommands;
  private final Fault fault;
  private final SimulationPlan plan;
  private final int generation;
  private final long formerIndex;
  private final long formerTerm;

  /** The wall-clock time at which the operator begins. */
  private final long startMs;

  /** The backup, or null for a forced recovery. */
  private final Archive archive;

  /** The survivor of a forced recovery in the former cluster, or null. */
  private final SimNode survivor;

  private SimCluster cluster;
  private boolean hasFirstEntry;
  private boolean hasSkipped;
  private int survivorStarts;
  private int gapSaves;

  /** Ends the former group at a fault, with either a backup or a survivor. */
  Succession(RunContext run, Fault fault, Archive archive, SimNode survivor) {
    this.former = run.cluster();
    this.formerCommands = run.commands();
    this.fault = fault;
    this.archive = archive;
    this.survivor = survivor;
    this.generation = run.origin() == null ? 1 : run.origin().generation + 1;
    this.formerIndex =
        former.nodes().stream()
            .mapToLong(node -> node.log().lastIndex())
            .reduce(former.ledger().lastIndex(), Math::max);
    this.formerTerm =
        former.nodes().stream()
            .mapToLong(node -> node.disk().hardState().term())
            .reduce(0, Math::max);
    this.startMs = NodeClock.WALL_START_MS + generation * IMPORTS_WITHIN_MS;
    List<Fault> later =
        run.plan().faults().stream().dropWhile(each -> each != fault).skip(1).toList();
    RaftOptions options = new RaftOptions(run.plan().options());
    if (archive != null) {
      options.setClusterId("restored-" + run.plan().seed() + "-" + generation);
    }
    this.plan = run.plan().withFaults(later).withOptions(options);
  }

  /** Returns the rest of the run. */
  SimulationPlan plan() {
    return plan;
  }

  /** Returns the planned time of the passage, in milliseconds. */
  long atMs() {
    return fault.atMs();
  }

  /** Returns 1 for the successor of the first group, 2 for the next one, and so on. */
  int generation() {
    return generation;
  }

  /** Returns whether a node has lost a directory into which the backup was imported. */
  boolean hasLostItsDisk(SimNode node) {
    return archive != null && node.disks() > 1;
  }

  /** Returns whether a node has yet to skip its indexes, and its save may never complete. */
  boolean mayHangInGap(SimNode node) {
    return archive == null
        && !hasSkipped
        && node.nodeId().equals(survivor.nodeId())
        && (loop().count(WorldMark.SNAPSHOT_STEP_HUNG) > 0
            || plan.machines().get(cluster.nodes().indexOf(node)).saving().hangs() > 0);
  }

  GuardedCommands formerCommands() {
    return formerCommands;
  }

  /** Prepares the disks of a cluster whose nodes have never run, as an operator does. */
  void prepare(SimCluster successor, Operator operator) {
    cluster = successor;
    loop().runUntil(former.world().loop().nowNanos());
    for (SimNode node : cluster.nodes()) {
      node.machine().disk().ofGeneration(generation);
      former.nodes().forEach(each -> node.deployment().inherit(each.deployment()));
    }
    if (archive == null) {
      force(cluster.node(survivor.nodeId()));
    } else {
      restore(cluster.nodes().subList(0, plan.members()));
    }
    if (generation > 1) {
      loop().reached(WorldMark.SUCCESSOR_SUCCEEDED);
    }
    cluster.check(this);
    cluster.afterEachBoot(this::started);
    // The surviving log may hold a command that stops the state machines.
    operator.begin(OPERATOR_PAUSE_MS);
  }

  /** Does what the storage module's {@code SnapshotImport} does. */
  private void restore(List<SimNode> members) {
    Set<String> voters = new TreeSet<>(plan.nodeIds());
    SnapshotManifest start = imported(members.get(0), voters);
    CommitLedger ledger = cluster.ledger();
    ledger.inherit(former.ledger(), archive.manifest().lastIndex());
    ledger.skipTo(start.lastIndex(), start.lastTerm());
    ledger.startAfter(start.lastIndex());
    for (SimNode node : members.stream().filter(member -> !member.isWitness()).toList()) {
      SnapshotManifest manifest = imported(node, voters);
      node.machine().disk().imported(manifest.lastIndex());
      GroupStorage group = open(node);
      await(group.requireVoters(voters));
      SnapshotDraft draft = await(group.snapshots().receive(manifest));
      archive
          .files()
          .forEach(
              (name, content) -> {
                if (content.length() > 0) {
                  await(draft.append(name, SnapshotChunk.of(content)));
                }
              });
      await(draft.publish());
      await(
          group.write(
              new StorageWrite(
                  new HardState(manifest.term(), null),
                  new StorageWrite.LogStart(manifest.lastIndex() + 1, manifest.lastTerm()),
                  0,
                  List.of())));
      node.machine().crash();
      node.bootstrapOnNewDisk(Bootstrap.NEVER);
    }
  }

  /** Each member imports at another time, and so starts in another term. */
  private SnapshotManifest imported(SimNode node, Set<String> voters) {
    RaftOptions options = plan.options();
    long nowMs = startMs + loop().random("import " + node.nodeId()).below(IMPORTS_WITHIN_MS);
    return archive
        .manifest()
        .restoredAs(options.getClusterId(), options.getGroupId(), voters, nowMs);
  }

  /** Does what {@code raftctl force-members} does. */
  private void force(SimNode node) {
    cluster
        .ledger()
        .inherit(former.ledger(), Math.max(survivor.snapshots().newestIndex(), committedInLog()));
    node.machine().disk().restore(survivor.machine().disk().copy());
    GroupStorage group = open(node);
    Survivor data =
        new Survivor(
            node.identity(),
            group.recovered(),
            group.snapshots().list().stream().findFirst().orElse(null));
    long newId = 1 + loop().random("identity " + generation).below(Long.MAX_VALUE - 1);
    Member member = cluster.member(node.nodeId());
    MembershipEntry alone =
        data.alone(
            group.incarnation(),
            group.groupIdentity(),
            newId,
            new PeerAddress(node.nodeId(), member.getHost(), member.getPort()));
    cluster.ledger().startAfter(data.lastIndex());
    await(group.write(data.write(alone, startMs)));
    await(group.rememberGroup(newId));
    node.failSaves(loop().random("unsavable").below(4) == 0 ? GAP_SAVES_MIN : 0);
    node.machine().crash();
  }

  /** Returns the last committed index that the survivor's durable log holds. */
  private long committedInLog() {
    LogChain log = survivor.disk().log();
    long index = Math.min(log.lastIndex(), former.ledger().lastIndex());
    while (index >= log.firstIndex() && !log.contains(index, former.ledger().chainHashAt(index))) {
      index--;
    }
    return index;
  }

  private GroupStorage open(SimNode node) {
    SimMachine.Life life = node.machine().boot();
    return await(life.storage().open(node.identity(), life.scheduler()));
  }

  private <T> T await(Future<T> step) {
    if (!cluster.runUntil(step::isComplete, DISK_PATIENCE_MS) || step.failed()) {
      throw cluster.violation(
          id(), format("%s failed on a healthy disk: %s", fault.kind(), step.cause()));
    }
    return step.result();
  }

  private void started(SimNode node) {
    if (archive != null) {
      if (hasLostItsDisk(node)) {
        loop().reached(WorldMark.DISK_LOST_AFTER_RESTORE);
      }
    } else if (node.nodeId().equals(survivor.nodeId()) && survivorStarts++ > 0 && !hasSkipped) {
      loop().reached(gapSaves > 0 ? WorldMark.RESTARTED_IN_GAP : WorldMark.RESTARTED_BEFORE_GAP);
    }
  }

  @Override
  public String id() {
    return "I22";
  }

  @Override
  public void afterTurn(NodeProbe node) {
    CommitLedger ledger = cluster.ledger();
    if (node.isLeader() && node.term() <= formerTerm) {
      throw cluster.violation(
          id(),
          format(
              "%s leads term %d, but the former group reached term %d",
              node.nodeId(), node.term(), formerTerm));
    }
    if (node.isLeader() && node.term() <= startMs) {
      throw cluster.violation(
          id(),
          format(
              "%s leads term %d, which an earlier successor may have reached",
              node.nodeId(), node.term()));
    }
    if (!hasFirstEntry && ledger.lastIndex() > ledger.startIndex()) {
      hasFirstEntry = true;
      checkFirst(ledger.entryAt(ledger.startIndex() + 1));
    }
    if (archive == null && hasFirstEntry && !hasSkipped && ledger.gapAhead() == 0) {
      hasSkipped = true;
      loop().reached(WorldMark.FORCED_RECOVERY_SKIPPED);
    }
  }

  private void checkFirst(LogEntry entry) {
    MembershipEntry first =
        entry.type() == EntryType.CONFIGURATION
            ? MembershipCodec.decode(entry)
            : MembershipEntry.UNKNOWN;
    if (first.groupId() == 0
        || first.members().stream().anyMatch(member -> member.incarnation() == 0)) {
      throw cluster.violation(
          id(),
          format(
              "the first entry, %s, does not give the group an identity and bind its members",
              entry));
    }
    if (archive != null) {
      loop().reached(WorldMark.RESTORED);
      if (!first.members().stream().allMatch(MembershipEntry.Member::isBound)) {
        loop().reached(WorldMark.RESTORED_WITH_LATE_MEMBER);
      }
    }
  }

  @Override
  public void applied(NodeProbe node, long index, long term, long payloadHash, long stateHash) {
    CommitLedger ledger = cluster.ledger();
    boolean isReissued = ledger.gapAhead() > 0 || index <= formerIndex;
    if (index > ledger.startIndex() && isReissued && gapSaves < GAP_SAVES_MIN) {
      throw cluster.violation(
          id(),
          format(
              "%s applied a new command at %d, an index that the former group may have issued",
              node.nodeId(), index));
    }
  }

  @Override
  public void snapshotSaving(NodeProbe node, long index, long term, long stateHash) {
    gapSaves += cluster.ledger().gapAhead() > 0 ? 1 : 0;
  }

  private SimLoop loop() {
    return cluster.world().loop();
  }
}
