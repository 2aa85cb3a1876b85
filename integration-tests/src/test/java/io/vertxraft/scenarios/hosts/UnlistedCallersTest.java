package io.vertxraft.scenarios.hosts;

import static io.vertxraft.scenarios.hosts.LifecycleFixture.requireOn;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.Bootstrap;
import io.vertxraft.GroupOptions;
import io.vertxraft.Member;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.tools.verification.host.SimHost;
import io.vertxraft.tools.verification.host.SimHosts;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A new cluster in which n1 lists only itself, and n2 and n3 list themselves and n1. */
class UnlistedCallersTest {
  private static SimHosts start(long seed, Bootstrap bootstrap) {
    RaftHostOptions options = new RaftHostOptions();
    options.getGroupDefaults().setElectionTimeoutMs(10_000).setHeartbeatIntervalMs(1_000);
    SimHosts hosts = new SimHosts(seed, 3, options);
    for (SimHost host : hosts.hosts()) {
      List<Member> listed =
          host.options().getNodes().stream()
              .filter(node -> List.of("n1", host.nodeId()).contains(node.getNodeId()))
              .toList();
      host.options().setNodes(listed).getGroupDefaults().setBootstrap(bootstrap);
    }
    return hosts.startAll();
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n2", "n3"})
  void theFirstGroupIsPlacedOnTheCallersToo(String creator) {
    for (long seed = 1; seed <= 5; seed++) {
      SimHosts hosts = start(seed, Bootstrap.AUTO);

      hosts.await(hosts.api(creator).createGroup("g", new GroupOptions()));

      requireOn(hosts, "g", "n1", "n2", "n3");
    }
  }

  @Test
  void aCallerThatHasStoppedDoesNotJoin() {
    SimHosts hosts = start(1, Bootstrap.NEVER);
    hosts.run(5_000);
    hosts.host("n3").kill();
    hosts.run(30_000);

    hosts.await(hosts.api("n1").bootstrap(List.of()));

    assertThat(hosts.host("n1").api().parts().nodes().all())
        .extracting(Member::getNodeId)
        .containsExactly("n1", "n2");
  }

  @Test
  void aCallerCannotBootstrapTheHostAndBothSayWhatToList() {
    SimHosts hosts = start(1, Bootstrap.NEVER);
    var refused = hosts.api("n2").bootstrap(List.of());
    hosts.require(refused::isComplete, 800_000, "the bootstrap ends");

    assertThat(refused.cause()).hasMessageContaining("add this node to its option members");
    assertThat(hosts.host("n1").api().parts().roster().exists()).isFalse();
    assertThat(hosts.await(hosts.api("n1").status()).alarms())
        .filteredOn(alarm -> alarm.getCode().equals(RaftAlarm.REGISTRY_UNAVAILABLE))
        .singleElement()
        .extracting(RaftAlarm::getText)
        .asString()
        .contains("add n2=sim:2,n3=sim:3 to its option members");

    hosts.host("n1").kill();
    hosts
        .host("n1")
        .options()
        .addNode(new Member("n2", "sim", 2))
        .addNode(new Member("n3", "sim", 3));
    hosts.startAll();

    assertThat(hosts.await(hosts.api("n2").bootstrap(List.of()))).isTrue();
  }
}
