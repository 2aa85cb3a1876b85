package io.vertxraft.testkit.impl.run;

import io.vertxraft.RaftOptions;
import io.vertxraft.SnapshotOptions;
import io.vertxraft.consensus.Choice;
import io.vertxraft.testkit.impl.run.SimulationPlan.Ending;
import io.vertxraft.testkit.impl.run.SimulationPlan.Links;
import io.vertxraft.testkit.impl.run.SimulationPlan.Load;
import io.vertxraft.testkit.impl.run.SimulationPlan.Machine;
import io.vertxraft.testkit.impl.run.SimulationPlan.Saving;
import io.vertxraft.testkit.run.Profile;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Generates a {@link SimulationPlan} from a seed (swarm testing). It first selects the fault
 * families of the run, then their intensity on a logarithmic scale, because tiny limits find more
 * bugs than large ones.
 */
final class Swarm {
  /** Clocks run at 0.95 to 1.05 of true time at most. */
  private static final int CLOCK_DRIFT_MAX_PERCENT = 11;

  private static final long NANOS_PER_MS = 1_000_000;

  /** One run in ten has the maximum duration. */
  private static final double LONG_PROBABILITY = 0.1;

  /** Some snapshot corner cases need a long sequence of failed fetches. */
  private static final double LONG_WITH_SNAPSHOTS_PROBABILITY = 0.5;

  /** Maximum duration of the other runs. */
  private static final long SHORT_MS_MAX = 30_000;

  /** Minimum duration in election timeouts: enough to elect a leader and inject a fault into it. */
  private static final int TIMEOUTS_MIN = 5;

  private static final double FAMILY_PROBABILITY = 0.5;
  private static final double CHOICE_PROBABILITY = 0.25;
  private static final double UNREADABLE_PROBABILITY = 0.2;
  private static final double UPGRADE_PROBABILITY = 0.1;
  private static final double DATABASE_PROBABILITY = 0.2;
  private static final double MEMBERS_PROBABILITY = 0.3;
  private static final double PARTED_PROBABILITY = 0.2;
  private static final double FORGETFUL_PROBABILITY = 0.2;
  private static final double RECOVERY_PROBABILITY = 0.3;
  private static final double ROLLING_PROBABILITY = 0.1;
  private static final double UNEQUAL_OPTIONS_PROBABILITY = 0.15;
  private static final double FOREIGN_TRAFFIC_PROBABILITY = 0.1;

  /** A recovery makes no progress under too many other faults. */
  private static final double FAMILY_WITH_RECOVERY_PROBABILITY = 0.15;

  private static final int[] SIZES_WITH_RECOVERY = {1, 1, 1, 2, 3, 3, 3, 3, 4, 5};
  private static final long[] SNAPSHOT_ENTRIES = {0, 2, 2, 10, 10, 1_000};
  private static final int[] SIZES = {1, 2, 3, 3, 3, 3, 4, 5, 5, 5, 6, 7};

  private final long seed;
  private final SimRandom draw;
  private final Profile profile;
  private final SimRandom recovery;
  private final boolean recovers;

  /** Whether the run is about a rolling change of options or other operations, with few faults. */
  private final boolean rolls;

  private final boolean takesSnapshots;
  private final boolean usesSessions;
  private final boolean hasSpecialCommands;
  private final double membersProbability;
  private final double forgetfulProbability;
  private final SimRandom databases;
  private final boolean keepsStates;
  private final Set<FaultFamily> families;

