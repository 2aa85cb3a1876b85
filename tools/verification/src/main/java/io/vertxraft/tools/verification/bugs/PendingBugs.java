package io.vertxraft.tools.verification.bugs;

import java.util.List;

/** Real bugs that need features which the product does not have yet. */
final class PendingBugs {
  private PendingBugs() {}

  static List<PlantedBug> all() {
    return List.of(
        PlantedBug.pending(
            "applied-index-apart-from-state",
            "etcd 13766",
            "built-in durable state",
            "A durable state machine does not write its state and applied index atomically."));
  }
}
