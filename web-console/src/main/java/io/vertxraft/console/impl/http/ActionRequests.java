package io.vertxraft.console.impl.http;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.console.ActionAuthorizer;
import io.vertxraft.console.impl.access.CrossSite;
import io.vertxraft.console.impl.actions.ActionRuns;
import io.vertxraft.console.impl.text.WrongParameter;
import io.vertxraft.impl.text.Words;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Admits action requests. Cross-site request forgery checks and format checks come first, then the
 * application's authorizer.
 */
final class ActionRequests {
  static final String HEADER = "X-Raft-Console";
  private static final int BODY_BYTES_MAX = 16 * 1024;

  /** RFC 7240: {@code Prefer: respond-async, wait=10}. */
  private static final Pattern WAIT = Pattern.compile("\\bwait=(\\d{1,5})\\b");

  private static final long WAIT_SECONDS_DEFAULT = 10;

  private final ActionAuthorizer authorizer;
  private final Denials denials;

  /** Audits the requests that the authorizer denies. */
  interface Denials {
    void record(RoutingContext request, String action, String why);
  }

  ActionRequests(ActionAuthorizer authorizer, Denials denials) {
    this.authorizer = authorizer;
    this.denials = denials;
  }

  /** Responds to a request for an action that does not exist. */
  static void unknown(RoutingContext request, String name, List<String> names) {
    Responses.error(
        request,
        404,
        format(
            "there is no action '%s'; the actions are %s", Words.plain(name), Words.list(names)));
  }

  /** Checks the headers, and responds if they are not acceptable. */
  static boolean admits(RoutingContext request) {
    if (!isSameSite(request)) {
      return false;
    }
    String type = request.request().getHeader("Content-Type");
    if (type == null || !type.toLowerCase(Locale.ROOT).matches("application/json\\s*(;.*)?")) {
      Responses.error(request, 415, "send JSON with 'Content-Type: application/json'");
      return false;
    }
    return true;
  }

  /** Responds if a request may be cross-site. */
  static boolean isSameSite(RoutingContext request) {
    String foreign = whyForeign(request.request());
    if (foreign != null) {
      Responses.error(request, 403, foreign);
    }
    return foreign == null;
  }

  /** Reads the body, and passes the request on if it is well-formed and authorized. */
  void read(RoutingContext request, String action, Consumer<ActionRuns.Call> next) {
    RequestBodies.read(request, BODY_BYTES_MAX)
        .onSuccess(body -> parsed(request, action, body, next))
        .onFailure(
            cause -> {
              int status = cause instanceof RequestBodies.TooLarge ? 413 : 400;
              Responses.error(request, status, cause.getMessage());
            });
  }

  /** Returns how long the client wants to wait for an action; 0 means until it finishes. */
  private static long waitMs(HttpServerRequest request) {
    String prefer = String.join(",", request.headers().getAll("Prefer")).toLowerCase(Locale.ROOT);
    if (!prefer.contains("respond-async")) {
      return 0;
    }
    Matcher wait = WAIT.matcher(prefer);
    return Math.max(
        1, 1_000 * (wait.find() ? Long.parseLong(wait.group(1)) : WAIT_SECONDS_DEFAULT));
  }

  /** Returns why a request may be cross-site, or null. */
  private static String whyForeign(HttpServerRequest request) {
    if (!"1".equals(request.getHeader(HEADER))) {
      return format(
          "the header '%s: 1' is missing; it is required to prevent cross-site requests", HEADER);
    }
    return CrossSite.whyForeign(request);
  }

  private void parsed(
      RoutingContext request, String action, Buffer body, Consumer<ActionRuns.Call> next) {
    JsonObject parameters;
    try {
      parameters = new JsonObject(body);
    } catch (DecodeException | ClassCastException e) {
      Responses.error(
          request, 400, "the body is not a JSON object of parameters; send {} for none");
      return;
    }
    authorize(request, action, parameters, next);
  }

  /** Passes a request on if it is authorized. */
  void authorize(
      RoutingContext request,
      String action,
      JsonObject parameters,
      Consumer<ActionRuns.Call> next) {
    String dryRun = request.request().getParam("dryRun", "false");
    if (!dryRun.equals("true") && !dryRun.equals("false")) {
      Responses.badRequest(
          request,
          new WrongParameter(
              "dryRun", format("dryRun is '%s': it must be true or false", Words.plain(dryRun))));
      return;
    }
    Context own = request.vertx().getOrCreateContext();
    Future.succeededFuture()
        .compose(v -> authorizer.authorize(request, action))
        .onComplete(
            done ->
                own.runOnContext(
                    v -> {
                      if (done.succeeded()) {
                        String who = done.result();
                        next.accept(
                            new ActionRuns.Call(
                                parameters,
                                who == null || who.isBlank() ? "unknown" : who,
                                "true".equals(dryRun),
                                request.request().getParam("previewed"),
                                waitMs(request.request())));
                      } else {
                        deny(request, action, done.cause());
                      }
                    }));
  }

  private void deny(RoutingContext request, String action, Throwable cause) {
    String why = cause.getMessage() == null ? "access denied" : Words.plain(cause.getMessage());
    denials.record(request, action, why);
    Responses.error(request, 403, format("%s is not allowed: %s", action, why));
  }
}
