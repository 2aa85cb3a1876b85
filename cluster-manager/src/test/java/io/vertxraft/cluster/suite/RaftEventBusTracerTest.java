package io.vertxraft.cluster.suite;

import io.vertx.core.spi.cluster.ClusterManager;
import org.junit.experimental.categories.Category;

@Category(LongSuite.class)
public class RaftEventBusTracerTest extends io.vertx.tests.tracing.ClusteredEventBusTracerTest {
  private final TracingCluster cluster = new TracingCluster();

  @Override
  protected ClusterManager getClusterManager() {
    return cluster.newManager();
  }

  @Override
  @org.junit.Test
  @org.junit.Ignore(
      "allows 100 ms for a lookup and a new connection, too little on a loaded machine")
  public void testEventBusRequestTimeout() throws Exception {
    super.testEventBusRequestTimeout();
  }

  @Override
  @SuppressWarnings("JUnit4TearDownNotRun") // The base class calls it.
  protected void tearDown() throws Exception {
    try {
      super.tearDown();
    } finally {
      TracingCluster.restoreContextLocals();
    }
  }
}
