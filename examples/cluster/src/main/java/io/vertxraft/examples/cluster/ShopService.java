package io.vertxraft.examples.cluster;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.http.ClientAuth;
import io.vertxraft.GracefulStop;
import io.vertxraft.cluster.RaftClusterManager;
import io.vertxraft.coordination.CoordinationOptions;
import java.util.Objects;

/** One node with an embedded voter, as {@code examples/kubernetes/shop.yaml} runs it. */
public final class ShopService {
  private ShopService() {}

  /** Takes all settings from the environment, including the {@code VERTX_RAFT_} options. */
  public static void main(String[] arguments) {
    try {
      start();
    } catch (Exception e) {
      // The threads of Vert.x would keep a failed process alive, and nothing would restart it.
      System.err.println("the start has failed: " + e);
      System.exit(1);
    }
  }

  private static void start() {
    CoordinationOptions options =
        CoordinationOptions.load()
            .orElseThrow(() -> new IllegalStateException("set the VERTX_RAFT_ variables"));
    // The voter's certificate is valid for both ends of a connection.
    EventBusOptions eventBus =
        new EventBusOptions()
            .setHost(variable("EVENT_BUS_HOST"))
            .setPort(Integer.parseInt(variable("EVENT_BUS_PORT")))
            .setSsl(true)
            .setKeyCertOptions(options.getTransport().getKeyCertOptions())
            .setTrustOptions(options.getTransport().getTrustOptions())
            .setTrustAll(false)
            .setClientAuth(ClientAuth.REQUIRED);
    Vertx vertx =
        Vertx.builder()
            .with(new VertxOptions().setEventBusOptions(eventBus))
            .withClusterManager(new RaftClusterManager(options))
            .buildClustered()
            .await();
    GracefulStop.install(vertx)
        .setDelayMs(Long.parseLong(variable("STOP_DELAY_MS")))
        .setTimeoutMs(Long.parseLong(variable("STOP_TIMEOUT_MS")));

    int port = Integer.parseInt(variable("HTTP_PORT"));
    ShopNode.deployShop(vertx, options.getVoterId(), variable("HTTP_HOST"), port);
  }

  private static String variable(String name) {
    return Objects.requireNonNull(System.getenv(name), "set the environment variable " + name);
  }
}
