package io.vertxraft.cli.impl.http;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.cli.impl.http.Endpoint.Reply;
import io.vertxraft.cli.impl.http.Endpoint.Request;
import io.vertxraft.cli.impl.output.PlainText;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A client of the console's HTTP API. Failures are thrown as {@link ConsoleException}.
 *
 * <p>Of several endpoints it prefers a data member to a witness, then one that knows a leader, and
 * fails over when a request gets no answer. An action that may have been received is never sent
 * again. Only the endpoints that the user has named are contacted, so credentials go nowhere else.
 */
public final class ConsoleClient {
  private static final int PROBE_SECONDS = 3;
  private static final int POLL_SECONDS = 10;
  private static final int ACTION_WAIT_SECONDS = 1;
  private static final long POLL_MS = 250;

  private final List<Endpoint> endpoints;
  private final int timeoutSeconds;
  private final boolean isTimeoutSet;
  private final long beganNanos = System.nanoTime();
  private int current;
  private boolean selected;
  private String preferredMember;

  /**
   * Creates a client.
   *
   * @param timeoutSeconds the limit of each request
   * @param isTimeoutSet whether the user has set it, in which case it also limits a whole action
   */
  ConsoleClient(List<Endpoint> endpoints, int timeoutSeconds, boolean isTimeoutSet) {
    this.endpoints = endpoints;
    this.timeoutSeconds = timeoutSeconds;
    this.isTimeoutSet = isTimeoutSet;
  }

  /** Returns the address of the endpoint in use. */
  public ConsoleAddress address() {
    return endpoints.get(current).address();
  }

  public boolean hasSeveralEndpoints() {
    return endpoints.size() > 1;
  }

  public int timeoutSeconds() {
    return timeoutSeconds;
  }

  /** Returns whether the user has set a timeout and the command has used it up. */
  public boolean isOutOfTime() {
    return isTimeoutSet && secondsSince(beganNanos) >= timeoutSeconds;
  }

  /**
   * Selects an endpoint again before the next request.
   *
   * @param nodeId the member whose console to prefer, or null for one that knows a leader
   */
  public void reselect(String nodeId) {
    preferredMember = nodeId;
    selected = false;
  }

  /**
   * Returns a client of the endpoints that answer now, so that a paused node delays no failover.
   */
  public ConsoleClient answering() {
    List<Endpoint> alive =
        endpoints.stream().filter(endpoint -> probe(endpoint, "capabilities") != null).toList();
    return alive.isEmpty() ? this : new ConsoleClient(alive, timeoutSeconds, isTimeoutSet);
  }

  /** Probes briefly, because a paused or partitioned member still accepts connections. */
  private void select() {
    List<Integer> dataMembers = new ArrayList<>();
    List<Integer> witnesses = new ArrayList<>();
    for (int i = 0; i < endpoints.size(); i++) {
      int index = (current + i) % endpoints.size();
      Reply health = probe(endpoints.get(index), "health");
      if (health == null || !health.has("seenFrom")) {
        continue;
      }
      boolean isWitness = Boolean.TRUE.equals(health.body().getValue("witness"));
      if (preferredMember == null
          ? health.isOk() && !isWitness
          : preferredMember.equals(health.body().getValue("seenFrom"))) {
        current = index;
        return;
      }
      (isWitness ? witnesses : dataMembers).add(index);
    }
    current = Stream.concat(dataMembers.stream(), witnesses.stream()).findFirst().orElse(current);
  }

  private Reply probe(Endpoint endpoint, String route) {
    try {
      return endpoint.call(Request.get(route, Map.of()), Math.min(timeoutSeconds, PROBE_SECONDS));
    } catch (ConsoleException e) {
      // The request that follows reports the failure, if it matters.
      return null;
    }
  }

  private <T> T withFailover(Function<Endpoint, T> request) {
    if (!selected && hasSeveralEndpoints()) {
      select();
    }
    selected = true;
    List<String> failures = new ArrayList<>();
    while (failures.size() < endpoints.size()) {
      try {
        return request.apply(endpoints.get(current));
      } catch (ConsoleException e) {
        if (!e.isRetriable() || !hasSeveralEndpoints()) {
          throw e;
        }
        failures.add(e.getMessage());
        current = (current + 1) % endpoints.size();
      }
    }
    String separator = System.lineSeparator() + "  ";
    throw ConsoleException.unreachable(
        format("all %d endpoints failed:", endpoints.size())
            + separator
            + String.join(separator, failures));
  }

  /** Sends a GET request and returns its JSON body. */
  public JsonObject get(String route, Map<String, String> query) {
    return get(route, query, null);
  }

  /** Like {@link #get(String, Map)}, but accepts any status if the body has {@code answerKey}. */
  public JsonObject get(String route, Map<String, String> query, String answerKey) {
    return withFailover(
        endpoint -> {
          Reply reply = endpoint.call(Request.get(route, query), timeoutSeconds);
          if (!reply.isOk() && (answerKey == null || !reply.has(answerKey))) {
            throw endpoint.trouble(route, reply, timeoutSeconds);
          }
          return reply.body();
        });
  }

  /** Returns a quick answer of the endpoint in use, or an empty object if there is none. */
  public JsonObject peek(String route) {
    Reply reply = probe(endpoints.get(current), route);
    return reply != null && reply.isOk() ? reply.body() : new JsonObject();
  }

