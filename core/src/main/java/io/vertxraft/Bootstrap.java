package io.vertxraft;

import io.vertx.codegen.annotations.VertxGen;

/**
 * Whether a node with empty storage may help to create a new group. It has no effect on a node that
 * has data, and it never keeps an empty node from joining a group that exists.
 *
 * <p>Members log a warning while the value is {@code AUTO} and the option {@code members} differs
 * from the current voters.
 */
@VertxGen
public enum Bootstrap {
  /**
   * A majority of the {@linkplain RaftOptions#getMembers() initial members} creates the group if
   * none of them has ever heard of it. Each first listens long enough for an existing leader to
   * reconnect. An existing group that cannot reach them during that time goes undetected, and a
   * second group is created beside it.
   */
  AUTO,
  /**
   * The node never creates a group, and waits until a leader replicates to it. This is the safe
   * setting for every start after the group's first.
   */
  NEVER
}
