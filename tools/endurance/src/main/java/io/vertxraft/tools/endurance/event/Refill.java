package io.vertxraft.tools.endurance.event;

import io.vertxraft.tools.endurance.group.Site;
import io.vertxraft.tools.endurance.group.Violation;
import io.vertxraft.tools.harness.ServerProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/** Members of a group that grew from one lose their disks in turn; see {@link FaultyRefill}. */
public final class Refill implements Event {
  private static final int ATTEMPTS_MAX = 5;

  private final int count;

  /** Creates the event for the initial member and {@code count - 1} of those that joined it. */
  public Refill(int count) {
    this.count = count;
  }

  @Override
  public String name() {
    return "refill";
  }

  @Override
  public boolean needsGrownGroup() {
    return true;
  }

  @Override
  public String play(Site site, Random random) throws IOException, InterruptedException {
    List<ServerProcess> victims = new ArrayList<>(site.group().members().subList(0, count));
    Collections.shuffle(victims, random);
    List<String> rounds = new ArrayList<>();
    for (ServerProcess victim : victims) {
      rounds.add(refill(site, victim));
    }
    return String.join("; ", rounds);
  }

  /** On a busy machine a spontaneous election can spoil an attempt. */
  private static String refill(Site site, ServerProcess victim)
      throws IOException, InterruptedException {
    List<String> misses = new ArrayList<>();
    while (misses.size() < ATTEMPTS_MAX) {
      FaultyRefill attempt = new FaultyRefill(site, victim);
      try {
        return attempt.run() + (misses.isEmpty() ? "" : " after missed attempts " + misses);
      } catch (FaultyRefill.Missed missed) {
        misses.add(missed.getMessage());
        attempt.recover();
      }
    }
    throw new Violation(
        String.format(Locale.ROOT, "the faults missed each refill of %s: %s", victim, misses));
  }
}
