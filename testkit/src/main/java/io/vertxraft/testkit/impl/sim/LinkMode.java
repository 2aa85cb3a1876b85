package io.vertxraft.testkit.impl.sim;

/** The delivery guarantees of a link between two nodes. */
public enum LinkMode {
  /** Messages are lost, duplicated and reordered independently. */
  DATAGRAM,
  /**
   * Like TCP: messages arrive in order, and a loss resets the connection and drops everything in
   * flight. Separate lanes let votes and heartbeats overtake bulk data. The connection ends with
   * the receiver's process.
   */
  CONNECTION
}
