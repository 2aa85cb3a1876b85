package io.vertxraft.cluster.suite;

import io.vertx.core.Vertx;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.servicediscovery.ServiceDiscoveryOptions;
import io.vertx.servicediscovery.impl.DiscoveryImpl;
import io.vertx.servicediscovery.impl.DiscoveryImplTestBase;
import io.vertxraft.cluster.Outcomes;
import io.vertxraft.cluster.RaftClusterManager;
import org.junit.Before;
import org.junit.experimental.categories.Category;
import org.junit.runner.RunWith;

@RunWith(OldAssertjRunner.class)
@Category(LongSuite.class)
public class RaftServiceDiscoveryTest extends DiscoveryImplTestBase {
  @Before
  public void setUp() {
    ClusterManager manager = new RaftClusterManager(SharedVoters.newCluster());
    vertx = Outcomes.await(Vertx.builder().withClusterManager(manager).buildClustered());
    discovery = new DiscoveryImpl(vertx, new ServiceDiscoveryOptions());
  }
}