  private Swarm(long seed, Profile profile) {
    this.seed = seed;
    this.draw = new SimRandom(seed, "world");
    this.profile = profile;
    this.recovery = new SimRandom(seed, "recovery");
    this.recovers =
        profile == Profile.RECOVERY
            || (profile.hasRecoveries() && recovery.chance(RECOVERY_PROBABILITY));
    this.rolls =
        profile == Profile.OPERATIONS
            || (profile.hasRecoveries()
                && !recovers
                && new SimRandom(seed, "rolling change").chance(ROLLING_PROBABILITY));
    this.takesSnapshots =
        profile == Profile.SNAPSHOTS
            || profile == Profile.MEMBERS
            || (profile.takesSnapshots() && new SimRandom(seed, "with snapshots").chance(0.5));
    this.usesSessions = profile.usesSessions() && new SimRandom(seed, "sessions").chance(0.5);
    this.databases = new SimRandom(seed, "databases");
    this.hasSpecialCommands = profile.isBroad();
    this.membersProbability = membersProbability(profile);
    this.forgetfulProbability = forgetfulProbability(profile);
    this.keepsStates = profile.isBroad() && databases.chance(DATABASE_PROBABILITY);
    this.families = EnumSet.noneOf(FaultFamily.class);
    for (FaultFamily family : profile.families()) {
      if (draw.chance(recovers || rolls ? FAMILY_WITH_RECOVERY_PROBABILITY : FAMILY_PROBABILITY)) {
        families.add(family);
      }
    }
    if (recovers) {
      // Corruption is confined to a fixed minority, which assumes that the others keep their disks.
      families.remove(FaultFamily.DAMAGE);
    }
    if (!takesSnapshots) {
      families.remove(FaultFamily.SNAPSHOTS);
    }
  }

  private static double membersProbability(Profile profile) {
    if (profile == Profile.MEMBERS) {
      return 1;
    }
    return profile.changesMembers() ? MEMBERS_PROBABILITY : 0;
  }

  private static double forgetfulProbability(Profile profile) {
    if (profile == Profile.DIRECTORIES) {
      return 1;
    }
    return profile.families().contains(FaultFamily.DAMAGE) ? FORGETFUL_PROBABILITY : 0;
  }

  /**
   * Returns the plan for a seed, with faults for {@code ms} of virtual time; 0 derives the duration
   * from the seed.
   */
  static SimulationPlan draw(long seed, Profile profile, long ms) {
    return draw(seed, profile, ms, 0);
  }

  /** Returns the plan for a seed, with a fixed number of members. */
  static SimulationPlan draw(long seed, Profile profile, long ms, int members) {
    if (profile == Profile.EVALUATIONS) {
      return EvaluationDraw.draw(seed, ms, members);
    }
    if (profile == Profile.WITNESSES) {
      return WitnessDraw.draw(seed, ms, members);
    }
    if (profile == Profile.OPERATIONS) {
      int size = members > 0 ? members : OperationDraw.members(seed);
      return OperationDraw.addTo(new Swarm(seed, profile).plan(ms, size));
    }
    if (profile == Profile.ROLLBACKS) {
      int size = members > 0 ? members : RollbackDraw.members(seed);
      return RollbackDraw.addTo(new Swarm(seed, profile).plan(ms, size), ms == 0);
    }
    return profile == Profile.REPLICAS
        ? ReplicaDraw.addTo(new Swarm(seed, Profile.SNAPSHOTS).plan(ms, members))
        : new Swarm(seed, profile).plan(ms, members);
  }

  /**
   * Most bugs show early or never, so many short runs find more than a few long ones. Some bugs do
   * need long runs.
   */
  private long drawMs(long electionTimeoutMs) {
    SimRandom own = new SimRandom(seed, "length");
    if (recovers || rolls) {
      return Math.min(Simulation.DEFAULT_MS, RecoveryDraw.lengthMs(own, electionTimeoutMs));
    }
    return own.chance(
            profile == Profile.SNAPSHOTS || profile == Profile.MEMBERS
                ? LONG_WITH_SNAPSHOTS_PROBABILITY
                : LONG_PROBABILITY)
        ? Simulation.DEFAULT_MS
        : magnitude(own, TIMEOUTS_MIN * electionTimeoutMs, SHORT_MS_MAX);
  }

