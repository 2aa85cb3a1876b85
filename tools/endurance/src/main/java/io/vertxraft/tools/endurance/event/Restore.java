package io.vertxraft.tools.endurance.event;

import io.vertxraft.tools.endurance.group.Group;
import io.vertxraft.tools.endurance.group.Site;
import io.vertxraft.tools.harness.Launcher;
import io.vertxraft.tools.harness.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/**
 * A cold backup and restore: copies the directories of stopped members and restarts them from the
 * copies, which exposes anything that a copy lacks.
 */
final class Restore implements Event {
  @Override
  public String name() {
    return "restore";
  }

  @Override
  public String play(Site site, Random random) throws IOException, InterruptedException {
    Group group = site.group();
    boolean all = random.nextBoolean();
    List<ServerProcess> some = all ? group.members() : List.of(Event.victim(group, random));
    group.stop(some);
    if (!all) {
      group.awaitService();
    }
    for (ServerProcess member : some) {
      Path backup = Files.createDirectories(site.directory().resolve("backup"));
      Launcher.of("cp", "-a", member.data().toString(), backup.toString()).runChecked();
      Launcher.of("rm", "-rf", member.data().toString()).runChecked();
      Launcher.of("cp", "-a", backup.resolve("data").toString(), member.home().toString())
          .runChecked();
      Launcher.of("rm", "-rf", backup.toString()).runChecked();
    }
    group.start(some);
    return String.format(
        Locale.ROOT,
        "%s restored from a cold backup of the data directory",
        all ? "all members are" : some.get(0) + " is");
  }
}
