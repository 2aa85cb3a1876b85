package io.vertxraft;

import io.vertx.codegen.annotations.VertxGen;

/**
 * Whether a node with empty storage may help to create a new group, or a new cluster of hosts, by
 * itself. It has no effect on a node that has data, and it never keeps an empty node from joining a
 * group that exists.
 *
 * <p>A node with {@code AUTO} and addresses beyond loopback logs a notice once its group exists,
 * and consoles show it. The notice affects no health check.
 */
@VertxGen
public enum Bootstrap {
  /**
   * A majority of the {@linkplain RaftOptions#getMembers() initial members} creates the group if
   * none of them has ever heard of it. Each first listens long enough for an existing leader to
   * reconnect. An existing group that cannot reach them during that time goes undetected, and a
   * second group is created beside it. Hosts create their cluster once all listed nodes are up.
   */
  AUTO,
  /**
   * The node waits until a leader replicates to it, or until an operator calls {@link
   * RaftNode#bootstrap()} or {@link RaftHost#bootstrap()}. This is the safe setting for every
   * start, including the first.
   */
  NEVER
}
