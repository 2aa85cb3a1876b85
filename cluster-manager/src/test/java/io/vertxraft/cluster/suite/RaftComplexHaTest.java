package io.vertxraft.cluster.suite;

import io.vertx.core.spi.cluster.ClusterManager;
import io.vertxraft.cluster.RaftClusterManager;
import io.vertxraft.coordination.CoordinationOptions;

public class RaftComplexHaTest extends io.vertx.tests.ha.ComplexHATest {
  private CoordinationOptions cluster;

  /** Runs before each of the test's repetitions, which share this instance. */
  @Override
  public void setUp() throws Exception {
    cluster = SharedVoters.newCluster();
    super.setUp();
  }

  @Override
  protected ClusterManager getClusterManager() {
    return new RaftClusterManager(cluster);
  }
}
