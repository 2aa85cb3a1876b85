package io.vertxraft.tools.benchmark.peer;

import java.util.concurrent.Executor;

/**
 * A running member of a three-member group, of any library. Thread-safe. It ends with its process
 * and needs no clean shutdown.
 */
public interface RaftMember {
  /**
   * Waits until it runs, where its start does not. Blocks; called when all members that this
   * process is to have are started.
   */
  default void awaitRunning() throws InterruptedException {}

  /** Whether it leads and takes commands now. May block for a moment. */
  boolean isLeader();

  /**
   * Replicates a command through the library's own API. Does not block. A load calls this in {@link
   * #loadExecutor()}.
   *
   * @param command never modified, so it may be retained
   * @param completion called once, on any thread, when a quorum has persisted the command and the
   *     local state machine has applied it, or on failure
   */
  void apply(byte[] command, Completion completion);

  /** Like {@link #apply}, with a command whose handler computes for 100 microseconds. */
  default void applySlow(Completion completion) {
    throw new UnsupportedOperationException("this library has no command that computes");
  }

  /** Returns the mean size of the latest commands in its log, with their framing. Blocks. */
  default double logBytesPerCommand() {
    return Double.NaN;
  }

  /** Performs a read of the given kind. Does not block. */
  default void read(ReadKind kind, Completion completion) {
    throw new UnsupportedOperationException("this library has no " + kind + " read");
  }

  /** Returns the executor on which this library's callers would normally run. */
  default Executor loadExecutor() {
    return Runnable::run;
  }

  /** Commands applied by the state machine of this member since it started. */
  long applied();

  /** Snapshots that the state machine of this member has written since it started. */
  default long snapshots() {
    return 0;
  }

  /** CPU time of programs that it runs beside this process. */
  default long cpuNanosBeside() {
    return 0;
  }

  /** Answers a command that only this kind of member knows. May block. */
  default String answer(String command) {
    throw new IllegalArgumentException("unknown command: " + command);
  }

  /** Stops anything that would outlive this process. */
  default void close() {}
}
