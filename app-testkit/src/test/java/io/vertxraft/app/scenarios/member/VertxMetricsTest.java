package io.vertxraft.app.scenarios.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.json.JsonObject;
import io.vertx.micrometer.Label;
import io.vertx.micrometer.MicrometerMetricsFactory;
import io.vertx.micrometer.MicrometerMetricsOptions;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.scenarios.Shop;
import io.vertxraft.testkit.FreePorts;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The ports of a member in the metrics of the application's Vert.x. */
@Tag("integration")
class VertxMetricsTest {
  private final MeterRegistry registry = new SimpleMeterRegistry();
  private final MicrometerMetricsOptions metrics =
      new MicrometerMetricsOptions()
          .setEnabled(true)
          .setRegistryName("ports")
          .addLabels(Label.LOCAL);
  private final Vertx vertx =
      Vertx.builder()
          .with(new VertxOptions().setMetricsOptions(metrics))
          .withMetrics(new MicrometerMetricsFactory(registry))
          .build();

  @AfterEach
  void close() {
    vertx.close().await();
  }

  private int send(int port, HttpVersion version, boolean upgrades) {
    HttpClient client =
        vertx.createHttpClient(
            new HttpClientOptions().setProtocolVersion(version).setHttp2ClearTextUpgrade(upgrades));
    HttpClientResponse response =
        client
            .request(HttpMethod.GET, port, "127.0.0.1", "/health/live")
            .compose(HttpClientRequest::send)
            .await();
    assertThat(response.version()).isEqualTo(version);
    client.close().await();
    return response.statusCode();
  }

  @Test
  void portsAnswerEveryProtocolAndHaveTheirPlainAddress(@TempDir Path data) {
    int peers = FreePorts.next();
    int console = FreePorts.next();
    JsonObject config =
        JsonObject.of(
            "bootstrap",
            "auto",
            "nodeId",
            "n1",
            "members",
            "n1=127.0.0.1:" + peers,
            "data",
            data.toString(),
            "console",
            console);
    vertx.deployVerticle(new RaftApp<>(Shop.MODEL, new RaftAppOptions(config))).await();

    assertThat(send(console, HttpVersion.HTTP_1_1, false)).isEqualTo(200);
    assertThat(send(console, HttpVersion.HTTP_2, false)).isEqualTo(200);
    assertThat(send(console, HttpVersion.HTTP_2, true)).isEqualTo(200);
    send(peers, HttpVersion.HTTP_2, false);

    assertThat(registry.find("vertx.http.server.active.requests").meters())
        .extracting(meter -> meter.getId().getTag("method") + " " + meter.getId().getTag("local"))
        .containsOnly("GET 127.0.0.1:" + peers, "GET 127.0.0.1:" + console);
  }
}
