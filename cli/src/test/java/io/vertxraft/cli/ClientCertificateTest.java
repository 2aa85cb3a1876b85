package io.vertxraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertxraft.cli.impl.ExitCodes;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mutual TLS, with the certificates that the launcher's training run creates. */
@Tag("long")
class ClientCertificateTest extends LiveStory {
  @TempDir Path directory;

  private String file(String name) {
    return directory.resolve(name).toString();
  }

  @Test
  void the_server_and_the_client_verify_each_other() throws Exception {
    ClassDataTraining.main(new String[] {directory.toString()});
    Vertx vertx = Vertx.vertx();
    try {
      HttpServerOptions options =
          new HttpServerOptions()
              .setSsl(true)
              .setClientAuth(ClientAuth.REQUIRED)
              .setTrustOptions(new PemTrustOptions().addCertPath(file("ca.crt")))
              .setKeyCertOptions(
                  new PemKeyCertOptions()
                      .setCertPath(file("stub.crt"))
                      .setKeyPath(file("stub.key")));
      int port =
          vertx
              .createHttpServer(options)
              .requestHandler(
                  request ->
                      request.response().end(ScriptedConsole.state("HEALTHY", "ok").encode()))
              .listen(0, "127.0.0.1")
              .await()
              .actualPort();
      String url = "127.0.0.1:" + port + "/raft";

      assertThat(raftctl("status", "--url", url, "--cacert", file("ca.crt")))
          .isEqualTo(ExitCodes.UNREACHABLE);
      assertThat(withCertificate(url)).as(err()).isZero();
      assertThat(withCertificate(url.replace("127.0.0.1", "localhost")))
          .isEqualTo(ExitCodes.UNREACHABLE);
      assertThat(err()).contains("TLS with localhost");
    } finally {
      vertx.close().await();
    }
  }

  private int withCertificate(String url) {
    return raftctl(
        "status",
        "--url",
        url,
        "--cacert",
        file("ca.crt"),
        "--cert",
        file("client.crt"),
        "--key",
        file("client.key"),
        "--timeout",
        "60");
  }
}
