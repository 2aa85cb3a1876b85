package io.vertxraft.cluster;

import io.vertx.core.VertxOptions;
import io.vertxraft.coordination.CoordinationOptions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;

/** Three voters for a test class, and a new cluster for each test. */
abstract class ClusterTestBase {
  private static final long ELECTION_TIMEOUT_MS = 500;
  private static final long EVENT_BYTES_MAX = 256 * 1024;

  static Voters voters;

  final CoordinationOptions options = voters.newCluster();
  private final List<TestNode> nodes = new ArrayList<>();

  @BeforeAll
  static void startVoters() {
    voters = new Voters(null, ELECTION_TIMEOUT_MS, EVENT_BYTES_MAX);
  }

  @AfterAll
  static void stopVoters() {
    voters.close();
  }

  @AfterEach
  void closeNodes() {
    for (TestNode node : nodes) {
      node.channel.partition(false);
      node.channel.hold();
      Outcomes.await(node.vertx.close());
    }
  }

  TestNode node() {
    return node(options, new VertxOptions());
  }

  TestNode node(CoordinationOptions nodeOptions, VertxOptions vertxOptions) {
    TestNode node = new TestNode(nodeOptions, vertxOptions.setEventLoopPoolSize(2));
    nodes.add(node);
    return node;
  }

  /** Returns options with the shortest session that the voters accept. */
  CoordinationOptions shortLived() {
    return new CoordinationOptions(options)
        .setSessionTimeoutMs(3 * ELECTION_TIMEOUT_MS)
        .setStopTimeoutMs(0);
  }
}
