package io.vertxraft.tools.endurance.soak;

import io.vertxraft.tools.endurance.event.Event;
import io.vertxraft.tools.endurance.group.Group;
import io.vertxraft.tools.endurance.group.Site;
import io.vertxraft.tools.endurance.group.Violation;
import io.vertxraft.tools.endurance.group.VolumeCopy;
import io.vertxraft.tools.harness.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/**
 * Starts a member from an older copy of its directory with {@code restartCheck} STRICT. It could
 * form a quorum with members that lack acknowledged writes too, and must instead wait for the
 * spared members, which have the only copies and are paused.
 */
final class RestoredVolume {
  /** Long enough for the startup and several elections. */
  private static final Duration WAIT = Duration.ofSeconds(15);

  private RestoredVolume() {}

  static String play(Site site, Random random) throws IOException, InterruptedException {
    Group group = site.group();
    ServerProcess member = group.unlessSpared(Event.victim(group, random));
    VolumeCopy copy = VolumeCopy.take(site, member);
    site.awaitReady();
    List<ServerProcess> lagging = lagging(group, member, random);
    group.kill(lagging);
    group.awaitService();
    Event.pass(random, 2_000, 6_000);
    group.kill(List.of(member));
    for (ServerProcess holder : group.spared()) {
      group.pause(holder);
    }
    copy.restore();
    member.set("--restart-check", "strict");
    group.start(group.voters().stream().filter(one -> !one.isAlive()).toList());
    member.set("--restart-check", "best-effort");
    if (site.isSharded() ? listsAllShards(group, lagging.get(0)) : group.acknowledgesWithin(WAIT)) {
      throw new Violation(
          member
              + " serves from an older volume with "
              + lagging
              + ", despite restartCheck STRICT");
    }
    for (ServerProcess holder : group.spared()) {
      group.resume(holder);
    }
    return String.format(
        Locale.ROOT,
        "%s restarts STRICT from an older volume, forms no quorum with %s, and counts %d ms after the return of %s",
        member,
        lagging,
        site.awaitCounted(member),
        group.spared());
  }

  /** Returns as many other voters as may be down. */
  private static List<ServerProcess> lagging(Group group, ServerProcess member, Random random) {
    List<ServerProcess> others = new ArrayList<>(group.voters());
    others.removeAll(group.spared());
    others.remove(member);
    Collections.shuffle(others, random);
    return others.subList(0, (group.voters().size() - 1) / 2);
  }

  /** Some shards keep their quorum and acknowledge writes, but a listing needs every shard. */
  private static boolean listsAllShards(Group group, ServerProcess node)
      throws InterruptedException {
    long end = System.nanoTime() + WAIT.toNanos();
    while (System.nanoTime() - end < 0) {
      if (group.get(node, "/kv?limit=1").isDone()) {
        return true;
      }
      Thread.sleep(Group.ELECTION_TIMEOUT_MS);
    }
    return false;
  }
}
