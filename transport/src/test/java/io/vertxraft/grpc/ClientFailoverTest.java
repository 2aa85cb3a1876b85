package io.vertxraft.grpc;

import static io.vertxraft.grpc.GrpcClientChannelTest.rejected;
import static io.vertxraft.grpc.GrpcClientChannelTest.unknown;
import static io.vertxraft.grpc.ServingMember.client;
import static io.vertxraft.grpc.ServingMember.command;
import static io.vertxraft.grpc.ServingMember.serving;
import static io.vertxraft.peer.impl.TestNode.HOST;
import static io.vertxraft.peer.impl.TestNode.address;
import static io.vertxraft.peer.impl.TestNode.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetServer;
import io.vertxraft.Member;
import io.vertxraft.grpc.ServingMember.Served;
import io.vertxraft.peer.impl.Certificates;
import io.vertxraft.peer.impl.TestNode;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.FreePorts;
import io.vertxraft.tools.harness.TcpProxy;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** How a channel chooses among its seeds and the discovered members. */
class ClientFailoverTest {
  private static final long LONG_MS = TimeUnit.SECONDS.toMillis(TestNode.WAIT_SECONDS);
  private static final long GROUP = 77;

  private final Vertx vertx = Vertx.vertx();
  private final AtomicInteger silentConnections = new AtomicInteger();

  @AfterEach
  void stop() {
    get(vertx.close());
  }

  private ServingMember member(String id) {
    return new ServingMember(vertx, serving(), address(id));
  }

  /** Returns an address that accepts connections and never answers. */
  private PeerAddress silent(String id) {
    NetServer server =
        vertx.createNetServer().connectHandler(socket -> silentConnections.incrementAndGet());
    return new PeerAddress(id, HOST, get(server.listen(FreePorts.next(), HOST)).actualPort());
  }

  /** Creates a channel in which no timeout rescues a wrong choice. */
  private GrpcClientChannel channel(Member... seeds) {
    return GrpcClientChannel.create(
        vertx,
        client(seeds)
            .setConnectTimeoutMs((int) (2 * LONG_MS))
            .setReconnectDelayMaxMs(2 * LONG_MS)
            .setPeerIdleTimeoutMs(2 * LONG_MS));
  }

  private static ClientRequest roundTrip(GrpcClientChannel channel, String to, ServingMember at) {
    Future<ClientReply> sent = channel.send(to, command("put"), LONG_MS);
    Served served = at.next();
    served.ok("done");
    get(sent);
    return served.request();
  }

  /** Lets {@code bad} reject every call, until one arrives at {@code good}. */
  private void assertMovesOn(
      GrpcClientChannel channel, String to, ServingMember bad, ServingMember good) {
    for (int attempt = 0; attempt < 500 && good.asked.isEmpty(); attempt++) {
      Future<ClientReply> sent = channel.send(to, command("put"), LONG_MS);
      Await.until(() -> !bad.asked.isEmpty() || !good.asked.isEmpty());
      if (good.asked.isEmpty()) {
        bad.next().answer().complete(ClientReply.refused("not here"));
        get(sent);
      }
    }
    good.next().ok("done");
    for (int i = 0; i < 3; i++) {
      roundTrip(channel, to, good);
    }
  }

  @Test
  void aMemberThatRejectsIsLeftEvenIfCallsAreMeantForIt() {
    ServingMember n1 = member("n1");
    ServingMember n2 = member("n2");
    GrpcClientChannel channel = channel(n1.seed());
    roundTrip(channel, "n1", n1);
    channel.updateMembers(GROUP, List.of(n1.address, n2.address));

    assertMovesOn(channel, "n1", n1, n2);
  }

  @Test
  void aMemberThatStopsAnsweringIsAvoidedUntilItAnswers() {
    ServingMember n1 = member("n1");
    ServingMember n2 = member("n2");
    GrpcClientChannel channel = channel(n1.seed());
    roundTrip(channel, "n1", n1);
    channel.updateMembers(GROUP, List.of(n1.address, n2.address));
    unknown(channel.send("n1", command("slow"), 1));
    Served late = n1.next();

    roundTrip(channel, "n1", n2);
    late.ok("late");
    assertMovesOn(channel, "n1", n2, n1);
  }

  @Test
  void seedsThatAcceptConnectionsAndNeverAnswerDelayNothing() {
    ServingMember n3 = member("n3");
    GrpcClientChannel channel =
        channel(
            new Member("n1", HOST, silent("n1").port()),
            new Member("n2", HOST, silent("n2").port()),
            n3.seed());

    roundTrip(channel, "n1", n3);
  }