  private SimulationPlan plan(long fixedMs, int fixedMembers) {
    int[] sizes = recovers ? SIZES_WITH_RECOVERY : SIZES;
    int drawn = sizes[(int) draw.below(sizes.length)];
    int members = fixedMembers > 0 ? fixedMembers : drawn;
    List<String> ids = new ArrayList<>();
    List<Machine> machines = new ArrayList<>();
    for (int i = 1; i <= members; i++) {
      ids.add("n" + i);
      machines.add(machine());
    }
    Set<String> damaged = damaged(ids);
    Set<String> forgetful = damaged.isEmpty() && !recovers ? forgetful(ids) : damaged;
    boolean steadyClocks = draw.chance(0.4);
    SimRandom changes = new SimRandom(seed, "members");
    boolean membersChange = changes.chance(membersProbability);
    List<String> nodes = new ArrayList<>(ids);
    long spares = membersChange ? changes.between(1, 3) : 0;
    if (recovers && (members < 3 || recovery.chance(0.7))) {
      spares = Math.max(recovery.between(4, 5) - members, 1);
    }
    for (; spares > 0; spares--) {
      nodes.add("n" + (nodes.size() + 1));
      machines.add(machines.get(machines.size() - members));
    }
    RaftOptions options = options(steadyClocks);
    long ms = fixedMs > 0 ? fixedMs : drawMs(options.getElectionTimeoutMs());
    return new SimulationPlan(
        seed,
        ms,
        members,
        options,
        links(),
        machines,
        load(),
        choices(),
        withRecoveries(
            withMembers(
                withCommands(
                    withOtherDisks(
                        new FaultDraw(draw, families, nodes, damaged, steadyClocks).draw(ms),
                        ids,
                        forgetful,
                        ms),
                    nodes,
                    ms),
                membersChange ? nodes : List.of(),
                changes,
                ms),
            new RecoveryDraw(recovery, nodes, members, options.getElectionTimeoutMs()),
            Collections.max(
                ids, Comparator.comparingInt(id -> machines.get(ids.indexOf(id)).priority())),
            ms),
        ending(ids, forgetful));
  }

  /**
   * @param steadyClocks whether clock rates are constant, so that members can detect a drift beyond
   *     the configured bound
   */
  private RaftOptions options(boolean steadyClocks) {
    RaftOptions options =
        new RaftOptions()
            .setGroupId("sim")
            .setElectionTimeoutMs(draw.between(150, recovers || rolls ? 400 : 1_000))
            .setReplicaCheckIntervalMs(0)
            // The simulated load would rarely fill the default window.
            .setReplicationMessagesInFlightMax(64)
            .setApplyTimeoutMs(5_000);
    options.setHeartbeatIntervalMs(
        draw.between(options.getElectionTimeoutMs() / 10, options.getElectionTimeoutMs() / 3));
    if (draw.chance(recovers ? 0.6 : 0.4)) {
      options.setAppendEntriesMax((int) draw.between(1, 4));
    }
    if (draw.chance(0.3)) {
      options.setReplicationMessagesInFlightMax((int) draw.between(1, 3));
    }
    if (draw.chance(0.3)) {
      options.setLogCacheBytesMax(draw.between(0, 2_000));
    }
    if (draw.chance(0.3)) {
      options.setApplyEntriesMax((int) draw.between(1, 5));
    }
    options.setClockDriftMaxPercent(
        steadyClocks ? (int) draw.between(0, 8) : CLOCK_DRIFT_MAX_PERCENT);
    options.setTransferTimeoutMs(draw.between(100, 5_000));
    options.setReadTimeoutMs(5_000);
    // Few enough that whatever is in flight gets through the tightest window before its deadline.
    options.setProposalsInFlightMax((int) draw.between(1, 30));
    options.setSnapshots(
        takesSnapshots
            ? snapshots()
            : new SnapshotOptions().setEntries(0).setLogBytes(0).setIntervalMs(0));
    return options.setForwardToLeader(draw.chance(0.8));
  }

