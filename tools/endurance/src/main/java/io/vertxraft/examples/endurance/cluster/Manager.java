package io.vertxraft.examples.endurance.cluster;

/** The cluster managers that the scenarios run on. */
enum Manager {
  RAFT("io.vertxraft.cluster.RaftClusterManager"),
  HAZELCAST("io.vertx.spi.cluster.hazelcast.HazelcastClusterManager"),
  INFINISPAN("io.vertx.ext.cluster.infinispan.InfinispanClusterManager");

  private final String className;

  Manager(String className) {
    this.className = className;
  }

  String className() {
    return className;
  }
}
