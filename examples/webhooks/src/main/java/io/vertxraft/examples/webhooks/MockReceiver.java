package io.vertxraft.examples.webhooks;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;

/** Prints the events that it receives on loopback. */
public final class MockReceiver {
  private MockReceiver() {}

  /** Takes the port. */
  public static void main(String[] arguments) {
    int port = Integer.parseInt(arguments[0]);
    Vertx.vertx()
        .createHttpServer()
        .requestHandler(MockReceiver::print)
        .listen(port, "127.0.0.1")
        .onFailure(Throwable::printStackTrace)
        .onFailure(failure -> System.exit(1));
  }

  private static void print(HttpServerRequest request) {
    request
        .body()
        .onSuccess(
            event -> {
              System.out.println(
                  request.path() + " received " + request.getHeader("Webhook-Id") + " " + event);
              request.response().setStatusCode(204).end();
            });
  }
}
