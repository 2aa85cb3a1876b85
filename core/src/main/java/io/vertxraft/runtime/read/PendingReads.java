package io.vertxraft.runtime.read;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Consistency;
import io.vertxraft.RaftException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftOptions;
import io.vertxraft.StateUpdate;
import io.vertxraft.impl.context.BatchTrigger;
import io.vertxraft.impl.context.CallStages;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.runtime.apply.Read;
import io.vertxraft.runtime.calls.CallQueue;
import io.vertxraft.runtime.calls.Completions;
import io.vertxraft.runtime.calls.Deadlines;
import io.vertxraft.runtime.hosting.HostTraffic;
import io.vertxraft.spi.RaftScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Tracks reads from submission to completion. They are queued on any thread, routed in one batch
 * per turn, and completed exactly once. All reads have the same timeout, so they expire in
 * submission order.
 */
public final class PendingReads {
  private final RaftScheduler scheduler;
  private final RaftOptions options;
  private final Consumer<List<Read>> sink;
  private final long timeoutNanos;
  private final AtomicInteger inFlight = new AtomicInteger();
  private final CallQueue<Read> queue = new CallQueue<>();
  private final BatchTrigger intake;
  private final Deadlines<Read> deadlines;
  private final Completions completions = new Completions();
  private final HostTraffic traffic;
  private volatile RaftException refusal;

  /** The successful queries since the previous flush. */
  private int answered;

  /** Creates the reads; {@code sink} determines the index that each one of a batch waits for. */
  public PendingReads(
      RaftScheduler scheduler,
      RaftOptions options,
      Consumer<List<Read>> sink,
      HostTraffic traffic) {
    this.traffic = traffic;
    this.scheduler = scheduler;
    this.options = options;
    this.sink = sink;
    this.intake = new BatchTrigger(scheduler, this::drain);
    this.deadlines = new Deadlines<>(scheduler, inFlight::get, this::expired, this::flush);
    this.timeoutNanos = TimeUnit.MILLISECONDS.toNanos(options.getReadTimeoutMs());
    this.refusal =
        new Rejected(Rejected.Reason.NOT_LEADER, options.getNodeId() + " has not started", null);
  }

  public int inFlight() {
    return inFlight.get();
  }

  /** Starts accepting reads. */
  public void open() {
    refusal = null;
  }

  /** Rejects all further reads with {@code reason}. */
  public void refuse(RaftException reason) {
    refusal = reason;
  }

  /** Submits a read; may be called on any thread. */
  public Future<Buffer> offer(Consistency consistency, Buffer query) {
    Objects.requireNonNull(consistency, "consistency");
    Objects.requireNonNull(query, "query");
    return offer(read(consistency, query, null));
  }

  /**
   * Submits the read of a client that retries after {@code timeoutMs}. If the state machine is
   * still working on the query just before that, the read fails for good, because every other
   * member would take as long.
   */
  public Future<Buffer> offerAttempt(
      Consistency consistency, Buffer query, long timeoutMs, CallStages stages) {
    Read read = read(consistency, query, null);
    read.attemptNanos = Math.min(timeoutNanos, TimeUnit.MILLISECONDS.toNanos(timeoutMs));
    read.isOfClient = true;
    read.stages = stages;
    read.askedAt = scheduler.nanoTime();
    return offer(read);
  }

  /** Waits until the index that a read needs is applied; may be called on any thread. */
  Future<Buffer> offerBarrier(Consistency consistency) {
    return offer(read(consistency, null, null));
  }

  /** Returns whether reads are accepted; may be called on any thread. */
  boolean isOpen() {
    return refusal == null;
  }

  /** Queries the state together with its index; may be called on any thread. */
  public Future<StateUpdate> state(Consistency consistency, Buffer query) {
    Read read = read(consistency, query, null);
    return offer(read).map(answer -> StateUpdate.of(read.stateIndex, answer));
  }

  /** Requests a command's fate, and yields the fate's name; may be called on any thread. */
  public Future<Buffer> offer(Read.Place place) {
    return offer(read(Consistency.LINEARIZABLE, null, place));
  }

  private Read read(Consistency consistency, Buffer query, Read.Place place) {
    long deadline = scheduler.nanoTime() + timeoutNanos;
    return new Read(scheduler.callerContext(), consistency, query, place, deadline);
  }

  private Future<Buffer> offer(Read read) {
    RaftException refused = refusal;
    if (refused != null) {
      return CallerFutures.failed(scheduler, refused);
    }
    if (inFlight.incrementAndGet() > options.getReadsInFlightMax()) {
      inFlight.decrementAndGet();
      return CallerFutures.failed(
          scheduler,
          new Rejected(
              Rejected.Reason.OVERLOADED,
              format(
                  "too many pending reads (readsInFlightMax=%d); retry with backoff",
                  options.getReadsInFlightMax()),
              null));
    }
    queue.add(read);
    intake.trigger();
    return read.future();
  }

  private void drain() {
    List<Read> taken = queue.takeAll();
    List<Read> batch = new ArrayList<>(taken.size());
    for (Read next : taken) {
      if (refusal == null) {
        batch.add(next);
        deadlines.add(next);
      } else {
        fail(next, refusal);
      }
    }
    if (!batch.isEmpty()) {
      sink.accept(batch);
    }
    flush();
  }

  void succeed(Read read, Buffer answer) {
    if (read.finish(answer, null)) {
      answered += read.query == null ? 0 : 1;
      inFlight.decrementAndGet();
      completions.add(read);
    }
  }

  void fail(Read read, Throwable cause) {
    if (read.finish(null, cause)) {
      inFlight.decrementAndGet();
      completions.add(read);
    }
  }

  /** Fails all pending reads. */
  public void failAll(RaftException cause) {
    deadlines.snapshot().forEach(read -> fail(read, cause));
    drain();
    deadlines.stop();
  }

  /** Completes the callers' futures; called once per batch of results. */
  void flush() {
    traffic.read(answered);
    answered = 0;
    deadlines.forgetDone();
    completions.flush();
  }

  private void expired(Read read) {
    fail(
        read,
        new Rejected(
            Rejected.Reason.TIMEOUT,
            format(
                "the read was not answered within readTimeoutMs = %d", options.getReadTimeoutMs()),
            null));
  }
}
