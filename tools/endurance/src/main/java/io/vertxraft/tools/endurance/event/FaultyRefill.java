package io.vertxraft.tools.endurance.event;

import io.vertx.core.json.JsonObject;
import io.vertxraft.tools.endurance.group.Group;
import io.vertxraft.tools.endurance.group.Network;
import io.vertxraft.tools.endurance.group.Site;
import io.vertxraft.tools.endurance.group.Violation;
import io.vertxraft.tools.harness.Launcher;
import io.vertxraft.tools.harness.ServerProcess;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * One of three members loses its disk while another one lags, so that the third has the only copy
 * of acknowledged writes. Kills and partitions then interrupt the refill.
 *
 * <p>The network passes data to the victim one portion per status sample, so each fault hits its
 * phase on a machine of any speed. A fault that misses its phase ends the attempt.
 */
final class FaultyRefill {
  /** Several portions, at the value sizes of this scenario. */
  private static final int LAG_ENTRIES = 120;

  private static final long PORTION_BYTES = 640 * 1024;

  /** Long enough for a bootstrap or an election that must not happen. */
  private static final long PARTITION_MS = 4L * Group.ELECTION_TIMEOUT_MS;

  private static final long PHASE_SECONDS = 40;
  private static final long POLL_MS = 100;

  private final Group group;
  private final Network network;
  private final ServerProcess victim;
  private ServerProcess source;
  private ServerProcess lagging;

  /** The last index that the lagging member has. */
  private long laggingIndex;

  /** An index that was committed before the disk was lost. */
  private long committedIndex;

  /** The term in which the source led when the disk was lost. */
  private long term;

