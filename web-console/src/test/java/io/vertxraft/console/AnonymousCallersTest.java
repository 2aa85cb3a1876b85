package io.vertxraft.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.http.RequestOptions;
import io.vertx.ext.auth.User;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.handler.SimpleAuthenticationHandler;
import io.vertxraft.console.ConsoleServer.Answer;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("a console without access control stays on loopback")
class AnonymousCallersTest {
  private static final String STATE = "/raft/api/v1/state";

  private ConsoleServer server;

  @AfterEach
  void close() {
    server.close();
  }

  private Answer forwarded(RequestOptions request) {
    return server.send(request.putHeader("X-Forwarded-For", "192.0.2.7"), "{}");
  }

  @Test
  void aForwardedRequestGetsNeitherThePageNorDataNorAnAction() {
    server =
        ConsoleServer.healthy(
            builder -> builder.enableActions((request, action) -> Future.succeededFuture("ana")));

    for (RequestOptions request :
        List.of(
            server.to("/raft/"),
            server.to(STATE),
            server.to("/raft/api/v1/diagnostics.zip"),
            server.action("snapshot"))) {
      Answer answer = forwarded(request);
      assertThat(answer.status()).as(request.getURI()).isEqualTo(403);
      assertThat(answer.body()).contains("accessControl", "unprotected()");
    }
    assertThat(server.get(STATE).status()).isEqualTo(200);
  }

  @Test
  void aUserOfTheApplicationsHandlerIsAdmitted() {
    server = ConsoleServer.healthy();
    server.doorkeeper =
        SimpleAuthenticationHandler.create()
            .authenticate(request -> Future.succeededFuture(User.fromName("ana")));

    assertThat(forwarded(server.to(STATE)).status()).isEqualTo(200);
  }

  @Test
  void anUnprotectedConsoleAdmitsEveryone() {
    server = ConsoleServer.healthy(RaftConsoleBuilder::unprotected);

    assertThat(forwarded(server.to(STATE)).status()).isEqualTo(200);
  }

  @Test
  void theConsoleOfSeveralGroupsHasTheSameRule() {
    server = ConsoleServer.healthy();
    Router router = Router.router(server.vertx);
    RaftConsoleBuilder groups = RaftConsole.groups(server.vertx, () -> List.of(server.node));
    router.route("/closed/*").subRouter(groups.build().router());
    router.route("/open/*").subRouter(groups.unprotected().build().router());
    int port =
        server
            .vertx
            .createHttpServer()
            .requestHandler(router)
            .listen(0, "127.0.0.1")
            .await()
            .actualPort();

    assertThat(forwarded(server.to("/closed/api/v1/groups").setPort(port)).status()).isEqualTo(403);
    assertThat(forwarded(server.to("/open/api/v1/groups").setPort(port)).status()).isEqualTo(200);
  }

  @Test
  void aServerOfItsOwnDecidesWhenItBeginsToListen() {
    server = ConsoleServer.healthy();
    RaftConsoleServer own = RaftConsoleServer.create(server.vertx).show("/raft/", server.console);
    own.listen().await();

    assertThat(forwarded(server.to(STATE).setPort(own.port())).status()).isEqualTo(200);
  }
}
