package io.vertxraft.runtime.log;

import io.vertxraft.RaftStage;
import io.vertxraft.StageStatus;
import io.vertxraft.consensus.Effects;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.runtime.context.ConsensusHost;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.meters.StageMeter;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.StorageWrite;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Submits each turn's write to storage, and sends the messages that depend on it once it is
 * durable. They are sent in order at the end of a turn; if several writes complete together, only
 * the last acknowledgement is sent.
 *
 * <p>Several writes may be in flight. Storage completes them in order, and batches those that
 * arrive during an fsync.
 */
public final class LogWriter {
  private final MemberContext parts;
  private final GroupStorage storage;
  private final ConsensusHost host;
  private final LongSupplier nanoTime;
  private final StageMeter meter = new StageMeter(RaftStage.LOG);
  private final ArrayDeque<Effects.Persist> inFlight = new ArrayDeque<>();

  /** The submission time of each write in flight. */
  private final ArrayDeque<Long> since = new ArrayDeque<>();

  /** Messages whose writes are durable, to be sent at the end of the turn. */
  private final List<Effects.Outbound> released = new ArrayList<>();

  private Runnable onDurable;
  private long latestNanos;
  private boolean stopped;

  LogWriter(MemberContext parts) {
    this.parts = parts;
    this.storage = parts.storage();
    this.host = parts.host();
    this.nanoTime = parts.scheduler()::nanoTime;
  }

  /** Sets what runs after the core has learned of a durable write; call before the first one. */
  public void connect(Runnable newOnDurable) {
    onDurable = newOnDurable;
  }

  public int writesInFlight() {
    return inFlight.size();
  }

  /**
   * Returns the status of the writes in flight.
   *
   * @param oldestNanos age of the oldest write
   */
  public StageStatus describe(long oldestNanos) {
    long depth = 0;
    long bytes = 0;
    for (Effects.Persist persist : inFlight) {
      depth += persist.entries().size();
      for (LogEntry entry : persist.entries()) {
        bytes += entry.encodedBytes();
      }
    }
    return meter.describe(depth, bytes, oldestNanos, nanoTime.getAsLong());
  }

  /** Returns the duration of the latest write, or of one in flight if that is longer. */
  public long writeNanos() {
    return Math.max(latestNanos, since.isEmpty() ? 0 : nanoTime.getAsLong() - since.peek());
  }

  /** Checks the write latency; see {@link StageMeter#look}. */
  public void look(long now, StageMeter.PaceListener listener) {
    meter.look(since.isEmpty() ? 0 : now - since.peek(), now, listener);
  }

  public void persist(Effects.Persist persist) {
    if (!persist.nothingToWrite()) {
      inFlight.add(persist);
      since.add(nanoTime.getAsLong());
      if (!persist.entries().isEmpty()) {
        meter.batch(persist.entries().size());
      }
      storage.write(storageWrite(persist)).onComplete(done -> completed(persist, done.cause()));
    } else if (inFlight.isEmpty()) {
      release(persist);
    } else {
      // There is nothing to write, but the messages must not overtake the writes in flight.
      List<Effects.Outbound> waiting = inFlight.peekLast().messages();
      persist.messages().forEach(message -> message.addTo(waiting));
    }
  }

  private void release(Effects.Persist done) {
    done.messages().forEach(message -> message.addTo(released));
  }

  /** Sends the released messages at the end of a turn. A completed write always starts a turn. */
  public void turnEnded() {
    if (!stopped && !released.isEmpty()) {
      List<Effects.Outbound> leaving = List.copyOf(released);
      released.clear();
      leaving.forEach(parts.peers()::send);
    }
  }

  private static StorageWrite storageWrite(Effects.Persist persist) {
    Effects.LogStart start = persist.newStart();
    return new StorageWrite(
        persist.hardState(),
        start == null ? null : new StorageWrite.LogStart(start.firstIndex(), start.prevTerm()),
        persist.truncateFrom(),
        persist.entries());
  }

  /** Stops sending messages; writes in flight still complete. */
  void stop() {
    stopped = true;
  }

  private void completed(Effects.Persist persist, Throwable failure) {
    if (stopped) {
      return;
    }
    if (failure != null) {
      parts.storageFailed(failure);
      return;
    }
    // Storage completes writes in the order they were issued.
    inFlight.poll();
    long now = nanoTime.getAsLong();
    long began = since.poll();
    latestNanos = now - began;
    meter.left(latestNanos, now);
    release(persist);
    host.step(raft -> raft.persisted(persist.seq(), nanoTime.getAsLong()));
    onDurable.run();
  }
}
