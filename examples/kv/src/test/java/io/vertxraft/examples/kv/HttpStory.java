package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertxraft.Bootstrap;
import io.vertxraft.Member;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftStatus;
import io.vertxraft.examples.kv.Http.Answer;
import io.vertxraft.server.impl.config.HttpOptions;
import io.vertxraft.server.impl.http.HttpSecurity;
import io.vertxraft.server.impl.http.HttpVerticle;
import io.vertxraft.server.impl.http.MemberBackend;
import io.vertxraft.tools.harness.Await;
import java.io.IOException;
import java.net.Socket;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The HTTP side before a member that answers as a test wishes. */
abstract class HttpStory {
  static final int VALUE_BYTES_MAX = 10_000;
  static final long STORE_BYTES_MAX = 200_000;
  static final long BYTES_IN_FLIGHT_MAX = 15_000;
  static final int CONNECTIONS_MAX = 8;

  final FakeNode node = new FakeNode();
  @TempDir Path directory;
  private Vertx vertx;
  HttpVerticle verticle;
  Http http;

  @BeforeEach
  void serve() throws IOException {
    vertx = Vertx.vertx();
    RaftOptions raft =
        new RaftOptions()
            .setBootstrap(Bootstrap.AUTO)
            .setNodeId("n1")
            .addMember(new Member("n1", "127.0.0.1", 1));
    KvServerOptions options =
        new KvServerOptions(
            raft,
            directory,
            "127.0.0.1",
            0,
            VALUE_BYTES_MAX,
            STORE_BYTES_MAX,
            BYTES_IN_FLIGHT_MAX,
            CONNECTIONS_MAX,
            0,
            false,
            List.of("shop.example"));
    HttpOptions port = adjusted(options.shared().http());
    verticle =
        new HttpVerticle(
            port,
            raft.getNodeId(),
            directory.resolve("audit.jsonl"),
            options.application(),
            await(HttpSecurity.open(vertx, port, () -> {})),
            new MemberBackend(node),
            new PrometheusMeterRegistry(PrometheusConfig.DEFAULT));
    verticle.warningHandler(
        warnings -> node.advertise(RaftStatus.WARNING, String.join(" ", warnings)));
    await(vertx.deployVerticle(verticle));
    http = new Http(verticle.port());
  }

  /** Lets a test change the options of the HTTP port. */
  HttpOptions adjusted(HttpOptions open) throws IOException {
    return open;
  }

  @AfterEach
  void close() {
    await(vertx.close());
  }

  static <T> T await(Future<T> future) {
    return future
        .toCompletionStage()
        .toCompletableFuture()
        .orTimeout(Await.TIMEOUT_MS, TimeUnit.MILLISECONDS)
        .join();
  }

  interface Call {
    Answer make() throws IOException;
  }

  /** The server learns of what happens elsewhere when its event loop comes to it. */
  static Answer untilStatus(int status, Call call) throws IOException {
    return Await.response("the status " + status, call::make, answer -> answer.status() == status);
  }

  static void assertProblem(Answer answer, int status, String outcome, String error) {
    assertThat(answer.status()).as(answer.text()).isEqualTo(status);
    assertThat(answer.header("content-type")).isEqualTo("application/json");
    assertThat(answer.json().getString("error")).isEqualTo(error);
    assertThat(answer.json().getString("outcome")).isEqualTo(outcome);
    assertThat(answer.json().containsKey("leader")).isTrue();
  }

  static void send(Socket socket, String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
    socket.getOutputStream().flush();
  }

  static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8)
        .replace("+", "%20")
        .replaceAll("^\\.$", "%2E")
        .replaceAll("^\\.\\.$", "%2E%2E");
  }
}
