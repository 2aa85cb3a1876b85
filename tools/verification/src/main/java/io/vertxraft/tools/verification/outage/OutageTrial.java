package io.vertxraft.tools.verification.outage;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.Member;
import io.vertxraft.MembershipChange;
import io.vertxraft.RaftEvent;
import io.vertxraft.RaftOptions;
import io.vertxraft.console.impl.outage.Outage;
import io.vertxraft.console.impl.outage.OutageCause;
import io.vertxraft.console.impl.outage.OutageReports;
import io.vertxraft.console.impl.outage.OutageSentence;
import io.vertxraft.testkit.impl.run.SimCluster;
import io.vertxraft.testkit.impl.run.SimNode;
import io.vertxraft.testkit.impl.sim.NodeClock;
import io.vertxraft.testkit.impl.sim.SimMachine;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Tests outage reports: injects a fault into a simulated group, which may have a learner or a
 * pending membership change and may grow afterwards, lets the members exchange their events, and
 * compares their reports with the fault, from the end of the outage until a later restart. The same
 * seed reproduces the same trial.
 */
public final class OutageTrial {
  /** The injected fault. */
  public enum Deed {
    /** The leader's process is killed, and started again later. */
    KILL(OutageCause.ENDED),
    /** The leader's machine loses power. */
    POWER_CUT(OutageCause.ENDED),
    /** The leader's process pauses for longer than an election timeout. */
    FREEZE(OutageCause.PAUSED),
    /** The leader's machine is suspended. */
    SLEEP(OutageCause.PAUSED),
    /** The leader is partitioned from the others. */
    CUT(OutageCause.CUT_OFF),
    /** The others no longer hear the leader. */
    MUTE(OutageCause.CUT_OFF),
    /** The leader's disk finishes no write for a while. */
    STALL_DISK(OutageCause.DISK),
    /** The leader's process pauses briefly and repeatedly. */
    STUTTER(OutageCause.PAUSED),
    /** The leader's disk takes much longer for each write. */
    SLOW_DISK(OutageCause.DISK),
    /** The leader's disk is full for a while. */
    FILL_DISK(null),
    /** So many followers are killed that the leader has no majority. */
    KILL_MAJORITY(OutageCause.ENDED),
    /** The leader transfers leadership. */
    HAND_OVER(null),
    /** A follower's process is killed. */
    KILL_FOLLOWER(null),
    /** A follower's process pauses. */
    FREEZE_FOLLOWER(null),
    /** A follower is partitioned. */
    CUT_FOLLOWER(null),
    /** A follower's disk stalls. */
    STALL_FOLLOWER(null),
    /** No fault. */
    NOTHING(null),
    /** The leader is killed, with so many followers that the rest cannot elect another. */
    KILL_LEADER_AND_FOLLOWERS(OutageCause.ENDED),
    /** All nodes are killed. */
    KILL_ALL(OutageCause.ALL_DOWN),
    /** So many followers pause that the leader has no majority. */
    FREEZE_MAJORITY(OutageCause.PAUSED),
    /** The leader is killed while so many followers pause that the rest cannot elect another. */
    KILL_LEADER_AND_FREEZE_FOLLOWERS(OutageCause.ENDED);

    private final OutageCause cause;

    Deed(OutageCause cause) {
      this.cause = cause;
    }

    private boolean losesQuorum() {
      return switch (this) {
        case KILL_MAJORITY, KILL_LEADER_AND_FOLLOWERS, KILL_ALL -> true;
        case FREEZE_MAJORITY, KILL_LEADER_AND_FREEZE_FOLLOWERS -> true;
        default -> false;
      };
    }

    private boolean isSlowness() {
      return this == STUTTER || this == SLOW_DISK;
    }
  }

  /** The role of the node beyond the initial members. */
  public enum Setting {
    /** It is never started. */
    FIXED,
    /** It is a learner. */
    LEARNER,
    /** It is being added, but is never started. */
    PENDING_CHANGE,
    /** It is added after the fault, before the reports are read. */
    ADDED_LATER
  }

  /** The accuracy of the reports. */
  public enum Judgement {
    /** One report, with the right cause, member and times; none where nothing went wrong. */
    RIGHT,
    /** The report states that the cause is not known. */
    NOT_KNOWN,
    /** There is no report, although writes stalled. */
    MISSING,
    /** A cause or a time is wrong, or there is a report too many. */
    WRONG,
    /** The report blames a member that had no fault. */
    INNOCENT_BLAMED
  }