  @Test
  void aSeedBehindAProxyIsPreferredAndReconnectedAlthoughNoListedAddressIsReachable()
      throws Exception {
    ServingMember n1 = member("n1");
    int port = FreePorts.next();
    try (TcpProxy proxy = new TcpProxy(port, n1.address.port()).start()) {
      GrpcClientChannel channel = channel(new Member("n1", HOST, port));
      roundTrip(channel, null, n1);
      channel.updateMembers(GROUP, List.of(silent("n1"), silent("n2")));
      roundTrip(channel, "n1", n1);
      assertThat(silentConnections).hasValue(0);
      roundTrip(channel, "n2", n1);

      Future<ClientReply> lost = channel.send(null, command("lost"), LONG_MS);
      n1.next();
      proxy.cutNewest();
      unknown(lost);
      roundTrip(channel, "n2", n1);
    }
  }

  @Test
  void aMemberThatHasMovedIsFoundAndMustBelongToTheGroupThatListedIt() {
    ServingMember moved = member("n1");
    GrpcClientChannel channel = channel(new Member("n1", HOST, FreePorts.next()));
    channel.updateMembers(GROUP, List.of(moved.address));

    assertThat(roundTrip(channel, "n1", moved).group()).isEqualTo(GROUP);
  }

  @Test
  void aSuccessorAtTheAddressOfASeedIsAcceptedIfItIsAMember() {
    ServingMember n4 = member("n4");
    GrpcClientChannel channel = channel(new Member("n1", HOST, n4.address.port()));
    channel.updateMembers(GROUP, List.of(silent("n4")));

    roundTrip(channel, "n4", n4);
  }

  @Test
  void aDiscoveredMemberNeedsACertificateThatNamesIt() {
    ServingMember impostor =
        new ServingMember(
            vertx,
            serving()
                .setKeyCertOptions(Certificates.key("n1"))
                .setTrustOptions(Certificates.trust("app")),
            address("n4"));
    GrpcClientChannel channel =
        GrpcClientChannel.create(
            vertx,
            client(new Member("n1", HOST, impostor.address.port()))
                .setReconnectDelayMaxMs(2 * LONG_MS)
                .setKeyCertOptions(Certificates.key("app"))
                .setTrustOptions(Certificates.trust("n1")));
    channel.updateMembers(GROUP, List.of(impostor.address));

    assertThat(rejected(channel.send("n4", command("put"), LONG_MS)))
        .hasMessageContaining("(discovered): the certificate presented names")
        .hasMessageContaining("not node 'n4'");
    assertThat(impostor.asked).isEmpty();
  }

  @Test
  void aMemberThatIsNoLongerListedIsDisconnected() {
    ServingMember n2 = member("n2");
    ServingMember n3 = member("n3");
    GrpcClientChannel channel = channel(new Member("n1", HOST, FreePorts.next()));
    channel.updateMembers(GROUP, List.of(n2.address));
    Future<ClientReply> sent = channel.send(null, command("put"), LONG_MS);
    n2.next();
    channel.updateMembers(GROUP, List.of(n3.address));

    assertThat(unknown(sent)).hasMessageContaining("no longer lists it");
    roundTrip(channel, "n2", n3);
  }

  @Test
  void loopbackAddressesOfARemoteGroupAreIgnored() {
    GrpcClientChannelOptions options = client();
    HttpLayer http = new HttpLayer(vertx, options.connections());
    // These links never connect.
    MemberLinks links =
        new MemberLinks(
            List.of(new PeerAddress("n1", "seed.invalid", 1)),
            address -> new MemberLink(vertx, http, options, address, null, null));
    links.update(
        GROUP, List.of(new PeerAddress("n2", HOST, 2), new PeerAddress("n3", "n3.invalid", 3)));

    assertThat(links.troubles()).contains("n3=n3.invalid:3").doesNotContain("n2");
  }

  @Test
  void aPollForTheMembersUsesUpNoLimit() {
    ServingMember n1 =
        new ServingMember(
            vertx,
            serving().setClientLimits(new ClientLimits().setCallsInFlightMax(1)),
            address("n1"));
    GrpcClientChannel channel =
        GrpcClientChannel.create(vertx, client(n1.seed()).setCallsInFlightMax(1));
    Future<ClientReply> poll = channel.send(null, ClientRequest.members(9, LONG_MS), LONG_MS);
    Served held = n1.next();

    roundTrip(channel, null, n1);
    held.ok("list");
    assertThat(get(poll).body()).hasToString("list");
  }
}
