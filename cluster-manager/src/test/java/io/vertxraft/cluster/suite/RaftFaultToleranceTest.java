package io.vertxraft.cluster.suite;

import io.vertx.core.spi.cluster.ClusterManager;
import io.vertxraft.cluster.RaftClusterManager;
import io.vertxraft.coordination.CoordinationOptions;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.experimental.categories.Category;

@Category(LongSuite.class)
public class RaftFaultToleranceTest extends io.vertx.tests.eventbus.FaultToleranceTest {
  private final CoordinationOptions cluster = SharedVoters.newCluster();

  public RaftFaultToleranceTest() {
    // Three JVMs must start within this time.
    timeoutMs = 180_000;
  }

  @Override
  protected ClusterManager getClusterManager() {
    return new RaftClusterManager(cluster);
  }

  /** The other JVMs find the manager through the service loader. */
  @Override
  protected List<String> getExternalNodeSystemProperties() {
    String members =
        cluster.getMembers().stream()
            .map(member -> member.getNodeId() + "=" + member.getHost() + ":" + member.getPort())
            .collect(Collectors.joining(","));
    return List.of(
        "-XX:TieredStopAtLevel=1",
        "-XX:+UseSerialGC",
        "-Dvertx.raft.members=" + members,
        "-Dvertx.raft.clusterName=" + cluster.getClusterName(),
        "-Dvertx.raft.sessionTimeoutMs=8000");
  }
}
