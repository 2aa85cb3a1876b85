package io.vertxraft.examples.benchmark.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class WritesTest {
  private final Vertx vertx = Vertx.vertx();
  private final Map<String, Buffer> stored = new ConcurrentHashMap<>();
  private final Semaphore arrived = new Semaphore(0);

  @AfterEach
  void close() {
    vertx.close().await();
  }

  private int serve(Consumer<HttpServerRequest> handler) {
    return vertx
        .createHttpServer()
        .requestHandler(handler::accept)
        .listen(0, "127.0.0.1")
        .await()
        .actualPort();
  }

  private void store(HttpServerRequest request) {
    request
        .body()
        .onSuccess(
            body -> {
              stored.put(request.path(), body);
              arrived.release();
              request.response().end();
            });
  }

  @Test
  void aRefusedWriteMovesToTheNextMemberAndLaterOnesStayThere() throws InterruptedException {
    int refusing = serve(request -> request.response().setStatusCode(503).end());
    Writes writes =
        new Writes(vertx, List.of(refusing, serve(this::store)), 8, Duration.ofHours(1));

    writes.fill(3, 1);
    writes.start(0, 2, number -> 3 + (int) number);
    arrived.acquire(8);
    writes.stop();

    assertThat(writes.failed()).isEqualTo(1);
    assertThat(writes.acknowledged())
        .hasSize(stored.size() - 3)
        .allMatch(write -> writes.value(write.key()).equals(stored.get(Writes.path(write.key()))));
  }
}
