package io.vertxraft;

import io.vertx.codegen.annotations.VertxGen;

/**
 * How a starting member finds out whether its directory was rolled back, for example to a snapshot
 * of its volume. With either value, no member discards an entry that it knows to be committed.
 */
@VertxGen
public enum RestartCheck {
  /**
   * The member asks its peers, and waits at most one election timeout for their answers. If it was
   * rolled back while every member that has the lost writes is down, the group continues without
   * those writes, and these members stop when they return.
   */
  BEST_EFFORT,
  /**
   * The member counts for no quorum until enough other voters have answered: both in a group of
   * three, and three in a group of five. There is no timeout. The rollback of one directory then
   * loses nothing, unless the copy is from a time when this member was the only voter. But a group
   * of three is unavailable if one member restarts while another is down.
   */
  STRICT
}