  /**
   * The result of a trial.
   *
   * @param victim the target of the fault
   * @param lasted how long writes actually stalled, in milliseconds; 0 if not measured
   * @param reports the members' reports
   * @param events the events from which the reports were built
   */
  public record Verdict(
      long seed,
      Deed deed,
      String victim,
      long lasted,
      Judgement judgement,
      String why,
      List<Outage> reports,
      List<RaftEvent> events) {
    @Override
    public String toString() {
      StringBuilder text =
          new StringBuilder(
              format(
                  "seed %d: %s %s for %d ms: %s, %s", seed, deed, victim, lasted, judgement, why));
      reports.forEach(report -> text.append(System.lineSeparator()).append(report.text()));
      return text.toString();
    }
  }

  private static final long NANOS_PER_MS = 1_000_000;
  private static final long SETTLE_MS = 8_000;
  private static final long REST_MS = 8_000;
  private static final long READ_INTERVAL_MS = 250;

  /** Allows for one heartbeat interval and the message delay. */
  private static final long TIME_ERROR_MS_MAX = 160;

  /** A leader with a stalled disk keeps committing for a while on its followers' writes. */
  private static final long STALL_ERROR_MS_MAX = 1_500;

  /** Members persist their last-alive time every two seconds. */
  private static final long ALIVE_ERROR_MS_MAX = 2_200;

  private final long seed;
  private final SimCluster cluster;
  private final SimRandom random;
  private final Deed deed;
  private final Setting setting;
  private final List<SimNode> voters;
  private final SimNode extra;
  private SimNode victim;
  private final Set<String> struck = new TreeSet<>();
  private long struckMs;
  private long servedMs;
  private final List<RaftEvent> events = new ArrayList<>();

  /** Each version of the report that was read after the outage had ended. */
  private final List<Outage> versions = new ArrayList<>();

  private OutageTrial(long seed, Deed deed, Setting setting) {
    this.seed = seed;
    // Mostly three voters.
    int size = seed % 4 == 3 ? 5 : 3;
    this.cluster = new SimCluster(seed, size + 1, size, new RaftOptions());
    this.voters = cluster.nodes().subList(0, size);
    this.extra = cluster.nodes().get(size);
    this.random = cluster.world().loop().random("outage");
    this.deed = deed == null ? Deed.values()[(int) random.below(Deed.values().length)] : deed;
    this.setting =
        setting == null ? Setting.values()[(int) random.below(Setting.values().length)] : setting;
  }

  /** Runs the trial for a seed, which chooses the fault and the setting. */
  public static Verdict run(long seed) {
    return new OutageTrial(seed, null, null).run();
  }

  /** Runs a trial with the given fault and setting. */
  public static Verdict run(long seed, Deed deed, Setting setting) {
    return new OutageTrial(seed, Objects.requireNonNull(deed), Objects.requireNonNull(setting))
        .run();
  }

  private Verdict run() {
    // The first member reads the reports; the clocks of the others are wrong.
    for (SimNode node : cluster.nodes().subList(1, cluster.nodes().size())) {
      node.machine().clock().jumpWall(random.below(4_000) - 2_000);
    }
    voters.forEach(cluster::boot);
    cluster.serveFrom(voters.stream().map(SimNode::nodeId).toList());
    if (setting == Setting.LEARNER || setting == Setting.PENDING_CHANGE) {
      addExtra();
    }
    cluster.clients().start(30);
    cluster.run(SETTLE_MS + random.below(3_000));
    SimNode leader = cluster.leader();
    victim = leader;
    if (deed.name().endsWith("FOLLOWER")) {
      List<SimNode> followers = new ArrayList<>(voters);
      followers.remove(leader);
      victim = followers.get((int) random.below(followers.size()));
    }
    long term = leader.term();
    struckMs = cluster.world().loop().nowNanos() / NANOS_PER_MS;
    long ms = 2_500 + random.below(5_000);
    struck.add(victim.nodeId());
    strike(victim, ms);
    watch(term, ms);
    mend();
    for (long passed = 0; passed < REST_MS; passed += READ_INTERVAL_MS) {
      read(READ_INTERVAL_MS);
    }
    if (setting == Setting.ADDED_LATER) {
      addExtra();
    }
    restartFollower();
    return judge();
  }

  /** Kills and restarts a follower, if possible one that had the fault. No report may change. */
  private void restartFollower() {
    SimNode follower =
        voters.stream()
            .skip(1)
            .filter(voter -> voter != cluster.leader())
            .max(Comparator.comparing(voter -> struck.contains(voter.nodeId())))
            .orElseThrow();
    follower.machine().kill();
    cluster.run(500);
    cluster.restart(follower);
    cluster.run(2_000);
  }

