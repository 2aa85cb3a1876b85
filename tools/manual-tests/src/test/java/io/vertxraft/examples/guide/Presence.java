package io.vertxraft.examples.guide;

import io.vertxraft.TypedStateMachine;
import java.util.LinkedHashMap;
import java.util.Map;

/** Counts the users that have checked in during the last 30 seconds. */
class Presence implements TypedStateMachine<String, Integer> {
  private final Map<String, Long> expiryMs = new LinkedHashMap<>(); // earliest first
  private long nowMs;

  @Override
  public void advanceTo(long timeMs) {
    nowMs = timeMs;
    while (wakeAtMs() <= nowMs) {
      expiryMs.remove(expiryMs.keySet().iterator().next());
    }
  }

  @Override
  public long wakeAtMs() {
    return expiryMs.isEmpty() ? Long.MAX_VALUE : expiryMs.values().iterator().next();
  }

  @Override
  public Integer apply(String user, long index) {
    expiryMs.remove(user);
    expiryMs.put(user, nowMs + 30_000);
    return expiryMs.size();
  }
}
