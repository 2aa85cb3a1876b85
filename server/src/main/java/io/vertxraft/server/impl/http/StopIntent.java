package io.vertxraft.server.impl.http;

import io.vertxraft.impl.status.OwnAttributes;
import java.util.Map;
import java.util.function.BiConsumer;

/** What a node's {@link StopGate} advertises to the gates of its peers. */
enum StopIntent {
  NONE(null),

  /** The node is to stop, but its peers may still count on it. */
  WAITING("waiting"),

  /** The node may stop at any moment. */
  LEAVING("leaving");

  private final String value;

  StopIntent(String value) {
    this.value = value;
  }

  /** Reads a peer's intent. A shutdown without the hook counts as {@link #WAITING}. */
  static StopIntent of(Map<String, String> attributes, boolean isStopping) {
    String value = attributes.get(OwnAttributes.STOP_INTENT);
    if (LEAVING.value.equals(value)) {
      return LEAVING;
    }
    return value != null || isStopping ? WAITING : NONE;
  }

  void advertise(BiConsumer<String, String> attributes) {
    attributes.accept(OwnAttributes.STOP_INTENT, value);
  }
}
