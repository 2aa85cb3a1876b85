package io.vertxraft.console.impl.access;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import io.vertxraft.console.AccessRole;
import io.vertxraft.console.Caller;
import java.util.List;
import java.util.Set;

/**
 * The response to a request that is not admitted.
 *
 * @param status 401 or 403
 * @param body the JSON body, which the sender may extend
 */
public record Denial(int status, JsonObject body) {
  private static final List<String> CHALLENGES =
      List.of("Basic realm=\"vertx-raft\", charset=\"UTF-8\"", "Bearer realm=\"vertx-raft\"");
  private static final Set<HttpMethod> SAFE =
      Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS);

  /** Returns the denial of a request that needs a role, or null if it is admitted. */
  public static Denial of(HttpServerRequest request, Caller caller, AccessRole required) {
    if (caller.role() == null) {
      return withoutRole(request, caller);
    }
    if (!caller.has(required)) {
      Denial denial = error(403, tooLow(caller, required));
      denial.body.put("user", caller.name()).put("role", caller.role().label());
      denial.body.put("requiredRole", required.label());
      return denial;
    }
    boolean mayBeForged =
        caller.name() != null
            && !SAFE.contains(request.method())
            && !PresentedCredentials.isBearer(request.getHeader(HttpHeaders.AUTHORIZATION));
    String foreign = mayBeForged ? CrossSite.whyForeign(request) : null;
    return foreign == null ? null : error(403, foreign);
  }

  private static Denial withoutRole(HttpServerRequest request, Caller caller) {
    if (caller.name() != null) {
      return error(
          403, format("user '%s' has no role here: add it to the credentials file", caller.name()));
    }
    return error(
        401,
        request.headers().contains(HttpHeaders.AUTHORIZATION)
            ? "the token is unknown, or belongs to another user: check the credentials file"
            : "authentication is required: send 'Authorization: Bearer TOKEN', or a client"
                + " certificate that the credentials file lists");
  }

  private static String tooLow(Caller caller, AccessRole required) {
    return format(
        "this needs the role %s, but user '%s' has the role %s",
        required.label(), caller.name(), caller.role().label());
  }

  private static Denial error(int status, String message) {
    return new Denial(status, new JsonObject().put("error", message));
  }

  /** Returns the reason. */
  public String message() {
    return body.getString("error");
  }

  /** Sends the response, unless the client has disconnected. */
  public void send(HttpServerResponse response) {
    if (response.closed() || response.headWritten()) {
      return;
    }
    if (status == 401) {
      CHALLENGES.forEach(challenge -> response.headers().add("WWW-Authenticate", challenge));
    }
    response
        .setStatusCode(status)
        .putHeader(HttpHeaders.CONTENT_TYPE, "application/json")
        .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
        .end(body.encode() + "\n");
  }
}
