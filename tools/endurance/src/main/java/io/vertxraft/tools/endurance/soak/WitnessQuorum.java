package io.vertxraft.tools.endurance.soak;

import io.vertxraft.tools.endurance.group.Group;
import io.vertxraft.tools.endurance.group.Site;
import io.vertxraft.tools.endurance.group.Violation;
import io.vertxraft.tools.harness.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/**
 * Shows that witnesses count: they form a quorum with one data member, which needs each of them.
 */
final class WitnessQuorum {
  private static final Duration STALL = Duration.ofSeconds(4);

  private WitnessQuorum() {}

  static String play(Site site, Random random) throws IOException, InterruptedException {
    Group group = site.group();
    List<ServerProcess> absent =
        group.members().stream().filter(one -> !group.spared().contains(one)).toList();
    ServerProcess witness = group.witnesses().get(random.nextInt(group.witnesses().size()));
    group.kill(absent);
    long before = group.load().written();
    group.awaitService();
    group.pause(witness);
    if (group.acknowledgesWithin(STALL)) {
      throw new Violation("a write was acknowledged without " + absent + " and " + witness);
    }
    group.resume(witness);
    group.awaitService();
    List<Integer> present =
        group.members().stream()
            .filter(ServerProcess::isAlive)
            .map(ServerProcess::httpPort)
            .toList();
    Group.await(group.load().check(present, 0));
    long writes = group.load().written() - before;
    group.start(absent);
    return String.format(
        Locale.ROOT,
        "without %s, the witnesses complete the quorum for %d writes, and for none while %s is paused",
        absent,
        writes,
        witness);
  }
}
