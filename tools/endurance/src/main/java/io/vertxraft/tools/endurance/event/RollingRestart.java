package io.vertxraft.tools.endurance.event;

import io.vertxraft.tools.endurance.group.Group;
import io.vertxraft.tools.endurance.group.Site;
import io.vertxraft.tools.harness.ServerProcess;
import java.io.IOException;
import java.util.List;
import java.util.Random;

/** All members are restarted, each as soon as the one before is ready. */
final class RollingRestart implements Event {
  @Override
  public String name() {
    return "rolling-restart";
  }

  @Override
  public String play(Site site, Random random) throws IOException, InterruptedException {
    restartAll(site.group());
    return "rolling restart of all members";
  }

  static void restartAll(Group group) throws IOException, InterruptedException {
    for (ServerProcess member : group.members()) {
      restart(group, member);
    }
  }

  /** Restarts a member, and waits until it is ready. */
  static void restart(Group group, ServerProcess member) throws IOException, InterruptedException {
    group.stop(List.of(member));
    group.awaitService();
    group.start(List.of(member));
    group.awaitReady();
  }
}
