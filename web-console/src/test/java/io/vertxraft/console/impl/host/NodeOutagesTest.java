package io.vertxraft.console.impl.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.HostStatus;
import io.vertxraft.NodeInfo;
import io.vertxraft.NodeState;
import io.vertxraft.RaftHost;
import io.vertxraft.impl.host.ShardRegistry;
import io.vertxraft.impl.host.ShardSet;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeOutagesTest {
  private ShardSet store;
  private long nowMs = 1_000_000;

  private final NodeOutages outages =
      new NodeOutages(
          (RaftHost)
              Proxy.newProxyInstance(
                  RaftHost.class.getClassLoader(),
                  new Class<?>[] {RaftHost.class, ShardRegistry.class},
                  (proxy, method, args) -> store));

  /** Returns the number of reports after a sample in which n2 is down. */
  private int seeDown(int replicas) {
    nowMs += 10_000;
    HostStatus status =
        new HostStatus(
            "n1",
            NodeState.RUNNING,
            null,
            Map.of(),
            0,
            Map.of(),
            new HostStatus.Budget(0, 0, 0, 0, 0, 0, 0, 0, 0),
            List.of(),
            List.of(),
            List.of(new NodeInfo("n2", "n2", false, 2_000, replicas, 0, false, false)),
            Map.of());
    assertThat(outages.see(status, nowMs).succeeded()).isTrue();
    return outages.toJson(10, nowMs).size();
  }

  @Test
  void aNodeWithoutReplicasHasNoOutage() {
    assertThat(seeDown(0)).isZero();
    assertThat(seeDown(0)).isZero();
    assertThat(seeDown(1)).isOne();
  }

  @Test
  void outagesBeginOnceANewStoreHasItsShards() {
    store = new ShardSet(24, 3, false);
    assertThat(seeDown(5)).isZero();

    store = store.completed();
    assertThat(seeDown(5)).isOne();
  }
}
