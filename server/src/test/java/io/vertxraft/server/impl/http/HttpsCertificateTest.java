package io.vertxraft.server.impl.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertxraft.impl.tls.Pem;
import io.vertxraft.impl.tls.TlsManagers;
import io.vertxraft.server.impl.config.HttpOptions;
import io.vertxraft.tools.harness.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HttpsCertificateTest {
  private static final Path FILES = Path.of("../core/src/test/resources/pem").toAbsolutePath();

  /** Writes key and certificate to one file in UTF-16. */
  private static Path write(Path directory, String key, String certificate) throws IOException {
    String text =
        Files.readString(FILES.resolve(key)) + Files.readString(FILES.resolve(certificate));
    Path fresh = Files.writeString(directory.resolve("fresh"), text, StandardCharsets.UTF_16);
    return Files.move(fresh, directory.resolve("https.pem"), StandardCopyOption.ATOMIC_MOVE);
  }

  private static String subject(HttpServer server) throws Exception {
    List<Pem> trusted =
        List.of(Pem.read(FILES.resolve("ed25519.crt")), Pem.read(FILES.resolve("sec1.crt")));
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(null, TlsManagers.trust(trusted).getTrustManagers(), null);
    try (SSLSocket socket =
        (SSLSocket) tls.getSocketFactory().createSocket("127.0.0.1", server.actualPort())) {
      return socket.getSession().getPeerPrincipal().getName();
    }
  }

  @Test
  void start_and_reload_accept_and_refuse_the_same_files(@TempDir Path directory) throws Exception {
    Vertx vertx = Vertx.vertx();
    try {
      Path file = write(directory, "encrypted-pkcs8.key", "sec1.crt");
      HttpOptions.Tls tls = new HttpOptions.Tls(file, file, file);
      String problem = "https.pem' has an encrypted key";
      assertThatThrownBy(() -> new HttpsCertificate(vertx, tls, () -> {}).start(10).await())
          .hasMessageContaining(problem);

      write(directory, "ed25519.key", "ed25519.crt");
      HttpsCertificate certificate = new HttpsCertificate(vertx, tls, () -> {});
      certificate.start(10).await();
      HttpServerOptions options = new HttpServerOptions();
      certificate.applyTo(options);
      HttpServer server =
          vertx
              .createHttpServer(options)
              .requestHandler(request -> {})
              .listen(0, "127.0.0.1")
              .await();
      certificate.attach(server).await();

      write(directory, "encrypted-pkcs8.key", "sec1.crt");
      Await.until(() -> certificate.warnings().toString().contains(problem));
      assertThat(subject(server)).isEqualTo("CN=ed25519");

      write(directory, "sec1.key", "sec1.crt");
      Await.until(() -> certificate.warnings().isEmpty());
      assertThat(subject(server)).isEqualTo("CN=sec1");
    } finally {
      vertx.close().await();
    }
  }

  private static String warning(int validDays, int day) {
    Instant begin = Instant.parse("2030-01-01T00:00:00Z");
    return HttpsCertificate.expiryWarning(
        Path.of("https.crt"),
        begin,
        begin.plus(Duration.ofDays(validDays)),
        begin.plus(Duration.ofDays(day)));
  }

  @Test
  void expiry_is_reported_30_days_or_a_third_of_the_validity_in_advance() {
    assertThat(warning(365, 334)).isNull();
    assertThat(warning(365, 336)).contains("'https.crt' expires on 2031-01-01");
    assertThat(warning(365, 366)).contains("expired on 2031-01-01");
    assertThat(warning(9, 5)).isNull();
    assertThat(warning(9, 7)).contains("expires on 2030-01-10");
  }
}
