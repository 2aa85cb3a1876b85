package io.vertxraft.app.scenarios.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.scenarios.Shop;
import io.vertxraft.app.scenarios.Warnings;
import io.vertxraft.testkit.FreePorts;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.Launcher;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The HTTPS port of an application. */
@Tag("long")
class ConsoleTlsTest {
  private static final String PASSWORD = "example";

  private final Vertx vertx = Vertx.vertx();
  @TempDir private Path directory;

  @AfterEach
  void close() {
    vertx.close().await();
  }

  private String file(String name) {
    return directory.resolve(name).toString();
  }

  private void writePem(String name, String type, byte[] content) throws Exception {
    String text = Base64.getMimeEncoder().encodeToString(content);
    Files.writeString(
        directory.resolve(name),
        "-----BEGIN " + type + "-----\n" + text + "\n-----END " + type + "-----\n");
  }

  private void createCertificate(String name) throws Exception {
    Launcher.jdkTool("keytool")
        .arguments("-genkeypair", "-keyalg", "RSA", "-alias", name, "-dname", "CN=" + name)
        .arguments("-ext", "san=ip:127.0.0.1", "-keystore", file(name), "-storepass", PASSWORD)
        .runChecked();
    KeyStore store = KeyStore.getInstance(directory.resolve(name).toFile(), PASSWORD.toCharArray());
    writePem(name + ".crt", "CERTIFICATE", store.getCertificate(name).getEncoded());
    writePem(name + ".key", "PRIVATE KEY", store.getKey(name, PASSWORD.toCharArray()).getEncoded());
  }

  /** Returns the status, or 0 if the handshake fails. */
  private int status(String url, String trusted, String own) {
    HttpClientOptions options =
        new HttpClientOptions()
            .setTrustOptions(new PemTrustOptions().addCertPath(file(trusted + ".crt")));
    if (own != null) {
      options.setKeyCertOptions(
          new PemKeyCertOptions().setCertPath(file(own + ".crt")).setKeyPath(file(own + ".key")));
    }
    HttpClient client = vertx.createHttpClient(options);
    return client
        .request(new RequestOptions().setAbsoluteURI(url))
        .compose(HttpClientRequest::send)
        .map(HttpClientResponse::statusCode)
        .otherwise(0)
        .eventually(client::close)
        .await();
  }

  private void install(String name) throws Exception {
    for (String suffix : new String[] {".crt", ".key"}) {
      Files.copy(
          directory.resolve(name + suffix),
          directory.resolve("https" + suffix),
          StandardCopyOption.REPLACE_EXISTING);
    }
  }

  @Test
  void clientCertificatesHaveRolesAndTheServersCertificateReloads() throws Exception {
    createCertificate("old");
    createCertificate("ops");
    install("old");
    Files.writeString(directory.resolve("credentials"), "ops monitor certificate");
    JsonObject config =
        JsonObject.of(
                "bootstrap", "auto", "nodeId", "n1", "members", "n1=127.0.0.1:" + FreePorts.next())
            .put("data", file("n1"))
            .put("console.credentials", file("credentials"))
            .put("console.tlsCert", file("https.crt"))
            .put("console.tlsKey", file("https.key"))
            .put("console.clientCa", file("ops.crt"));
    RaftApp<Shop> app = new RaftApp<>(Shop.MODEL, new RaftAppOptions(config));
    vertx.deployVerticle(app).await();
    String url = app.consoleUrl() + "api/v1/capabilities";

    assertThat(status(url, "old", null)).isEqualTo(401);
    assertThat(status(url, "old", "ops")).isEqualTo(200);
    assertThat(status(url, "ops", "ops")).isZero();

    install("ops");

    Await.until("the new certificate", () -> status(url, "ops", "ops") == 200);
  }

  @Test
  void neitherPortReloadsTheAuthorityOfTheOther() throws Exception {
    createCertificate("n1");
    createCertificate("ops");
    Path peers = Files.copy(directory.resolve("n1.crt"), directory.resolve("peers.crt"));
    Path users = Files.copy(directory.resolve("ops.crt"), directory.resolve("users.crt"));
    Files.writeString(directory.resolve("credentials"), "ops monitor certificate");
    JsonObject config =
        JsonObject.of(
                "bootstrap", "auto", "nodeId", "n1", "members", "n1=127.0.0.1:" + FreePorts.next())
            .put("data", file("data"))
            .put("transport.serveClients", true)
            .put("transport.keyCertOptions.certPath", file("n1.crt"))
            .put("transport.keyCertOptions.keyPath", file("n1.key"))
            .put("transport.trustOptions.certPath", peers.toString())
            .put("console.credentials", file("credentials"))
            .put("console.tlsCert", file("ops.crt"))
            .put("console.tlsKey", file("ops.key"))
            .put("console.clientCa", users.toString());
    vertx.deployVerticle(new RaftApp<>(Shop.MODEL, new RaftAppOptions(config))).await();
    String both = Files.readString(peers) + Files.readString(users);

    try (Warnings warnings = new Warnings()) {
      Files.writeString(peers, both);
      Files.writeString(users, both);

      for (Path refused : List.of(peers, users)) {
        Await.until(
            "the refusal of " + refused,
            () ->
                warnings.containing(refused.toString()).stream()
                    .anyMatch(
                        text -> text.contains("the same CA") && text.contains("stay in use")));
      }
    }
  }
}
