package io.vertxraft.server.impl.http;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.impl.quorum.Observation;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * Serves {@code /health/stop?wait=SECONDS}, which answers when the {@link StopGate} lets the node
 * stop. Like the probes it needs no credentials, because a hook of Kubernetes can send none.
 */
final class StopRoute implements Handler<RoutingContext> {
  private static final String WAIT_SECONDS_DEFAULT = "600";
  private static final long SURVEY_SECONDS_MAX = 30;

  private final Vertx vertx;
  private final Responses responses;
  private final StopGate gate;

  StopRoute(Context context, Backend backend, Responses responses) {
    this.vertx = context.owner();
    this.responses = responses;
    this.gate =
        new StopGate(
            previous ->
                on(context, backend.survey(previous).timeout(SURVEY_SECONDS_MAX, TimeUnit.SECONDS)),
            intent -> backend.advertise(Observation.STOP_INTENT, intent),
            vertx::timer,
            new Random());
  }

  private static <T> Future<T> on(Context context, Future<T> future) {
    return Future.future(
        result -> future.onComplete(done -> context.runOnContext(v -> result.handle(done))));
  }

  @Override
  public void handle(RoutingContext context) {
    String seconds = context.request().getParam("wait", WAIT_SECONDS_DEFAULT);
    if (!seconds.matches("[1-9]\\d{0,5}")) {
      String message = format("wait is '%.20s'; expected seconds, from 1 to 999999", seconds);
      responses.problem(context.request(), Problem.rejected(400, message));
      return;
    }
    Promise<Boolean> mayStop = Promise.promise();
    long timer =
        vertx.setTimer(
            TimeUnit.SECONDS.toMillis(Long.parseLong(seconds)), id -> mayStop.tryComplete(false));
    context.addEndHandler(ended -> mayStop.tryFail("the caller has gone"));
    gate.await(mayStop);
    mayStop
        .future()
        .onComplete(done -> vertx.cancelTimer(timer))
        .onSuccess(
            may ->
                responses.json(context.request(), may ? 200 : 503, JsonObject.of("mayStop", may)));
  }
}
