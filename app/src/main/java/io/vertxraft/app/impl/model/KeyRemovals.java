package io.vertxraft.app.impl.model;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.app.impl.service.IdempotencyKeys;
import io.vertxraft.impl.state.EvaluatingState.Moment;

/**
 * The entries with which a leader removes the idempotency keys that are due. Writes wait for all
 * that is due at one moment, so each moment removes only some: more than have been added since the
 * last one. Confined to the state machine's context.
 */
final class KeyRemovals {
  private static final int KEYS_MIN = 256;
  private static final String TAG = "(keys)";

  private final IdempotencyKeys keys;
  private final Revisions revisions;
  private Moment current;
  private long added;
  private long removable;

  KeyRemovals(IdempotencyKeys keys, Revisions revisions) {
    this.keys = keys;
    this.revisions = revisions;
  }

  /** Notes that a write has added a key. */
  void added() {
    added++;
  }

  /** Returns the effects of the next entry, or null if this moment has none. */
  @SuppressWarnings("ReferenceEquality")
  byte[] next(Moment at) {
    if (at != current) {
      current = at;
      removable = KEYS_MIN + 2 * added;
      added = 0;
    }
    if (!mayRemove()) {
      return null;
    }
    EffectsWriter out = EffectsWriter.unlimited(TAG);
    do {
      keys.removeNext(out);
      removable--;
    } while (mayRemove() && out.length() < Declarations.ENTRY_BYTES);
    return out.finish(revisions, Buffer.buffer(0));
  }

  private boolean mayRemove() {
    return removable > 0 && keys.nextDueMs() <= current.timeMs();
  }
}
