package io.vertxraft.peer.impl;

import static io.vertxraft.peer.impl.TestNode.address;
import static io.vertxraft.peer.impl.TestNode.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.peer.CertificateChecks;
import io.vertxraft.peer.PeerTransportOptions;
import io.vertxraft.protocol.SnapshotReply;
import io.vertxraft.protocol.SnapshotRequest;
import io.vertxraft.protocol.StatusRequest;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.tools.harness.Await;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Certificates on both sides, each bound to its node's id. */
public abstract class MutualTlsContract extends ContractTest {
  protected final PeerAddress n1 = address("n1");
  protected final PeerAddress n2 = address("n2");

  @Test
  void nodesWhoseCertificatesNameThemSpeakToEachOther() {
    for (String second : List.of("uri", "cn")) {
      TestNode a = join("n1", tls("dns"));
      TestNode b = join("n2", tls(second));
      a.awaitStreams(b, "n2");
      b.awaitStreams(a, "n1");
      a.endpoint.send("n2", request());
      assertThat(b.next(SnapshotRequest.class)).isEqualTo(request());
      var reply = new SnapshotReply(1, SnapshotReply.Outcome.OK, new byte[300_000], false, 300_000);
      b.endpoint.send("n1", reply);
      assertThat(a.next(SnapshotReply.class).data()).isEqualTo(reply.data());
      get(a.transport.close());
      get(b.transport.close());
    }
  }

  @Test
  void silentConnectionsReplaceEachOtherAndKeepNoPeerOut() throws IOException {
    List<Socket> silent = new ArrayList<>();
    try (LogCapture log = new LogCapture(logger())) {
      TestNode a = join("n1", tls("dns"));
      while (log.with("have opened no stream").isEmpty()) {
        assertThat(silent).hasSizeLessThan(8 * PendingConnections.MAX);
        silent.add(new Socket(n1.host(), n1.port()));
      }
      silent.get(0).setSoTimeout(Await.TIMEOUT_MS);
      assertThat(silent.get(0).getInputStream().readAllBytes()).hasSizeLessThan(100);

      TestNode b = join("n2", tls("uri"));
      b.awaitStreams(a, "n1");
    } finally {
      for (Socket socket : silent) {
        socket.close();
      }
    }
  }

  @Test
  void aTrustedCertificateOfAnotherNodeIsRefusedByBothSides() {
    try (LogCapture log = new LogCapture(logger())) {
      TestNode a = join("n1", tls("dns"));
      TestNode b = join("n2", tls("other"));
      // As a caller, n2 is refused by the listener n1; as a listener, by the caller n1.
      log.await("'c/g/n1' refuses a stream", "names [n3, raft://other/n2], not node 'n2'");
      a.awaitTrouble("n2", "names [n3, raft://other/n2], not node 'n2'");
      a.endpoint.send("n2", new StatusRequest(1));
      b.endpoint.send("n1", new StatusRequest(1));
      awaitError(a);
      awaitError(b);
      assertThat(a.snapshotStream().lastError()).contains("not node 'n2'");
      assertThat(b.snapshotStream().lastError()).contains("UNAUTHENTICATED");
      assertThat(a.transport.peers()).noneMatch(PeerStatus::connected);
      assertThat(b.transport.peers()).noneMatch(PeerStatus::connected);
    }
  }

  @Test
  void aCertificateForANodeOfAnotherClusterIsRefusedWhateverItsPlainNamesAre() {
    try (LogCapture log = new LogCapture(logger())) {
      TestNode a = join("n1", tls("dns"));
      TestNode b = join("n2", tls("moved"));
      log.await("'c/g/n1' refuses a stream", "raft://other/n2], not node 'n2' of cluster 'c'");
      a.awaitTrouble("n2", "raft://other/n2], not node 'n2' of cluster 'c'");
      assertThat(a.transport.peers()).noneMatch(PeerStatus::connected);
      assertThat(b.transport.peers()).noneMatch(PeerStatus::connected);
    }
  }

  @Test
  void anUntrustedCertificateAndPlainTextLeadNowhere() {
    TestNode a = join("n1", tls("dns"));
    TestNode stranger = join("n2", tls("unknown"));
    awaitError(stranger);
    awaitError(a);
    get(stranger.transport.close());

    TestNode plain = join("n2", o -> o.setConnectTimeoutMs(1_000));
    awaitError(plain);
    get(plain.transport.close());

    TestNode b = join("n2", tls("uri"));
    a.awaitStreams(b, "n2");
  }

