package io.vertxraft.tools.endurance.store;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftException;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;

/** Serves a {@link Store} at {@code /kv/}, and forwards other requests to its console. */
public final class StoreMain {
  /** The cluster id, unless a flag sets another. */
  public static final String CLUSTER_ID = "store";

  /** The path of {@link Store#audit}. */
  public static final String AUDIT = "/audit";

  /** The value of {@code --model} for the successor of the first model. */
  public static final String MANAGED = "managed";

  /** The value of {@code --model} for the successor of {@link #MANAGED}. */
  public static final String TRANSACTIONAL = "transactional";

  private static final String LOOPBACK = "127.0.0.1";
  private static final String KEYS = "/kv/";

  private final Future<Store> store;
  private final HttpClient client;

  /** Null for a voter of release 0.0.4, which has no console. */
  private final String consolePort;

  private StoreMain(Future<Store> store, HttpClient client, String consolePort) {
    this.store = store;
    this.client = client;
    this.consolePort = consolePort;
  }

  /**
   * Runs a member until SIGTERM.
   *
   * @param arguments flags of the key-value server; {@code --console PORT}; {@code --model NAME};
   *     and for a clustered Vert.x instead of a {@code RaftApp}, the advertised {@code --event-bus
   *     HOST:PORT}
   */
  public static void main(String[] arguments) {
    Map<String, String> flags = new HashMap<>();
    for (int i = 0; i < arguments.length; i += 2) {
      flags.put(arguments[i], arguments[i + 1]);
    }
    Future<Store> store = start(flags);
    store.onFailure(
        failure -> {
          System.err.println("cannot start: " + failure);
          Runtime.getRuntime().halt(1);
        });
    Runnable stop =
        () -> {
          store.await().close().await();
          Runtime.getRuntime().halt(0);
        };
    Runtime.getRuntime().addShutdownHook(new Thread(stop));
    // A clustered Vert.x exists only after it has joined, but health checks begin earlier.
    Vertx front = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    StoreMain main = new StoreMain(store, front.createHttpClient(), flags.get("--console"));
    int port = portOf(flags.get("--http"));
    front.createHttpServer().requestHandler(main::serve).listen(port, LOOPBACK).await();
  }

  private static Future<Store> start(Map<String, String> flags) {
    JsonObject raft = JsonObject.of("clusterId", flags.getOrDefault("--cluster-id", CLUSTER_ID));
    if ("strict".equals(flags.get("--restart-check"))) {
      raft.put("restartCheck", "STRICT");
    }
    JsonObject options =
        JsonObject.of(
            "nodeId", flags.get("--id"),
            "members", flags.get("--members"),
            "data", flags.get("--data"),
            "transport", JsonObject.of("bindHost", LOOPBACK),
            "raft", raft);
    if (flags.containsKey("--console")) {
      options.put(
          "console", JsonObject.of("port", portOf(flags.get("--console")), "actions", true));
    }
    String bus = flags.get("--event-bus");
    if (bus == null) {
      return switch (flags.getOrDefault("--model", "")) {
        case MANAGED -> AppStore.start(ManagedModel.MODEL, options);
        case TRANSACTIONAL -> AppStore.start(ManagedModel.transactional(), options);
        default -> AppStore.start(AppStore.MODEL, options);
      };
    }
    VertxOptions vertx = new VertxOptions();
    vertx
        .getEventBusOptions()
        .setHost(LOOPBACK)
        .setPort(portOf(bus))
        .setClusterPublicHost(bus.substring(0, bus.indexOf(':')))
        .setClusterPublicPort(portOf(bus));
    return ClusterStore.start(options, vertx);
  }

  private static int portOf(String address) {
    return Integer.parseInt(address.substring(address.indexOf(':') + 1));
  }

  private void serve(HttpServerRequest request) {
    HttpServerResponse response = request.response();
    if (!store.succeeded()) {
      fail(response, 503, "the member is starting");
    } else if (request.path().startsWith(KEYS)) {
      String key = request.path().substring(KEYS.length());
      request
          .body()
          .compose(
              body ->
                  request.method().equals(HttpMethod.PUT)
                      ? put(key, body, request)
                      : get(key, response))
          .onFailure(
              failure ->
                  fail(
                      response,
                      failure instanceof RaftException.Rejected ? 503 : 504,
                      failure.toString()));
    } else if (request.path().equals(AUDIT)) {
      store
          .result()
          .audit()
          .onComplete(
              audit -> response.end(audit.toBuffer()),
              failure -> fail(response, 503, failure.toString()));
    } else if (consolePort == null) {
      response.end();
    } else {
      forward(request).onFailure(failure -> request.connection().close());
    }
  }

  private Future<Void> get(String key, HttpServerResponse response) {
    return store
        .result()
        .get(key)
        .compose(
            item ->
                item == null
                    ? fail(response, 404, "no such key")
                    : response
                        .putHeader(HttpHeaders.ETAG, Long.toString(item.index()))
                        .end(Buffer.buffer(Base64.getDecoder().decode(item.value()))));
  }

  private Future<Void> put(String key, Buffer value, HttpServerRequest request) {
    String expected = request.getHeader(HttpHeaders.IF_MATCH);
    long index = 1 + (expected == null ? 0 : Long.parseLong(expected.replace("\"", "")));
    return store
        .result()
        .put(key, new Store.Item(index, Base64.getEncoder().encodeToString(value.getBytes())))
        .compose(
            isStored ->
                isStored
                    ? request.response().putHeader(HttpHeaders.ETAG, Long.toString(index)).end()
                    : fail(request.response(), 412, "the key has another index"));
  }

  private static Future<Void> fail(HttpServerResponse response, int status, String error) {
    if (response.headWritten()) {
      // The client has given up on the answer.
      return Future.succeededFuture();
    }
    String outcome = status == 504 ? "unknown" : "rejected";
    return response
        .setStatusCode(status)
        .end(JsonObject.of("error", error, "outcome", outcome).toBuffer());
  }

  private Future<Void> forward(HttpServerRequest request) {
    return request
        .body()
        .compose(
            body ->
                client
                    .request(request.method(), portOf(consolePort), LOOPBACK, request.uri())
                    .compose(
                        forwarded -> {
                          forwarded.headers().addAll(request.headers()).remove(HttpHeaders.HOST);
                          return forwarded.send(body);
                        }))
        .compose(
            answer -> {
              request
                  .response()
                  .setStatusCode(answer.statusCode())
                  .headers()
                  .addAll(answer.headers());
              return request.response().send(answer);
            });
  }
}
