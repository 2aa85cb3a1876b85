package io.vertxraft.tools.endurance.event;

import io.vertxraft.tools.endurance.group.Group;
import io.vertxraft.tools.endurance.group.Site;
import io.vertxraft.tools.harness.ServerProcess;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/** A member is stopped and started again. */
final class Restart implements Event {
  @Override
  public String name() {
    return "restart";
  }

  @Override
  public String play(Site site, Random random) throws IOException, InterruptedException {
    Group group = site.group();
    ServerProcess member = Event.victim(group, random);
    group.stop(List.of(member));
    group.awaitService();
    Event.pass(random, 10, 2_000);
    group.start(List.of(member));
    return String.format(Locale.ROOT, "%s is stopped and started again", member);
  }
}
