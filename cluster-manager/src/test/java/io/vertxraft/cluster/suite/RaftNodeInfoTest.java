package io.vertxraft.cluster.suite;

import io.vertx.core.internal.VertxInternal;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertxraft.cluster.RaftClusterManager;
import io.vertxraft.coordination.CoordinationOptions;
import io.vertxraft.tools.harness.Await;
import org.junit.experimental.categories.Category;

@Category(LongSuite.class)
public class RaftNodeInfoTest extends io.vertx.tests.eventbus.NodeInfoTest {
  private final CoordinationOptions cluster = SharedVoters.newCluster();

  @Override
  protected ClusterManager getClusterManager() {
    return new RaftClusterManager(cluster);
  }

  /** The test assumes that the first node has already heard of the second. */
  @Override
  protected void startNodes(int count) {
    super.startNodes(count);
    ClusterManager first = ((VertxInternal) vertices[0]).clusterManager();
    Await.until("the first node sees all", () -> first.getNodes().size() == count);
  }
}
