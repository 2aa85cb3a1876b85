package io.vertxraft.server.impl.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.SocketAddress;
import io.vertxraft.peer.impl.Budget;
import io.vertxraft.peer.impl.Caller;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.BusyLoop;
import io.vertxraft.tools.harness.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.KeyManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real connections; the test counts the seconds itself. */
@Tag("integration")
class HttpBudgetTest {
  private static final String GET = "GET / HTTP/1.1\r\nHost: localhost\r\n\r\n";
  private static final String PUT =
      "PUT / HTTP/1.1\r\nHost: localhost\r\nContent-Length: 1000000\r\n\r\n";
  private static final int CONNECTIONS_MAX = 8;
  private static final int MIB = 1 << 20;

  private final Vertx vertx = Vertx.vertx();
  private final Context context = vertx.getOrCreateContext();
  private final HttpBudget budget = new HttpBudget(CONNECTIONS_MAX, MIB, () -> {});
  private final MeterRegistry registry = new SimpleMeterRegistry();
  private final Queue<HttpServerRequest> requests = new ConcurrentLinkedQueue<>();
  private final List<Socket> clients = new ArrayList<>();
  private Consumer<HttpServerRequest> onRequest = request -> {};
  private int port;

  private void serve(HttpServerOptions options) {
    budget.bind(registry);
    HttpServer server =
        vertx.createHttpServer(options).requestHandler(onRequest.andThen(requests::add)::accept);
    port =
        ask(() -> budget.attach(server, SocketAddress.inetSocketAddress(0, "127.0.0.1")))
            .await()
            .actualPort();
  }

  @AfterEach
  void close() throws IOException {
    for (Socket client : clients) {
      client.close();
    }
    vertx.close().await();
  }

  private <T> T ask(Supplier<T> task) {
    return CompletableFuture.supplyAsync(task, run -> context.runOnContext(v -> run.run())).join();
  }

  private void run(Runnable task) {
    CompletableFuture.runAsync(task, run -> context.runOnContext(v -> run.run())).join();
  }

  private void pass(int seconds) {
    for (int i = 0; i < seconds; i++) {
      run(budget::tick);
    }
  }

