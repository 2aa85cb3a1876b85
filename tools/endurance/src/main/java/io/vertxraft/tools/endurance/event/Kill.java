package io.vertxraft.tools.endurance.event;

import io.vertxraft.tools.endurance.group.Group;
import io.vertxraft.tools.endurance.group.Site;
import io.vertxraft.tools.harness.ServerProcess;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/** {@code kill -9} of a member, which is started again later. */
final class Kill implements Event {
  @Override
  public String name() {
    return "kill";
  }

  @Override
  public String play(Site site, Random random) throws IOException, InterruptedException {
    Group group = site.group();
    ServerProcess member = group.unlessSpared(Event.victim(group, random));
    group.kill(List.of(member));
    long after = group.awaitService();
    Event.pass(random, 10, 4_000);
    group.start(List.of(member));
    return String.format(Locale.ROOT, "kill -9 of %s; the others serve after %d ms", member, after);
  }
}
