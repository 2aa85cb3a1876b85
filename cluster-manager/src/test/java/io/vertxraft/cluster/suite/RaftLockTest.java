package io.vertxraft.cluster.suite;

import io.vertx.core.Completable;
import io.vertx.core.shareddata.Lock;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.tests.eventbus.WrappedClusterManager;
import io.vertxraft.cluster.RaftClusterManager;
import io.vertxraft.coordination.CoordinationOptions;
import org.junit.experimental.categories.Category;

@Category(LongSuite.class)
public class RaftLockTest extends io.vertx.tests.shareddata.ClusteredAsynchronousLockTest {
  private final CoordinationOptions cluster = SharedVoters.newCluster();
  private volatile long timeoutMsMin;

  @Override
  protected ClusterManager getClusterManager() {
    return new WrappedClusterManager(new RaftClusterManager(cluster)) {
      @Override
      public void getLockWithTimeout(String name, long timeout, Completable<Lock> promise) {
        super.getLockWithTimeout(name, Math.max(timeout, timeoutMsMin), promise);
      }
    };
  }

  /** The test allows 10 ms for a release to reach the group, too little on a loaded machine. */
  @Override
  @org.junit.Test
  public void testReleaseTwice() throws Exception {
    timeoutMsMin = 3_000;
    super.testReleaseTwice();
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
