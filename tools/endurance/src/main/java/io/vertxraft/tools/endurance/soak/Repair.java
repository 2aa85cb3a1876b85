package io.vertxraft.tools.endurance.soak;

import io.vertxraft.tools.endurance.event.Event;
import io.vertxraft.tools.endurance.group.Group;
import io.vertxraft.tools.endurance.group.Shards;
import io.vertxraft.tools.endurance.group.Site;
import io.vertxraft.tools.endurance.group.Violation;
import io.vertxraft.tools.harness.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/** Keeps a node down until the others have rebuilt its replicas, and then uses it again. */
final class Repair {
  /** Longer than the outage of any other event. */
  private static final Duration REPLACE_AFTER = Duration.ofSeconds(60);

  private Repair() {}

  /** Turns repairs on from a node's next start. */
  static void enable(ServerProcess node) {
    node.setVariable(
        "RAFT_KV_MULTI_RAFT_REPLACE_AFTER_MS", Long.toString(REPLACE_AFTER.toMillis()));
  }

  static String play(Site site, Random random) throws IOException, InterruptedException {
    Group group = site.group();
    Shards shards = site.shards();
    ServerProcess node = group.unlessSpared(Event.victim(group, random));
    int replicas = shards.incarnations(node).size();
    long began = System.nanoTime();
    group.kill(List.of(node));
    group.awaitService();
    // Leaves most of the limit of the next wait to the moves.
    Thread.sleep(REPLACE_AFTER.toMillis() * 3 / 4);
    shards.await(() -> shards.imbalance(shards.nodes()));
    Duration rebuilt = Duration.ofNanos(System.nanoTime() - began);
    if (rebuilt.compareTo(REPLACE_AFTER) < 0) {
      throw new Violation(node + " was replaced after " + rebuilt + ", before " + REPLACE_AFTER);
    }
    site.check();
    group.start(List.of(node));
    site.awaitReady();
    shards.awaitNoReplicas(node);
    shards.rebalance();
    return String.format(
        Locale.ROOT,
        "the %d replicas of %s are rebuilt %d s after its kill; it returns, deletes them and receives %d",
        replicas,
        node,
        rebuilt.toSeconds(),
        shards.incarnations(node).size());
  }
}
