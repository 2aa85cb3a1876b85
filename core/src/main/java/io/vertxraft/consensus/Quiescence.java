package io.vertxraft.consensus;

import io.vertxraft.protocol.HeartbeatReply;

/** Stops the timers of an idle group. */
public final class Quiescence {
  private boolean isEnabled;

  /** Announces to leaders that this member belongs to a host. */
  public void enable() {
    isEnabled = true;
  }

  /** Returns whether this member's timers are stopped. */
  public boolean isQuiescent() {
    return false;
  }

  int features() {
    return isEnabled ? HeartbeatReply.HOSTED : 0;
  }
}
