package io.vertxraft.impl.client;

import io.vertxraft.spi.ClientReply;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Chooses the member for a request over the event bus. The group's shared address is the last
 * resort, because the event bus delivers to all its consumers in turn, including those that are
 * unavailable. Confined to the client's context.
 */
final class EventBusTargets {
  private static final long AFTER_REFUSAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Longer, because each further attempt would cost its whole timeout. */
  private static final long AFTER_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final LongSupplier nanoTime;
  private final Map<String, Long> avoidedUntil = new HashMap<>();

  /** The member that has served the latest request; null if it has been unavailable since. */
  private String serving;

  EventBusTargets(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /**
   * Returns the member to address, or null for the shared address.
   *
   * @param preferred the member that the client asks for, or null
   */
  String choose(String preferred) {
    avoidedUntil.values().removeIf(until -> nanoTime.getAsLong() - until >= 0);
    return preferred == null || avoidedUntil.containsKey(preferred) ? serving : preferred;
  }

  /**
   * Records a reply.
   *
   * @param target the member that was addressed, or null
   * @param responder the member that has replied, or null if it does not name itself
   */
  void answered(String target, String responder, ClientReply reply) {
    if (reply.isMemberUnavailable()) {
      // Only an addressed member is avoided: during an election, the next leader rejects too.
      failed(target, false);
    } else {
      avoidedUntil.remove(responder);
      serving = responder;
    }
  }

  /** Records that the addressed member, if there was one, has not served a request. */
  void failed(String member, boolean timedOut) {
    if (member == null) {
      return;
    }
    avoidedUntil.put(
        member, nanoTime.getAsLong() + (timedOut ? AFTER_TIMEOUT_NANOS : AFTER_REFUSAL_NANOS));
    if (member.equals(serving)) {
      serving = null;
    }
  }
}
