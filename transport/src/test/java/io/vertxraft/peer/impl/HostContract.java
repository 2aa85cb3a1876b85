package io.vertxraft.peer.impl;

import static io.vertxraft.peer.impl.TestNode.address;
import static io.vertxraft.peer.impl.TestNode.get;
import static io.vertxraft.tools.harness.Await.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.peer.PeerTransport;
import io.vertxraft.peer.PeerTransportOptions;
import io.vertxraft.protocol.Origin;
import io.vertxraft.protocol.TimeoutNow;
import io.vertxraft.spi.HostEndpoint;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.tools.harness.TcpProxy;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What every transport offers to hosts. */
public abstract class HostContract extends ContractTest {
  private final PeerAddress n1 = address("n1");
  private final PeerAddress n2 = address("n2");

  private PeerTransport quick() {
    return transport(o -> o.setReconnectDelayMinMs(1).setReconnectDelayMaxMs(50));
  }

  private TestHost host(String id, PeerAddress... nodes) {
    return new TestHost(vertx, quick(), id, nodes);
  }

  private TestNode group(TestHost host, String id, long identity, PeerAddress... members) {
    TestNode group = TestNode.join(vertx, host.transport, "c", "g", id, members);
    group.endpoint.announce(new Origin(identity, 1));
    return group;
  }

