package io.vertxraft.peer.impl;

import static io.vertxraft.peer.impl.TestNode.address;
import static io.vertxraft.peer.impl.TestNode.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.peer.CertificateChecks;
import io.vertxraft.peer.PeerTransportOptions;
import io.vertxraft.protocol.SnapshotReply;
import io.vertxraft.protocol.SnapshotRequest;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.tools.harness.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Enabling and disabling TLS in a running group, and denying certificates. */
public abstract class TlsOperationsContract extends ContractTest {
  private static final Consumer<PeerTransportOptions<?>> PLAIN = o -> o.setConnectTimeoutMs(20_000);
  private static final String ALL_TLS = "no caller uses plain text";

  @TempDir Path directory;
  private final PeerAddress n1 = address("n1");
  private final PeerAddress n2 = address("n2");

  @Test
  void membersStayConnectedAtEveryStepOfEnablingAndDisablingTls() {
    TestNode a = join("n1", PLAIN);
    TestNode b = join("n2", optional("cn"));
    awaitBothWays(a, b);
    assertThat(a.endpoint.plainTextWarning()).isNull();
    assertThat(b.endpoint.plainTextWarning()).contains("plain text is in use from 127.0.0.1");

    a = restart(a, "n1", optional("dns"));
    awaitBothWays(a, b);
    b = restart(b, "n2", required("cn"));
    awaitBothWays(a, b);
    assertThat(b.endpoint.plainTextWarning()).isNull();
    TestNode migrating = a;
    Await.until(() -> migrating.endpoint.plainTextWarning().contains(ALL_TLS));
    a = restart(a, "n1", required("dns"));
    awaitBothWays(a, b);

    b = restart(b, "n2", optional("cn"));
    awaitBothWays(a, b);
    a = restart(a, "n1", PLAIN);
    awaitBothWays(a, b);
    awaitBothWays(a, restart(b, "n2", PLAIN));
  }

  @Test
  void largeMessagesPassAPortWithOptionalTls() {
    TestNode a = join("n1", required("dns"));
    TestNode b = join("n2", optional("cn"));
    awaitBothWays(a, b);
    byte[] data = new byte[900_000];
    new Random(1).nextBytes(data);
    a.endpoint.send("n2", new SnapshotRequest(1, 1, "", 0, data.length, false));
    b.next(SnapshotRequest.class);
    b.endpoint.send("n1", new SnapshotReply(1, SnapshotReply.Outcome.OK, data, false, data.length));
    assertThat(a.next(SnapshotReply.class).data()).isEqualTo(data);
  }

  @Test
  void aMemberThatRequiresTlsIsNotDowngradedByAPeerThatFallsBack() {
    TestNode a = join("n1", required("dns"));
    TestNode b = join("n2", optional("unknown"));
    b.awaitTrouble("n1", "with TLS: ", "in plain text: ");
    a.awaitTrouble("n2", "not signed by an authority");
    assertThat(a.transport.peers()).allMatch(stream -> stream.connects() == 0);
    assertThat(b.transport.peers()).allMatch(stream -> stream.connects() == 0);
  }

  @Test
  void optionalTlsStillChecksTheNameInAPresentedCertificate() {
    join("n1", optional("dns"));
    TestNode b = join("n2", required("other"));
    b.awaitTrouble("n1", "UNAUTHENTICATED", "not node 'n2'");
  }

  @Test
  void aDeniedKeyLosesItsConnectionsUntilItsEntryIsRemoved() throws Exception {
    Path list = write("# nobody\n");
    TestNode a = join("n1", denying(list).andThen(o -> o.setPeerIdleTimeoutMs(3_000)));
    TestNode b = join("n2", required("cn").andThen(o -> o.setPeerIdleTimeoutMs(3_000)));
    awaitBothWays(a, b);

    write("key " + Certificates.keyHash("cn") + " # n2\n");
    get(CertificateChecks.run(a.transport));
    b.awaitTrouble("n1", "UNAUTHENTICATED", "is on the deny list");
    a.awaitTrouble("n2", "is on the deny list");

    write("n2\n");
    get(CertificateChecks.run(a.transport));
    assertThat(a.endpoint.trustTrouble()).contains("previous one stays in use", "line 1");
    Await.until(() -> b.lastingStreams().stream().noneMatch(PeerStatus::connected));

    write("");
    awaitBothWays(a, b);
    assertThat(a.endpoint.trustTrouble()).isNull();
  }

