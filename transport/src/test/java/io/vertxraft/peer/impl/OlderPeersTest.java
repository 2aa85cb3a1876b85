package io.vertxraft.peer.impl;

import static io.vertxraft.peer.impl.TestNode.address;
import static io.vertxraft.peer.impl.TestNode.get;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertxraft.grpc.GrpcTransport;
import io.vertxraft.grpc.GrpcTransportOptions;
import io.vertxraft.peer.PeerTransport;
import io.vertxraft.protocol.HeartbeatReply;
import io.vertxraft.protocol.IntroductionReply;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.TimeoutNow;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.tools.harness.Await;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class OlderPeersTest {
  private final Vertx vertx = Vertx.vertx();
  private final PeerAddress n1 = address("n1");
  private final PeerAddress n2 = address("n2");

  @AfterEach
  void stopVertx() {
    get(vertx.close());
  }

  private TestHost host(String id, boolean plainSockets) {
    GrpcTransportOptions options = new GrpcTransportOptions().setPlainSockets(plainSockets);
    options.setReconnectDelayMinMs(1).setReconnectDelayMaxMs(50);
    return new TestHost(vertx, GrpcTransport.create(vertx, options), id, n1, n2);
  }

  private TestNode member(PeerTransport transport, String id) {
    return TestNode.join(vertx, transport, "c", "g", id, n1, n2);
  }

  private static String refusal(int level) {
    return "'n2' runs a release of vertx-raft with protocol level "
        + level
        + " or lower, but level 4 is required: upgrade it to 0.0.10 first";
  }

  private static HeartbeatReply heartbeatReply(int features, int level) {
    return new HeartbeatReply(1, 1, 1, 0, features, 0, 0, level);
  }

  static Stream<Arguments> repliesOfOlderReleases() {
    return Stream.of(true, false)
        .flatMap(
            plainSockets ->
                Stream.of(
                    Arguments.of(plainSockets, new IntroductionReply(1, true, 1, 0, 0, false), 2),
                    Arguments.of(plainSockets, heartbeatReply(0b11, 0), 2),
                    Arguments.of(plainSockets, heartbeatReply(0b11, 3), 3)));
  }

  @ParameterizedTest
  @MethodSource("repliesOfOlderReleases")
  void aProcessWithALowLevelIsRefusedUntilItIsReplaced(
      boolean plainSockets, Message reply, int level) {
    TestHost host = host("n1", plainSockets);
    TestNode member = member(host.transport, "n1");
    TestHost olderHost = host("n2", plainSockets);
    TestNode older = member(olderHost.transport, "n2");
    member.awaitStreams(older, "n2");

    older.endpoint.send("n1", reply);

    member.awaitTrouble("n2", refusal(level));
    Await.until(
        () -> {
          older.endpoint.send("n1", new TimeoutNow(1));
          olderHost.endpoint.sendBulk("n1", "call".getBytes(UTF_8));
          return older.lastingStreams().stream()
              .allMatch(stream -> stream.lastError().contains(refusal(level)));
        });
    assertThat(member.received).isEmpty();
    assertThat(host.received).isEmpty();

    get(olderHost.transport.close());
    TestHost upgraded = host("n2", plainSockets);
    member.awaitStreams(member(upgraded.transport, "n2"), "n2");
    upgraded.reach(host);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theHeartbeatRepliesOfRelease009AreDelivered(boolean plainSockets) {
    TestNode member = member(host("n1", plainSockets).transport, "n1");
    TestNode peer = member(host("n2", plainSockets).transport, "n2");
    HeartbeatReply toDeposedLeader = heartbeatReply(0b01, 0);

    peer.reach(member, "n1", toDeposedLeader);
    peer.reach(member, "n1", heartbeatReply(0b11, 4));
  }

  @Test
  void aHandshakeWithoutTheHostKeyIsRefusedAtBothEnds() {
    GroupIdentity self = new GroupIdentity("c", "g", "n1");
    GroupIdentity older = new GroupIdentity("c", "g", "n2");
    MultiMap request = MultiMap.caseInsensitiveMultiMap();
    MultiMap response = MultiMap.caseInsensitiveMultiMap();
    Handshake.putRequest(request, older, "n1");
    Handshake.putResponse(response, older);

    assertThat(Handshake.checkRequest(request, self, new GroupRegistry()))
        .isEqualTo(new Handshake.Refusal(Handshake.Status.FAILED_PRECONDITION, refusal(1)));
    assertThat(Handshake.checkResponse(response, self, new GroupRegistry(), "n2"))
        .isEqualTo(refusal(1));
  }
}
