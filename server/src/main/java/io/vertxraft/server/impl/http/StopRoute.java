package io.vertxraft.server.impl.http;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Serves {@code /health/stop?wait=SECONDS}, which answers when the {@link StopGate} lets the node
 * stop. Like the probes it needs no credentials, because a hook of Kubernetes can send none.
 *
 * <p>Only the node's own hook announces a stop to the peers. Any other request is a question, which
 * gets the same answer and changes nothing.
 */
final class StopRoute implements Handler<RoutingContext> {
  private static final String WAIT_SECONDS_DEFAULT = "600";
  private static final long SURVEY_SECONDS_MAX = 30;

  /** How the user agent of the kubelet's hooks begins, unlike that of its probes. */
  private static final String KUBELET_HOOK = "kube-lifecycle/";

  private final Vertx vertx;
  private final Responses responses;
  private final StopGate hooks;
  private final StopGate questions;

  StopRoute(Context context, Backend backend, Responses responses) {
    this.vertx = context.owner();
    this.responses = responses;
    Function<StopSurvey, Future<StopSurvey>> survey =
        previous ->
            on(context, backend.survey(previous).timeout(SURVEY_SECONDS_MAX, TimeUnit.SECONDS));
    Consumer<StopIntent> advertise = intent -> intent.advertise(backend::advertise);
    this.hooks = new StopGate(survey, advertise, vertx::timer, new Random());
    this.questions = new StopGate(survey, intent -> {}, vertx::timer, new Random());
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
    HttpServerRequest request = context.request();
    String leaving = request.getParam("leaving", "false");
    if (!leaving.matches("true|false")) {
      String message = format("leaving is '%.20s'; expected true or false", leaving);
      responses.problem(request, Problem.rejected(400, message));
      return;
    }
    if (leaving.equals("true") && !isFromThisMachine(request)) {
      String message =
          "only this machine may say that its node is leaving: call 127.0.0.1, or omit leaving";
      responses.problem(request, Problem.rejected(403, message));
      return;
    }
    String agent = Objects.toString(request.getHeader(HttpHeaders.USER_AGENT), "");
    boolean isHook = leaving.equals("true") || agent.startsWith(KUBELET_HOOK);
    answer(context, isHook ? hooks : questions, Long.parseLong(seconds));
  }

  /**
   * A caller on this machine has the address that it calls, also if the port is not on loopback.
   */
  private static boolean isFromThisMachine(HttpServerRequest request) {
    HttpConnection connection = request.connection();
    return connection.remoteAddress().hostAddress().equals(connection.localAddress().hostAddress());
  }

  private void answer(RoutingContext context, StopGate gate, long seconds) {
    Promise<Boolean> mayStop = Promise.promise();
    long timer =
        vertx.setTimer(TimeUnit.SECONDS.toMillis(seconds), id -> mayStop.tryComplete(false));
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
