package io.vertxraft.examples.webhooks;

import io.vertx.core.Future;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertxraft.app.Task;
import io.vertxraft.app.TaskWorker;
import io.vertxraft.examples.webhooks.Webhooks.Deliver;
import io.vertxraft.examples.webhooks.Webhooks.Finish;

/** Posts an event to its receiver. It follows no redirect, so no other address gets the event. */
final class Sender implements TaskWorker<Deliver> {
  private final HttpClient client;
  private final String url;

  /** Takes the URL of the receivers, in which {@code {receiver}} stands for the name of one. */
  Sender(HttpClient client, String url) {
    this.client = client;
    this.url = url;
  }

  @Override
  public Future<Finish> run(Task<Deliver> task) {
    String target = url.replace("{receiver}", task.value().receiver());
    return client
        .request(new RequestOptions().setMethod(HttpMethod.POST).setAbsoluteURI(target))
        .compose(request -> send(request, task))
        .compose(response -> outcome(task, response.statusCode()));
  }

  private static Future<HttpClientResponse> send(HttpClientRequest request, Task<Deliver> task) {
    task.cancelled().onSuccess(timedOut -> request.reset());
    return request
        .putHeader("Content-Type", "application/json")
        .putHeader("Webhook-Id", task.id().toString())
        .send(task.value().event());
  }

  /** A failed future is retried. */
  static Future<Finish> outcome(Task<Deliver> task, int status) {
    return status >= 500 || status == 408 || status == 429
        ? Future.failedFuture("the receiver has answered " + status)
        : Future.succeededFuture(new Finish(task.id(), status, task.attempt()));
  }
}
