package io.vertxraft.examples.endurance.event;

import io.vertxraft.examples.endurance.group.Group;
import io.vertxraft.examples.endurance.group.MemberProcess;
import io.vertxraft.examples.endurance.group.Site;
import java.io.IOException;
import java.util.Random;

/** A rolling upgrade from an earlier release. Both releases serve side by side for a while. */
final class RollingUpdate implements Event {
  @Override
  public String name() {
    return "update";
  }

  @Override
  public boolean needsEarlierRelease() {
    return true;
  }

  @Override
  public String play(Site site, Random random) throws IOException, InterruptedException {
    Group group = site.group();
    for (MemberProcess member : group.members()) {
      // The earlier release may have bugs here, which the current one must tolerate.
      group.snapshot(member);
    }
    for (MemberProcess member : group.members()) {
      member.run(site.server());
      RollingRestart.restart(group, member);
      Event.pass(random, 500, 3_000);
    }
    return "rolling upgrade of all members";
  }
}
