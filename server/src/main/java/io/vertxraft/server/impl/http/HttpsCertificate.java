package io.vertxraft.server.impl.http;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertxraft.console.impl.access.WatchedFiles;
import io.vertxraft.server.impl.config.HttpOptions;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.X509KeyManager;

/** Keeps the HTTP server's key, certificate and client CA equal to their files. Thread-safe. */
final class HttpsCertificate {
  private static final Duration EXPIRY_WARNING = Duration.ofDays(30);
  private static final long UPDATE_SECONDS_MAX = 30;

  private final Vertx vertx;
  private final Path certificateFile;
  private final WatchedFiles files;
  private volatile Loaded loaded;
  private volatile HttpServer server;

  /** Usable content; {@code clients} is null if no client certificates are requested. */
  private record Loaded(PemKeyCertOptions own, PemTrustOptions clients, X509Certificate leaf) {
    HttpServerOptions applyTo(HttpServerOptions options) {
      options.setSsl(true).setUseAlpn(false).setKeyCertOptions(own);
      // Optional, because probes and token users have no certificate.
      return clients == null
          ? options
          : options.setTrustOptions(clients).setClientAuth(ClientAuth.REQUEST);
    }
  }

  HttpsCertificate(Vertx vertx, HttpOptions.Tls tls) {
    this.vertx = vertx;
    this.certificateFile = tls.certificate();
    List<Path> paths =
        Stream.of(tls.certificate(), tls.key(), tls.clientAuthority())
            .filter(Objects::nonNull)
            .toList();
    this.files = new WatchedFiles(vertx, "the key and certificates", paths, this::load);
  }

  Future<Void> start(long intervalMs) {
    return files.start(intervalMs);
  }

  /** Enables TLS with the current files. */
  void applyTo(HttpServerOptions options) {
    loaded.applyTo(options);
  }

  /** Keeps a listening server up to date from now on. */
  Future<Boolean> attach(HttpServer listening) {
    server = listening;
    return update(loaded);
  }

  private Future<Boolean> update(Loaded next) {
    return server.updateSSLOptions(next.applyTo(new HttpServerOptions()).getSslOptions());
  }

  private void load(List<Buffer> contents) throws Exception {
    PemKeyCertOptions own =
        new PemKeyCertOptions().setCertValue(contents.get(0)).setKeyValue(contents.get(1));
    PemTrustOptions clients =
        contents.size() > 2 ? new PemTrustOptions().addCertValue(contents.get(2)) : null;
    if (clients != null) {
      clients.getTrustManagerFactory(vertx);
    }
    Loaded next = new Loaded(own, clients, leaf(own));
    if (server != null) {
      update(next)
          .toCompletionStage()
          .toCompletableFuture()
          .get(UPDATE_SECONDS_MAX, TimeUnit.SECONDS);
    }
    loaded = next;
  }

  /** Also checks the key, because during a rotation one file may be newer than the other. */
  private X509Certificate leaf(PemKeyCertOptions own) throws Exception {
    KeyStore store = own.loadKeyStore(vertx);
    String alias = store.aliases().nextElement();
    X509Certificate leaf = (X509Certificate) store.getCertificate(alias);
    X509KeyManager keys = (X509KeyManager) own.getKeyManagerFactory(vertx).getKeyManagers()[0];
    PrivateKey key = keys.getPrivateKey(alias);
    Signature signature =
        Signature.getInstance(
            switch (key.getAlgorithm()) {
              case "EC" -> "SHA256withECDSA";
              case "RSA" -> "SHA256withRSA";
              default -> key.getAlgorithm();
            });
    signature.initSign(key);
    byte[] signed = signature.sign();
    signature.initVerify(leaf.getPublicKey());
    if (!signature.verify(signed)) {
      throw new GeneralSecurityException("the key does not belong to the certificate");
    }
    return leaf;
  }

  /** Returns the problems with the files and with the certificate in use. */
  List<String> warnings() {
    X509Certificate leaf = loaded.leaf();
    String expiry =
        expiryWarning(
            certificateFile,
            leaf.getNotBefore().toInstant(),
            leaf.getNotAfter().toInstant(),
            Instant.now());
    return Stream.of(files.warning(), expiry).filter(Objects::nonNull).toList();
  }

  /** Returns a warning in the last 30 days or, if that is shorter, third of the validity. */
  static String expiryWarning(Path file, Instant begin, Instant end, Instant now) {
    Duration third = Duration.between(begin, end).dividedBy(3);
    if (now.isBefore(end.minus(third.compareTo(EXPIRY_WARNING) < 0 ? third : EXPIRY_WARNING))) {
      return null;
    }
    return format(
        "the HTTPS certificate in '%s' %s on %s: replace it; the new one is loaded without a restart",
        file, now.isAfter(end) ? "expired" : "expires", LocalDate.ofInstant(end, ZoneOffset.UTC));
  }

  Future<Void> close() {
    return files.close();
  }
}
