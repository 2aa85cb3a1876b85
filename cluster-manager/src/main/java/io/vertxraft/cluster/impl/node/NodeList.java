package io.vertxraft.cluster.impl.node;

import java.util.List;

/** The ids of the nodes at a revision, oldest first. */
record NodeList(List<String> ids, long revision) {
  /** The list of a node that cannot be sure of its own membership. */
  static final NodeList UNKNOWN = new NodeList(List.of(), 0);

  boolean isKnown() {
    return !ids.isEmpty();
  }
}