  private void addExtra() {
    if (setting != Setting.PENDING_CHANGE) {
      cluster.boot(extra);
    }
    cluster.runUntil(this::isServing, REST_MS);
    Member member = new Member(extra.nodeId(), "sim", cluster.nodes().size());
    MembershipChange change = new MembershipChange();
    cluster
        .leader()
        .runtime()
        .changeMembership(
            setting == Setting.LEARNER ? change.addLearner(member) : change.add(member));
    cluster.run(2_000);
  }

  private boolean isServing() {
    SimNode leader = cluster.leader();
    return leader != null && leader.runtime().core().isReady();
  }

  private void strike(SimNode node, long ms) {
    SimMachine machine = node.machine();
    switch (deed) {
      case KILL, KILL_FOLLOWER -> machine.kill();
      case POWER_CUT -> machine.crash();
      case FREEZE, FREEZE_FOLLOWER -> machine.freeze(ms * NANOS_PER_MS);
      case SLEEP -> machine.sleep(ms * NANOS_PER_MS);
      case CUT, CUT_FOLLOWER -> cluster.network().partition(Set.of(node.nodeId()));
      case MUTE -> cluster.network().mute(node.nodeId());
      case STALL_DISK, STALL_FOLLOWER -> machine.disk().stall(ms * NANOS_PER_MS);
      case SLOW_DISK -> machine.disk().latencyFactor(600);
      case FILL_DISK -> machine.disk().fill();
      case HAND_OVER -> node.runtime().transferLeadership();
      case KILL_MAJORITY -> {
        struck.clear();
        strikeFollowers(node, SimMachine::kill);
      }
      case FREEZE_MAJORITY -> {
        struck.clear();
        strikeFollowers(node, follower -> follower.freeze(ms * NANOS_PER_MS));
      }
      case KILL_LEADER_AND_FREEZE_FOLLOWERS -> {
        machine.kill();
        strikeFollowers(node, follower -> follower.freeze(ms * NANOS_PER_MS));
      }
      case KILL_LEADER_AND_FOLLOWERS -> {
        machine.kill();
        strikeFollowers(node, SimMachine::kill);
      }
      case KILL_ALL -> {
        cluster.nodes().stream().filter(SimNode::isRunning).forEach(one -> one.machine().kill());
        voters.forEach(voter -> struck.add(voter.nodeId()));
      }
      case STUTTER, NOTHING -> {}
    }
  }

  /** Injects a fault into followers until a majority of the voters has one. */
  private void strikeFollowers(SimNode leader, Consumer<SimMachine> fault) {
    for (SimNode follower : voters) {
      if (follower != leader && struck.size() <= voters.size() / 2) {
        fault.accept(follower.machine());
        struck.add(follower.nodeId());
      }
    }
  }

  /** Advances time, and records when there is a leader again. */
  private void watch(long term, long ms) {
    long lastsMs = deed.isSlowness() ? 15_000 : ms;
    for (long passed = 0; passed < lastsMs; passed += 10) {
      if (deed == Deed.STUTTER && passed % 430 == 0) {
        victim.machine().freeze(350 * NANOS_PER_MS);
      }
      cluster.run(10);
      SimNode leader = cluster.leader();
      boolean serves = leader != null && leader.term() > term && leader.runtime().core().isReady();
      if (servedMs == 0 && serves) {
        servedMs = cluster.world().loop().nowNanos() / NANOS_PER_MS;
      }
    }
  }

  private void mend() {
    cluster.network().healAll();
    victim.machine().disk().latencyFactor(1);
    victim.machine().disk().freeSpace();
    voters.forEach(cluster::restart);
    if (setting == Setting.LEARNER) {
      cluster.restart(extra);
    }
    // A leader that lost its majority can only serve again now.
    for (int i = 0; deed.losesQuorum() && servedMs == 0 && i < 1_000; i++) {
      cluster.run(10);
      if (isServing()) {
        servedMs = cluster.world().loop().nowNanos() / NANOS_PER_MS;
      }
    }
  }

  // --- judgement --------------------------------------------------------------------------------

  /** Lets the first member poll the others for some time, and returns its reports. */
  private List<Outage> read(long ms) {
    SimNode reader = cluster.nodes().get(0);
    List<String> members = cluster.nodes().stream().map(SimNode::nodeId).toList();
    members.forEach(id -> reader.runtime().memberStatus(id));
    cluster.run(ms - 10);
    events.clear();
    reader.runtime().history().onSuccess(events::addAll);
    cluster.run(10);
    long nowMs = reader.machine().clock().wallMillis();
    List<Outage> reports = OutageReports.of(events, members, reader.nodeId(), nowMs);
    reports.stream()
        .filter(report -> report.kind() == Outage.Kind.NO_LEADER && !report.isOngoing())
        .forEach(versions::add);
    return reports;
  }

