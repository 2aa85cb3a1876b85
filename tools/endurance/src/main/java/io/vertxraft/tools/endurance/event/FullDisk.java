package io.vertxraft.tools.endurance.event;

import io.vertxraft.tools.endurance.group.Group;
import io.vertxraft.tools.endurance.group.Site;
import io.vertxraft.tools.harness.ServerProcess;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/** Completely fills the disk of one member or of all, then frees the space. */
final class FullDisk implements Event {
  private static final int LONGEST_MS = 8_000;

  private final boolean all;

  /**
   * Creates the event.
   *
   * @param all whether it affects all members at once
   */
  FullDisk(boolean all) {
    this.all = all;
  }

  @Override
  public String name() {
    return all ? "full-disks" : "full-disk";
  }

  @Override
  public boolean needsSmallDisks() {
    return true;
  }

  @Override
  public String play(Site site, Random random) throws IOException, InterruptedException {
    Group group = site.group();
    List<ServerProcess> met = all ? group.members() : List.of(Event.victim(group, random));
    int fullMs = 500 + random.nextInt(LONGEST_MS);
    for (ServerProcess member : met) {
      site.disk(member).fillToReserve();
    }
    group.disturbed();
    if (!all) {
      group.awaitService();
    }
    for (ServerProcess member : met) {
      site.disk(member).fillReserve();
    }
    Thread.sleep(fullMs);
    for (ServerProcess member : met) {
      site.disk(member).free();
    }
    group.disturbed();
    return String.format(
        Locale.ROOT, "disk full on %s for %.1f s", all ? "any member" : met.get(0), fullMs / 1e3);
  }
}