  @Test
  void hostsWithoutGroupsExchangeMessagesUpToTheLimits() {
    TestHost a = host("n1", n1, n2);
    TestHost b = host("n2", n1, n2);
    a.awaitStreams();
    String control = "c".repeat(HostEndpoint.PAYLOAD_BYTES_MAX);
    String bulk = "b".repeat(a.endpoint.bulkBytesMax("n2"));

    a.endpoint.send("n2", control.getBytes(UTF_8));
    a.endpoint.sendBulk("n2", bulk.getBytes(UTF_8));
    a.endpoint.sendBulk("n2", new byte[bulk.length() + 1]);
    a.endpoint.send("n2", new byte[0]);

    until(() -> b.received.size() == 3);
    assertThat(b.received.containsAll(List.of("n1: " + control, "n1: " + bulk, "n1: "))).isTrue();
    assertThat(bulk.length()).isGreaterThan(PeerTransportOptions.DEFAULT_MESSAGE_BYTES_MAX);
    assertThat(a.transport.stats().droppedTooLarge()).isOne();
    assertThat(a.endpoint.isOlder("n2")).isFalse();
    assertThatThrownBy(() -> a.endpoint.send("n2", new byte[control.length() + 1]))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void hostsOfDifferentClustersAreRefusedOnceBothKnowTheirs() {
    TestHost a = host("n1", n1);
    a.cluster = 0xa;
    TestHost b = host("n2", n1, n2);
    a.endpoint.nodes(List.of(n1, n2));
    a.awaitStreams();
    b.awaitStreams();
    a.reach(b);

    b.cluster = 0xb;
    b.endpoint.reconnect("n1");

    until(
        () ->
            Stream.of(a, b)
                .flatMap(host -> host.transport.peers().stream())
                .allMatch(
                    stream ->
                        stream.kind().onDemand()
                            || (!stream.connected()
                                && stream.lastError().contains("different clusters"))));
    b.cluster = 0xa;
    a.reach(b);
  }

  @Test
  void anAddressThatTheHostBarsIsDialledOnlyOnceACallerAdvertisesIt() {
    TestHost original = host("n2", n2);
    TestHost a = host("n1", n1);
    a.barred = n2;
    group(a, "n1", 7, n1, n2);

    until(() -> String.valueOf(a.endpoint.trouble("n2")).contains("stored address is not used"));
    TestHost other = host("n2", n1, address("n2"));
    until(
        () -> {
          other.endpoint.send("n1", new byte[1]);
          return a.transport.stats().droppedForeign() > 0;
        });
    assertThat(a.transport.peers()).allMatch(stream -> stream.connects() == 0);

    original.endpoint.nodes(List.of(n1, n2));

    a.reach(original);
    assertThat(other.received).isEmpty();
  }

  @Test
  void aCopyOfAHostIsIgnored() {
    PeerTransport impatient = transport(o -> o.setReconnectDelayMaxMs(50).setConnectTimeoutMs(500));
    TestHost a = new TestHost(vertx, impatient, "n1", n1, n2);
    TestHost original = host("n2", n1, n2);
    a.awaitStreams();
    PeerAddress elsewhere = address("n2");
    TestHost copy = host("n2", elsewhere);
    Stream.of(a, original, copy).forEach(host -> host.cluster = 0xa);

    copy.endpoint.nodes(List.of(n1, elsewhere));
    until(
        () -> {
          original.endpoint.send("n1", "original".getBytes(UTF_8));
          copy.endpoint.send("n1", "copy".getBytes(UTF_8));
          return copy.endpoint.duplicateTrouble() != null;
        });

    assertThat(copy.endpoint.duplicateTrouble())
        .contains(":" + n2.port(), "raftctl nodes move n2 127.0.0.1:" + elsewhere.port());
    assertThat(a.endpoint.duplicateTrouble()).isNull();
    assertThat(a.received).containsOnly("n2: original");
    a.reach(original);
  }

  @Test
  void aHostAnswersANodeThatItDoesNotList() {
    TestHost old = host("n1", n1);
    TestHost added = host("n2", n1, n2);

    added.reach(old);
    old.reach(added);

    assertThat(old.transport.peers()).isEmpty();
    old.endpoint.nodes(List.of(n1, n2));
    until(() -> old.transport.peers().stream().anyMatch(PeerStatus::connected));
    old.endpoint.nodes(List.of(n1));
    until(() -> old.transport.peers().isEmpty());
  }

  @Test
  void theAddressesOfTheHostOverrideThoseOfItsGroups() {
    TestHost a = host("n1", n1, n2);
    TestHost b = host("n2", n2);
    TestNode stale = group(a, "n1", 7, n1, address("n2"));
    TestNode.join(vertx, a.transport, "c", "other", "n1", n1, address("n2"));

    stale.reach(group(b, "n2", 7, n2), "n2", new TimeoutNow(1));

    assertThat(a.transport.peers()).allMatch(stream -> stream.peer().equals(n2));
    assertThat(stale.endpoint.foundAt("n2")).as("an address for the group's log").isNull();
  }

  @Test
  void aMessageForAGroupThatHasNotJoinedGoesToTheHost() {
    TestHost a = host("n1", n1, n2);
    TestHost b = host("n2", n1, n2);
    a.awaitStreams();

    group(a, "n1", 7, n1, n2).endpoint.send("n2", new TimeoutNow(3));

    until(() -> !b.unknown.isEmpty());
    assertThat(b.unknown)
        .containsExactly(new TestHost.Unknown("n1", "g", new Origin(7, 1), new TimeoutNow(3)));
  }

  @Test
  void hostsThatHoldDifferentGroupsOfOneIdStillTalk() {
    TestHost a = host("n1", n1, n2);
    TestHost b = host("n2", n1, n2);
    TestNode earlier = group(a, "n1", 7, n1, n2);
    TestNode later = group(b, "n2", 8, n1, n2);
    earlier.reach(later, "n2", new TimeoutNow(1));
    later.reach(earlier, "n1", new TimeoutNow(1));

    a.reach(b);
    b.reach(a);
  }

  @Test
  void anEmptyHostUnderTheIdOfAConnectedMemberIsIgnored() {
    TestHost a = host("n1", n1, n2);
    TestHost b = host("n2", n1, n2);
    TestNode first = group(a, "n1", 7, n1, n2);
    group(b, "n2", 7, n1, n2).reach(first, "n1", new TimeoutNow(1));
    a.awaitStreams();
    TestHost mistaken = host("n2", n1, address("n2"));
    mistaken.awaitStreams();

    mistaken.endpoint.send("n1", new byte[1]);

    until(() -> a.transport.stats().droppedForeign() > 0);
    assertThat(a.received).isEmpty();
  }

  @Test
  void aNodeThatRefusesConnectionsIsNotPartitioned() {
    TestHost a = host("n1", n1, n2);
    until(() -> !a.endpoint.mayBePartitioned("n2"));

    host("n2", n1, n2);
    // Not reach(): messages can use the stream of n2 before n1 has dialed again.
    a.awaitStreams();

    assertThat(a.endpoint.mayBePartitioned("n2")).isTrue();
  }

  @Test
  void aNodeIsOlderUntilItRunsAHost() {
    TestHost a = host("n1", n1, n2);
    assertThat(a.endpoint.isOlder("n2")).as("not connected").isFalse();
    TestNode plain = TestNode.join(vertx, quick(), "c", "g", "n2", n1, n2);
    until(() -> a.endpoint.isOlder("n2"));

    TestHost b = new TestHost(vertx, plain.transport, "n2", n1, n2);
    b.reach(a);
    a.reach(b);

    assertThat(a.endpoint.isOlder("n2")).isFalse();
  }

  @Test
  void theHostAndItsGroupsLearnThatANodeIsGone() {
    TestHost a = host("n1", n1, n2);
    TestHost b = host("n2", n1, n2);
    TestNode group = group(a, "n1", 7, n1, n2);
    a.awaitStreams();
    a.reach(b);

    get(b.transport.close());

    until(() -> a.gone.contains("n2") && group.gone.contains("n2"));
    until(() -> a.endpoint.trouble("n2") != null);
  }

  @Test
  void theHostLearnsOfAnExitAgainAfterALateMessage() throws Exception {
    PeerAddress front = address("n2");
    TestHost a = host("n1", n1, front);
    TestHost b = new TestHost(vertx, transport(o -> o.setBindPort(n2.port())), "n2", n1, front);
    try (TcpProxy proxy = new TcpProxy(front.port(), n2.port())) {
      proxy.start();
      a.awaitStreams();
      b.awaitStreams();
      a.reach(b);
    }
    until(() -> "n2".equals(a.gone.poll()));
    b.reach(a);

    get(b.transport.close());

    until(() -> a.gone.contains("n2"));
  }

  @Test
  void aTransportHasOneHostOfItsOwnNodeAtATime() {
    TestHost a = host("n1", n1, n2);
    assertThatThrownBy(() -> new TestHost(vertx, a.transport, "n1", n1))
        .hasMessageContaining("has a host already");
    assertThatThrownBy(() -> TestNode.join(vertx, a.transport, "c", "g", "n2", n2))
        .hasMessageContaining("one transport serves one node");
    assertThatThrownBy(() -> host("n2", n1)).hasMessageContaining("not among the nodes");

    get(a.endpoint.close());

    assertThat(a.transport.peers()).isEmpty();
    host("n2", n1, n2).reach(new TestHost(vertx, a.transport, "n1", n1, n2));
  }
}
