package io.vertxraft.cluster.suite;

import io.vertx.core.spi.cluster.ClusterManager;
import io.vertxraft.cluster.RaftClusterManager;
import io.vertxraft.coordination.CoordinationOptions;

public class RaftSessionHandlerTest extends io.vertx.ext.web.it.sstore.ClusteredSessionHandlerTest {
  private final CoordinationOptions cluster = SharedVoters.newCluster();

  @Override
  protected ClusterManager getClusterManager() {
    return new RaftClusterManager(cluster);
  }
}
