package io.vertxraft.cli.impl.http;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.cli.impl.output.PlainText;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/** One console that the user has named. Sends requests to it, and explains their failures. */
final class Endpoint {
  private static final int BODY_BYTES_MAX = 64 * 1024 * 1024;
  private static final String CAPABILITIES = "capabilities";

  /** The actions of a group that a host of a newer release runs on all groups. */
  private static final Set<String> ALL_GROUPS_ROUTES =
      Set.of("actions/read-only", "actions/finalize-upgrade");

  private static final Pattern HOST_ROUTES =
      Pattern.compile(
          "nodes|restore|actions/(set-replica-count|(create|destroy)-group|(stop|start|move)-replica|(un)?drain|decommission|move-node|(cancel-)?rebalance)");

  private final Map<String, String> headers;
  private final ClientTls tls;
  private final String wantedGroup;
  private ConsoleAddress address;
  private boolean resolved;

  /** The address of the multi-group console, if {@link #address} is that of one of its groups. */
  private ConsoleAddress root;

  /**
   * A request.
   *
   * @param route the path below {@code api/v1/}
   * @param body the body of a POST, or null for a GET
   * @param action the action that the request starts, or null if it is safe to repeat
   */
  record Request(
      String route,
      Map<String, String> query,
      Map<String, String> headers,
      RequestBody body,
      String action) {
    static Request get(String route, Map<String, String> query) {
      return new Request(route, query, Map.of(), null, null);
    }

    static Request post(String route, JsonObject body) {
      return new Request(route, Map.of(), Map.of(), RequestBody.of(body), null);
    }
  }

  /**
   * A complete response.
   *
   * @param body null unless it is a JSON object
   */
  record Reply(int status, JsonObject body, String location) {
    boolean isOk() {
      return status == 200 && body != null;
    }

    boolean has(String key) {
      return body != null && body.containsKey(key);
    }
  }

  /**
   * Creates an endpoint without contacting it.
   *
   * @param headers sent with every request
   * @param tls null for plain HTTP
   * @param wantedGroup the value of {@code --group}, or null
   */
  Endpoint(ConsoleAddress address, Map<String, String> headers, ClientTls tls, String wantedGroup) {
    this.address = address;
    this.headers = headers;
    this.tls = tls;
    this.wantedGroup = wantedGroup;
  }

  ConsoleAddress address() {
    return address;
  }

  /** Sends a request and returns its response, whatever the status. */
  Reply call(Request request, int seconds) {
    resolve(seconds);
    return fetch(address, request, seconds);
  }

  /** Sends a request and returns a response with status 200, whose body is not yet read. */
  HttpExchange stream(Request request, int seconds) {
    resolve(seconds);
    return requireOk(send(address, request, seconds), request, seconds);
  }

  /** Starts a backup. A host without a replica of the wanted group relays it from another node. */
  HttpExchange backup(JsonObject parameters, int seconds) {
    resolve(seconds);
    Request request = Request.post("backup", parameters);
    HttpExchange exchange = send(address, request, seconds);
    if (exchange.status() == 421 && root != null) {
      exchange.close();
      exchange =
          send(root, Request.post("backup", parameters.copy().put("group", wantedGroup)), seconds);
    }
    return requireOk(exchange, request, seconds);
  }

  private HttpExchange requireOk(HttpExchange exchange, Request request, int seconds) {
    if (exchange.status() == 200) {
      return exchange;
    }
    throw trouble(request.route(), read(exchange, request, seconds), seconds);
  }

  /** Completes the address with the default mount path and the group, where they are needed. */
  private void resolve(int seconds) {
    if (resolved) {
      return;
    }
    Request capabilities = Request.get(CAPABILITIES, Map.of());
    if (!address.hasPath()) {
      ConsoleAddress usual = address.withDefaultPath();
      if (!fetch(address, capabilities, seconds).has("apiVersion")
          && fetch(usual, capabilities, seconds).status() != 404) {
        address = usual;
      }
    }
    if (wantedGroup != null) {
      JsonObject console = capabilities(seconds);
      String only = console.getString("groupId");
      if ("groups".equals(console.getString("kind"))) {
        root = address;
        address = address.group(wantedGroup);
      } else if (only != null && !only.equals(wantedGroup)) {
        throw new ConsoleException(
            ExitCodes.USAGE,
            format(
                "the console at %s serves group '%s', not '%s': omit --group, or use the --url of another console",
                address, PlainText.text(only), PlainText.text(wantedGroup)));
      }
    }
    resolved = true;
  }

