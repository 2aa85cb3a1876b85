package io.vertxraft.app.impl.model;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.app.impl.service.DueRows;
import io.vertxraft.impl.state.EvaluatingState.Moment;

/**
 * The entries with which a leader removes rows that are due. Writes wait for all that is due at one
 * moment, so each moment removes only some: more than have been added since the last one. Confined
 * to the state machine's context.
 */
final class Removals {
  private final String tag;
  private final DueRows rows;
  private final int weightMin;
  private final Revisions revisions;
  private Moment current;

  /** The weight at the start of the current moment, less what was removed since. */
  private long knownWeight;

  private long removable;

  /**
   * Creates the removals of a fork.
   *
   * @param weightMin what each moment may remove if nothing was added
   */
  Removals(String tag, DueRows rows, int weightMin, Revisions revisions) {
    this.tag = tag;
    this.rows = rows;
    this.weightMin = weightMin;
    this.revisions = revisions;
    this.knownWeight = rows.weight();
  }

  /** Returns the effects of the next entry, or null if this moment has none. */
  @SuppressWarnings("ReferenceEquality")
  byte[] next(Moment at) {
    long before = rows.weight();
    if (at != current) {
      current = at;
      removable = weightMin + 2 * Math.max(0, before - knownWeight);
      knownWeight = before;
    }
    if (before == 0 || removable <= 0) {
      return null;
    }
    EffectsWriter out = EffectsWriter.unlimited(tag);
    long removed = 0;
    while (removed < removable
        && out.length() < Declarations.ENTRY_BYTES
        && rows.removeNext(at, out)) {
      // An erased reply leaves its row.
      removed = Math.max(removed + 1, before - rows.weight());
    }
    removable -= removed;
    knownWeight -= before - rows.weight();
    if (removed == 0) {
      return null;
    }
    // Like a timer, it changes the state without a write.
    revisions.nextCall(true);
    return out.finish(revisions, Buffer.buffer(0));
  }
}
