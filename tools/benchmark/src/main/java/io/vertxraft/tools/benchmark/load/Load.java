package io.vertxraft.tools.benchmark.load;

import io.vertxraft.tools.benchmark.peer.Completion;
import io.vertxraft.tools.benchmark.peer.RaftMember;
import io.vertxraft.tools.benchmark.peer.ReadKind;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/** A single-use load on one member: it settles, is measured, and drains. */
public abstract class Load {
  private static final long END_WAIT_SECONDS = 60;
  private static final long LATENCY_MICROS_MAX = TimeUnit.MINUTES.toMicros(10);

  private final RaftMember member;
  private final LoadPlan plan;
  private final byte[] command;
  private final Recorder latency = new Recorder(LATENCY_MICROS_MAX, 3);
  private final LongAdder acknowledged = new LongAdder();
  private final LongAdder failed = new LongAdder();
  private final AtomicReference<Throwable> firstFailure = new AtomicReference<>();
  private final AtomicInteger pending = new AtomicInteger();
  private volatile boolean measuring;
  private volatile boolean running = true;

  Load(RaftMember member, LoadPlan plan) {
    this.member = member;
    this.plan = plan;
    command = new byte[plan.payloadBytes()];
    new SplittableRandom(1).nextBytes(command);
  }

  /** The load of a plan. */
  public static Load of(RaftMember member, LoadPlan plan) {
    return plan.ratePerSecond() == 0 ? new ClosedLoop(member, plan) : new OpenLoop(member, plan);
  }

  /** Starts generating operations. */
  abstract void begin();

  /** Stops generating operations. Those in flight may still complete. */
  abstract void end();

  /**
   * Runs the load. Blocks.
   *
   * @param opened called when the measurement begins
   * @param closed called when the measurement ends, before the load has drained
   */
  public LoadResult run(Runnable opened, Runnable closed) throws InterruptedException {
    begin();
    TimeUnit.MILLISECONDS.sleep(plan.settleMillis());
    latency.reset();
    long start = System.nanoTime();
    measuring = true;
    opened.run();
    List<Long> eachSecond = sampleEachSecond(start);
    TimeUnit.NANOSECONDS.sleep(
        start + TimeUnit.MILLISECONDS.toNanos(plan.measureMillis()) - System.nanoTime());
    measuring = false;
    long nanos = System.nanoTime() - start;
    closed.run();
    running = false;
    end();
    Histogram histogram = latency.getIntervalHistogram();
    Throwable failure = firstFailure.get();
    LoadResult result =
        new LoadResult(
            acknowledged.sum(),
            failed.sum(),
            nanos,
            histogram,
            eachSecond,
            failure == null ? "" : failure.toString());
    awaitEnd();
    return result;
  }

  /** Returns the rate of each whole second. Seconds that a pause spans share one rate. */
  private List<Long> sampleEachSecond(long startNanos) throws InterruptedException {
    List<Long> rates = new ArrayList<>();
    long lastNanos = startNanos;
    long lastCount = 0;
    long seconds = plan.measureMillis() / 1_000;
    while (rates.size() < seconds) {
      long dueNanos = startNanos + TimeUnit.SECONDS.toNanos(rates.size() + 1L);
      TimeUnit.NANOSECONDS.sleep(dueNanos - System.nanoTime());
      long nanos = System.nanoTime();
      long count = acknowledged.sum();
      long rate = Math.round((count - lastCount) * 1e9 / (nanos - lastNanos));
      while (rates.size() < Math.min(seconds, Math.round((nanos - startNanos) / 1e9))) {
        rates.add(rate);
      }
      lastNanos = nanos;
      lastCount = count;
    }
    return rates;
  }

  private void awaitEnd() throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(END_WAIT_SECONDS);
    while (pending.get() > 0) {
      if (System.nanoTime() - end > 0) {
        throw new IllegalStateException(
            pending + " operations did not complete within " + END_WAIT_SECONDS + " s");
      }
      TimeUnit.MILLISECONDS.sleep(1);
    }
  }

  final LoadPlan plan() {
    return plan;
  }

  final RaftMember member() {
    return member;
  }

  final boolean running() {
    return running;
  }

  final int pending() {
    return pending.get();
  }

  /** Begins one operation. */
  final void start(Completion completion) {
    pending.incrementAndGet();
    switch (plan.kind()) {
      case WRITE -> member.apply(command, completion);
      case SLOW_WRITE -> member.applySlow(completion);
      case READ_INDEX -> member.read(ReadKind.READ_INDEX, completion);
      case LEASE -> member.read(ReadKind.LEASE, completion);
    }
  }

  /** Records a completed operation that was scheduled for {@code startNanos}. */
  final void ended(long startNanos, Throwable failure) {
    if (measuring) {
      if (failure == null) {
        acknowledged.increment();
        latency.recordValue(Math.min(LATENCY_MICROS_MAX, (System.nanoTime() - startNanos) / 1_000));
      } else {
        failed.increment();
      }
    }
    if (failure != null) {
      firstFailure.compareAndSet(null, failure);
    }
    pending.decrementAndGet();
  }
}