  private Verdict judge() {
    List<Outage> reports = read(500);
    if (deed == Deed.HAND_OVER || servedMs == 0) {
      servedMs = struckMs;
    }
    for (Outage report : reports) {
      if (report.culprit() != null && !struck.contains(report.culprit())) {
        return verdict(Judgement.INNOCENT_BLAMED, "it was not " + report.culprit(), reports);
      }
    }
    if (deed.cause == null) {
      // A report may mention the paused follower, because messages to it were delayed.
      boolean right = reports.stream().allMatch(r -> struck.contains(String.valueOf(r.culprit())));
      return verdict(
          right ? Judgement.RIGHT : Judgement.WRONG, reports.size() + " reports", reports);
    }
    if (reports.isEmpty()) {
      // A slowed disk may still be fast enough, and a stalled one may be bypassed immediately.
      boolean stoodStill = deed.isSlowness() || servedMs > struckMs;
      return verdict(
          stoodStill ? Judgement.MISSING : Judgement.RIGHT, "there is no report", reports);
    }
    if (reports.size() > 1) {
      return verdict(Judgement.WRONG, "there are " + reports.size() + " reports", reports);
    }
    return compare(reports.get(0), reports);
  }

  private Verdict compare(Outage report, List<Outage> reports) {
    if (report.cause() == OutageCause.UNKNOWN) {
      return verdict(Judgement.NOT_KNOWN, "the cause is not known", reports);
    }
    if (report.cause() != deed.cause) {
      return verdict(Judgement.WRONG, "the cause is " + deed.cause, reports);
    }
    if (report.kind() == Outage.Kind.NO_LEADER) {
      if (!struck.containsAll(report.down()) || report.headline().contains(extra.nodeId())) {
        return verdict(Judgement.INNOCENT_BLAMED, "only " + struck + " were down", reports);
      }
      if (!report.down().containsAll(struck)) {
        return verdict(Judgement.WRONG, struck + " were down", reports);
      }
      if (deed == Deed.FREEZE && namesVoteOf(victim, report)) {
        return verdict(Judgement.WRONG, "the paused leader did not vote in time", reports);
      }
      long from = report.fromMs() - NodeClock.WALL_START_MS - struckMs;
      long to = report.toMs() - NodeClock.WALL_START_MS - servedMs;
      if (Math.abs(from) > startErrorMsMax() || Math.abs(to) > TIME_ERROR_MS_MAX) {
        return verdict(
            Judgement.WRONG,
            format("it begins %d ms and ends %d ms after the truth", from, to),
            reports);
      }
    }
    return compareVersions(report, reports);
  }

  /** An early version may know less than the last, but must not say anything else. */
  private Verdict compareVersions(Outage last, List<Outage> reports) {
    boolean wasKnown = false;
    for (Outage version : versions) {
      // That all nodes were down is known only once each has reported its restart.
      boolean isPart = deed == Deed.KILL_ALL && version.cause() == OutageCause.ENDED;
      boolean isKnown = version.cause() != OutageCause.UNKNOWN;
      long errorMs = Math.abs(version.durationMs(0) - last.durationMs(0));
      if ((isKnown ? version.cause() != last.cause() && !isPart : wasKnown)
          || errorMs > startErrorMsMax()) {
        return verdict(Judgement.WRONG, "an earlier version was: " + version.text(), reports);
      }
      wasKnown |= isKnown;
    }
    return verdict(Judgement.RIGHT, "as it was", reports);
  }

  private long startErrorMsMax() {
    return switch (deed) {
      case STALL_DISK -> STALL_ERROR_MS_MAX;
      case KILL_ALL -> ALIVE_ERROR_MS_MAX;
      default -> TIME_ERROR_MS_MAX;
    };
  }

  private static boolean namesVoteOf(SimNode node, Outage report) {
    return report.sentences().stream()
        .map(OutageSentence::text)
        .anyMatch(text -> text.matches(".* with the votes? of .*" + node.nodeId() + ".*"));
  }

  private Verdict verdict(Judgement judgement, String why, List<Outage> reports) {
    return new Verdict(
        seed,
        deed,
        Objects.toString(victim.nodeId()),
        Math.max(0, servedMs - struckMs),
        judgement,
        why + " (" + setting + ")",
        reports,
        List.copyOf(events));
  }
}
