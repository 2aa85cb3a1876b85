package io.vertxraft.coordination.impl.client;

import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Page;
import io.vertxraft.coordination.impl.codec.Reply;
import io.vertxraft.coordination.impl.format.Capability;
import java.util.function.LongSupplier;

/** What a node has seen of its group's state. */
final class History {
  private final LongSupplier wallClock;

  /** The highest revision of any group or history. */
  private long highest;

  private long revision;
  private long timeMs;
  private int formatVersion;

  /** A position that the group must not be behind. */
  record Position(long revision, long timeMs) {}

  History(LongSupplier wallClock) {
    this.wallClock = wallClock;
  }

  void saw(long newRevision) {
    revision = Math.max(revision, newRevision);
    highest = Math.max(highest, newRevision);
  }

  void saw(Page<?> page) {
    saw(page.revision());
    timeMs = Math.max(timeMs, page.timeMs());
  }

  /** Takes the revision and the format version from the replies that have them. */
  void saw(Op op, Reply reply) {
    if (reply.status() == Reply.Status.GRANTED
        || (reply.isOk()
            && (op instanceof Op.Raise
                || op instanceof Op.BumpRevision
                || op instanceof Op.Hello
                || op instanceof Op.Put))) {
      saw(reply.value());
    }
    if (op instanceof Op.Hello || op instanceof Op.Unlock) {
      sawFormat((int) reply.previous());
    }
  }

  void sawFormat(int version) {
    formatVersion = Math.max(formatVersion, version);
  }

  int formatVersion() {
    return formatVersion;
  }

  Position position() {
    return new Position(revision, timeMs);
  }

  /** Returns what must precede a batch so that its tokens exceed all that were seen, or null. */
  Op floor() {
    if (Capability.EPOCHS.isIn(formatVersion)) {
      return new Op.Raise(highest, Math.max(1, wallClock.getAsLong()));
    }
    long missing = highest - revision;
    return missing > 0 ? new Op.BumpRevision(missing) : null;
  }

  /** Begins another history. */
  void restart() {
    revision = 0;
    timeMs = 0;
    formatVersion = 0;
  }
}
