package io.vertxraft.peer.impl;

import io.vertxraft.peer.impl.Dialer.Ending;
import io.vertxraft.spi.PeerAddress;

/**
 * Distinguishes a crashed peer process from a network failure after a connection has broken. The
 * operating system closes a dead process's connections and its port in any order, so the port is
 * probed a few times in quick succession. Confined to the stream's context, unless stated
 * otherwise.
 */
final class PeerCrashDetector {
  private static final int LOOKS_MAX = 4;
  private static final long PAUSE_MS = 5;

  private final long openMinMs;
  private int looksLeft;
  private PeerAddress lastSeen;
  private volatile boolean hasEnded;

  /**
   * Creates a detector.
   *
   * @param openMinMs the minimum age of a connection. Younger ones have broken for other reasons
   *     and must not be retried quickly
   */
  PeerCrashDetector(long openMinMs) {
    this.openMinMs = openMinMs;
  }

  /** Records that a connection to {@code address} has broken after {@code openMs}. */
  void lost(PeerAddress address, long openMs) {
    lastSeen = address;
    looksLeft = openMs >= openMinMs ? LOOKS_MAX : 0;
  }

  /**
   * Returns true, once, if a failed connection attempt shows that the process has ended. Only a
   * refused connection at the same address does.
   */
  boolean isGone(PeerAddress address, Ending ending) {
    boolean gone = looksLeft > 0 && ending == Ending.NOBODY_LISTENS && address.equals(lastSeen);
    if (gone) {
      looksLeft = 0;
      hasEnded = true;
    }
    return gone;
  }

  /**
   * Records a new connection in either direction, which only a running process makes. Any thread.
   */
  void connected() {
    hasEnded = false;
  }

  /** Returns whether the process was found to be gone after its last connection. Any thread. */
  boolean hasEnded() {
    return hasEnded;
  }

  /** Returns the pause before the next attempt: a short one while probing, else {@code usualMs}. */
  long pauseMs(long usualMs) {
    if (looksLeft == 0) {
      return usualMs;
    }
    looksLeft--;
    return PAUSE_MS;
  }
}
