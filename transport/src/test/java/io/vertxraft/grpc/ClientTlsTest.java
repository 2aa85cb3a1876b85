package io.vertxraft.grpc;

import static io.vertxraft.grpc.GrpcClientChannelTest.rejected;
import static io.vertxraft.grpc.ServingMember.client;
import static io.vertxraft.grpc.ServingMember.command;
import static io.vertxraft.grpc.ServingMember.serving;
import static io.vertxraft.peer.impl.TestNode.address;
import static io.vertxraft.peer.impl.TestNode.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.peer.impl.Certificates;
import io.vertxraft.peer.impl.TestNode;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.tools.harness.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients and members that prove by certificates who they are. */
@Tag("integration")
class ClientTlsTest {
  private static final long LONG_MS = TimeUnit.SECONDS.toMillis(TestNode.WAIT_SECONDS);
  private static final int CONNECT_TIMEOUT_MS = 20_000;

  private Vertx vertx;
  private final PeerAddress n1 = address("n1");
  private final PeerAddress n2 = address("n2");

  @BeforeEach
  void start() {
    vertx = Vertx.vertx();
  }

  @AfterEach
  void stop() {
    get(vertx.close());
  }

  @Test
  void aClientWithATrustedCertificateOfAnyNameIsServed() {
    ServingMember member = member();
    GrpcClientChannel channel = GrpcClientChannel.create(vertx, options(member, "app"));
    Future<ClientReply> sent = channel.send(null, command("put"), LONG_MS);
    member.next().ok("done");
    assertThat(get(sent).body()).hasToString("done");
  }

  @Test
  void aClientWithAnUntrustedCertificateOrWithoutTlsIsRefused() {
    ServingMember member = member();
    for (GrpcClientChannelOptions stranger :
        new GrpcClientChannelOptions[] {
          options(member, "stranger"), client(member.seed()).setConnectTimeoutMs(1_000)
        }) {
      GrpcClientChannel channel = GrpcClientChannel.create(vertx, stranger);
      assertThat(rejected(channel.send(null, command("put"), LONG_MS)).reason())
          .isEqualTo(Rejected.Reason.NOT_LEADER);
    }
    assertThat(member.asked).isEmpty();
  }

  @Test
  void aMemberWhoseCertificateNamesAnotherIsNotSpokenTo() {
    ServingMember impostor =
        new ServingMember(
            vertx,
            serving()
                .setKeyCertOptions(Certificates.key("app"))
                .setTrustOptions(Certificates.trust("app")),
            n1);
    GrpcClientChannel channel = GrpcClientChannel.create(vertx, options(impostor, "app"));
    assertThat(rejected(channel.send(null, command("put"), LONG_MS)))
        .hasMessageContaining("names [orders-app], not node 'n1' of cluster 'c'");
    assertThat(impostor.asked).isEmpty();
  }

  @Test
  void aMemberWithOptionalTlsServesClientsWithAndWithoutIt() {
    ServingMember member = new ServingMember(vertx, tls().setTlsOptional(true), n1);
    member.awaitRoundTrip(GrpcClientChannel.create(vertx, options(member, "app")));
    assertThat(member.endpoint.plainTextWarning()).contains("no caller uses plain text");
    member.awaitRoundTrip(GrpcClientChannel.create(vertx, client(member.seed())));
    assertThat(member.endpoint.plainTextWarning()).contains("plain text is in use from");
  }

  @Test
  void aDeniedClientLosesItsOpenStreamAndIsRefused(@TempDir Path directory) throws Exception {
    Path list = Files.createFile(directory.resolve("denied.txt"));
    ServingMember member = new ServingMember(vertx, tls().setDenyListPath(list.toString()), n1);
    GrpcClientChannel channel = GrpcClientChannel.create(vertx, options(member, "app"));
    Future<ClientReply> pending = channel.send(null, command("put"), 10 * LONG_MS);
    member.next();

    Files.writeString(list, "key " + Certificates.keyHash("app"));
    Await.until(pending::failed);
    GrpcClientChannel again = GrpcClientChannel.create(vertx, options(member, "app"));
    assertThat(rejected(again.send(null, command("put"), LONG_MS)))
        .hasMessageContaining("UNAUTHENTICATED")
        .hasMessageContaining("is on the deny list");
    assertThat(member.asked).isEmpty();
  }

  @Test
  void aClientDoesNotUseADeniedMember(@TempDir Path directory) throws Exception {
    Path list = Files.writeString(directory.resolve("denied.txt"), "name n1");
    ServingMember member = member();
    GrpcClientChannel channel =
        GrpcClientChannel.create(vertx, options(member, "app").setDenyListPath(list.toString()));
    assertThat(rejected(channel.send(null, command("put"), LONG_MS)))
        .hasMessageContaining("the deny list");
    assertThat(member.asked).isEmpty();
  }

  @Test
  void aClientsCertificateDoesNotMakeItAPeer() {
    ServingMember member = member();
    GrpcTransportOptions asPeer =
        new GrpcTransportOptions()
            .setConnectTimeoutMs(CONNECT_TIMEOUT_MS)
            .setKeyCertOptions(Certificates.key("app"))
            .setTrustOptions(Certificates.trust("n1", "app"));
    TestNode pretender =
        TestNode.join(vertx, GrpcTransport.create(vertx, asPeer), "c", "g", "n2", n1, n2);
    Await.until(
        () ->
            pretender.lastingStreams().stream()
                .allMatch(stream -> stream.lastError().contains("UNAUTHENTICATED")));
    assertThat(pretender.lastingStreams())
        .allMatch(stream -> stream.lastError().contains("names [orders-app], not node 'n2'"));
    assertThat(member.messages).isEmpty();
  }

  private ServingMember member() {
    return new ServingMember(vertx, tls(), n1, n2);
  }

  private static GrpcTransportOptions tls() {
    return serving()
        .setConnectTimeoutMs(CONNECT_TIMEOUT_MS)
        .setKeyCertOptions(Certificates.key("n1"))
        .setTrustOptions(Certificates.trust("n1", "app"));
  }

  private static GrpcClientChannelOptions options(ServingMember member, String key) {
    return client(member.seed())
        .setConnectTimeoutMs(CONNECT_TIMEOUT_MS)
        .setKeyCertOptions(Certificates.key(key))
        .setTrustOptions(Certificates.trust("n1", "app"));
  }
}
