package io.vertxraft.grpc;

import static io.vertxraft.grpc.ServingMember.client;
import static io.vertxraft.grpc.ServingMember.serving;
import static io.vertxraft.peer.impl.TestNode.address;
import static io.vertxraft.peer.impl.TestNode.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Vertx;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertxraft.peer.PeerTransport;
import io.vertxraft.peer.impl.TestNode;
import io.vertxraft.socket.SocketTransport;
import io.vertxraft.socket.SocketTransportOptions;
import io.vertxraft.spi.PeerAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A port without TLS stays on loopback, and one option turns TLS on. */
@Tag("integration")
class PortProtectionTest {
  private static final Path FILES = Path.of("../core/src/test/resources/pem").toAbsolutePath();

  /** No machine has this address, so a port that is allowed fails when it binds. */
  private static final PeerAddress ELSEWHERE = new PeerAddress("n1", "192.0.2.250", 7101);

  private final Vertx vertx = Vertx.vertx();
  private final PeerAddress n1 = address("n1");
  private final PeerAddress n2 = address("n2");
  @TempDir private Path directory;

  @AfterEach
  void stop() {
    get(vertx.close());
  }

  /** Gives each holder the same certificate, which names n1 and n2, and is its own CA. */
  private String certs(String... holders) throws IOException {
    Path certs = Files.createTempDirectory(directory, "certs");
    Files.copy(FILES.resolve("sec1.crt"), certs.resolve("ca.crt"));
    for (String holder : holders) {
      Files.copy(FILES.resolve("sec1.crt"), certs.resolve(holder + ".crt"));
      Files.copy(FILES.resolve("sec1.key"), certs.resolve(holder + ".key"));
    }
    return certs.toString();
  }

  private void join(GrpcTransportOptions options, PeerAddress self) {
    TestNode.join(vertx, GrpcTransport.create(vertx, options), "c", "g", "n1", self);
  }

  @Test
  void plainTextIsRefusedBeyondLoopback() {
    for (PeerTransport transport :
        List.of(GrpcTransport.create(vertx), SocketTransport.create(vertx))) {
      assertThatThrownBy(() -> TestNode.join(vertx, transport, "c", "g", "n1", ELSEWHERE))
          .hasMessageContainingAll("no TLS", "192.0.2.250", "option certs", "option unprotected");
    }
    assertThatThrownBy(() -> join(new GrpcTransportOptions().setBindHost(ELSEWHERE.host()), n1))
        .hasMessageContaining("no TLS");
  }

  @Test
  void onlyTheBoundAddressCounts() {
    join(new GrpcTransportOptions().setBindHost(n1.host()).setBindPort(n1.port()), ELSEWHERE);
  }

  @Test
  void tlsOrAStatedIntentionAllowsAnyAddress() throws IOException {
    for (GrpcTransportOptions options :
        List.of(
            new GrpcTransportOptions().setUnprotected(true),
            new GrpcTransportOptions().setCerts(certs("n1")),
            new GrpcTransportOptions().setCerts(certs("n1")).setTlsOptional(true))) {
      assertThatThrownBy(() -> join(options, ELSEWHERE))
          .hasMessageContaining("cannot listen on 192.0.2.250");
    }
  }

  @Test
  void certsSelectsTheFilesOfEachNode() throws IOException {
    SocketTransport first =
        SocketTransport.create(vertx, new SocketTransportOptions().setCerts(certs("n1")));
    SocketTransport second =
        SocketTransport.create(vertx, new SocketTransportOptions().setCerts(certs("n2")));
    TestNode a = TestNode.join(vertx, first, "c", "g", "n1", n1, n2);
    TestNode b = TestNode.join(vertx, second, "c", "g", "n2", n1, n2);
    a.awaitStreams(b, "n2");

    String ofAnother = certs("n2");
    assertThatThrownBy(() -> join(new GrpcTransportOptions().setCerts(ofAnother), address("n1")))
        .hasMessageContaining(Path.of(ofAnother, "n1.").toString());
  }

  @Test
  void certsSelectsTheFilesOfAClientUnlessItNamesItsKey() throws IOException {
    ServingMember member =
        new ServingMember(vertx, serving().setCerts(certs("n1")).setTlsOptional(true), n1);

    member.awaitRoundTrip(
        GrpcClientChannel.create(vertx, client(member.seed()).setCerts(certs("client"))));
    String own = certs("jobs");
    PemKeyCertOptions key =
        new PemKeyCertOptions().setCertPath(own + "/jobs.crt").setKeyPath(own + "/jobs.key");
    member.awaitRoundTrip(
        GrpcClientChannel.create(
            vertx, client(member.seed()).setCerts(own).setKeyCertOptions(key)));
    assertThat(member.endpoint.plainTextWarning()).contains("no caller uses plain text");
    member.awaitRoundTrip(GrpcClientChannel.create(vertx, client(member.seed())));
  }
}
