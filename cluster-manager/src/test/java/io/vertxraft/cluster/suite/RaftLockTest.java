package io.vertxraft.cluster.suite;

import io.vertx.core.spi.cluster.ClusterManager;
import io.vertxraft.cluster.RaftClusterManager;
import io.vertxraft.coordination.CoordinationOptions;

public class RaftLockTest extends io.vertx.tests.shareddata.ClusteredAsynchronousLockTest {
  private final CoordinationOptions cluster = SharedVoters.newCluster();

  @Override
  protected ClusterManager getClusterManager() {
    return new RaftClusterManager(cluster);
  }

  /** Ignored in vertx-core, whose fake manager cannot pass it. */
  @Override
  @org.junit.Test
  public void testLockReleasedForClosedNode() throws Exception {
    super.testLockReleasedForClosedNode();
  }

  /** Ignored in vertx-core, whose fake manager cannot pass it. */
  @Override
  @org.junit.Test
  public void testLockReleasedForKilledNode() throws Exception {
    super.testLockReleasedForKilledNode();
  }
}
