package io.vertxraft.grpc;

import static io.vertxraft.grpc.ServingMember.client;
import static io.vertxraft.grpc.ServingMember.command;
import static io.vertxraft.grpc.ServingMember.serving;
import static io.vertxraft.peer.impl.TestNode.address;
import static io.vertxraft.peer.impl.TestNode.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.JksOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertxraft.peer.PeerTransport;
import io.vertxraft.peer.impl.TestNode;
import io.vertxraft.socket.SocketTransport;
import io.vertxraft.socket.SocketTransportOptions;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.tools.harness.Await;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The peer port and its clients use the project's PEM reader. */
class PemFilesTest {
  private static final Path FILES = Path.of("../core/src/test/resources/pem").toAbsolutePath();

  private final Vertx vertx = Vertx.vertx();
  private final PeerAddress n1 = address("n1");
  private final PeerAddress n2 = address("n2");
  @TempDir Path directory;

  @AfterEach
  void stop() {
    get(vertx.close());
  }

  @Test
  void ed25519_and_utf16_work_for_members_and_clients() throws IOException {
    ServingMember member = member(key(write("ed25519.key", "ed25519.crt")));
    member.awaitRoundTrip(channel(member, key(write("ed25519.key", "ed25519.crt"))));
  }

  @Test
  void a_key_of_another_certificate_fails_the_start() throws IOException {
    Path file = write("pkcs8.key", "sec1.crt");
    assertThatThrownBy(() -> member(key(file)))
        .hasMessageContaining("'%s' has a key that does not belong", file);
  }

  @Test
  void new_connections_use_the_previous_key_while_the_files_are_unusable() throws IOException {
    Path file = write("sec1.key", "sec1.crt");
    PeerTransport transport = sockets(key(file));
    TestNode.join(vertx, transport, "c", "alone", "n1", n1);
    write("pkcs8.key", "sec1.crt");
    TestNode a = TestNode.join(vertx, transport, "c", "g", "n1", n1, n2);

    PemKeyCertOptions other = key(FILES.resolve("both.pem"));
    a.awaitStreams(TestNode.join(vertx, sockets(other), "c", "g", "n2", n1, n2), "n2");
  }

  /** Waits for the next poll of the files. */
  @Test
  @Tag("long")
  void a_client_that_started_with_unusable_files_recovers() throws IOException {
    ServingMember member = member(key(FILES.resolve("both.pem")));
    GrpcClientChannel channel = channel(member, key(write("encrypted-sec1.key", "sec1.crt")));
    Future<ClientReply> sent = channel.send(null, command("put"), Await.TIMEOUT_MS);
    assertThat(Await.value("a failure", sent::cause)).hasMessageContaining("has an encrypted key");

    write("sec1.key", "sec1.crt");
    member.awaitRoundTrip(channel);
  }

  /** Writes key and certificate to one file in UTF-16. */
  private Path write(String key, String certificate) throws IOException {
    String text =
        Files.readString(FILES.resolve(key)) + Files.readString(FILES.resolve(certificate));
    return Files.writeString(directory.resolve("own.pem"), text, StandardCharsets.UTF_16);
  }

  private static PemKeyCertOptions key(Path file) {
    return new PemKeyCertOptions().setKeyPath(file.toString()).setCertPath(file.toString());
  }

  private static PemTrustOptions trust() {
    PemTrustOptions trust = new PemTrustOptions();
    for (String name : List.of("ed25519.crt", "sec1.crt", "both.pem")) {
      trust.addCertPath(FILES.resolve(name).toString());
    }
    return trust;
  }

  private PeerTransport sockets(PemKeyCertOptions key) {
    return SocketTransport.create(
        vertx,
        new SocketTransportOptions()
            .setConnectTimeoutMs(Await.TIMEOUT_MS)
            .setKeyCertOptions(key)
            .setTrustOptions(trust()));
  }

  private ServingMember member(PemKeyCertOptions key) {
    return new ServingMember(vertx, serving().setKeyCertOptions(key).setTrustOptions(trust()), n1);
  }

  private GrpcClientChannel channel(ServingMember member, PemKeyCertOptions key) {
    return GrpcClientChannel.create(
        vertx, client(member.seed()).setKeyCertOptions(key).setTrustOptions(trust()));
  }

  @Test
  void a_store_without_a_usable_chain_fails_the_start() throws Exception {
    KeyStore empty = KeyStore.getInstance("JKS");
    empty.load(null, null);
    Path file = directory.resolve("empty.jks");
    try (OutputStream out = Files.newOutputStream(file)) {
      empty.store(out, new char[0]);
    }
    JksOptions key = new JksOptions().setPath(file.toString()).setPassword("");

    assertThatThrownBy(
            () ->
                new ServingMember(
                    vertx, serving().setKeyCertOptions(key).setTrustOptions(trust()), n1))
        .hasMessageContainingAll("no key with a certificate", file.toString());
  }
}
