package io.vertxraft.cluster.suite;

import io.vertx.core.spi.cluster.ClusterManager;
import org.junit.experimental.categories.Category;

@Category({LongSuite.class, ExtendedSuite.class})
public class RaftEventBusTracingTest extends io.vertx.tests.tracing.ClusteredEventBusTracingTest {
  private final TracingCluster cluster = new TracingCluster();

  @Override
  protected ClusterManager getClusterManager() {
    return cluster.newManager();
  }

  @Override
  protected void tearDown() throws Exception {
    try {
      super.tearDown();
    } finally {
      TracingCluster.restoreContextLocals();
    }
  }
}