  private SnapshotOptions snapshots() {
    SnapshotOptions options =
        new SnapshotOptions()
            .setEntries(SNAPSHOT_ENTRIES[(int) draw.below(SNAPSHOT_ENTRIES.length)])
            .setIntervalMs(draw.chance(0.3) ? magnitude(200, 20_000) : 0)
            .setLogBytes(draw.chance(0.2) ? magnitude(500, 50_000) : 0)
            .setKept((int) draw.between(2, 3))
            .setRetainEntries(draw.chance(0.6) ? draw.between(0, 3) : draw.between(0, 50))
            .setSaveTimeoutMs(magnitude(500, 60_000))
            .setReceiveTimeoutMs(magnitude(500, 10_000))
            .setChunkBytes((int) magnitude(50, 5_000))
            .setChunksInFlightMax((int) draw.between(1, 4))
            .setChunkTimeoutMs(magnitude(100, 5_000))
            .setCompressed(draw.chance(0.3))
            .setFromFollowers(draw.chance(0.5));
    if (draw.chance(0.2)) {
      options.setEntriesMin(draw.between(1, 20));
    }
    if (draw.chance(0.3)) {
      options.setRetainBytes(magnitude(100, 100_000));
    }
    if (draw.chance(0.4)) {
      options.setRetainForFollowersBytesMax(draw.chance(0.3) ? 0 : magnitude(100, 1_000_000));
    }
    return options;
  }

  private Links links() {
    return new Links(
        magnitude(50_000, 10 * NANOS_PER_MS),
        magnitude(10_000, 10 * NANOS_PER_MS),
        draw.chance(0.5),
        families.contains(FaultFamily.LOSS) ? magnitude(1_000, 200_000) / 1e6 : 0,
        families.contains(FaultFamily.DUPLICATION) ? magnitude(1_000, 200_000) / 1e6 : 0,
        families.contains(FaultFamily.LATE_REPLAY) ? magnitude(500, 20_000) / 1e6 : 0,
        draw.between(1_000, 120_000),
        families.contains(FaultFamily.BANDWIDTH) ? magnitude(50_000, 10_000_000) : 0);
  }

  private Machine machine() {
    double rate = families.contains(FaultFamily.CLOCKS) ? 0.97 + 0.06 * draw.fraction() : 1;
    int priority = draw.chance(0.3) ? (int) draw.between(1, 3) : 1;
    long diskNanos = magnitude(10_000, 5 * NANOS_PER_MS);
    return new Machine(rate, diskNanos, priority, saving(), databaseNanos());
  }

  /** Uses a separate random stream, so that other draws are unaffected. */
  private long databaseNanos() {
    return keepsStates && databases.chance(0.8)
        ? magnitude(databases, 100_000, 2_000 * NANOS_PER_MS)
        : 0;
  }

  private Saving saving() {
    return new Saving(
        magnitude(1, 2_000),
        draw.chance(0.5) ? magnitude(10_000, 200 * NANOS_PER_MS) : 0,
        families.contains(FaultFamily.SNAPSHOTS) && draw.chance(0.2) ? 0.05 : 0);
  }

  private Load load() {
    long commandsPerSecond = 5L << draw.below(5);
    int keys = 1 << draw.between(7, 9);
    int paddingMax = draw.chance(0.3) ? 2_000 : 0;
    boolean streams = usesSessions && new SimRandom(seed, "with streams").chance(0.5);
    return new Load(commandsPerSecond, keys, paddingMax, usesSessions, streams);
  }

  private List<Choice> choices() {
    List<Choice> taken = new ArrayList<>();
    for (Choice choice : Choice.values()) {
      if (draw.chance(CHOICE_PROBABILITY)) {
        taken.add(choice);
      }
    }
    return taken;
  }

  private List<Fault> withRecoveries(
      List<Fault> faults, RecoveryDraw more, String preferred, long ms) {
    if (profile.hasRecoveries()) {
      more.addBootstrapModes();
      if (recovery.chance(UNEQUAL_OPTIONS_PROBABILITY) || rolls) {
        more.addOptions(ms, preferred);
      }
      if (recovery.chance(FOREIGN_TRAFFIC_PROBABILITY)) {
        more.addForeignTraffic(ms);
      }
    }
    if (recovers) {
      more.addRecoveries(ms);
    }
    faults.addAll(more.faults());
    faults.sort(Comparator.comparingLong(Fault::atMs));
    return faults;
  }

