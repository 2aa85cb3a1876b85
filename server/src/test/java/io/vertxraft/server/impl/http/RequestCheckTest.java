package io.vertxraft.server.impl.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.HostAndPort;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestCheckTest {
  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void close() {
    vertx.close().await();
  }

  @ParameterizedTest
  @CsvSource({"HTTP_1_1, false", "HTTP_2, false", "HTTP_2, true"})
  void everyProtocolAcceptsTheSameHosts(HttpVersion version, boolean upgrade) {
    RequestCheck check = new RequestCheck("--allowed-hosts", List.of("Console.example"), false);
    int port =
        vertx
            .createHttpServer()
            .requestHandler(
                request ->
                    request
                        .response()
                        .putHeader(
                            "verdict", request.version() + " " + (check.check(request) == null))
                        .end())
            .listen(0, "127.0.0.1")
            .await()
            .actualPort();
    HttpClientOptions options =
        new HttpClientOptions().setProtocolVersion(version).setHttp2ClearTextUpgrade(upgrade);
    Map.of("localhost", true, "console.EXAMPLE", true, "other.example", false)
        .forEach(
            (host, accepted) -> {
              HttpClient client = vertx.createHttpClient(options);
              String verdict =
                  client
                      .request(HttpMethod.GET, port, "127.0.0.1", "/raft/")
                      .compose(request -> request.authority(HostAndPort.create(host, port)).send())
                      .await()
                      .getHeader("verdict");
              assertThat(verdict).as(host).isEqualTo(version + " " + accepted);
              client.close().await();
            });
  }
}