  @Test
  void aDeniedNameCoversEveryCertificateOfThatNode() throws Exception {
    TestNode a = join("n1", denying(write("name n2\n")));
    for (String certificate : List.of("cn", "uri")) {
      TestNode b = join("n2", required(certificate));
      b.awaitTrouble("n1", "is on the deny list");
      get(b.transport.close());
    }
    assertThat(a.endpoint.trustTrouble()).isNull();
    write("name n1\n");
    get(CertificateChecks.run(a.transport));
    assertThat(a.endpoint.trustTrouble()).contains("n1] is on the deny list");
  }

  @Test
  void settingsThatWouldNotProtectAreRefused() {
    assertThatThrownBy(() -> join("n1", denying(directory.resolve("absent"))))
        .hasMessageContaining("absent cannot be used: it does not exist");
    assertThatThrownBy(() -> transport(o -> o.setDenyListPath("denied.txt")))
        .hasMessageContaining("denyListPath is set without TLS");
    assertThatThrownBy(() -> transport(o -> o.setTlsOptional(true)))
        .hasMessageContaining("tlsOptional is set without TLS");
  }

  @Test
  void aRenewedCertificateOfAnUntrustedAuthorityIsReportedAtOnce() throws Exception {
    Path live = Files.copy(Certificates.file("cn"), directory.resolve("live.p12"));
    TestNode b =
        join("n2", required("cn").andThen(o -> o.setKeyCertOptions(Certificates.key(live))));
    assertThat(b.endpoint.trustTrouble()).isNull();
    Files.copy(Certificates.file("unknown"), live, StandardCopyOption.REPLACE_EXISTING);
    get(CertificateChecks.run(b.transport));
    assertThat(b.endpoint.trustTrouble())
        .contains("live.p12 is not issued by an authority", "cn.pem");
    assertThat(
            CertificateDates.of(
                    KeysInUse.of(Certificates.key("expired"), Certificates.trust("authority"))
                        .read(vertx))
                .isTrusted())
        .as("expiry has its own alarm")
        .isTrue();
  }

  @Test
  void closingDoesNotWaitForAHandshakeThatIsNeverAnswered() {
    AtomicInteger attempts = new AtomicInteger();
    get(
        vertx
            .createNetServer()
            .connectHandler(silent -> silent.handler(hello -> attempts.incrementAndGet()))
            .listen(n2.port(), n2.host()));
    TestNode a = join("n1", required("dns").andThen(o -> o.setConnectTimeoutMs(600_000)));
    Await.until(() -> attempts.get() >= 2);
    // Waiting for the handshake would take its timeout of ten minutes, and fail this wait.
    get(a.transport.close());
  }

  private Path write(String text) throws IOException {
    Path fresh = Files.writeString(directory.resolve("fresh"), text);
    return Files.move(fresh, directory.resolve("denied.txt"), StandardCopyOption.ATOMIC_MOVE);
  }

  private static void awaitBothWays(TestNode a, TestNode b) {
    a.awaitStreams(b, "n2");
    b.awaitStreams(a, "n1");
  }

  private static Consumer<PeerTransportOptions<?>> required(String file) {
    return PLAIN.andThen(
        o ->
            o.setKeyCertOptions(Certificates.key(file))
                .setTrustOptions(Certificates.trust("dns", "uri", "cn", "other")));
  }

  private static Consumer<PeerTransportOptions<?>> optional(String file) {
    return required(file).andThen(o -> o.setTlsOptional(true));
  }

  private static Consumer<PeerTransportOptions<?>> denying(Path list) {
    return required("dns").andThen(o -> o.setDenyListPath(list.toString()));
  }

  private TestNode restart(TestNode old, String node, Consumer<PeerTransportOptions<?>> settings) {
    get(old.transport.close());
    return join(node, settings);
  }

  private TestNode join(String node, Consumer<PeerTransportOptions<?>> settings) {
    return TestNode.join(vertx, transport(settings), "c", "g", node, n1, n2);
  }
}
