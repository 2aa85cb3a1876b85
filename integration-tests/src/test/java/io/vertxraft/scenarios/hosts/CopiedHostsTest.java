package io.vertxraft.scenarios.hosts;

import static io.vertxraft.scenarios.hosts.OperatedHosts.id;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.MembershipChange;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.HostChannel;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.tools.verification.host.SimHost;
import io.vertxraft.tools.verification.host.SimHosts;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A host at a new address, which may be a copy, gives no stored address to its transport or its
 * clients.
 */
class CopiedHostsTest {
  private static final PeerAddress ORIGINAL = new PeerAddress("n4", "original", 4);

  private final SimHosts hosts = new SimHosts(1, 4, new RaftHostOptions());

  /** Starts nodes that list only themselves and n1. */
  private void startAt(String site, int... numbers) {
    for (int number : numbers) {
      SimHost host = hosts.host("n" + number);
      host.options()
          .setNodes(
              Stream.of(1, number).distinct().map(i -> new Member("n" + i, site, i)).toList());
      hosts.await(host.start());
    }
    hosts.run(8_000);
  }

  /** The options of n1 list no other node, so it needs a move for each. */
  private void startCopies(int... numbers) {
    for (int number : numbers) {
      hosts.await(hosts.api("n1").moveNode("n" + number, "copy:" + number));
    }
    startAt("copy", numbers);
  }

  private void killAll() {
    hosts.hosts().stream().filter(SimHost::isUp).forEach(SimHost::kill);
  }

  private HostParts parts(String nodeId) {
    return hosts.host(nodeId).api().parts();
  }

  private String listForClients(String nodeId, String groupId) {
    return hosts
        .await(hosts.api(nodeId).serve(groupId, ClientRequest.members(0, 1_000)))
        .body()
        .toString();
  }

  @BeforeEach
  void startTheOriginal() {
    startAt("original", 1, 2, 3, 4);
    hosts.create("g", "n1", "n2", "n4");
  }

  @Test
  void aRestartAtTheSameAddressUsesTheStoredOnes() {
    killAll();
    startAt("original", 2);

    assertThat(parts("n2").nodes().mayDial(ORIGINAL)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCopyUsesOnlyTheAddressesOfRunningNodes(boolean isOfEarlierRelease) {
    if (isOfEarlierRelease) {
      HostParts n2 = parts("n2");
      n2.scheduler()
          .execute(
              () ->
                  n2.stored()
                      .put(
                          "nodes",
                          JsonObject.of("learned", n2.stored().get("nodes").getValue("learned"))));
      hosts.run(500);
    }
    hosts.host("n3").wipe();
    for (int starts = 0; starts < 2; starts++) {
      killAll();
      startAt("copy", 1);
      startCopies(2, 3);
      for (String id : List.of("n1", "n2", "n3")) {
        assertThat(parts(id).nodes().mayDial(ORIGINAL)).as(id).isFalse();
        assertThat(listForClients(id, "g")).contains("copy").doesNotContain("original");
        assertThat(listForClients(id, HostChannel.NO_GROUP))
            .contains("copy")
            .doesNotContain("original");
      }
      assertThat(parts("n2").nodes().mayDial(new PeerAddress("unlisted", "original", 9))).isFalse();
    }

    // Only n1 can introduce these two.
    hosts.traffic().drop(sent -> sent.from().equals("n2") && sent.to().equals("n4"));
    startCopies(4);

    assertThat(parts("n4").nodes().confirmed())
        .hasSize(4)
        .allMatch(node -> node.getHost().equals("copy"));
    assertThat(parts("n2").nodes().mayDial(ORIGINAL)).isFalse();
  }

  @Test
  void aMovedHostDialsTheAddressThatAMembershipChangeNames() {
    killAll();
    startAt("copy", 1);
    startCopies(2, 3, 4);
    SimHost leader = hosts.leader("g").host();
    PeerAddress plain = new PeerAddress("plain", "copy", 9);
    assertThat(parts(leader.nodeId()).nodes().mayDial(plain)).isFalse();

    Future<?> change =
        leader
            .node("g")
            .changeMembership(new MembershipChange().addLearner(new Member("plain", "copy", 9)));
    hosts.run(500);

    assertThat(change.isComplete()).isFalse();
    assertThat(parts(leader.nodeId()).nodes().mayDial(plain)).isTrue();
    assertThat(parts(leader.nodeId()).nodes().mayDial(new PeerAddress("plain", "original", 9)))
        .isFalse();
  }

  @Test
  void aHostOfAnotherClusterIsNeverUp() {
    hosts.host("n3").wipe();
    killAll();
    hosts.host("n3").options().setNodes(List.of(new Member("n3", "original", 3)));
    hosts.await(hosts.host("n3").start());
    hosts.create("h", "n3");

    startAt("original", 1, 2, 4);

    assertThat(parts("n1").liveness().isUp("n3")).isFalse();
    assertThat(parts("n3").nodes().all()).hasSize(1);
  }
}
