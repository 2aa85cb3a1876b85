package io.vertxraft.app.scenarios.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.DeploymentOptions;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.Consistency;
import io.vertxraft.Member;
import io.vertxraft.RaftException;
import io.vertxraft.RaftStatus;
import io.vertxraft.SessionOptions;
import io.vertxraft.app.HttpFailures;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RemoteApp;
import io.vertxraft.app.scenarios.Received;
import io.vertxraft.app.scenarios.Shop;
import io.vertxraft.app.scenarios.Shop.Add;
import io.vertxraft.app.scenarios.Shop.Added;
import io.vertxraft.app.scenarios.Shop.Total;
import io.vertxraft.app.scenarios.Warnings;
import io.vertxraft.grpc.GrpcClientChannelOptions;
import io.vertxraft.impl.context.OwnPort;
import io.vertxraft.testkit.FreePorts;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An application with its own storage, transport and console. */
@Tag("integration")
class DeploymentTest {
  private static final String TOKEN = "0123456789abcdef0123";

  private final Vertx vertx = Vertx.vertx();
  private final HttpClient http = HttpClient.newHttpClient();
  private final RaftApp<Shop> app = new RaftApp<>(Shop.MODEL);
  private final String members = "n1=127.0.0.1:" + FreePorts.next();
  @TempDir private Path directory;

  @AfterEach
  void close() {
    vertx.close().await();
  }

  private JsonObject config() {
    return new JsonObject()
        .put("nodeId", "n1")
        .put("bootstrap", "auto")
        .put("members", members)
        .put("data", directory.resolve("n1").toString());
  }

  private String deploy(JsonObject config) {
    return vertx.deployVerticle(app, new DeploymentOptions().setConfig(config)).await();
  }

