package io.vertxraft.cluster.suite;

import io.vertx.core.spi.cluster.ClusterManager;
import io.vertxraft.cluster.RaftClusterManager;
import io.vertxraft.coordination.CoordinationOptions;
import org.junit.Rule;
import org.junit.Test;
import org.junit.experimental.categories.Category;
import org.junit.rules.TestRule;
import org.junit.runners.model.Statement;

@Category(LongSuite.class)
public class RaftComplexHaTest extends io.vertx.tests.ha.ComplexHATest {
  private static final int ROUNDS = Integer.getInteger("failover.rounds", 2);

  @Rule
  public final TestRule rounds =
      (test, description) ->
          new Statement() {
            @Override
            public void evaluate() throws Throwable {
              for (int round = 0; round < ROUNDS; round++) {
                test.evaluate();
              }
            }
          };

  private CoordinationOptions cluster;

  /** Drops the inherited annotation, which fixes ten repetitions. */
  @Test
  @Override
  public void testComplexFailover() {
    super.testComplexFailover();
  }

  /** Runs before each of the test's repetitions, which share this instance. */
  @Override
  @SuppressWarnings("JUnit4SetUpNotRun") // The base class calls it.
  public void setUp() throws Exception {
    cluster = SharedVoters.newCluster();
    super.setUp();
  }

  @Override
  protected ClusterManager getClusterManager() {
    return new RaftClusterManager(cluster);
  }
}
