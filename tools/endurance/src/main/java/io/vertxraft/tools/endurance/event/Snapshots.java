package io.vertxraft.tools.endurance.event;

import io.vertxraft.tools.endurance.group.Group;
import io.vertxraft.tools.endurance.group.Site;
import io.vertxraft.tools.endurance.group.Violation;
import io.vertxraft.tools.endurance.load.Answer;
import io.vertxraft.tools.harness.ServerProcess;
import java.util.Locale;
import java.util.Random;

/** Makes every member take a snapshot. */
final class Snapshots implements Event {
  /** No snapshot was needed, for example because another one is in progress. */
  private static final int SKIPPED = 409;

  /** The snapshot continues after the response. */
  private static final int IN_PROGRESS = 202;

  @Override
  public String name() {
    return "snapshot";
  }

  @Override
  public String play(Site site, Random random) throws InterruptedException {
    Group group = site.group();
    long bytes = 0;
    for (ServerProcess member : group.members()) {
      bytes = Math.max(bytes, take(group, member));
    }
    return String.format(Locale.ROOT, "each member takes a snapshot of %.1f MB", bytes / 1e6);
  }

  /** Requests a snapshot, and returns its size, or 0 if it was skipped. */
  long take(Group group, ServerProcess member) throws InterruptedException {
    Answer answer = group.snapshot(member);
    if (!answer.isDone() && answer.status() != SKIPPED && answer.status() != IN_PROGRESS) {
      throw new Violation(
          String.format(Locale.ROOT, "%s did not take a snapshot: %s", member, answer));
    }
    return answer.json().getLong("bytes", 0L);
  }
}