  private HttpResponse<String> get(String url, String... headers) throws Exception {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url).normalize());
    if (headers.length > 0) {
      request.headers(headers);
    }
    return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  @Test
  void withoutConfigurationTheDeploymentFailsAndNamesBothRemedies() {
    assertThatThrownBy(() -> vertx.deployVerticle(app).await())
        .hasMessageContainingAll("RAFT_MEMBERS", "temporary=true");
  }

  @Test
  void aTemporaryMemberRunsInADirectoryThatItDeletesWithOneWarning() {
    DeploymentOptions temporary =
        new DeploymentOptions().setConfig(JsonObject.of("temporary", true));
    try (Warnings warnings = new Warnings()) {
      String id = vertx.deployVerticle(app, temporary).await();
      assertThat(app.apply(new Add("a", 5)).await()).isEqualTo(5);
      assertThat(app.consoleUrl()).isNull();
      String warning = warnings.containing("is temporary").get(0);
      Path data = Path.of(warning.replaceAll(".* data in (.*) is deleted.*", "$1"));
      assertThat(data).isNotEmptyDirectory();

      vertx.undeploy(id).await();

      assertThat(data).doesNotExist();
      assertThat(warnings.containing("")).containsExactly(warning);
    }
  }

  @Test
  void aPartialConfigurationFailsTheDeployment() {
    assertThatThrownBy(() -> deploy(new JsonObject().put("console", 0)))
        .hasMessageContaining("the configuration lacks nodeId and members and data");
    assertThat(app.apply(new Add("a", 1)).cause()).hasMessageContaining("not deployed yet");
  }

  @Test
  void aFailedStartReleasesEverythingAndARedeploymentKeepsTheData() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      assertThatThrownBy(() -> deploy(config().put("console", taken.getLocalPort())))
          .hasMessageContaining("the console cannot listen on 127.0.0.1:" + taken.getLocalPort());
    }
    JsonObject config = config().put("console", FreePorts.next());
    String id = deploy(config);
    app.apply(new Add("a", 5)).await();
    app.node().snapshot().await();
    app.apply(new Add("a", 1)).await();
    assertThatThrownBy(() -> deploy(config)).hasMessageContaining("deployed more than once");

    vertx.undeploy(id).await();
    assertThatThrownBy(app.apply(new Add("a", 1))::await)
        .isInstanceOf(RaftException.Rejected.class);
    deploy(config);

    assertThat(app.read(new Total("a")).await()).isEqualTo(6);
  }

  private HttpServer listen(int port) {
    return vertx
        .createHttpServer()
        .requestHandler(request -> request.response().end("shop"))
        .listen(port, "127.0.0.1")
        .await();
  }

  @ParameterizedTest
  @ValueSource(strings = {"console", "peers"})
  void aListenerSharesItsPortWithNoOtherServerOfItsVertx(String listener) {
    JsonObject config = config().put("console", FreePorts.next());
    int port =
        listener.equals("console") ? config.getInteger("console") : Member.parse(members).getPort();
    HttpServer earlier = listen(port);
    assertThatThrownBy(() -> deploy(config))
        .hasMessageContaining("cannot listen on 127.0.0.1:" + port);
    OwnPort.released(vertx, earlier.close()).await();

    deploy(config);

    assertThatThrownBy(() -> listen(port)).isInstanceOf(BindException.class);
  }

  @Test
  void anAdminBehindAProxyDownloadsABackup() throws Exception {
    Path file = Files.writeString(directory.resolve("credentials"), "ada admin proxy");
    deploy(
        config()
            .put("console.credentials", file.toString())
            .put("console.trustedProxies", "127.0.0.1")
            .put("console.proxyUserHeader", "X-User")
            .put("console.url", "https://n1.example/raft")
            .put("console.actions", true));
    app.apply(new Add("apples", 5)).await();
    HttpRequest.Builder backup =
        HttpRequest.newBuilder(URI.create(app.consoleUrl() + "api/v1/backup"))
            .header("Content-Type", "application/json")
            .header("X-Raft-Console", "1")
            .POST(HttpRequest.BodyPublishers.ofString("{}"));

    assertThat(http.send(backup.build(), HttpResponse.BodyHandlers.discarding()).statusCode())
        .isEqualTo(401);
    assertThat(
            http.send(backup.header("X-User", "ada").build(), HttpResponse.BodyHandlers.ofString())
                .body())
        .startsWith("PK")
        .contains("apples");
    assertThat(app.node().status().await().getAttributes())
        .containsEntry(RaftStatus.CONSOLE_URL, "https://n1.example/raft/");
  }

  @Test
  void messagesOfThePortNameKeysAndProbesTakeAnyHost() throws Exception {
    String absent = directory.resolve("absent").toString();
    assertThatThrownBy(() -> deploy(config().put("console.credentials", absent)))
        .hasMessageStartingWith("console.credentials: ");
    assertThat(directory.resolve("n1")).doesNotExist();
    deploy(config().put("console", 0));

    assertThat(getAs("n1.example", "/metrics")).contains("200 OK", "raft_");
    assertThat(getAs("n1.example", "/raft/")).contains("403", "console.page.allowedHosts");
  }

  private String getAs(String host, String path) throws Exception {
    try (Socket socket = new Socket("127.0.0.1", URI.create(app.consoleUrl()).getPort())) {
      String request = "GET " + path + " HTTP/1.1\r\nConnection: close\r\nHost: " + host;
      socket.getOutputStream().write((request + "\r\n\r\n").getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Test
  void aWorkerDeploymentIsRejected() {
    DeploymentOptions worker = new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER);

    assertThatThrownBy(vertx.deployVerticle(app, worker)::await)
        .hasMessageContaining("stateMachineThreading");
  }

  @Test
  void handlersCanRunOnAWorker() {
    deploy(config().put("stateMachineThreading", "worker"));
    app.apply(new Add("a", 5)).await();

    assertThat(app.node().snapshot().compose(saved -> app.apply(new Add("a", 1))).await())
        .isEqualTo(6);
  }

  @Test
  void theConsoleListensOnLoopbackWithMetricsAndHealthChecks() throws Exception {
    deploy(config().put("console", 0).put("console.showPayloads", true));
    app.apply(new Add("apples", 5)).await();
    String url = app.consoleUrl();

    assertThat(url).matches("http://127\\.0\\.0\\.1:\\d+/raft/");
    assertThat(get(url + "../").headers().firstValue("Location")).contains("raft/");
    assertThat(get(url + "api/v1/capabilities").body()).contains("\"readOnly\":true");
    assertThat(get(url + "api/v1/log?from=1").body()).contains("{\"add\":{\"key\":\"apples\"");
    assertThat(get(url + "../metrics").body()).contains("raft_", "node=\"n1\"");
    assertThat(get(url + "../health").statusCode()).isEqualTo(200);
    assertThat(get(url + "../health/serving").statusCode()).isEqualTo(200);
    assertThat(get(url + "../health/live").statusCode()).isEqualTo(200);
  }

  @Test
  void credentialsProtectTheConsoleAndTheMetrics() throws Exception {
    Path file = Files.writeString(directory.resolve("credentials"), "ada admin token:" + TOKEN);
    deploy(config().put("console.credentials", file.toString()).put("console.actions", true));
    String url = app.consoleUrl();

    assertThat(get(url + "api/v1/state").statusCode()).isEqualTo(401);
    assertThat(get(url + "../metrics").statusCode()).isEqualTo(401);
    assertThat(get(url + "../health/live").statusCode()).isEqualTo(200);
    assertThat(get(url + "../health").body()).doesNotContain("explanation");
    assertThat(get(url + "../health", "Authorization", "Bearer " + TOKEN).body())
        .contains("explanation");
    assertThat(get(url + "api/v1/capabilities", "Authorization", "Bearer " + TOKEN).body())
        .contains("\"readOnly\":false");
  }

  @Test
  void aRemoteCallerHasTheSameCalls() throws Exception {
    deploy(config().put("transport.serveClients", true));
    RemoteApp remote = RaftApp.connect(vertx, Shop.MODEL, members);
    Received events = new Received(remote.events());

    assertThat(remote.apply(new Add("a", 5)).await()).isEqualTo(5);
    assertThat(remote.read(new Total("a"), Consistency.LOCAL).await()).isEqualTo(5);
    assertThat(events.values(1)).containsExactly(new Added("a", 5));
    assertThatThrownBy(remote.apply(new Add("a", -1))::await)
        .isInstanceOf(CommandRefusedException.class);
    assertThatThrownBy(() -> RaftApp.connect(vertx, Shop.MODEL, "localhost"))
        .hasMessageContaining("id=host:port");
  }

  @Test
  void aRemoteCallerGetsTheAdviceToEnableClients() {
    deploy(config());
    RemoteApp remote =
        RaftApp.connect(
            vertx,
            Shop.MODEL,
            new GrpcClientChannelOptions().setMembers(List.of(Member.parse(members))),
            new SessionOptions().setApplyTimeoutMs(500));

    // The first attempt on a busy machine may end before the connection is open.
    String message = "";
    for (int attempt = 0; attempt < 60 && !message.contains("serveClients"); attempt++) {
      message = remote.read(new Total("a")).map("").otherwise(Throwable::getMessage).await();
    }
    assertThat(message).contains("serveClients");
  }

  @Test
  void failuresBecomeStatusCodesThatSayWhetherARetryIsSafe() throws Exception {
    List<Throwable> failures =
        List.of(
            new CommandRefusedException("TAKEN", "taken"),
            new RaftException.Rejected(RaftException.Rejected.Reason.OVERLOADED, "busy", null),
            new RaftException.Unknown(RaftException.Unknown.Reason.DEADLINE, "late", null),
            new IllegalStateException("not of Raft"));
    Router router = Router.router(vertx);
    router
        .get("/:n")
        .handler(call -> call.fail(failures.get(Integer.parseInt(call.pathParam("n")))));
    AtomicInteger calls = new AtomicInteger();
    router.errorHandler(
        500,
        call -> {
          calls.incrementAndGet();
          HttpFailures.respond(call);
        });
    int port =
        vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1").await().actualPort();
    String url = "http://127.0.0.1:" + port + "/";

    assertThat(get(url + 0).body()).isEqualTo("{\"error\":\"TAKEN\",\"message\":\"taken\"}");
    assertThat(List.of(get(url + 0), get(url + 1), get(url + 2)))
        .extracting(HttpResponse::statusCode)
        .containsExactly(422, 503, 500);
    assertThat(get(url + 3).body()).isEqualTo("Internal Server Error");
    assertThat(calls).hasValueLessThan(10);
  }
}
