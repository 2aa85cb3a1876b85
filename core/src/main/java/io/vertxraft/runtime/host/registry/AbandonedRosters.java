package io.vertxraft.runtime.host.registry;

import io.vertx.core.Future;
import io.vertxraft.runtime.host.model.Roster;

/**
 * Lets the registry's leader supersede the rosters that its log has never had. They come from a
 * volume snapshot that is newer than those to which the cluster was rolled back. Hosts keep the
 * roster with the highest version, so the leader raises its own above theirs, by changes without an
 * effect. That needs a quorum, and is harmless if the leader is merely outdated. Confined to the
 * host's context.
 */
final class AbandonedRosters {
  private final RegistryClient client;
  private Future<?> raised = Future.succeededFuture();

  /** The highest roster that has differed from the leader's without being older. */
  private Roster highest = Roster.NONE;

  AbandonedRosters(RegistryClient client) {
    this.client = client;
  }

  /** Compares a roster that some host has with the one that the leader has applied. */
  void compare(Roster seen, Roster applied) {
    if (seen.registry() == applied.registry()
        && seen.version() >= applied.version()
        && !seen.hasContentOf(applied)
        && seen.isNewerThan(highest)) {
      highest = seen;
    }
  }

  /** Raises the version of the applied roster if that is due; runs on the leader. */
  void supersede(Roster applied) {
    long missing = highest.version() + 1 - applied.version();
    if (highest.registry() != applied.registry() || missing <= 0 || highest.hasContentOf(applied)) {
      highest = Roster.NONE;
    } else if (raised.isComplete()) {
      raised = client.raiseVersion(applied, missing);
    }
  }
}
