package io.vertxraft.examples.guide;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;

/** Sends numbered orders over HTTP, each again and elsewhere until some service has taken it. */
final class OrderClient {
  private static final int AT_ONCE = 256;

  private final Vertx vertx;
  private final HttpClient http;
  private final List<Integer> ports;
  private final int orders;
  private final IntFunction<Buffer> order;
  private final AtomicInteger next = new AtomicInteger(1);
  private final AtomicInteger taken = new AtomicInteger();
  private final AtomicInteger refused = new AtomicInteger();
  private final Promise<Void> done = Promise.promise();

  /** Orders 1 to {@code orders}, none of which is sent yet. */
  OrderClient(Vertx vertx, List<Integer> ports, int orders, IntFunction<Buffer> order) {
    this.vertx = vertx;
    this.http = vertx.createHttpClient(new PoolOptions().setHttp1MaxSize(AT_ONCE));
    this.ports = ports;
    this.orders = orders;
    this.order = order;
  }

  /** Completes when all are taken. */
  Future<Void> start() {
    for (int i = 0; i < AT_ONCE; i++) {
      sendNext();
    }
    return done.future();
  }

  /** How often an order had to be sent again. */
  int refused() {
    return refused.get();
  }

  private void sendNext() {
    int number = next.getAndIncrement();
    if (number <= orders) {
      send(number, number);
    }
  }

  private void send(int number, int service) {
    http.request(HttpMethod.POST, ports.get(service % ports.size()), "127.0.0.1", "/")
        .compose(request -> request.send(order.apply(number)))
        .compose(OrderClient::read)
        .onSuccess(
            reply -> {
              if (taken.incrementAndGet() == orders) {
                done.complete();
              }
              sendNext();
            })
        .onFailure(
            cause -> {
              refused.incrementAndGet();
              vertx.setTimer(20, timer -> send(number, service + 1));
            });
  }

  private static Future<Buffer> read(HttpClientResponse response) {
    return response
        .body()
        .compose(
            body ->
                response.statusCode() == 200
                    ? Future.succeededFuture(body)
                    : Future.failedFuture(response.statusCode() + " " + body));
  }
}