  private JsonObject capabilities(int seconds) {
    Reply reply = fetch(address, Request.get(CAPABILITIES, Map.of()), seconds);
    if (!reply.isOk()) {
      throw trouble(CAPABILITIES, reply, seconds);
    }
    return reply.body();
  }

  private Reply fetch(ConsoleAddress at, Request request, int seconds) {
    return read(send(at, request, seconds), request, seconds);
  }

  private HttpExchange send(ConsoleAddress at, Request request, int seconds) {
    Map<String, String> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    all.put("User-Agent", "raftctl");
    all.putAll(headers);
    all.putAll(request.headers());
    if (request.body() != null) {
      all.put("Content-Type", request.body().type());
      all.put("X-Raft-Console", "1");
    }
    HttpExchange exchange = new HttpExchange(1_000L * seconds);
    try {
      exchange.send(at.endpoint(request.route(), request.query()), tls, all, request.body());
      return exchange;
    } catch (IOException e) {
      exchange.close();
      throw failed(request, exchange, e, seconds);
    }
  }

  private Reply read(HttpExchange exchange, Request request, int seconds) {
    try (exchange;
        InputStream body = exchange.body()) {
      String text = new String(body.readNBytes(BODY_BYTES_MAX), StandardCharsets.UTF_8);
      return new Reply(exchange.status(), json(text), exchange.header("Location"));
    } catch (IOException e) {
      throw failed(request, exchange, e, seconds);
    }
  }

  private static JsonObject json(String text) {
    try {
      return text.stripLeading().startsWith("{") ? new JsonObject(text) : null;
    } catch (DecodeException e) {
      return null;
    }
  }

  // --- explanations -----------------------------------------------------------------------------

  private ConsoleException failed(
      Request request, HttpExchange exchange, IOException cause, int seconds) {
    ConsoleException failure =
        new ConsoleException(
            ExitCodes.UNREACHABLE, explain(cause, exchange.wasSent(), seconds), cause);
    return request.action() != null && exchange.wasSent()
        ? failure.outcomeUnknown(request.action())
        : failure;
  }

  String late(int seconds) {
    return format(
        "%s sent no complete response within %d s: check the member, or raise --timeout",
        address, seconds);
  }

  private String explain(IOException cause, boolean wasSent, int seconds) {
    String why = PlainText.text(cause.getMessage());
    if (cause instanceof SocketTimeoutException) {
      return late(seconds);
    } else if (cause instanceof UnknownHostException) {
      return format("cannot resolve the host of %s: check --url or RAFTCTL_URL", address);
    } else if (cause instanceof ConnectException) {
      return format(
          "cannot connect to %s: connection refused at %s. Check that the member is running, and that"
              + " --url or RAFTCTL_URL is the address of its console. An application has a"
              + " console only if its option console sets a port, as in RAFT_CONSOLE=8081",
          address, address.host());
    } else if (cause instanceof SSLException && !wasSent && isClosure(cause.getCause())) {
      return format(
          "%s closed the connection before the TLS handshake was complete: if a proxy such as"
              + " Docker's publishes the port, wait until the member has started. Otherwise check the"
              + " port, and whether it uses http or https",
          address.host());
    } else if (cause instanceof SSLException) {
      return format(
          "TLS with %s failed (%s): check the trusted certificates (--certs DIR or --cacert FILE) and the client"
              + " certificate (--cert, --key), or use http:// if the console has no TLS",
          address.host(), why);
    }
    return format(
        "the connection to %s failed: %s. Check the port, and whether it uses http or https",
        address, why);
  }

  private static boolean isClosure(Throwable cause) {
    return cause instanceof EOFException || cause instanceof SocketException;
  }

