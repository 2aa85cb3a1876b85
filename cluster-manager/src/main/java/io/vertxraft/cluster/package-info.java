/**
 * A Vert.x cluster manager on a Raft group: see {@link io.vertxraft.cluster.RaftClusterManager}.
 */
package io.vertxraft.cluster;