  /** Adds directory replacements for the members that may lose their data. */
  private List<Fault> withOtherDisks(
      List<Fault> faults, List<String> ids, Set<String> forgetful, long ms) {
    SimRandom own = new SimRandom(seed, "other disks");
    boolean isWhole = !families.contains(FaultFamily.DAMAGE);
    if (forgetful.isEmpty() || (!isWhole && own.chance(0.3))) {
      return faults;
    }
    for (long left = own.between(1, 4); left > 0; left--) {
      String node = List.copyOf(forgetful).get((int) own.below(forgetful.size()));
      long at = 1 + own.below(ms);
      switch (isWhole ? 2 : (int) own.below(7)) {
        case 0 -> {
          String other = ids.get((int) own.below(ids.size()));
          faults.add(new Fault(at, FaultKind.SWAP_DISK, List.of(node, other), 0));
        }
        case 1 ->
            faults.add(
                new Fault(at, FaultKind.MOUNT_FOREIGN_DISK, List.of(node), own.below(1L << 40)));
        case 6 ->
            faults.add(
                new Fault(at, FaultKind.MOUNT_TWIN_DISK, List.of(node), own.below(1L << 40)));
        case 2, 3 -> {
          long copied = Math.max(0, at - magnitude(own, 10, 30_000));
          faults.add(new Fault(copied, FaultKind.COPY_DISK, List.of(node), 0));
          faults.add(
              new Fault(
                  at,
                  FaultKind.PUT_DISK_BACK,
                  List.of(node),
                  isWhole ? own.between(1, 2) : own.below(3)));
          faults.add(new Fault(at + magnitude(own, 1_000, 10_000), FaultKind.HEAL, List.of(), 0));
        }
        default -> faults.add(new Fault(at, FaultKind.EMPTY_DISK, List.of(node), 0));
      }
      long up = at + magnitude(own, 20, 10_000);
      faults.add(new Fault(up, FaultKind.RESTART, List.of(node), 0));
    }
    faults.sort(Comparator.comparingLong(Fault::atMs));
    return faults;
  }

  /** Adds membership changes, either at a feasible rate or far too many. */
  private static List<Fault> withMembers(
      List<Fault> faults, List<String> nodes, SimRandom changes, long ms) {
    if (nodes.isEmpty()) {
      return faults;
    }
    for (long left = magnitude(changes, 1, 40); left > 0; left--) {
      String node =
          changes.chance(0.3) ? Fault.LEADER : nodes.get((int) changes.below(nodes.size()));
      long at = 1 + changes.below(ms);
      faults.add(new Fault(at, FaultKind.CHANGE_MEMBERS, List.of(node), changes.below(1L << 40)));
      if (changes.chance(PARTED_PROBABILITY)) {
        faults.add(
            new Fault(at, FaultKind.PART_MEMBERS, List.of(Fault.LEADER), changes.below(1L << 40)));
        long healed = at + magnitude(changes, 100, 10_000);
        faults.add(new Fault(healed, FaultKind.HEAL, List.of(), 0));
      }
    }
    faults.sort(Comparator.comparingLong(Fault::atMs));
    return faults;
  }

  /** Adds commands that not all members can apply, from separate random streams. */
  private List<Fault> withCommands(List<Fault> faults, List<String> ids, long ms) {
    if (hasSpecialCommands) {
      addUnreadable(faults, ids, ms);
      addNewer(faults, ids, ms);
      faults.sort(Comparator.comparingLong(Fault::atMs));
    }
    return faults;
  }

  private void addUnreadable(List<Fault> faults, List<String> ids, long ms) {
    SimRandom own = new SimRandom(seed, "unreadable commands");
    if (!own.chance(UNREADABLE_PROBABILITY)) {
      return;
    }
    for (long left = own.between(1, 3); left > 0; left--) {
      String node = own.chance(0.5) ? Fault.LEADER : ids.get((int) own.below(ids.size()));
      long pauseMs = magnitude(own, 100, 5_000);
      faults.add(new Fault(1 + own.below(ms), FaultKind.SEND_UNREADABLE, List.of(node), pauseMs));
    }
  }

