package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertxraft.testkit.FreePorts;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.ManagedProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The example's load balancer, before one member that serves, one that dies and a witness. */
@Tag("long")
class LoadBalancerTest {
  private static final List<String> MEMBERS = List.of("serving", "dying", "witness");

  @TempDir private Path directory;
  private final Vertx vertx = Vertx.vertx();
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final List<String> received = new CopyOnWriteArrayList<>();
  private final int port = FreePorts.next();
  private ManagedProcess nginx;

  @BeforeEach
  void start() throws Exception {
    Nginx.assumeInstalled();
    String example =
        Files.readString(Path.of("../nginx/load-balancer.conf"))
            .replace("listen 80", "listen 127.0.0.1:" + port)
            .replace("https:", "http:")
            .replace("/var/lib/nginx", directory.toString());
    for (int i = 1; i <= MEMBERS.size(); i++) {
      String member = MEMBERS.get(i - 1);
      int own = FreePorts.next();
      vertx
          .createHttpServer()
          .requestHandler(request -> answer(member, request))
          .listen(own, "127.0.0.1")
          .await();
      example =
          example
              .replaceAll("\\b910" + i + "\\b", String.valueOf(FreePorts.next()))
              .replaceAll("10\\.0\\.0\\." + i + ":\\d+", "127.0.0.1:" + own);
    }
    nginx = Nginx.start(directory, example);
    Await.value("nginx", () -> call("GET"), status -> status == 200);
    received.clear();
  }

  @AfterEach
  void stop() {
    if (nginx != null) {
      nginx.close();
    }
    vertx.close().await();
  }

  private void answer(String member, HttpServerRequest request) {
    if (request.path().equals("/health/serving")) {
      request.response().setStatusCode(member.equals("witness") ? 503 : 200).end();
      return;
    }
    received.add(member);
    if (member.equals("dying")) {
      request.connection().close();
    } else {
      request.response().end();
    }
  }

  private int call(String method) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/leases"))
            .method(method, HttpRequest.BodyPublishers.ofString(method.equals("GET") ? "" : "x"))
            .build();
    return client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
  }

  @Test
  void every_read_reaches_a_member_that_serves() throws Exception {
    for (int i = 0; i < 9; i++) {
      assertThat(call("GET")).isEqualTo(200);
    }

    assertThat(received).contains("dying").doesNotContain("witness");
  }

  @Test
  void a_write_passes_the_witness_and_is_never_sent_twice() throws Exception {
    List<Integer> statuses = new ArrayList<>();
    for (int i = 0; i < 9; i++) {
      statuses.add(call("POST"));
    }

    assertThat(received).hasSize(9).containsOnly("serving", "dying");
    assertThat(statuses)
        .isEqualTo(received.stream().map(member -> member.equals("dying") ? 502 : 200).toList());
  }
}