  /**
   * Runs an action. A long one is polled, because servers and proxies close idle connections.
   *
   * @param query {@code dryRun}, or the version that was {@code previewed}, or nothing
   * @param running receives the console's response repeatedly while the action runs
   * @return the console's response with its {@code outcome}, even if the action was refused or
   *     failed
   */
  public JsonObject act(
      String action,
      JsonObject parameters,
      Map<String, String> query,
      Consumer<JsonObject> running) {
    Request start =
        new Request(
            "actions/" + action,
            query,
            Map.of("Prefer", "respond-async, wait=" + ACTION_WAIT_SECONDS),
            RequestBody.of(parameters),
            query.containsKey("dryRun") ? null : action);
    JsonObject answer = withFailover(endpoint -> outcome(endpoint, start, timeoutSeconds));
    Endpoint runner = endpoints.get(current);
    while ("RUNNING".equals(answer.getString("outcome"))) {
      running.accept(answer);
      if (isOutOfTime()) {
        throw ConsoleException.unreachable(
            format(
                "%s has not finished within %d s and continues on %s: follow it with"
                    + " 'raftctl watch', or raise --timeout",
                action, timeoutSeconds, PlainText.text(answer.getString("seenFrom"))));
      }
      answer = poll(runner, action, answer.getString("runId"));
    }
    return answer;
  }

  /** Asks for the state of a run, and tolerates a short loss of the connection. */
  private JsonObject poll(Endpoint runner, String action, String runId) {
    int seconds = Math.min(timeoutSeconds, POLL_SECONDS);
    long firstNanos = System.nanoTime();
    while (true) {
      pause(POLL_MS);
      try {
        return outcome(runner, Request.get("runs/" + runId, Map.of()), seconds);
      } catch (ConsoleException e) {
        if (!e.isRetriable() || secondsSince(firstNanos) >= seconds) {
          throw e.outcomeUnknown(action);
        }
      }
    }
  }

  private static JsonObject outcome(Endpoint endpoint, Request request, int seconds) {
    Reply reply = endpoint.call(request, seconds);
    if (reply.has("outcome")) {
      return reply.body();
    }
    ConsoleException failure = endpoint.trouble(request.route(), reply, seconds);
    // Only a client error proves that nothing ran: a proxy sends 5xx after forwarding a request.
    boolean mayHaveRun =
        request.action() != null && (reply.status() < 300 || reply.status() >= 500);
    throw mayHaveRun ? failure.outcomeUnknown(request.action()) : failure;
  }

  /** Sends a request for rows. One that may change them is not repeated once it was sent. */
  public JsonObject rows(String operation, JsonObject body, boolean mayChange) {
    String route = "rows/" + operation;
    Request request =
        new Request(route, Map.of(), Map.of(), RequestBody.of(body), mayChange ? route : null);
    return withFailover(
        endpoint -> {
          Reply reply = endpoint.call(request, timeoutSeconds);
          if (reply.isOk()) {
            return reply.body();
          } else if (reply.has("code") && "REFUSED".equals(reply.body().getValue("outcome"))) {
            String error = PlainText.text(reply.body().getValue("error"));
            if (reply.status() == 503) {
              throw ConsoleException.unreachable(error);
            }
            throw new ConsoleException(
                reply.status() == 400 ? ExitCodes.USAGE : ExitCodes.REFUSED, error);
          }
          ConsoleException failure = endpoint.trouble(route, reply, timeoutSeconds);
          throw mayChange && reply.status() >= 500 ? failure.outcomeUnknown(route) : failure;
        });
  }

  /** Opens an unbounded response stream. The timeout applies only to the response headers. */
  public InputStream open(String route, Map<String, String> headers) throws IOException {
    Request request = new Request(route, Map.of(), headers, null, null);
    return withFailover(endpoint -> endpoint.stream(request, timeoutSeconds)).unbounded(0).body();
  }

  /** Starts a download, which must be complete within the timeout. */
  public HttpExchange download(String route) {
    return withFailover(endpoint -> endpoint.stream(Request.get(route, Map.of()), timeoutSeconds));
  }

  /**
   * Starts the download of a backup. The timeout applies to its preparation.
   *
   * @param silenceSeconds the limit of each read
   */
  public HttpExchange backup(JsonObject parameters, int silenceSeconds) {
    return withFailover(endpoint -> endpoint.backup(parameters, timeoutSeconds))
        .unbounded(1_000 * (isTimeoutSet ? timeoutSeconds : silenceSeconds));
  }

  /**
   * Sends a body that is not JSON, and returns the response.
   *
   * @param action what the request does, or null if it is safe to repeat
   */
  public JsonObject upload(
      String route,
      Map<String, String> query,
      Map<String, String> headers,
      RequestBody body,
      String action) {
    Request request = new Request(route, query, headers, body, action);
    return withFailover(
        endpoint -> {
          Reply reply = endpoint.call(request, timeoutSeconds);
          if (reply.isOk()) {
            return reply.body();
          }
          // The console's own error states the outcome, but that of a proxy does not.
          if (reply.status() == 500 && reply.has("error")) {
            throw new ConsoleException(
                ExitCodes.USAGE, PlainText.text(reply.body().getValue("error")));
          }
          ConsoleException failure = endpoint.trouble(route, reply, timeoutSeconds);
          throw action != null && reply.status() >= 500 ? failure.outcomeUnknown(action) : failure;
        });
  }

  /** Returns the exception for a response that was not complete within the timeout. */
  public ConsoleException late(Exception cause) {
    return new ConsoleException(
        ExitCodes.UNREACHABLE, endpoints.get(current).late(timeoutSeconds), cause);
  }

  /** Waits between two requests. */
  public static void pause(long millis) {
    try {
      TimeUnit.MILLISECONDS.sleep(millis);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ConsoleException(ExitCodes.UNREACHABLE, "interrupted", e);
    }
  }

  /** Returns the whole seconds since a {@link System#nanoTime()}. */
  public static long secondsSince(long nanos) {
    return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - nanos);
  }
}
