package io.vertxraft.runtime.log;

import io.vertxraft.RaftEventType;
import io.vertxraft.consensus.Effects;
import io.vertxraft.consensus.Mark;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.spi.StorageException;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads entries from storage for replication, and compacts the stored log once no read needs the
 * prefix. Confined to the node's context.
 */
public final class LogReader {
  private final MemberContext parts;
  private final List<Effects.Load> underWay = new ArrayList<>();

  /** The first index to keep in a pending compaction, or 0 if none is pending. */
  private long compactTo;

  private boolean stopped;

  LogReader(MemberContext parts) {
    this.parts = parts;
  }

  void stop() {
    stopped = true;
  }

  public void load(Effects.Load load) {
    underWay.add(load);
    parts
        .storage()
        .read(load.fromIndex(), load.toIndex(), load.bytesMax())
        .onComplete(
            done -> {
              underWay.remove(load);
              if (stopped) {
                return;
              }
              if (done.succeeded()) {
                long now = parts.scheduler().nanoTime();
                parts.host().step(raft -> raft.loaded(load, done.result(), now));
              } else {
                failed(load, done.cause());
              }
              compactIfUnread();
            });
  }

  /**
   * Handles a failed read. A leader never removes entries that it is reading, so its storage must
   * be at fault. A deposed leader's log may have been truncated during the read, which is harmless.
   */
  private void failed(Effects.Load load, Throwable cause) {
    RaftCore core = parts.core();
    boolean leads = core.isLeader() && core.term() == load.term();
    if (leads || cause instanceof StorageException) {
      parts.storageFailed(cause);
    } else {
      parts.probe().reached(Mark.LOAD_DISCARDED);
    }
  }

  /** Removes the entries before {@code firstIndex} as soon as no read needs them. */
  public void compact(long firstIndex) {
    compactTo = Math.max(compactTo, firstIndex);
    compactIfUnread();
  }

  private void compactIfUnread() {
    long first = compactTo;
    if (stopped || first == 0 || underWay.stream().anyMatch(load -> load.fromIndex() < first)) {
      return;
    }
    compactTo = 0;
    parts
        .storage()
        .truncatePrefix(first)
        .onComplete(
            done -> {
              if (stopped) {
                return;
              }
              if (done.succeeded()) {
                parts
                    .events()
                    .publish(RaftEventType.LOG_COMPACTED, null, "the log begins at index " + first);
              } else {
                parts.storageFailed(done.cause());
              }
            });
  }
}
