package io.vertxraft;

import io.vertx.codegen.annotations.VertxGen;

/**
 * Whether a node with empty storage requests a new group, or a new cluster of hosts, by itself. It
 * has no effect on a node that has data, and it never keeps an empty node from joining a group that
 * exists. Every request needs all {@linkplain RaftOptions#getMembers() initial members} running and
 * empty.
 */
@VertxGen
public enum Bootstrap {
  /**
   * The node makes the request at every start with empty storage. This is for tests and disposable
   * data: if all initial members lose their disks, they create a new, empty group, even beside
   * members that were added later.
   */
  AUTO,
  /**
   * The default. The node waits until a leader replicates to it, or until an operator makes the
   * request: by a file named {@code bootstrap} in the data directory of one initial member, or by
   * {@link RaftNode#bootstrap()} or {@link RaftHost#bootstrap()}.
   */
  NEVER
}
