package io.vertxraft.tools.endurance.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The load and its checks, against a server that keeps values and can be made to forget them. */
class LoadTest {
  private static final int KEYS = 40;

  private record Stored(long index, Buffer value) {}

  private final Vertx vertx = Vertx.vertx();
  private final Findings findings = new Findings();
  private final Map<String, Stored> map = new HashMap<>();
  private HttpServer server;
  private Load load;
  private long index;
  private int answersToDrop;

  @BeforeEach
  void serve() {
    server =
        await(
            vertx
                .createHttpServer()
                .requestHandler(request -> request.body().onSuccess(body -> answer(request, body)))
                .listen(0, "127.0.0.1"));
    load =
        new Load(
            vertx,
            vertx.getOrCreateContext(),
            new KvClient(vertx),
            Workload.FEW,
            new Ledger(KEYS),
            List.of(server.actualPort()),
            findings,
            1);
  }

  @AfterEach
  void close() {
    await(vertx.close());
  }

  private static <T> T await(Future<T> future) {
    return future.toCompletionStage().toCompletableFuture().orTimeout(60, TimeUnit.SECONDS).join();
  }

  private void answer(HttpServerRequest request, Buffer body) {
    String key = request.path();
    Stored stored = map.get(key);
    if (request.method().name().equals("GET")) {
      if (stored == null) {
        request.response().setStatusCode(404).end();
      } else {
        request.response().putHeader("ETag", tag(stored)).end(stored.value());
      }
      return;
    }
    String expected = request.getHeader("If-Match");
    if (stored == null ? expected != null : !tag(stored).equals(expected)) {
      JsonObject refusal = new JsonObject().put("outcome", "rejected");
      request.response().setStatusCode(412).end(refusal.toBuffer());
      return;
    }
    map.put(key, new Stored(++index, body));
    if (answersToDrop > 0) {
      answersToDrop--;
      request.connection().close();
    } else {
      request.response().putHeader("ETag", "\"" + index + "\"").end("{}");
    }
  }

  private static String tag(Stored stored) {
    return "\"" + stored.index() + "\"";
  }

  private int check() {
    return await(load.check(List.of(server.actualPort()), 0));
  }

  @Test
  void a_server_that_keeps_everything_is_found_right() {
    await(load.fill());
    load.start(300);

    assertThat(await(load.servedSince(System.nanoTime()))).isNotNegative();
    assertThat(check()).isEqualTo(KEYS);
    await(load.stop());
    assertThat(load.written()).isGreaterThan(KEYS);
    assertThat(findings.first()).isEmpty();
  }

  @Test
  void writes_with_lost_replies_are_distinguished_from_lost_writes() {
    answersToDrop = 10;
    await(load.fill());

    check();

    assertThat(map).hasSize(KEYS);
    assertThat(findings.first()).isEmpty();
  }

  @Test
  void a_server_that_forgets_a_write_is_found_out() {
    await(load.fill());
    map.remove("/kv/k7");

    check();

    assertThat(findings.first())
        .containsExactly(
            "key 7 is missing: version 1 was acknowledged, reported by the member at port "
                + server.actualPort());
  }

  @Test
  void a_server_that_mixes_up_values_is_found_out() {
    await(load.fill());
    map.put("/kv/k7", map.get("/kv/k8"));

    check();

    assertThat(findings.first())
        .containsExactly(
            "key 7 holds a value that was never written, reported by the member at port "
                + server.actualPort());
  }
}
