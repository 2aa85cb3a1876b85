package io.vertxraft.tools.benchmark.cluster.node;

import java.util.List;

/** The compared cluster managers. */
public enum Manager {
  /** Ours, with voters that fsync to LevelDB. */
  RAFT_DISK("raft-disk", "raft-cluster"),
  /** Ours, with voters that keep their log in memory, as the others keep their data. */
  RAFT_MEMORY("raft-memory", "raft-cluster"),
  HAZELCAST("hazelcast", "hazelcast"),
  INFINISPAN("infinispan", "infinispan");

  private final String key;
  private final String directory;

  Manager(String key, String directory) {
    this.key = key;
    this.directory = directory;
  }

  /** Returns its name in reports. */
  public String key() {
    return key;
  }

  /** Returns the directories of libraries on its class path. */
  public List<String> libraries() {
    return List.of(isOurs() ? "ours" : "vertx", directory);
  }

  /** Returns whether this is vertx-raft. */
  public boolean isOurs() {
    return this == RAFT_DISK || this == RAFT_MEMORY;
  }
}
