package io.vertxraft.tools.endurance.event;

import io.vertxraft.tools.endurance.group.Group;
import io.vertxraft.tools.endurance.group.Site;
import io.vertxraft.tools.harness.ServerProcess;
import java.io.IOException;
import java.util.Locale;
import java.util.Random;

/** Suspends a member's process for a while. */
final class Pause implements Event {
  private static final int LONGEST_MS = 12_000;

  @Override
  public String name() {
    return "pause";
  }

  @Override
  public String play(Site site, Random random) throws IOException, InterruptedException {
    Group group = site.group();
    ServerProcess member = Event.victim(group, random);
    int pauseMs = 100 + random.nextInt(LONGEST_MS);
    long began = System.nanoTime();
    group.pause(member);
    long after = group.awaitService();
    long restMs = pauseMs - (System.nanoTime() - began) / 1_000_000;
    Thread.sleep(Math.max(0, restMs));
    group.resume(member);
    return String.format(
        Locale.ROOT,
        "%s is paused for %.1f s; the others serve after %d ms",
        member,
        pauseMs / 1e3,
        after);
  }
}
