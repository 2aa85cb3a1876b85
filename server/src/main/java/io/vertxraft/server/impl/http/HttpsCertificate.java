package io.vertxraft.server.impl.http;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.TrustOptions;
import io.vertxraft.console.impl.access.WatchedFiles;
import io.vertxraft.impl.tls.Pem;
import io.vertxraft.impl.tls.TlsManagers;
import io.vertxraft.server.impl.config.HttpOptions;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Keeps the HTTP server's key, certificate and client CA equal to their files. Thread-safe. */
final class HttpsCertificate {
  private static final Duration EXPIRY_WARNING = Duration.ofDays(30);
  private static final long UPDATE_SECONDS_MAX = 30;

  private final List<Path> paths;
  private final WatchedFiles files;
  private final Runnable reloadCheck;
  private volatile Loaded loaded;
  private volatile HttpServer server;

  /** Usable content; {@code clients} is null if no client certificates are requested. */
  private record Loaded(KeyCertOptions own, TrustOptions clients, X509Certificate leaf) {
    HttpServerOptions applyTo(HttpServerOptions options) {
      options.setSsl(true).setUseAlpn(false).setKeyCertOptions(own);
      // Optional, because probes and token users have no certificate.
      return clients == null
          ? options
          : options.setTrustOptions(clients).setClientAuth(ClientAuth.REQUEST);
    }
  }

  HttpsCertificate(Vertx vertx, HttpOptions.Tls tls, Runnable reloadCheck) {
    this.reloadCheck = reloadCheck;
    this.paths =
        Stream.of(tls.certificate(), tls.key(), tls.clientAuthority())
            .filter(Objects::nonNull)
            .toList();
    this.files =
        new WatchedFiles(vertx, "the key and certificates", WatchedFiles.KEPT, paths, this::load);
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
    Pem chain = pem(contents, 0);
    KeyCertOptions own =
        KeyCertOptions.wrap(TlsManagers.keys(List.of(chain), List.of(pem(contents, 1))));
    TrustOptions clients =
        contents.size() > 2
            ? TrustOptions.wrap(TlsManagers.trust(List.of(pem(contents, 2))))
            : null;
    Loaded next = new Loaded(own, clients, chain.certificates().get(0));
    if (loaded != null) {
      reloadCheck.run();
    }
    if (server != null) {
      update(next)
          .toCompletionStage()
          .toCompletableFuture()
          .get(UPDATE_SECONDS_MAX, TimeUnit.SECONDS);
    }
    loaded = next;
  }

  private Pem pem(List<Buffer> contents, int index) {
    return new Pem("'" + paths.get(index) + "'", contents.get(index).getBytes());
  }

  /** Returns the problems with the files and with the certificate in use. */
  List<String> warnings() {
    X509Certificate leaf = loaded.leaf();
    String expiry =
        expiryWarning(
            paths.get(0),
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