  /** A fault did not hit the phase that it was meant for. */
  static final class Missed extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private Missed(String reason) {
      super(reason);
    }
  }

  FaultyRefill(Site site, ServerProcess victim) {
    this.group = site.group();
    this.network = site.network();
    this.victim = victim;
  }

  /**
   * Runs until the victim votes again, and returns a summary.
   *
   * @throws Missed if a fault missed its phase; call {@link #recover} then
   */
  String run() throws IOException, InterruptedException {
    try {
      compactLogs();
      loseDiskWhileAnotherLags();
      startPartitioned();
      killDuringSnapshot();
      long index = partitionSourceDuringLog();
      killLeaderDuringLog();
      recover();
      return String.format(
          Locale.ROOT,
          "%s was refilled through 3 kills and 2 partitions (at index %d of %d, %s at %d)",
          victim,
          index,
          committedIndex,
          lagging,
          laggingIndex);
    } catch (Violation violation) {
      throw new Violation(
          String.format(Locale.ROOT, "%s lost its disk: %s", victim, violation.getMessage()));
    }
  }

  /** Ends all faults, waits until the victim votes again, and checks every key. */
  void recover() throws InterruptedException {
    network.heal();
    group.members().forEach(member -> network.unthrottle(member.id()));
    group.awaitCounted(victim);
    group.disturbed();
    group.awaitService();
    group.awaitReady();
    group.check();
  }

  /** The log reaches back to the older of two snapshots. Without it the refill needs one. */
  private void compactLogs() throws InterruptedException {
    for (ServerProcess member : group.members()) {
      await(
          member,
          "compact its log",
          status -> status.getLong("firstIndex") > 1,
          () -> group.awaitNewSnapshot(member));
      group.awaitNewSnapshot(member);
    }
  }

  private void loseDiskWhileAnotherLags() throws IOException, InterruptedException {
    ServerProcess leader = group.leader();
    List<ServerProcess> others = group.members().stream().filter(m -> m != victim).toList();
    source = others.contains(leader) ? leader : others.get(0);
    lagging = others.get(1 - others.indexOf(source));
    // Only a leader that has committed an entry of its term can admit the new directory.
    term =
        await(
                source,
                "lead",
                status -> status.getBoolean("leaderReady"),
                () -> group.transferLeadership(source))
            .getLong("term");
    network.throttle(lagging.id(), 0);
    await(
        source,
        "get ahead of " + lagging,
        status -> status.getLong("commitIndex") >= laggingIndex + LAG_ENTRIES && laggingIndex > 0,
        () -> laggingIndex = group.status(lagging).getLong("lastIndex", 0L));
    committedIndex = group.status(source).getLong("commitIndex", 0L);
    group.kill(List.of(victim));
    Launcher.of("rm", "-rf", victim.data().toString()).runChecked();
  }

  /** The only initial member must not create a second group while it is partitioned. */
  private void startPartitioned() throws IOException, InterruptedException {
    network.throttle(victim.id(), 0);
    network.isolate(victim.id());
    group.start(List.of(victim));
    holdPartition(List.of(victim));
  }

  private void killDuringSnapshot() throws IOException, InterruptedException {
    feedVictimUntil(
        "start to download a snapshot",
        status -> {
          JsonObject snapshots = status.getJsonObject("snapshots");
          return "DOWNLOADING".equals(snapshots.getString("activity"))
              && snapshots.getLong("bytesDone") > 0;
        });
    restart(victim);
    require(lastIndex(victim) == 0, "the snapshot was installed before the kill");
  }

  /** The victim now has a longer log than the lagging member, and neither may be elected. */
  private long partitionSourceDuringLog() throws IOException, InterruptedException {
    feedVictimUntil("overtake " + lagging, status -> status.getLong("durableIndex") > laggingIndex);
    network.isolate(source.id());
    restart(victim);
    network.unthrottle(lagging.id());
    network.unthrottle(victim.id());
    long index = lastIndex(victim);
    require(
        index < committedIndex && lastIndex(lagging) < committedIndex,
        "the refill or the lag ended before the partition");
    holdPartition(List.of(victim, lagging));
    return index;
  }

  /** The other two members serve before and after the kill, while the victim is incomplete. */
  private void killLeaderDuringLog() throws IOException, InterruptedException {
    group.disturbed();
    group.awaitService();
    restart(group.leader());
    group.disturbed();
    group.awaitService();
    require(lastIndex(victim) < committedIndex, "the refill ended before the leader was killed");
  }

  /** Keeps the partition, fails if a member without a quorum leads, and heals it. */
  private void holdPartition(List<ServerProcess> withoutQuorum) throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(PARTITION_MS);
    while (System.nanoTime() - end < 0) {
      for (ServerProcess member : withoutQuorum) {
        JsonObject status = group.status(member);
        if ("LEADER".equals(status.getString("role"))) {
          throw new Violation(
              String.format(
                  Locale.ROOT,
                  "%s leads with a log that ends at index %d, although index %d was committed",
                  member,
                  status.getLong("lastIndex"),
                  committedIndex));
        }
      }
      Thread.sleep(POLL_MS);
    }
    network.throttle(victim.id(), 0);
    require(network.heal() > 0, "the partition blocked no connection");
  }

  private void restart(ServerProcess member) throws IOException, InterruptedException {
    group.kill(List.of(member));
    group.start(List.of(member));
  }

  private long lastIndex(ServerProcess member) throws InterruptedException {
    return await(member, "report its status", status -> true, () -> {}).getLong("lastIndex");
  }

  private void feedVictimUntil(String goal, Predicate<JsonObject> reached)
      throws InterruptedException {
    await(victim, goal, reached, () -> network.throttle(victim.id(), PORTION_BYTES));
    network.throttle(victim.id(), 0);
  }

  /** A step towards a goal. */
  private interface Step {
    void take() throws InterruptedException;
  }

  /** Takes one step per new status sample of a member, and returns the first that is accepted. */
  private JsonObject await(
      ServerProcess member, String goal, Predicate<JsonObject> reached, Step step)
      throws InterruptedException {
    long seconds = group.patienceSeconds(PHASE_SECONDS);
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    long sampledAtMs = 0;
    while (System.nanoTime() - end < 0) {
      JsonObject status = group.status(member);
      if (!status.isEmpty() && status.getLong("timeMs") != sampledAtMs) {
        if (reached.test(status)) {
          return status;
        }
        sampledAtMs = status.getLong("timeMs");
        step.take();
      }
      Thread.sleep(POLL_MS);
    }
    require(
        term == 0 || group.status(source).getLong("term", term) == term,
        String.format(Locale.ROOT, "%s did not %s, and an election intervened", member, goal));
    throw new Violation(
        String.format(
            Locale.ROOT, "%s did not %s within %d s; %s", member, goal, seconds, group.words()));
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new Missed(otherwise);
    }
  }
}
