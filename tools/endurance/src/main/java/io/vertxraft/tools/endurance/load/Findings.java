package io.vertxraft.tools.endurance.load;

import java.util.ArrayList;
import java.util.List;

/** Collects the violations of a group. Thread-safe. */
public final class Findings {
  private static final int KEPT_MAX = 10;

  private final List<String> kept = new ArrayList<>();
  private long count;

  /** Adds a violation. Only the first few messages are kept. */
  public synchronized void add(String finding) {
    count++;
    if (kept.size() < KEPT_MAX) {
      kept.add(finding);
    }
  }

  /** How many there are. */
  public synchronized long count() {
    return count;
  }

  /** The first of them. */
  public synchronized List<String> first() {
    return List.copyOf(kept);
  }
}
