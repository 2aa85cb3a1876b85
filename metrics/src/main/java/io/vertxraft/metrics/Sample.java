package io.vertxraft.metrics;

import io.vertxraft.RaftStatus;
import io.vertxraft.impl.quorum.QuorumVerdict;

/** A member's latest status, and the verdict on its group. Thread-safe. */
final class Sample {
  private final QuorumWatch watch;
  private volatile Taken taken;

  /** A status and its arrival time from {@link System#nanoTime()}. */
  private record Taken(RaftStatus status, QuorumVerdict verdict, long nanos) {}

  Sample(RaftStatus status, QuorumWatch watch) {
    this.watch = watch;
    take(status);
  }

  void take(RaftStatus status) {
    taken = new Taken(status, watch.judge(status), System.nanoTime());
  }

  RaftStatus newest() {
    return taken.status();
  }

  QuorumVerdict verdict() {
    return taken.verdict();
  }

  double ageSeconds() {
    return (System.nanoTime() - taken.nanos()) / 1e9;
  }
}
