package io.vertxraft.console;

import static io.vertxraft.impl.text.Text.format;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.internal.VertxInternal;
import io.vertxraft.tools.harness.BusyLoop;
import io.vertxraft.tools.harness.FreePorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("a console with a server of its own")
class RaftConsoleServerTest {
  private final Vertx vertx = Vertx.vertx();
  private final HttpClient client = vertx.createHttpClient();
  private final ScriptedNode node =
      new ScriptedNode("n1")
          .says(Reports.leader("n1", 7))
          .says(Reports.follower("n2", "n1", 7))
          .says(Reports.follower("n3", "n1", 7));
  private final RaftConsole console = RaftConsole.create(vertx, node);

  @AfterEach
  void close() {
    vertx.close().await();
  }

  private int status(RaftConsoleServer server, String path) {
    return client
        .request(HttpMethod.GET, server.port(), "127.0.0.1", path)
        .compose(request -> request.send())
        .map(response -> response.statusCode())
        .await();
  }

  @Test
  void consolesComeAndGoWhileItListens() {
    RaftConsoleServer server = RaftConsoleServer.create(vertx).show("/", console);
    server.listen().await();
    assertThat(server.address()).isEqualTo("http://127.0.0.1:" + server.port() + "/");
    assertThat(status(server, "/api/v1/health")).isEqualTo(200);
    assertThat(status(server, "/n2/api/v1/health")).isEqualTo(404);
    server.show("/n2/", RaftConsole.create(vertx, node));
    assertThat(status(server, "/n2/api/v1/health")).isEqualTo(200);
    server.excuse("/n2/", "n2 is down");
    assertThat(status(server, "/n2/api/v1/health")).isEqualTo(503);
    assertThat(status(server, "/api/v1/health")).isEqualTo(200);
    server.close().await();
    server.close().await();
  }

  @Test
  void thePortIsFreeAsSoonAsClosingCompletes() {
    int port = FreePorts.next();
    RaftConsoleServer server =
        RaftConsoleServer.create(vertx, new HttpServerOptions().setHost("127.0.0.1").setPort(port));
    server.listen().await();
    BusyLoop.occupy(((VertxInternal) vertx).acceptorEventLoopGroup());

    server.close().await();

    assertThat(FreePorts.isFree(port)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.0.0.0", "::", "console.example", "192.0.2.1"})
  void otherAddressesNeedAuthenticationAndTls(String host) {
    RaftConsoleServer server =
        RaftConsoleServer.create(vertx, new HttpServerOptions().setHost(host).setPort(0))
            .show("/", console);
    assertThat(server.listen().cause())
        .hasMessageContainingAll(format("'%s' without authentication", host), "unprotected()");
    assertThat(server.authenticate(request -> request.next()).listen().cause())
        .hasMessageContaining(format("'%s' without TLS", host));
  }

  @Test
  void theDefaultOfVertxIsRefusedTooAndLoopbackIsNot() {
    assertThat(RaftConsoleServer.create(vertx, new HttpServerOptions()).listen().failed()).isTrue();
    RaftConsoleServer named =
        RaftConsoleServer.create(vertx, new HttpServerOptions().setHost("localhost").setPort(0));
    named.listen().await();
    assertThat(named.listen().cause()).hasMessage("the server is already listening");
    assertThatThrownBy(() -> named.authenticate(request -> request.next()))
        .hasMessageContaining("authenticate before listen");
  }

  @Test
  void theAuthenticationHandlerSeesEveryRequestFirst() {
    RaftConsoleServer server =
        RaftConsoleServer.create(vertx, new HttpServerOptions().setHost("0.0.0.0").setPort(0))
            .unprotected()
            .authenticate(
                request -> {
                  if ("letmein".equals(request.request().getParam("pass"))) {
                    request.next();
                  } else {
                    request.response().setStatusCode(401).end();
                  }
                })
            .show("/", console);
    server.listen().await();
    assertThat(status(server, "/api/v1/health")).isEqualTo(401);
    assertThat(status(server, "/api/v1/health?pass=letmein")).isEqualTo(200);
  }

  @Test
  void anAddressThatIsTakenIsNamed() {
    RaftConsoleServer first = RaftConsoleServer.create(vertx);
    first.listen().await();
    RaftConsoleServer second =
        RaftConsoleServer.create(
            Vertx.vertx(), new HttpServerOptions().setHost("127.0.0.1").setPort(first.port()));
    assertThatThrownBy(() -> second.listen().await())
        .hasMessageContaining("the console cannot listen on 127.0.0.1:" + first.port());
    assertThatThrownBy(() -> first.show("n1", console)).hasMessageContaining("path 'n1'");
  }
}