  /** Adds a rolling upgrade during which a client uses the new feature. */
  private void addNewer(List<Fault> faults, List<String> ids, long ms) {
    SimRandom own = new SimRandom(seed, "newer version");
    if (!own.chance(UPGRADE_PROBABILITY)) {
      return;
    }
    for (String id : ids) {
      long pauseMs = magnitude(own, 100, 5_000);
      faults.add(new Fault(1 + own.below(ms), FaultKind.UPGRADE, List.of(id), pauseMs));
    }
    for (long left = own.between(1, 20); left > 0; left--) {
      faults.add(new Fault(1 + own.below(ms), FaultKind.SEND_NEWER, List.of(Fault.LEADER), 0));
    }
  }

  /** Only a minority may lose acknowledged entries, so that one intact copy remains. */
  private Set<String> damaged(List<String> ids) {
    Set<String> damaged = new TreeSet<>();
    int most = (ids.size() - 1) / 2;
    while (families.contains(FaultFamily.DAMAGE) && damaged.size() < most) {
      damaged.add(ids.get((int) draw.below(ids.size())));
    }
    return damaged;
  }

  /** Without corruption, some disks may be rolled back to an older copy instead. */
  private Set<String> forgetful(List<String> ids) {
    SimRandom own = new SimRandom(seed, "forgetful");
    return ids.size() > 2 && own.chance(forgetfulProbability)
        ? Set.of(ids.get((int) own.below(ids.size())))
        : Set.of();
  }

  /**
   * Returns a working majority, and permanent faults for the others. No outsider is connected to
   * enough members to lead them, or the group would have two working majorities.
   */
  private Ending ending(List<String> ids, Set<String> damaged) {
    int quorum = ids.size() / 2 + 1;
    List<String> left = new ArrayList<>(ids);
    left.removeAll(damaged);
    int coreSize = draw.chance(0.3) ? left.size() : (int) draw.between(quorum, left.size());
    while (left.size() > coreSize) {
      left.remove((int) draw.below(left.size()));
    }
    // The intact members form a majority and must repair the corrupt ones.
    for (String id : damaged) {
      if (draw.chance(0.5)) {
        left.add(id);
      }
    }
    List<String> down = new ArrayList<>();
    for (String outsider : ids) {
      if (!left.contains(outsider) && (damaged.contains(outsider) || draw.chance(0.4))) {
        down.add(outsider);
      }
    }
    return new Ending(left, down, cuts(ids, left, quorum - 2));
  }

  private List<List<String>> cuts(List<String> ids, List<String> core, int neighboursMax) {
    List<List<String>> cuts = new ArrayList<>();
    int[] neighbours = new int[ids.size()];
    for (int i = 0; i < ids.size(); i++) {
      for (int j = i + 1; j < ids.size(); j++) {
        boolean coreI = core.contains(ids.get(i));
        boolean coreJ = core.contains(ids.get(j));
        boolean mayTalk =
            (coreI || neighbours[i] < neighboursMax) && (coreJ || neighbours[j] < neighboursMax);
        if (coreI && coreJ) {
          continue;
        }
        if (mayTalk && draw.chance(0.5)) {
          neighbours[i]++;
          neighbours[j]++;
        } else {
          cut(cuts, ids.get(i), ids.get(j));
        }
      }
    }
    return cuts;
  }

  /** Cuts one direction or both. */
  private void cut(List<List<String>> cuts, String a, String b) {
    int shape = (int) draw.below(3);
    if (shape != 0) {
      cuts.add(List.of(a, b));
    }
    if (shape != 1) {
      cuts.add(List.of(b, a));
    }
  }

  /** Returns a log-uniform random number. */
  private long magnitude(long low, long high) {
    return magnitude(draw, low, high);
  }

  static long magnitude(SimRandom draw, long low, long high) {
    double span = StrictMath.log((double) high / low);
    return Math.round(low * StrictMath.exp(draw.fraction() * span));
  }
}
