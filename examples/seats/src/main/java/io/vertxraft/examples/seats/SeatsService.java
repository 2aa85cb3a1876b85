package io.vertxraft.examples.seats;

import io.vertx.core.Vertx;
import io.vertx.core.net.SocketAddress;
import io.vertxraft.GracefulStop;
import io.vertxraft.app.RaftApp;
import java.util.List;
import java.util.Objects;

/** One node behind a load balancer, as {@code examples/kubernetes/seats.yaml} runs it. */
public final class SeatsService {
  private SeatsService() {}

  /** Takes all settings from the environment, where the member finds its {@code RAFT_} options. */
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
    Vertx vertx = Vertx.vertx();
    GracefulStop.install(vertx)
        .setDelayMs(Long.parseLong(variable("STOP_DELAY_MS")))
        .setTimeoutMs(Long.parseLong(variable("STOP_TIMEOUT_MS")));
    RaftApp<Theatre> app = new RaftApp<>(Theatre.MODEL);
    SeatsNode.sendTicketsWhileLeader(app);
    int port = Integer.parseInt(variable("HTTP_PORT"));
    SocketAddress address = SocketAddress.inetSocketAddress(port, variable("HTTP_HOST"));

    // The API comes first, because requests arrive as soon as the member is ready.
    vertx.deployVerticle(new SeatsApi(app, address, List.of())).await();
    vertx.deployVerticle(app).await();
  }

  private static String variable(String name) {
    return Objects.requireNonNull(System.getenv(name), "set the environment variable " + name);
  }
}
