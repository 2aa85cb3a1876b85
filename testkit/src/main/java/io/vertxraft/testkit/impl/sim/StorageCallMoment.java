package io.vertxraft.testkit.impl.sim;

/**
 * The point inside a storage call at which the power fails; see {@link
 * SimMachine#crashAtStorageCall}.
 */
public enum StorageCallMoment {
  /** At the start: the call has no effect. */
  START,
  /** Just after the call was accepted: a write may survive, whole or not, as any un-synced one. */
  ACCEPTED
}
