package io.vertxraft.tools.benchmark.load;

import io.vertxraft.tools.benchmark.peer.RaftMember;
import io.vertxraft.tools.harness.Pacer;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Starts operations at a fixed rate. Latency is measured from the scheduled start, which avoids the
 * coordinated omission of a closed loop.
 */
final class OpenLoop extends Load {
  private static final long TICK_NANOS = TimeUnit.MICROSECONDS.toNanos(200);

  private final Thread pacer = new Thread(this::pace, "pacer");
  private Pacer schedule;
  private long begun;

  OpenLoop(RaftMember member, LoadPlan plan) {
    super(member, plan);
    pacer.setDaemon(true);
  }

  @Override
  void begin() {
    schedule = new Pacer(System.nanoTime(), plan().ratePerSecond());
    pacer.start();
  }

  @Override
  void end() {
    LockSupport.unpark(pacer);
  }

  private void pace() {
    while (running()) {
      long due = schedule.due(System.nanoTime());
      int room = plan().inFlight() - pending();
      int count = (int) Math.min(due - begun, Math.max(0, room));
      if (count > 0) {
        long first = begun;
        begun += count;
        member().loadExecutor().execute(() -> beginAll(first, count));
      }
      LockSupport.parkNanos(TICK_NANOS);
    }
  }

  private void beginAll(long first, int count) {
    for (long i = first; i < first + count; i++) {
      long intended = schedule.scheduledNanos(i);
      start(failure -> ended(intended, failure));
    }
  }
}
