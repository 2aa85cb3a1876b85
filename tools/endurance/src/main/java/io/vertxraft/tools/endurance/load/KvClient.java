package io.vertxraft.tools.endurance.load;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;

/** An HTTP client for local members. Its futures never fail; errors are reported as answers. */
public final class KvClient {
  /** Longer than the servers' request timeout. */
  private static final long ANSWER_MS = 6_000;

  private static final long ACTION_MS = 90_000;
  private static final long CONNECT_MS = 1_000;
  private static final int CONNECTIONS_MAX = 128;

  private final HttpClient client;

  /** Opens connections as they are needed. */
  public KvClient(Vertx vertx) {
    client =
        vertx.createHttpClient(
            new HttpClientOptions(), new PoolOptions().setHttp1MaxSize(CONNECTIONS_MAX));
  }

  /**
   * Writes a value if the key is as expected.
   *
   * @param expectedIndex the index of its last write; 0 if it must be absent
   */
  public Future<Answer> put(int port, int key, Buffer value, long expectedIndex) {
    RequestOptions request = request(port, HttpMethod.PUT, path(key));
    if (expectedIndex == 0) {
      request.putHeader(HttpHeaders.IF_NONE_MATCH, "*");
    } else {
      request.putHeader(HttpHeaders.IF_MATCH, "\"" + expectedIndex + "\"");
    }
    return send(request, value);
  }

  /** Reads a key linearizably. */
  public Future<Answer> get(int port, int key) {
    return get(port, path(key));
  }

  /** Reads any resource. */
  public Future<Answer> get(int port, String uri) {
    return send(request(port, HttpMethod.GET, uri), Buffer.buffer());
  }

  /** Sends a POST with a custom timeout. */
  public Future<Answer> post(int port, String uri, long answerMs) {
    return send(request(port, HttpMethod.POST, uri).setIdleTimeout(answerMs), Buffer.buffer());
  }

  /** Runs an action of the console and waits for its outcome. */
  public Future<Answer> action(int port, String name, JsonObject parameters) {
    return act(port, "/raft/api/v1/actions/" + name, parameters);
  }

  /** Runs an action on a node's replica of one of its groups. */
  public Future<Answer> groupAction(int port, String groupId, String name) {
    return act(port, "/raft/groups/" + groupId + "/api/v1/actions/" + name, new JsonObject());
  }

  private Future<Answer> act(int port, String uri, JsonObject parameters) {
    RequestOptions request =
        request(port, HttpMethod.POST, uri)
            .setIdleTimeout(ACTION_MS)
            .putHeader(HttpHeaders.CONTENT_TYPE, "application/json")
            .putHeader("X-Raft-Console", "1");
    return send(request, parameters.toBuffer());
  }

  /** The resource of a key. */
  private static String path(int key) {
    return "/kv/" + name(key);
  }

  /** Returns the name under which a key is stored. */
  public static String name(int key) {
    return "k" + key;
  }

  /** Closes all connections. */
  public Future<Void> close() {
    return client.close();
  }

  private static RequestOptions request(int port, HttpMethod method, String uri) {
    return new RequestOptions()
        .setHost("127.0.0.1")
        .setPort(port)
        .setMethod(method)
        .setURI(uri)
        .setConnectTimeout(CONNECT_MS)
        .setIdleTimeout(ANSWER_MS);
  }

  private Future<Answer> send(RequestOptions options, Buffer body) {
    return client
        .request(options)
        .transform(
            connected ->
                connected.failed()
                    ? Future.succeededFuture(Answer.none(Answer.NOT_SENT))
                    : connected
                        .result()
                        .send(body)
                        .compose(KvClient::answer)
                        .otherwise(broken -> Answer.none(Answer.SILENCE)));
  }

  private static Future<Answer> answer(HttpClientResponse response) {
    String tag = response.getHeader(HttpHeaders.ETAG);
    long index = tag == null ? 0 : Long.parseLong(tag.replace("\"", ""));
    return response.body().map(body -> new Answer(response.statusCode(), index, body));
  }
}
