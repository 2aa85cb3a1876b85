package io.vertxraft.tools.endurance.event;

import io.vertxraft.tools.endurance.group.Group;
import io.vertxraft.tools.endurance.group.Site;
import java.io.IOException;
import java.util.Random;

/**
 * Sends {@code kill -9} to all members at once. Unlike a power failure, it keeps the page cache.
 */
final class KillAll implements Event {
  @Override
  public String name() {
    return "kill-all";
  }

  @Override
  public String play(Site site, Random random) throws IOException, InterruptedException {
    Group group = site.group();
    group.kill(group.members());
    group.start(group.members());
    return "kill -9 of all members";
  }
}
