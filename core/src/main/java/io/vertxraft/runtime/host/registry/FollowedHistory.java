package io.vertxraft.runtime.host.registry;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.protocol.Lineage;
import io.vertxraft.runtime.host.link.HostRecord;

/**
 * Stores the term of the registry to which this host has reported. Every host reports when it
 * starts, and a rollback of the cluster begins a new term, so a volume of the abandoned history
 * lacks that term. Confined to the host's context.
 *
 * <p>Invariant: only a successor in the same history, or a new registry, replaces the stored term.
 */
final class FollowedHistory {
  private static final String SECTION = "followed";
  private static final String REGISTRY = "registry";
  private static final String TERM = "term";

  private final HostRecord stored;
  private boolean isContradicted;

  FollowedHistory(HostRecord stored) {
    this.stored = stored;
  }

  /** Returns whether the registry's last answer came from a log without the stored term. */
  boolean isContradicted() {
    return isContradicted;
  }

  /** Compares the lineage in an answer, which may be empty, and stores its last term. */
  void see(long registry, Lineage answered) {
    JsonObject section = stored.get(SECTION);
    Lineage known =
        section.getLong(REGISTRY, 0L) == registry
            ? Lineage.decode(section.getBinary(TERM))
            : Lineage.NONE;
    isContradicted =
        known.terms().stream()
            .anyMatch(term -> answered.contradicts(term.firstIndex(), term.term(), term.id()));
    if (!isContradicted && answered.lastTerm() > known.lastTerm()) {
      Lineage.Term last = answered.at(Long.MAX_VALUE);
      byte[] term = Lineage.of(last.term(), last.firstIndex(), last.id()).encode();
      Future<Void> unused = stored.put(SECTION, JsonObject.of(REGISTRY, registry, TERM, term));
    }
  }
}