  @Test
  void allAttemptsToReachAPeerAreMadeByTheSameClients() {
    CountedKey key = new CountedKey(Certificates.key("dns"));
    AtomicInteger attempts = new AtomicInteger();
    get(
        vertx
            .createNetServer()
            .connectHandler(
                attempt -> {
                  attempts.incrementAndGet();
                  attempt.close();
                })
            .listen(n2.port(), n2.host()));
    join(
        "n1",
        tls("dns")
            .andThen(
                o -> o.setKeyCertOptions(key).setReconnectDelayMinMs(1).setReconnectDelayMaxMs(1)));
    Await.until(() -> attempts.get() >= 50);
    assertThat(key.loads).as("a server and a client for each lasting stream").hasValue(3);
  }

  @Test
  void aRenewedCertificateIsTakenUpByBothSidesWithoutARestart(@TempDir Path directory)
      throws Exception {
    Path live = directory.resolve("live.p12");
    Files.copy(Certificates.file("stranger"), live);
    TestNode a = join("n1", tls("dns"));
    TestNode b = join("n2", tls("cn").andThen(o -> o.setKeyCertOptions(Certificates.key(live))));
    a.awaitTrouble("n2", "is not signed by an authority in trustOptions");
    b.awaitTrouble("n1", "accept this node's certificate");

    Files.write(live, new byte[] {1, 2, 3});
    get(CertificateChecks.run(b.transport));
    assertThat(b.endpoint.certificateTrouble()).as("half of it may be written").isNull();
    get(CertificateChecks.run(b.transport));
    assertThat(b.endpoint.certificateTrouble())
        .contains("live.p12", "cannot be used", "the previous ones stay in use");

    Files.copy(Certificates.file("cn"), live, StandardCopyOption.REPLACE_EXISTING);
    b.transport.checkReloads(
        () -> {
          throw new IllegalArgumentException("refused by the member");
        });
    get(CertificateChecks.run(b.transport));
    assertThat(b.endpoint.certificateTrouble()).contains("the previous ones stay in use");

    b.transport.checkReloads(() -> {});
    get(CertificateChecks.run(b.transport));
    assertThat(b.endpoint.certificateTrouble()).isNull();
    a.awaitStreams(b, "n2");
    b.awaitStreams(a, "n1");
  }

  @Test
  void anExpiryIsReportedWeeksBeforeWithTheFileAndTheRemedy() throws Exception {
    var dates =
        CertificateDates.of(
            KeysInUse.of(Certificates.key("cn"), Certificates.trust("dns", "cn")).read(vertx));
    IntFunction<String> before =
        days ->
            dates.trouble(
                dates.ownEnd().minus(Duration.ofDays(days)),
                Certificates.key("cn"),
                Certificates.trust("cn"));

    assertThat(before.apply(35)).isNull();
    assertThat(before.apply(25))
        .contains("cn.p12 expires on 2", "replace it; the new one is loaded");
    assertThat(before.apply(-5)).contains("cn.p12 has expired on 2", "new connections fail");
  }

  @Test
  void whyATlsHandshakeFailsIsSaidByBothSides() {
    Consumer<PeerTransportOptions<?>> trustsAuthority =
        o -> o.setTrustOptions(Certificates.trust("dns", "authority"));
    TestNode a = join("n1", tls("dns").andThen(trustsAuthority));

    TestNode expired = join("n2", tls("expired"));
    a.awaitTrouble("n2", "its certificate has expired");
    expired.awaitTrouble("n1", "accept this node's certificate");
    get(expired.transport.close());

    TestNode unknown = join("n2", tls("unknown"));
    a.awaitTrouble("n2", "its certificate is not signed by an authority in trustOptions");
    unknown.awaitTrouble("n1", "accept this node's certificate");
    get(unknown.transport.close());

    TestNode plain = join("n2", o -> o.setConnectTimeoutMs(2_000));
    a.awaitTrouble("n2", "TLS");
    plain.awaitTrouble("n1", "TLS");
  }

  /** Waits until an attempt of each stream has failed. */
  private void awaitError(TestNode node) {
    node.endpoint.send(node.snapshotStream().peer().nodeId(), request());
    Await.until(
        () -> node.transport.peers().stream().noneMatch(peer -> peer.lastError().isEmpty()));
    assertThat(node.transport.peers()).noneMatch(PeerStatus::connected);
  }

  private static SnapshotRequest request() {
    return new SnapshotRequest(1, 1, "", 0, 100, false);
  }

  protected Consumer<PeerTransportOptions<?>> tls(String file) {
    return o ->
        o.setConnectTimeoutMs(20_000)
            .setKeyCertOptions(Certificates.key(file))
            .setTrustOptions(Certificates.trust("dns", "uri", "cn", "other", "moved"));
  }

  protected final TestNode join(String node, Consumer<PeerTransportOptions<?>> settings) {
    return TestNode.join(vertx, transport(settings), "c", "g", node, n1, n2);
  }
}
