package io.vertxraft.tools.verification.explore;

/** The states that a search of hosted groups must reach to be meaningful. */
enum Milestone {
  /** All members are quiescent, and have committed a command. */
  QUIESCENT_AFTER_COMMAND,
  /** All members are quiescent under a leader of a later term than the first. */
  QUIESCENT_AFTER_ELECTION,
  /** All members are quiescent, but one is behind and only wakes through its host. */
  QUIESCENT_AND_BEHIND,
  /** A removed replica has deleted itself. */
  DELETED,
  /** A node with a tombstone has a replica again, which is a voter of its committed log. */
  VOTES_AGAIN,
  /** A replica that never received the terminal entry has deleted itself. */
  DESTROYED_WHILE_OFFLINE
}
