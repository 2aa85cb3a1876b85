package io.vertxraft.examples.webhooks;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.testkit.TestCluster;
import io.vertxraft.examples.webhooks.Webhooks.Deliver;
import io.vertxraft.tools.harness.Await;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The API, a member and a receiver in one process. */
class WebhooksApiTest {
  private static final String EVENT = "{\"price\": 10.50, \"name\": \"Zoë\"}";

  private final Vertx vertx = Vertx.vertx();
  private final HttpClient http = HttpClient.newHttpClient();
  private final List<String> received = new CopyOnWriteArrayList<>();
  private volatile int answer = 204;
  private TestCluster cluster;
  private String api;

  @BeforeEach
  void start() {
    Sender sender = new Sender(vertx.createHttpClient(), serve(this::receive) + "/hook/{receiver}");
    cluster =
        TestCluster.of(1, Webhooks.MODEL)
            .beforeDeploy(app -> app.worker(Deliver.class, sender))
            .start(vertx);
    api = serve(new WebhooksApi(cluster.client()).router(vertx));
  }

  @AfterEach
  void close() {
    cluster.close();
    vertx.close().await();
  }

  private String serve(Handler<HttpServerRequest> handler) {
    return "http://127.0.0.1:"
        + vertx
            .createHttpServer()
            .requestHandler(handler)
            .listen(0, "127.0.0.1")
            .await()
            .actualPort();
  }

  private void receive(HttpServerRequest request) {
    request
        .body()
        .onSuccess(
            event -> {
              received.add(request.path() + " " + request.getHeader("Webhook-Id") + " " + event);
              request.response().setStatusCode(answer).putHeader("Location", "/other").end();
            });
  }

  private HttpResponse<String> send(HttpRequest.Builder request) {
    return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
  }

  private HttpResponse<String> get(String path) {
    return send(HttpRequest.newBuilder(URI.create(api + path)));
  }

  private HttpResponse<String> post(String key, String event) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(api + "/receivers/shop/events"))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(event));
    return send(key == null ? request : request.header("Idempotency-Key", key));
  }

  private void awaitStatus(HttpResponse<String> accepted, String status) {
    assertThat(accepted.statusCode()).as(accepted.body()).isEqualTo(202);
    String path = accepted.headers().firstValue("Location").orElseThrow();
    Await.until(() -> status.equals(new JsonObject(get(path).body()).getString("status")));
  }

  @Test
  void anEventReachesTheReceiverUnchangedWithItsId() {
    HttpResponse<String> accepted = post("key", EVENT);
    awaitStatus(accepted, "DELIVERED");

    assertThat(post("key", EVENT).body()).isEqualTo(accepted.body());
    assertThat(post("key", "{}").statusCode()).isEqualTo(422);
    String id = new JsonObject(accepted.body()).getString("id");
    assertThat(received).containsOnly("/hook/shop " + id + " " + EVENT);
  }

  @Test
  void aRedirectIsNotFollowed() {
    answer = 303;

    awaitStatus(post("key", EVENT), "REFUSED");

    assertThat(received).allMatch(line -> line.startsWith("/hook/shop "));
  }

  @Test
  void invalidRequestsAreRefused() {
    assertThat(post(null, EVENT).statusCode()).isEqualTo(400);
    assertThat(post("k".repeat(256), EVENT).statusCode()).isEqualTo(400);
    for (String noObject : List.of("", "{", "[]", "null")) {
      assertThat(post("key", noObject).statusCode()).as(noObject).isEqualTo(400);
    }
    assertThat(post("key", " ".repeat(65_536) + "{}").statusCode()).isEqualTo(413);
    assertThat(get("/deliveries/" + new UUID(0, 0)).statusCode()).isEqualTo(404);
    assertThat(get("/deliveries/other").statusCode()).isEqualTo(404);
  }
}
