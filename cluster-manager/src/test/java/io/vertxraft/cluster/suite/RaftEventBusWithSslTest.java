package io.vertxraft.cluster.suite;

import io.vertx.core.spi.cluster.ClusterManager;
import io.vertxraft.cluster.RaftClusterManager;
import io.vertxraft.coordination.CoordinationOptions;
import org.junit.experimental.categories.Category;

@Category({LongSuite.class, ExtendedSuite.class})
public class RaftEventBusWithSslTest extends io.vertx.tests.eventbus.ClusteredEventBusWithSSLTest {
  private final CoordinationOptions cluster = SharedVoters.newCluster();

  @Override
  protected ClusterManager getClusterManager() {
    return new RaftClusterManager(cluster);
  }
}
