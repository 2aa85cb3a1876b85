package io.vertxraft.testkit.impl.sim;

/** Something that happens at an instant of virtual time. Each instance is scheduled once. */
abstract class SimEvent {
  /** Position in the order of scheduling; set by the loop. */
  long sequence;

  /** Returns whether the event has become pointless and is to be skipped without a trace. */
  boolean cancelled() {
    return false;
  }

  /** Executes the event. */
  abstract void run();

  /** Its name in the trace; null if the event records itself. */
  TraceKind kind() {
    return TraceKind.OTHER;
  }

  /** Returns the number of the node or client concerned; negative for the simulation itself. */
  int owner() {
    return -1;
  }
}
