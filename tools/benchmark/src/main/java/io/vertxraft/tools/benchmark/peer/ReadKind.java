package io.vertxraft.tools.benchmark.peer;

/** How a read makes sure that it is not stale. */
public enum ReadKind {
  /** The leader confirms its leadership with a quorum. */
  READ_INDEX,
  /** The leader trusts its lease. */
  LEASE
}