  /** Returns the exception for a response that is not the expected one. */
  ConsoleException trouble(String route, Reply reply, int seconds) {
    int status = reply.status();
    String error = reply.has("error") ? PlainText.text(reply.body().getValue("error")) : null;
    String said = error == null ? "" : ": " + error;
    return switch (status) {
      case 301, 302, 303, 307, 308 ->
          ConsoleException.refused(
              format(
                  "%s redirects to '%s', possibly a login page: pass credentials with --token-file or"
                      + " --header, or the new address with --url",
                  address, PlainText.text(reply.location())));
      case 401, 403 ->
          ConsoleException.refused(
              format(
                  "%s denied access (%d)%s. Pass credentials with --token-file, RAFTCTL_TOKEN, --cert or --header",
                  address, status, said));
      case 404 -> missing(route, said, seconds);
      case 200 -> noConsole();
      case 410 ->
          new ConsoleException(
              ExitCodes.USAGE,
              format(
                  "%s has compacted these entries%s: use --from %d",
                  address,
                  said,
                  reply.body() == null ? 1 : reply.body().getLong("firstIndex", 1L)));
      // Retriable, because another of the named endpoints may have a replica of the group.
      case 421 -> ConsoleException.unreachable(format("%s cannot answer%s", address, said));
      case 429 -> ConsoleException.refused(format("%s is busy%s", address, said));
      case 503 -> ConsoleException.unreachable(format("%s is unavailable%s", address, said));
      default -> {
        if ((status == 400 || status == 405) && !isConsole(route, reply, seconds)) {
          yield noConsole();
        }
        yield status >= 400 && status < 500 && error != null
            ? new ConsoleException(status == 409 ? ExitCodes.REFUSED : ExitCodes.USAGE, error)
            : ConsoleException.unreachable(
                format("%s responded to '%s' with HTTP %d%s", address, route, status, said));
      }
    };
  }

  /** Another application may reject the request too, with an error that would mislead. */
  private boolean isConsole(String route, Reply rejection, int seconds) {
    return rejection.has("parameter")
        || (!route.equals(CAPABILITIES)
            && fetch(address, Request.get(CAPABILITIES, Map.of()), seconds).isOk());
  }

  /** Diagnoses a 404: a multi-group console, an older console, or not a console at all. */
  private ConsoleException missing(String route, String said, int seconds) {
    if (route.startsWith("runs/")) {
      return new ConsoleException(ExitCodes.USAGE, address + " has no result" + said);
    }
    if (route.equals(CAPABILITIES)) {
      return root != null
          ? new ConsoleException(
              ExitCodes.USAGE,
              format(
                  "there is no group '%s' at %s: 'raftctl groups' lists the groups",
                  PlainText.text(wantedGroup), address))
          : noConsole();
    }
    JsonObject console = capabilities(seconds);
    boolean isHost = console.getBoolean("host", false);
    if (!isHost && HOST_ROUTES.matcher(route).matches()) {
      return new ConsoleException(
          ExitCodes.USAGE,
          format(
              "the console at %s does not belong to a RaftHost, which this command needs",
              address));
    }
    boolean needsGroup =
        "groups".equals(console.getString("kind"))
            && !HOST_ROUTES.matcher(route).matches()
            && !(isHost && route.equals("actions/bootstrap"))
            && !(isHost && (route.startsWith("backup") || ALL_GROUPS_ROUTES.contains(route)));
    if (!needsGroup
        && (route.startsWith("actions/") || route.startsWith("backup") || route.equals("restore"))
        && console.getBoolean("readOnly", true)) {
      return ConsoleException.refused(
          format(
              "the console at %s is read-only: set console.actions=true (--admin-actions=true for a server), or call enableActions(authorizer) on its builder",
              address));
    }
    if (isHost && route.startsWith("backup")) {
      return ConsoleException.refused(
          format(
              "the console at %s serves no backup of its cluster: call enableBackups(), or upgrade the node",
              address));
    }
    if (needsGroup || (isHost && ALL_GROUPS_ROUTES.contains(route))) {
      return groupMissing(route, isHost);
    }
    if (route.equals("groups")) {
      return new ConsoleException(
          ExitCodes.USAGE,
          format("the console at %s serves a single group: use 'raftctl status'", address));
    }
    if (route.startsWith("tables/") && console.containsKey("tables")) {
      return new ConsoleException(ExitCodes.USAGE, address + said);
    }
    String problem;
    if (!route.startsWith("actions/")) {
      problem =
          format(
              "has no '%s'%s: it is older than this raftctl, or its application has not enabled it",
              route, said);
    } else {
      problem = "has no such action" + said;
    }
    return ConsoleException.refused(format("the console at %s %s", address, problem));
  }

  private ConsoleException groupMissing(String route, boolean isHost) {
    String problem =
        isHost && ALL_GROUPS_ROUTES.contains(route)
            ? "is too old to run this action on all groups: upgrade the node, or choose a group"
            : "serves several groups: choose one";
    return ConsoleException.groupMissing(
        format("the console at %s %s with --group; 'raftctl groups' lists them", address, problem),
        isHost);
  }

  private ConsoleException noConsole() {
    return ConsoleException.unreachable(
        format(
            "there is no Raft console at %s: --url must include the console's mount path, as in"
                + " http://127.0.0.1:8080/raft/",
            address));
  }
}
