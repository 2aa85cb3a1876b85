package io.vertxraft.examples.guide;

import io.vertx.core.Future;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.RaftException;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftVerticle;
import io.vertxraft.StateMachine;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.spi.Transport;

class OrderService extends RaftVerticle {
  private final HttpServerOptions http;

  OrderService(
      HttpServerOptions http,
      RaftOptions options,
      StateMachine orders,
      RaftStorage storage,
      Transport transport) {
    super(options, orders, storage, transport);
    this.http = http;
  }

  @Override
  public Future<?> start() {
    // The server shares the member's event loop.
    return super.start()
        .compose(started -> vertx.createHttpServer(http).requestHandler(this::take).listen());
  }

  private void take(HttpServerRequest request) {
    request
        .body()
        .compose(node()::apply)
        .onSuccess(request.response()::end)
        .onFailure(failure -> refuse(request.response(), failure));
  }

  private void refuse(HttpServerResponse response, Throwable failure) {
    int status = 500; // outcome unknown
    if (failure instanceof CommandRefusedException) {
      status = 422; // refused by the state machine
    } else if (failure instanceof RaftException.Rejected) {
      status = 503; // safe to retry
    }
    response.setStatusCode(status).end(failure.getMessage());
  }
}
