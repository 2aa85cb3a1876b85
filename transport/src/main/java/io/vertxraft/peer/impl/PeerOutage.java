package io.vertxraft.peer.impl;

import java.util.EnumMap;
import java.util.Map;

/**
 * The connection problems with a peer, across its permanent streams. The caller decides when an
 * outage is worth logging. Thread-safe.
 */
final class PeerOutage {
  private final Map<StreamKind, String> reasons = new EnumMap<>(StreamKind.class);
  private volatile String reason;

  /** Returns why the peer is unreachable, or null. */
  String reason() {
    return reason;
  }

  /** Records that a stream has ended or could not be opened. */
  synchronized void failed(StreamKind kind, String why) {
    reasons.put(kind, why);
    reason = why;
  }

  /** Records that a stream is open. */
  synchronized void opened(StreamKind kind) {
    reasons.remove(kind);
    reason = reasons.isEmpty() ? null : reasons.values().iterator().next();
  }
}
