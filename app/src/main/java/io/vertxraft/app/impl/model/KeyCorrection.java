package io.vertxraft.app.impl.model;

import io.vertx.core.json.JsonObject;
import io.vertxraft.app.impl.format.ModelCapability;
import io.vertxraft.app.impl.service.IdempotencyKeys;
import io.vertxraft.app.impl.service.IdempotencyKeys.Use;
import io.vertxraft.app.impl.service.KeyScopes;
import io.vertxraft.app.impl.state.ManagedState;
import java.util.Iterator;

/** One batch of an operator's removal of idempotency keys, or erasure of their replies. */
final class KeyCorrection {
  /** Other writes wait for a batch. */
  private static final int EXAMINED_MAX = 5_000;

  private static final int CHANGED_MAX = 1_000;

  /** Covers the changes of one key, and the position in the reply. */
  private static final int SPARE_BYTES = 4_096;

  private KeyCorrection() {}

  /**
   * Runs a batch. A count is a write too, because only the leader knows the log time.
   *
   * @param request has {@code erase}, {@code count}, {@code olderThanMs}, an optional {@code
   *     scope}, and the {@code next} and {@code startedMs} of the previous reply
   * @return the number of {@code keys}, {@code startedMs}, and {@code next} unless this is the last
   */
  static JsonObject apply(ManagedState<?> rows, JsonObject request, HandlerCall call) {
    boolean isErasure = request.getBoolean("erase");
    if (isErasure && !ModelCapability.EXACT_KEYS.isIn(call.moment().formatVersion())) {
      throw new IllegalArgumentException(
          "erasing replies needs " + ModelCapability.EXACT_KEYS.remedy());
    }
    boolean isCount = request.getBoolean("count");
    String scope = request.getString("scope");
    String prefix = scope == null ? "" : KeyScopes.prefixOf(scope);
    long startedMs = request.getLong("startedMs", call.timeMs());
    long ageMs = request.getLong("olderThanMs");

    IdempotencyKeys keys = new IdempotencyKeys(rows);
    Iterator<Use> uses = keys.usesFrom(request.getString("next", "")).iterator();
    JsonObject reply = JsonObject.of("startedMs", startedMs);
    int found = 0;
    for (int examined = 0; uses.hasNext(); examined++) {
      Use use = uses.next();
      if (examined == EXAMINED_MAX || (!isCount && found > 0 && isFull(found, call))) {
        reply.put("next", use.position());
        break;
      }
      boolean isOld = use.usedMs() < 0 ? ageMs == 0 : startedMs - use.usedMs() >= ageMs;
      if (isOld && use.name().startsWith(prefix) && (!isErasure || keys.holdsReply(use.name()))) {
        found++;
        if (!isCount && isErasure) {
          keys.erase(use.name(), call.effects());
        } else if (!isCount) {
          keys.remove(use.position(), call.effects());
        }
      }
    }
    return reply.put("keys", found);
  }

  private static boolean isFull(int changed, HandlerCall call) {
    return changed == CHANGED_MAX || call.effects().length() + SPARE_BYTES > call.entryBytesMax();
  }
}
