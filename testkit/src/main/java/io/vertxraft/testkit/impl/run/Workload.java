package io.vertxraft.testkit.impl.run;

import io.vertxraft.testkit.impl.sim.ClientOperation.Outcome;
import java.util.List;

/** The client workload of a run. */
interface Workload {
  /** Prepares the state, once the members have started and before any fault. */
  default void setUp() {}

  /** Checks that the healthy members do the work that the commands have left. */
  default void settle(List<SimNode> healthy) {}

  /** Starts to send commands, or changes the rate. */
  void start(double commandsPerSecond);

  /** Sends a burst of commands to a member, regardless of the rate. */
  void send(String nodeId, int commands);

  /** Sends a member a command on which every state machine fails, if the workload has one. */
  default void sendUnreadable(String nodeId) {}

  /** Sends a member a command that only a newer version understands, if the workload has one. */
  default void sendNewer(String nodeId) {}

  /** Sends nothing until the next {@link #start}. */
  void pause();

  /** Stops sending, but still accepts replies. */
  void stop();

  /** Describes a request since the given time that has timed out; null if none is known. */
  default String timedOutSince(long nanos) {
    return null;
  }

  /** Returns the number of commands with this outcome so far. */
  long count(Outcome outcome);

  /**
   * Checks the clients' history at the end of the run.
   *
   * @throws io.vertxraft.testkit.impl.oracle.Violation if it violates an invariant
   */
  void finish();
}
