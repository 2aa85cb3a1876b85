package io.vertxraft.tools.endurance.event;

import io.vertxraft.tools.endurance.group.Group;
import io.vertxraft.tools.endurance.group.Site;
import io.vertxraft.tools.endurance.group.Violation;
import io.vertxraft.tools.harness.ServerProcess;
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
    for (ServerProcess member : group.members()) {
      // The earlier release may have bugs here, which the current one must tolerate.
      group.snapshot(member);
    }
    for (ServerProcess member : group.members()) {
      String before = group.incarnation(member);
      member.setJar(site.server());
      RollingRestart.restart(group, member);
      if (before != null) {
        requireSameData(member, before, group.incarnation(member));
      }
      Event.pass(random, 500, 3_000);
    }
    return "rolling upgrade of all members";
  }

  /** The others would refill a member that discards its old data, so no read would show that. */
  static void requireSameData(ServerProcess member, Object before, Object after) {
    if (!before.equals(after)) {
      throw new Violation(
          member + " has discarded its data: the incarnation was " + before + " and is " + after);
    }
  }
}
