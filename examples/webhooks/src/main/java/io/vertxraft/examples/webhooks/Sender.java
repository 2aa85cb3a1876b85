package io.vertxraft.examples.webhooks;

import io.vertx.core.Future;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertxraft.app.Task;
import io.vertxraft.app.TaskWorker;
import io.vertxraft.examples.webhooks.Webhooks.Deliver;
import io.vertxraft.examples.webhooks.Webhooks.Finish;

/** Posts an event to the receiver. It follows no redirect, so no other address gets the event. */
final class Sender implements TaskWorker<Deliver> {
  private static final long TIMEOUT_MS = 10_000;

  private final HttpClient client;
  private final RequestOptions receiver;

  Sender(HttpClient client, String url) {
    this.client = client;
    this.receiver =
        new RequestOptions().setMethod(HttpMethod.POST).setAbsoluteURI(url).setTimeout(TIMEOUT_MS);
  }

  @Override
  public Future<Finish> run(Task<Deliver> task) {
    return client
        .request(receiver)
        .compose(
            request ->
                request
                    .putHeader("Content-Type", "application/json")
                    .putHeader("Webhook-Id", task.id().toString())
                    .send(task.value().event()))
        .compose(response -> outcome(task, response.statusCode()));
  }

  /** A failed future is retried. */
  static Future<Finish> outcome(Task<Deliver> task, int status) {
    return status >= 500 || status == 408 || status == 429
        ? Future.failedFuture("the receiver has answered " + status)
        : Future.succeededFuture(new Finish(task.id(), status, task.attempt()));
  }
}
