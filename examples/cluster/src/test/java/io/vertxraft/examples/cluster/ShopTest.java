package io.vertxraft.examples.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.net.SocketAddress;
import io.vertx.ext.healthchecks.HealthChecks;
import io.vertx.ext.healthchecks.Status;
import io.vertxraft.tools.harness.FreePorts;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShopTest {
  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void stop() {
    vertx.close().await();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/health", "/health/serving", "/health/serving/"})
  void aProbeReportsReadinessAndCreatesNoSession(String path) throws Exception {
    AtomicBoolean ready = new AtomicBoolean();
    HealthChecks readiness =
        HealthChecks.create(vertx)
            .register("cluster", result -> result.complete(new Status().setOk(ready.get())));
    int port = FreePorts.next();
    SocketAddress address = SocketAddress.inetSocketAddress(port, "127.0.0.1");
    vertx.deployVerticle(new Shop("n1", address, readiness)).await();
    HttpClient client = HttpClient.newHttpClient();
    HttpRequest probe = HttpRequest.newBuilder(URI.create("http://" + address + path)).build();

    assertThat(client.send(probe, HttpResponse.BodyHandlers.discarding()).statusCode())
        .isEqualTo(503);

    ready.set(true);
    HttpResponse<Void> response = client.send(probe, HttpResponse.BodyHandlers.discarding());
    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(response.headers().firstValue("Set-Cookie")).isEmpty();
  }
}
