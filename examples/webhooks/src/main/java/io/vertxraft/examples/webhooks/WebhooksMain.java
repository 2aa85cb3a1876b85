package io.vertxraft.examples.webhooks;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.tracing.TracingOptions;
import io.vertxraft.GracefulStop;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.WorkerOptions;
import io.vertxraft.examples.webhooks.Webhooks.Deliver;
import java.util.Map;
import java.util.Objects;

/** One member with its HTTP API. While it leads, it delivers the events. */
public final class WebhooksMain {
  private WebhooksMain() {}

  /** Takes the API's port, and all other settings from the environment. */
  public static void main(String[] arguments) {
    try {
      start(Integer.parseInt(arguments[0]), System.getenv());
    } catch (Exception e) {
      // The threads of Vert.x would keep a failed process alive.
      System.err.println("the start has failed: " + e);
      System.exit(1);
    }
  }

  private static void start(int port, Map<String, String> settings) {
    String url =
        Objects.requireNonNull(
            settings.get("WEBHOOK_URL"), "set WEBHOOK_URL to the URL of the receivers");
    WorkerOptions retries =
        new WorkerOptions()
            .setTimeoutMs(10_000)
            .setAttemptsMax(Integer.parseInt(settings.getOrDefault("WEBHOOK_ATTEMPTS", "25")));

    Vertx vertx = Vertx.vertx(new VertxOptions().setTracingOptions(new TracingOptions()));
    HttpClient client =
        vertx.createHttpClient(new PoolOptions().setHttp1MaxSize(retries.getConcurrency()));
    RaftApp<Webhooks> app = new RaftApp<>(Webhooks.MODEL); // reads the RAFT_ variables
    app.worker(Deliver.class, retries, new Sender(client, url));

    HttpServer server = vertx.createHttpServer().requestHandler(new WebhooksApi(app).router(vertx));
    GracefulStop.install(vertx, server);
    vertx.deployVerticle(app).await();
    server.listen(port, settings.getOrDefault("HTTP_HOST", "127.0.0.1")).await();
  }
}
