package io.vertxraft.impl.client;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Tracks plain calls that are waiting for a reply or a retry, so that they are aborted when their
 * node or client closes. Confined to the client's context.
 */
public final class OpenQuestions {
  private final Map<PlainCall, Retries> open = new LinkedHashMap<>();
  private String end;

  void add(PlainCall call, Retries retries) {
    open.put(call, retries);
  }

  void remove(PlainCall call) {
    open.remove(call);
  }

  boolean isEmpty() {
    return open.isEmpty();
  }

  /** Returns why no more calls are accepted; null while they are. */
  String end() {
    return end;
  }

  /** Aborts all pending and future calls. */
  public void end(String why) {
    end = why;
    new LinkedHashMap<>(open).forEach((call, retries) -> retries.abandon(call, why));
  }
}
