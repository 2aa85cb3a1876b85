package io.vertxraft.tools.endurance.event;

import io.vertxraft.tools.endurance.group.Group;
import io.vertxraft.tools.endurance.group.Site;
import java.io.IOException;
import java.util.Random;

/** All members are stopped, and started again. */
final class FullStop implements Event {
  @Override
  public String name() {
    return "full-stop";
  }

  @Override
  public String play(Site site, Random random) throws IOException, InterruptedException {
    Group group = site.group();
    group.stop(group.members());
    group.start(group.members());
    return "all members are stopped and started again";
  }
}
