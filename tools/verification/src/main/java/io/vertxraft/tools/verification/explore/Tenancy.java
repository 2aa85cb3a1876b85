package io.vertxraft.tools.verification.explore;

/**
 * The group's record in the catalogue of a {@link Node}'s host.
 *
 * @param admission the index of a committed configuration that lists the replica; 0 if the node has
 *     no replica
 * @param isJoiner whether a leader has requested the replica
 * @param removal the removal index of the node's newest tombstone, or 0
 */
record Tenancy(long admission, boolean isJoiner, long removal) {
  static final Tenancy FOUNDER = new Tenancy(1, false, 0);

  /** The catalogue on an empty disk. */
  static final Tenancy EMPTY = new Tenancy(0, false, 0);

  /** The removal index of a destroyed group. */
  static final long DESTROYED = Long.MAX_VALUE;

  boolean hasReplica() {
    return admission > 0;
  }

  Tenancy buried(long removalIndex) {
    return new Tenancy(0, false, Math.max(removal, removalIndex));
  }

  Tenancy joined(long admissionIndex) {
    return new Tenancy(admissionIndex, true, removal);
  }
}
