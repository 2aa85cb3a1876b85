package io.vertxraft;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertxraft.impl.context.StopSequence;
import io.vertxraft.tools.harness.Await;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The timeout is longer than that of the tests, so a step that the stop waits out fails them. */
class GracefulStopTest {
  private final Vertx vertx = Vertx.vertx();
  private final Vertx caller = Vertx.vertx();
  private final GracefulStop stop =
      GracefulStop.of(vertx).setDelayMs(0).setTimeoutMs(10 * Await.TIMEOUT_MS);
  private final List<String> events = new CopyOnWriteArrayList<>();

  @AfterEach
  void close() {
    caller.close().await();
    vertx.close().await();
  }

  private Future<?> note(String event) {
    return Future.succeededFuture(events.add(event));
  }

  private int listen(Handler<HttpServerRequest> handler) {
    HttpServer server = vertx.createHttpServer().requestHandler(handler);
    GracefulStop.of(vertx, server);
    return server.listen(0, "127.0.0.1").await().actualPort();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theStepsOfTheApplicationRunInOrderAndOnTheirContexts(boolean closesVertx) {
    stop.onWithdraw(() -> note("withdrawn, may block: " + !Context.isOnVertxThread()));
    stop.onDrain(() -> caller.timer(20).compose(over -> note("drained")));
    stop.onDrain(() -> null);
    vertx
        .deployVerticle(
            new VerticleBase() {
              @Override
              public Future<?> start() {
                stop.onDrained(() -> note("own context: " + (Vertx.currentContext() == context)));
                return Future.succeededFuture();
              }

              @Override
              public Future<?> stop() {
                return note("undeployed");
              }
            })
        .await();
    vertx
        .deployVerticle(context -> Future.succeededFuture(stop.onDrain(() -> note("removed"))))
        .compose(vertx::undeploy)
        .await();

    (closesVertx ? vertx.close() : stop.stop()).await();

    assertThat(events)
        .containsExactly(
            "withdrawn, may block: true", "drained", "own context: true", "undeployed");
  }

  private VerticleBase slowToStop(String name, long stopMs, Deployable child) {
    return new VerticleBase() {
      @Override
      public Future<?> start() {
        return child == null ? Future.succeededFuture() : vertx.deployVerticle(child);
      }

      @Override
      public Future<?> stop() {
        events.add(name + " stops");
        return caller.timer(stopMs).compose(over -> note(name + " has stopped"));
      }
    };
  }

  @Test
  void theSequenceWaitsForAnUndeploymentThatHasBegun() {
    vertx.undeploy(vertx.deployVerticle(slowToStop("it", 200, null)).await());
    Await.until("its stop", () -> !events.isEmpty());

    stop.stop().await();

    assertThat(events).containsExactly("it stops", "it has stopped");
  }

  @Test
  @Tag("integration")
  void aPlainCloseWaitsForASlowChildBeforeItStopsTheParent() {
    Vertx plain = Vertx.vertx();
    StopSequence.closing(plain);
    plain.deployVerticle(slowToStop("parent", 1, slowToStop("child", 2_300, null))).await();

    plain.close().await();

    assertThat(events)
        .containsExactly("child stops", "child has stopped", "parent stops", "parent has stopped");
  }

  @ParameterizedTest
  @CsvSource({"HTTP_1_1, text/plain,", "HTTP_2, text/plain,", "HTTP_2, application/grpc, 14"})
  void aStreamEndsWhileALongAnswerFinishes(HttpVersion version, String type, String grpcStatus) {
    Promise<HttpServerRequest> answer = Promise.promise();
    int port =
        listen(
            request -> {
              request.response().setChunked(true).write("first");
              if (request.path().equals("/endless")) {
                stop.addStream(request);
                events.add("open");
              } else {
                answer.complete(request);
              }
            });
    HttpClient client =
        caller.createHttpClient(
            new HttpClientOptions().setProtocolVersion(version).setHttp2ClearTextUpgrade(false));
    Future<HttpClientResponse> endless = get(client, port, "/endless", type);
    Future<Buffer> finite = get(client, port, "/finite", type).compose(HttpClientResponse::body);
    answer.future().await();
    Await.until("the stream", () -> events.contains("open"));

    Future<Void> stopped = stop.stop();

    assertThat(endless.await().getTrailer("grpc-status")).isEqualTo(grpcStatus);
    answer.future().result().response().end(" and last");
    assertThat(finite.await()).hasToString("first and last");
    stopped.await();
    client.close().await();
  }

  private static Future<HttpClientResponse> get(
      HttpClient client, int port, String path, String type) {
    return client
        .request(HttpMethod.GET, port, "127.0.0.1", path)
        .compose(
            request ->
                request
                    .putHeader("Content-Type", type)
                    .send()
                    .compose(response -> response.body().map(response)));
  }

  @Test
  @Tag("integration")
  void aWebSocketGetsItsPendingAnswerAndIsToldToReconnect() {
    Promise<ServerWebSocket> accepted = Promise.promise();
    int port =
        listen(
            request ->
                request
                    .toWebSocket()
                    .onSuccess(
                        socket -> {
                          stop.addStream(socket);
                          accepted.complete(socket);
                        }));
    WebSocketClient client = caller.createWebSocketClient();
    WebSocket socket = client.connect(port, "127.0.0.1", "/").await();
    socket.textMessageHandler(events::add);
    socket.closeHandler(closed -> events.add("closed with " + socket.closeStatusCode()));
    ServerWebSocket server = accepted.future().await();
    stop.onDrain(() -> vertx.timer(100).compose(over -> server.writeTextMessage("answer")));

    stop.stop().await();

    Await.until("the end", () -> events.size() == 2);
    assertThat(events).containsExactly("answer", "closed with 1012");
    client.close().await();
  }
}
