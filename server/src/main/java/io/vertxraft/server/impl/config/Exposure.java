package io.vertxraft.server.impl.config;

import static io.vertxraft.impl.net.Hosts.isLoopback;
import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.TrustOptions;
import io.vertxraft.Member;
import io.vertxraft.grpc.GrpcTransportOptions;
import io.vertxraft.impl.context.Contexts;
import io.vertxraft.impl.tls.CertsDirectory;
import io.vertxraft.impl.tls.Pem;
import io.vertxraft.peer.impl.KeysInUse;
import io.vertxraft.peer.impl.PeerPortRule;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * Judges how the merged options of any kind of member protect its ports. A gap fails the start, or
 * is a warning if the options state that the network is trusted.
 */
public final class Exposure {
  private static final String CREDENTIALS_FILE =
      "to a file with lines such as 'ops admin token:SECRET'";

  private final List<String> warnings = new ArrayList<>();
  private final Vertx vertx;
  private final MemberKind kind;
  private final GrpcTransportOptions peers;

  private Exposure(Vertx vertx, MemberKind kind, GrpcTransportOptions peers) {
    this.vertx = vertx;
    this.kind = kind;
    this.peers = peers;
  }

  /** Checks a server that has no Vert.x yet, without which only PEM authorities are compared. */
  public static List<String> check(ServerOptions options) {
    return check(null, MemberKind.SERVER, options.peers(), options.self(), options.http());
  }

  /**
   * Returns a warning with its remedy for each port that is unprotected on purpose. Blocks.
   *
   * @param self null if the application supplies the transport
   * @param http null without an operations port
   * @throws IllegalArgumentException if a port is unprotected, or its protection can be bypassed
   */
  public static List<String> check(
      Vertx vertx, MemberKind kind, GrpcTransportOptions peers, Member self, HttpOptions http) {
    Exposure exposure = new Exposure(vertx, kind, peers);
    List<String> gaps = new ArrayList<>();
    if (self != null) {
      exposure.checkCerts(self.getNodeId());
      gaps.add(exposure.peerPortGap(self.getHost(), http));
    }
    if (http != null && !isLoopback(http.validate().host())) {
      gaps.add(exposure.httpPortGap(http));
    }
    gaps.removeIf(Objects::isNull);
    if (!gaps.isEmpty() && !peers.isUnprotected()) {
      throw new IllegalArgumentException(
          PeerPortRule.refusal(String.join(" ", gaps), kind.option("--unprotected")));
    }
    return Stream.concat(gaps.stream(), exposure.warnings.stream()).toList();
  }

  private void checkCerts(String nodeId) {
    if (peers.getCerts() == null) {
      return;
    }
    CertsDirectory certs = new CertsDirectory(peers.getCerts());
    List<String> needed = new ArrayList<>();
    if (peers.getTrustOptions() == null) {
      needed.add(certs.certificate(CertsDirectory.AUTHORITY));
    }
    if (peers.getKeyCertOptions() == null) {
      needed.addAll(List.of(certs.certificate(nodeId), certs.key(nodeId)));
    }
    for (String path : needed) {
      if (!Files.isReadable(file(path))) {
        throw new IllegalArgumentException(
            format(
                "%s is '%s', but '%s' is missing or unreadable: create it with 'raftctl certs"
                    + " --members', and copy it there",
                kind.option("--certs"), certs.path(), file(path).toAbsolutePath()));
      }
    }
  }

  private String httpPortGap(HttpOptions http) {
    String port = "The operations port " + http.address();
    if (!http.hasCredentials()) {
      boolean hasData = kind == MemberKind.SERVER || http.adminActions() || http.rows();
      return format(
          "%s has no access control: anyone who can reach it can %s. %s",
          port,
          hasData ? "read and change all data" : "read the console and the metrics",
          http.tls() != null || peers.getCerts() != null
              ? named("Set %s " + CREDENTIALS_FILE + ".", "--credentials")
              : named(
                  "Set %s " + CREDENTIALS_FILE + ", and %s for HTTPS.",
                  "--credentials",
                  "--certs"));
    }
    return http.tls() != null || !http.access().getTrustedProxies().isEmpty()
        ? null
        : port
            + " has no TLS: tokens and data cross the network in plain text. "
            + named("Set %s, or %s behind a proxy that ends TLS.", "--certs", "--trusted-proxies");
  }

  /** The peer port knows no roles, so its clients must not bypass those of the operations port. */
  private String peerPortGap(String ownHost, HttpOptions http) {
    boolean bypasses = http != null && http.hasCredentials() && peers.isServeClients();
    if (!peers.isTls()) {
      String gap = PeerPortRule.gap(peers.getBindHost(), ownHost, kind.option("--certs"));
      return gap != null || !bypasses
          ? gap
          : named(
              "Serving clients (%s) without TLS would let anyone bypass %s through the peer port."
                  + " Run 'raftctl certs', and set %s to its directory.",
              "--serve-clients", "--credentials", "--certs");
    }
    if (peers.isTlsOptional()
        && (bypasses || !isLoopback(Objects.requireNonNullElse(peers.getBindHost(), ownHost)))) {
      warnings.add(
          "The peer port accepts plain text: anyone who can reach it can read and change all data. "
              + named("Remove %s once all members use TLS.", "--tls-optional"));
    }
    Path clientCa = bypasses && http.tls() != null ? http.tls().clientAuthority() : null;
    if (clientCa != null
        && isTrusted(KeysInUse.trust(peers.getCerts(), peers.getTrustOptions()), clientCa)) {
      throw new IllegalArgumentException(
          named(
              "%s and %s contain the same CA, so serving clients (%s) would let every HTTP client"
                  + " certificate change all data through the peer port: issue those certificates"
                  + " from another CA",
              "--http-client-ca",
              peers.getTrustOptions() == null ? "--certs" : "--tls-ca",
              "--serve-clients"));
    }
    return null;
  }

  private Path file(String path) {
    return vertx == null ? Path.of(path) : Contexts.file(vertx, path);
  }

  private boolean isTrusted(TrustOptions trust, Path authority) {
    try {
      List<X509Certificate> trusted = new ArrayList<>();
      if (trust instanceof PemTrustOptions pem) {
        for (String path : pem.getCertPaths()) {
          trusted.addAll(Pem.read(file(path)).certificates());
        }
        for (Buffer value : pem.getCertValues()) {
          trusted.addAll(new Pem("a certValue", value.getBytes()).certificates());
        }
      } else if (vertx != null) {
        for (TrustManager manager : trust.copy().getTrustManagerFactory(vertx).getTrustManagers()) {
          trusted.addAll(List.of(((X509TrustManager) manager).getAcceptedIssuers()));
        }
      }
      List<PublicKey> keys = trusted.stream().map(X509Certificate::getPublicKey).toList();
      return Pem.read(authority).certificates().stream()
          .anyMatch(ca -> keys.contains(ca.getPublicKey()));
    } catch (Exception e) {
      throw new IllegalArgumentException(
          named("%s and %s must hold certificates: ", "--http-client-ca", "--tls-ca")
              + e.getMessage(),
          e);
    }
  }

  private String named(String text, String... flags) {
    return String.format(Locale.ROOT, text, Stream.of(flags).map(kind::option).toArray());
  }
}
