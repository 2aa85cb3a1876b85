package io.vertxraft.grpc;

import static io.vertxraft.grpc.ServingMember.client;
import static io.vertxraft.grpc.ServingMember.command;
import static io.vertxraft.peer.impl.TestNode.address;
import static io.vertxraft.peer.impl.TestNode.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.peer.impl.Certificates;
import io.vertxraft.peer.impl.TestNode;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.FreePorts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each attempt goes to the address that the name has now, and carries the name for proxies. */
@Tag("integration")
class NameResolutionTest {
  private static final String NAME = "n2.raft.test";

  private final PeerAddress n2 = new PeerAddress("n2", NAME, FreePorts.next());
  private Vertx vertx;
  @TempDir Path directory;

  /** The resolver of Vert.x caches nothing here, so only its HTTP client can keep an address. */
  @BeforeEach
  void start() throws IOException {
    JsonObject resolver =
        new JsonObject()
            .put("hostsPath", pointNameAt("127.0.0.1").toString())
            .put("hostsRefreshPeriod", 1)
            .put("hostsRefreshPeriodUnit", "NANOSECONDS");
    vertx =
        Vertx.vertx(
            new VertxOptions().setAddressResolverOptions(new AddressResolverOptions(resolver)));
  }

  @AfterEach
  void stop() {
    get(vertx.close());
  }

  @Test
  void a_client_follows_a_name_to_its_new_address() throws IOException {
    GrpcClientChannel channel =
        GrpcClientChannel.create(vertx, client(new Member("n2", NAME, n2.port())));
    Await.until(channel.send(null, command("put"), Await.TIMEOUT_MS)::failed);

    CompletableFuture<String> seen = move();
    Await.until(
        () -> {
          channel.send(null, command("put"), Await.TIMEOUT_MS);
          return seen.isDone();
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_member_follows_a_name_to_its_new_address(boolean plainSockets) throws IOException {
    TestNode member = join(new GrpcTransportOptions().setPlainSockets(plainSockets));
    member.awaitTrouble("n2", "refused");

    assertThat(Await.result(move())).isEqualTo(NAME + " without SNI");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void the_name_is_the_authority_and_the_server_name(boolean plainSockets) {
    CompletableFuture<String> seen =
        listen(
            "127.0.0.1",
            new HttpServerOptions()
                .setSsl(true)
                .setSni(true)
                .setUseAlpn(true)
                .setKeyCertOptions(Certificates.key("cn")));
    join(
        new GrpcTransportOptions()
            .setPlainSockets(plainSockets)
            .setKeyCertOptions(Certificates.key("dns"))
            .setTrustOptions(Certificates.trust("cn")));

    assertThat(Await.result(seen)).isEqualTo(NAME + " with SNI " + NAME);
  }

  private TestNode join(GrpcTransportOptions options) {
    GrpcTransport transport =
        GrpcTransport.create(
            vertx,
            options
                .setReconnectDelayMaxMs(100)
                .setReconnectDelayMinMs(100)
                .setConnectTimeoutMs(Await.TIMEOUT_MS));
    return TestNode.join(vertx, transport, "c", "g", "n1", address("n1"), n2);
  }

  private CompletableFuture<String> move() throws IOException {
    try (Socket probe = new Socket()) {
      probe.bind(new InetSocketAddress("127.0.0.2", 0));
    } catch (IOException e) {
      Assumptions.abort("needs the loopback address 127.0.0.2");
    }
    pointNameAt("127.0.0.2");
    return listen("127.0.0.2", new HttpServerOptions());
  }

  /** Returns the names in the first request. */
  private CompletableFuture<String> listen(String host, HttpServerOptions options) {
    CompletableFuture<String> seen = new CompletableFuture<>();
    get(
        vertx
            .createHttpServer(options)
            .requestHandler(request -> seen.complete(names(request)))
            .listen(n2.port(), host));
    return seen;
  }

  private static String names(HttpServerRequest request) {
    String sni = request.connection().indicatedServerName();
    return request.authority().host() + (sni == null ? " without SNI" : " with SNI " + sni);
  }

  private Path pointNameAt(String address) throws IOException {
    Path fresh = Files.writeString(directory.resolve("fresh"), address + " " + NAME + "\n");
    return Files.move(fresh, directory.resolve("hosts"), StandardCopyOption.ATOMIC_MOVE);
  }
}
