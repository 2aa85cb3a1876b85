package io.vertxraft.server.impl.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertxraft.examples.harness.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Real connections; the test makes the periodic checks itself. */
class IdleConnectionsTest {
  private static final String GET = "GET / HTTP/1.1\r\nHost: localhost\r\n\r\n";

  private final Vertx vertx = Vertx.vertx();
  private final Context context = vertx.getOrCreateContext();
  private final IdleConnections idle = new IdleConnections();
  private final Promise<Void> opened = Promise.promise();
  private final Promise<Void> closed = Promise.promise();
  private final Promise<HttpServerRequest> begun = Promise.promise();
  private final Promise<HttpServerRequest> received = Promise.promise();
  private Socket client;

  @BeforeEach
  void connect() throws IOException {
    Promise<Integer> port = Promise.promise();
    context.runOnContext(
        v ->
            vertx
                .createHttpServer(new HttpServerOptions().setHttp2ClearTextEnabled(false))
                .connectionHandler(
                    connection -> {
                      idle.opened(connection.closeHandler(gone -> closed.complete()));
                      opened.complete();
                    })
                .requestHandler(
                    request -> {
                      idle.began(request.endHandler(end -> received.complete(request)));
                      begun.complete(request);
                    })
                .listen(0, "127.0.0.1")
                .onSuccess(server -> port.complete(server.actualPort())));
    client = new Socket(InetAddress.getByName("127.0.0.1"), port.future().await());
    client.setSoTimeout(Await.TIMEOUT_MS);
    opened.future().await();
  }

  @AfterEach
  void close() throws IOException {
    client.close();
    vertx.close().await();
  }

  private void onContext(Runnable task) {
    CompletableFuture.runAsync(task, run -> context.runOnContext(v -> run.run())).join();
  }

  private void passTimeouts(int count) {
    for (int i = 0; i <= count * IdleConnections.CHECKS_PER_TIMEOUT; i++) {
      onContext(idle::check);
    }
  }

  private void send(String text) throws IOException {
    client.getOutputStream().write(text.getBytes(US_ASCII));
  }

  @Test
  void a_pending_request_keeps_its_connection_until_it_is_answered() throws IOException {
    send(GET);
    HttpServerRequest request = received.future().await();

    passTimeouts(10);
    onContext(() -> request.response().end("late"));
    passTimeouts(1);

    assertThat(new String(client.getInputStream().readAllBytes(), US_ASCII)).endsWith("late");
  }

  @Test
  void a_connection_without_a_request_is_closed() throws IOException {
    passTimeouts(1);

    assertThat(client.getInputStream().read()).isEqualTo(-1);
  }

  @Test
  void a_stalled_upload_is_closed() throws IOException {
    send("PUT / HTTP/1.1\r\nHost: localhost\r\nContent-Length: 10\r\n\r\n");
    begun.future().await();

    passTimeouts(1);

    assertThat(client.getInputStream().read()).isEqualTo(-1);
  }

  @Test
  void a_client_that_does_not_read_is_closed_although_its_response_is_not_flushed()
      throws IOException {
    send(GET);
    HttpServerRequest request = received.future().await();
    onContext(
        () -> {
          request.response().setChunked(true).write(Buffer.buffer(new byte[32 << 20]));
          while (!request.response().writeQueueFull()) {
            request.response().write("more");
          }
        });

    passTimeouts(1);

    closed.future().await();
    assertThat(client.getInputStream().readAllBytes().length).isLessThan(32 << 20);
  }
}
