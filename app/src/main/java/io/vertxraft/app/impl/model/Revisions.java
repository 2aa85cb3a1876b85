package io.vertxraft.app.impl.model;

import io.vertxraft.app.impl.format.ModelCapability;
import io.vertxraft.protocol.IndexGap;

/**
 * Issues the numbers of handler calls, events and timers.
 *
 * <p>The number of a write does not depend on events, and a timer's id on neither events nor
 * earlier writes' timers, so a handler that gains one renumbers nothing in a replay. Each write
 * starts a new block of numbers, and the timers that fire before the next write take the rest of it
 * if their handlers ask for a number.
 */
final class Revisions {
  private static final long BLOCK = 4_096;

  /** A restore skips so many revisions per log index, which covers billions of lost writes. */
  private static final int PER_SKIPPED_INDEX = 16;

  private int formatVersion;
  private long revision;
  private long lastCall;
  private long lastTimer;

  Revisions(int formatVersion, long revision, long lastCall, long lastTimer) {
    this.formatVersion = formatVersion;
    this.revision = revision;
    this.lastCall = lastCall;
    this.lastTimer = lastTimer;
  }

  Revisions copy() {
    return new Revisions(formatVersion, revision, lastCall(), lastTimer());
  }

  /** Follows the group's format version, which only rises. */
  void formatVersion(int effective) {
    if (sharesCounter() && ModelCapability.SEPARATE_COUNTERS.isIn(effective)) {
      lastCall = revision;
      lastTimer = revision;
    }
    formatVersion = effective;
  }

  private boolean sharesCounter() {
    return !ModelCapability.SEPARATE_COUNTERS.isIn(formatVersion);
  }

  int formatVersion() {
    return formatVersion;
  }

  /** Returns the number of a call; 0 for a timer, which takes one only when it needs it. */
  long nextCall(boolean isTimer) {
    revision++;
    if (sharesCounter()) {
      return revision;
    }
    return isTimer ? 0 : take((lastCall / BLOCK + 1) * BLOCK);
  }

  long nextTimerCall() {
    return take(lastCall + 1);
  }

  private long take(long call) {
    lastCall = call;
    revision = Math.max(revision, call);
    return call;
  }

  long nextEvent() {
    return ++revision;
  }

  long nextTimer() {
    if (sharesCounter()) {
      return ++revision;
    }
    lastTimer = Math.max(lastTimer, lastCall) + 1;
    return lastTimer;
  }

  /** Continues after the numbers that the leader has issued. */
  void advanceTo(long newRevision, long newLastCall, long newLastTimer) {
    revision = Math.max(revision, newRevision);
    lastCall = Math.max(lastCall, newLastCall);
    lastTimer = Math.max(lastTimer, newLastTimer);
  }

  /** Leaves out the numbers that a former group may have issued in so many log entries. */
  void skip(long indexes) {
    revision += indexes * PER_SKIPPED_INDEX;
    lastCall += indexes * PER_SKIPPED_INDEX;
  }

  /**
   * Continues above the numbers of earlier restores, from the floor of a term.
   *
   * @return whether that leaves out at least as many numbers as a gap does
   */
  boolean raiseTo(long term) {
    long floor = IndexGap.counterFloor(term) * PER_SKIPPED_INDEX;
    boolean isGap = floor - revision >= IndexGap.INDEXES_MIN * PER_SKIPPED_INDEX;
    revision = Math.max(revision, floor);
    lastCall = Math.max(lastCall, floor);
    return isGap;
  }

  /** Returns the revision of the state, which is not below that of any call or event. */
  long revision() {
    return revision;
  }

  long lastCall() {
    return sharesCounter() ? revision : lastCall;
  }

  long lastTimer() {
    return sharesCounter() ? revision : lastTimer;
  }
}
