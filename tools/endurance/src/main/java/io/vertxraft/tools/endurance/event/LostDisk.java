package io.vertxraft.tools.endurance.event;

import io.vertxraft.tools.endurance.group.Group;
import io.vertxraft.tools.endurance.group.Site;
import io.vertxraft.tools.endurance.group.VolumeCopy;
import io.vertxraft.tools.harness.Launcher;
import io.vertxraft.tools.harness.ServerProcess;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/**
 * Restarts a member with an empty disk or an older copy. The event ends when the member counts
 * towards the quorum again, because losing another disk before then is unsafe.
 */
final class LostDisk implements Event {
  @Override
  public String name() {
    return "lost-disk";
  }

  @Override
  public String play(Site site, Random random) throws IOException, InterruptedException {
    Group group = site.group();
    ServerProcess member = group.unlessSpared(Event.victim(group, random));
    boolean copied = random.nextBoolean();
    VolumeCopy copy = copied ? VolumeCopy.take(site, member) : null;
    if (copied) {
      Event.pass(random, 2_000, 6_000);
    }
    group.kill(List.of(member));
    group.awaitService();
    if (copied) {
      copy.restore();
    } else {
      Launcher.of("rm", "-rf", member.data().toString()).runChecked();
    }
    group.start(List.of(member));
    long after = site.awaitCounted(member);
    return String.format(
        Locale.ROOT,
        "%s restarts with %s disk, and counts towards the quorum again after %d ms",
        member,
        copied ? "an older copy of its" : "an empty",
        after);
  }
}