  private Socket connect(String text) throws IOException {
    if (port == 0) {
      serve(HttpBudget.serverOptions(true).setSendBufferSize(16 * 1024));
    }
    Socket client = new Socket();
    clients.add(client);
    client.setReceiveBufferSize(16 * 1024);
    client.setSoTimeout(Await.TIMEOUT_MS);
    client.connect(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), port));
    client.getOutputStream().write(text.getBytes(US_ASCII));
    return client;
  }

  private HttpServerRequest next() {
    return Await.value("a request", requests::poll);
  }

  private Socket stalledReader(int bytes) throws IOException {
    Socket client = connect(GET);
    HttpServerRequest request = next();
    run(() -> request.response().end(Buffer.buffer(new byte[bytes])));
    return client;
  }

  /** Returns what arrives until the server closes the connection. */
  private static String rest(Socket client) throws IOException {
    try {
      return new String(client.getInputStream().readAllBytes(), US_ASCII);
    } catch (SocketException reset) {
      return "";
    }
  }

  private boolean admitsResponse(int bytes) {
    return ask(
        () -> {
          try {
            budget.admitResponse(bytes);
            return true;
          } catch (Problem e) {
            return false;
          }
        });
  }

  private double overloaded(String resource) {
    return registry.get("raft.http.overloaded").tag("resource", resource).gauge().value();
  }

  @Test
  void a_pending_request_keeps_its_connection_and_an_idle_one_is_closed() throws IOException {
    Socket silent = connect("");
    Socket waiting = connect(GET);
    HttpServerRequest request = next();

    pass(2 * HttpBudget.BEHIND_SECONDS_MAX);
    run(() -> request.response().end("late"));
    pass(HttpBudget.BEHIND_SECONDS_MAX + 2);

    assertThat(rest(silent)).isEmpty();
    assertThat(rest(waiting)).endsWith("late");
    assertThat(budget.warnings()).isEmpty();
  }

  @Test
  void an_upload_must_keep_the_minimum_rate() throws IOException {
    Socket slow = connect(PUT);
    next();
    Socket steady = connect(PUT);
    HttpServerRequest request = next();
    slow.getOutputStream().write(1);

    for (int second = 1; second <= HttpBudget.BEHIND_SECONDS_MAX + 1; second++) {
      if (second % 20 == 1) {
        long bytes = ask(request::bytesRead) + 20L * Caller.BYTES_PER_SECOND_MIN;
        steady.getOutputStream().write(new byte[20 * Caller.BYTES_PER_SECOND_MIN]);
        Await.until(() -> ask(request::bytesRead) == bytes);
      }
      pass(1);
    }

    assertThat(rest(slow)).isEmpty();
    assertThat(ask(() -> request.response().closed())).isFalse();
  }

  @Test
  void exhausted_uploads_spare_small_bodies_raise_the_alarm_and_close_the_slow_client()
      throws IOException {
    Socket slow = connect(PUT);
    next();
    run(() -> budget.limitUploads(MIB));
    assertThat(ask(() -> budget.reserveUpload(MIB, MIB))).isTrue();

    assertThat(ask(() -> budget.reserveUpload(10, 10))).isTrue();
    assertThat(ask(() -> budget.reserveUpload(MIB / 2, MIB / 2))).isFalse();
    assertThat(budget.warnings()).singleElement().asString().contains("uploads", "127.0.0.1");
    assertThat(overloaded("uploads")).isEqualTo(1);

    pass(Budget.BEHIND_SECONDS_MAX);
    assertThat(rest(slow)).isEmpty();

    run(() -> budget.releaseUpload(MIB));
    pass(Budget.QUIET_SECONDS);
    assertThat(overloaded("uploads")).isZero();
  }

  @Test
  void a_response_counts_until_its_last_byte_is_sent() throws IOException {
    Socket client = stalledReader(MIB);
    assertThat(admitsResponse(MIB / 2)).isFalse();
    assertThat(admitsResponse(100)).isTrue();
    assertThat(overloaded("responses")).isEqualTo(1);

    client.getInputStream().skipNBytes(MIB);

    Await.until(() -> admitsResponse(100 * MIB));
  }

  @Test
  void a_stalled_reader_is_closed_for_others_and_a_steady_one_is_not() throws IOException {
    Socket stalled = stalledReader(MIB / 2);
    Socket steady = stalledReader(MIB);
    assertThat(admitsResponse(MIB / 2)).isFalse();

    int piece = MIB / 4;
    for (int i = 0; i < 3; i++) {
      steady.getInputStream().skipNBytes(piece);
      pass(2 * Budget.BEHIND_SECONDS_MAX);
    }

    assertThat(rest(stalled).length()).isLessThan(MIB / 2);
    assertThat(steady.getInputStream().readNBytes(piece)).hasSize(piece);
  }

  @Test
  void bytes_that_the_kernel_has_taken_are_a_credit_until_it_is_used_up() throws IOException {
    Socket client = stalledReader(MIB);
    client.getInputStream().skipNBytes(MIB / 2);
    int credit = MIB / 2 / Caller.BYTES_PER_SECOND_MIN;

    pass(credit + HttpBudget.BEHIND_SECONDS_MAX - 1);
    assertThat(client.getInputStream().readNBytes(MIB / 4)).hasSize(MIB / 4);

    pass(credit);
    assertThat(rest(client).length()).isLessThan(MIB / 4);
  }

  @Test
  void responses_without_admission_displace_no_reader_that_has_advanced() throws IOException {
    Socket oldest = stalledReader(MIB + MIB / 2);
    oldest.getInputStream().skipNBytes(MIB / 2);
    assertThat(rest(stalledReader(3 * MIB)).length()).isLessThan(MIB);

    assertThat(oldest.getInputStream().readNBytes(MIB)).hasSize(MIB);
  }

  @Test
  void a_steady_reader_is_seen_behind_a_large_kernel_buffer() throws IOException {
    serve(HttpBudget.serverOptions(false));
    Socket steady = stalledReader(16 * MIB);
    assertThat(admitsResponse(MIB)).isFalse();

    for (int second = 0; second < 128; second++) {
      steady.getInputStream().skipNBytes(MIB / 128);
      pass(1);
    }

    assertThat(steady.getInputStream().readNBytes(15 * MIB)).hasSize(15 * MIB);
  }

  @ParameterizedTest
  @CsvSource({"HTTP_1_1, false", "HTTP_2, false", "HTTP_2, true"})
  void every_protocol_counts_unread_responses_and_tells_a_download_why_it_ends(
      HttpVersion version, boolean upgrades) {
    serve(HttpBudget.serverOptions(true).setSendBufferSize(16 * 1024));
    HttpClient client =
        vertx.createHttpClient(
            new HttpClientOptions()
                .setProtocolVersion(version)
                .setHttp2ClearTextUpgrade(upgrades)
                .setReceiveBufferSize(16 * 1024));
    Supplier<Future<HttpClientResponse>> get =
        () ->
            client
                .request(HttpMethod.GET, port, "127.0.0.1", "/")
                .compose(HttpClientRequest::send)
                .map(response -> response.exceptionHandler(closed -> {}).pause());
    Future<HttpClientResponse> unread = ask(get);
    HttpServerRequest first = next();
    assertThat(first.version()).isEqualTo(version);
    assertThat(first.getHeader("Host")).isEqualTo("127.0.0.1:" + port);
    run(() -> first.response().end(Buffer.buffer(new byte[4 * MIB])));
    HttpClientResponse response = unread.await();
    pass(1);
    assertThat(admitsResponse(MIB)).isFalse();
    ask(() -> response.resume().end()).await();
    pass(1);
    assertThat(admitsResponse(MIB)).isTrue();

    unread = ask(get);
    HttpServerResponse download = next().response();
    Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    run(
        () -> {
          download.setChunked(true).exceptionHandler(failures::add);
          for (int i = 0; i < 64; i++) {
            download.write(Buffer.buffer(new byte[MIB / 16]));
          }
        });
    unread.await();
    Await.until(
        () -> {
          pass(HttpBudget.BEHIND_SECONDS_MAX);
          return !failures.isEmpty();
        });
    assertThat(failures.peek()).hasMessageContaining("behind the minimum rate");
    client.close().await();
  }

  @Test
  void the_http2_client_of_the_jdk_gets_its_responses_during_a_stop() throws Exception {
    onRequest = Responses::askToReconnect;
    serve(HttpBudget.serverOptions(true));
    var client = java.net.http.HttpClient.newHttpClient();
    HttpRequest get = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port)).build();

    for (int i = 0; i < 2; i++) {
      var response = client.sendAsync(get, BodyHandlers.ofString());
      HttpServerRequest request = next();
      run(() -> request.response().end("last"));

      assertThat(request.version()).isEqualTo(HttpVersion.HTTP_2);
      assertThat(response.get().body()).isEqualTo("last");
    }
  }

  @Test
  void a_finished_http2_stream_does_not_hold_what_it_has_sent() {
    serve(HttpBudget.serverOptions(true));
    HttpClient client =
        vertx.createHttpClient(new HttpClientOptions().setProtocolVersion(HttpVersion.HTTP_2));
    Future<HttpClientResponse> response =
        ask(
            () ->
                client
                    .request(HttpMethod.GET, port, "127.0.0.1", "/")
                    .compose(HttpClientRequest::send));
    HttpServerResponse download = next().response();
    ask(() -> download.setChunked(true).write(Buffer.buffer(new byte[2 * MIB]))).await();

    run(
        () -> {
          response.result().exceptionHandler(closed -> {}).pause();
          download.end(Buffer.buffer(new byte[MIB / 2]));
          budget.tick();
        });

    assertThat(admitsResponse(MIB / 4)).isTrue();
    client.close().await();
  }

  @Test
  void a_pipelined_request_waits_until_the_previous_response_is_read() throws IOException {
    Socket client =
        connect(GET + "PUT / HTTP/1.1\r\nHost: localhost\r\nContent-Length: 2\r\n\r\nok");
    HttpServerRequest first = next();
    run(() -> first.response().end(Buffer.buffer(new byte[MIB])));
    run(() -> {});
    assertThat(requests).isEmpty();

    client.getInputStream().skipNBytes(MIB);

    HttpServerRequest second = next();
    Await.until(() -> ask(second::isEnded));
  }

  @Test
  void a_client_that_pipelines_without_limit_is_closed() throws IOException {
    assertThat(rest(connect(GET.repeat(2 * ClientConnection.PIPELINED_MAX)))).isEmpty();
  }

  @Test
  void connections_count_before_the_tls_handshake() throws Exception {
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(null, null);
    serve(
        new HttpServerOptions()
            .setSsl(true)
            .setSslHandshakeTimeout(3_600)
            .setKeyCertOptions(KeyCertOptions.wrap(keys)));

    for (int i = 0; i <= CONNECTIONS_MAX + ConnectionLimit.RESERVED; i++) {
      connect("");
    }

    assertThat(rest(clients.get(0))).isEmpty();
    assertThat(overloaded("connections")).isEqualTo(1);
  }

  @Test
  void unknown_methods_share_one_label() {
    registry.config().meterFilter(HttpBudget.methodLabels());
    List.of("GET", "BREW", "PRIME").forEach(name -> registry.counter("requests", "method", name));

    assertThat(registry.getMeters())
        .extracting(meter -> meter.getId().getTag("method"))
        .containsExactlyInAnyOrder("GET", "OTHER");
  }

  @Test
  void the_port_is_free_as_soon_as_the_shutdown_completes() {
    SocketAddress address = SocketAddress.inetSocketAddress(FreePorts.next(), "127.0.0.1");
    HttpServer server = vertx.createHttpServer().requestHandler(requests::add);
    ask(() -> budget.attach(server, address)).await();
    BusyLoop.occupy(((VertxInternal) vertx).acceptorEventLoopGroup());

    ask(() -> budget.shutdown(1)).await();

    assertThat(FreePorts.isFree(address.port())).isTrue();
  }
}
