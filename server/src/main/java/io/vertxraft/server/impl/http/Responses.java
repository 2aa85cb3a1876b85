package io.vertxraft.server.impl.http;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.json.JsonObject;
import java.util.Locale;
import java.util.function.Supplier;

/** Writes responses, unless the client has disconnected. */
public final class Responses {
  private static final String RETRY_AFTER_SECONDS = "1";

  private final Supplier<String> leaderId;
  private final HttpBudget budget;

  Responses(Supplier<String> leaderId, HttpBudget budget) {
    this.leaderId = leaderId;
    this.budget = budget;
  }

  /** Returns the budget in which data routes reserve their bodies and responses. */
  public HttpBudget budget() {
    return budget;
  }

  /**
   * Tells the client to send no further request on this connection. HTTP/2 has only GOAWAY for
   * that, at which the client of JDK 17 aborts its requests, so it waits until the port closes.
   */
  static void askToReconnect(HttpServerRequest request) {
    if (request.version() != HttpVersion.HTTP_2) {
      request.response().putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE);
    }
  }

  public void json(HttpServerRequest request, int code, JsonObject body) {
    // A slow snapshot has already been answered with 202.
    if (request.response().headWritten()) {
      return;
    }
    request.response().putHeader(HttpHeaders.CONTENT_TYPE, "application/json");
    bytes(request, code, body.toBuffer().appendString("\n"));
  }

  public void problem(HttpServerRequest request, Problem problem) {
    HttpServerResponse response = request.response();
    if (response.headWritten()) {
      return;
    }
    if (problem.status() == 503) {
      response.putHeader(HttpHeaders.RETRY_AFTER, RETRY_AFTER_SECONDS);
    }
    json(request, problem.status(), problem.toJson(leaderId.get()));
  }

  public void methodNotAllowed(HttpServerRequest request, String allowed) {
    request.response().putHeader(HttpHeaders.ALLOW, allowed);
    problem(
        request,
        Problem.rejected(
            405,
            String.format(
                Locale.ROOT, "%s is not allowed here; use %s", request.method(), allowed)));
  }

  /** Ends the response with {@code body}, or for HEAD with nothing but its length. */
  public void bytes(HttpServerRequest request, int code, Buffer body) {
    HttpServerResponse response = request.response();
    if (response.ended() || response.closed()) {
      return;
    }
    response.setStatusCode(code);
    response.putHeader(HttpHeaders.CONTENT_LENGTH, Integer.toString(body.length()));
    if (HttpMethod.HEAD.equals(request.method())) {
      response.end();
    } else {
      response.end(body);
    }
  }
}
