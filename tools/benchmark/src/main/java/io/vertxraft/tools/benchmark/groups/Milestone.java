package io.vertxraft.tools.benchmark.groups;

/** An instant that a node records on the wall clock, which all processes share. */
enum Milestone {
  /** The host is asked to start. */
  STARTING,
  /** The storage is open and has listed its replicas. */
  STORAGE_OPEN,
  /** The host has started. */
  STARTED,
  /** All nodes are up, and this one begins to create its share of the groups. */
  CREATING,
  /** Its share of the groups is created. */
  CREATED,
  /** Every group of the latest sample has acknowledged a command. */
  ANSWERED
}
