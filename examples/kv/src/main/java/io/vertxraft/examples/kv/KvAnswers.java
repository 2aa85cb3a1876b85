package io.vertxraft.examples.kv;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.examples.kv.KvReply.KeyInfo;
import io.vertxraft.server.impl.http.Problem;
import io.vertxraft.server.impl.http.Responses;
import java.util.Locale;

/** Converts state machine replies to HTTP responses, and returns the outcome label for metrics. */
final class KvAnswers {
  private final Responses responses;
  private final String storeFull;

  KvAnswers(Responses responses, String storeFull) {
    this.responses = responses;
    this.storeFull = storeFull;
  }

  /** Answers a PUT or DELETE. */
  String written(HttpServerRequest request, KvReply reply) {
    if (reply.status() == KvReply.Status.OK) {
      request.response().putHeader(HttpHeaders.ETAG, Preconditions.etag(reply.index()));
      responses.json(
          request, 200, new JsonObject().put("index", reply.index()).put("term", reply.term()));
      return "ok";
    }
    return refused(request, reply);
  }

  /** Answers a GET of one key. */
  String value(HttpServerRequest request, KvReply reply) {
    if (reply.status() != KvReply.Status.OK) {
      return refused(request, reply);
    }
    request.response().putHeader(HttpHeaders.ETAG, Preconditions.etag(reply.index()));
    if (!Preconditions.isExpected(request, reply.index())) {
      return refused(
          request, KvReply.of(KvReply.Status.PRECONDITION_FAILED, reply.index(), reply.term()));
    }
    if (Preconditions.isKnown(request, reply.index())) {
      request.response().setStatusCode(304).end();
      return "not_modified";
    }
    if (!request.method().equals(HttpMethod.HEAD)) {
      responses.budget().admitResponse(reply.value().length());
    }
    // The value is untrusted: browsers must not render it as a page of this server.
    request
        .response()
        .putHeader(HttpHeaders.CONTENT_TYPE, "application/octet-stream")
        .putHeader("X-Content-Type-Options", "nosniff")
        .putHeader("Cross-Origin-Resource-Policy", "same-origin")
        .putHeader(HttpHeaders.CACHE_CONTROL, "no-cache");
    responses.bytes(request, 200, reply.value());
    return "ok";
  }

  /** Answers a GET of the collection. */
  String listing(HttpServerRequest request, KvReply reply) {
    if (reply.status() != KvReply.Status.OK) {
      return refused(request, reply);
    }
    JsonArray keys = new JsonArray();
    for (KeyInfo info : reply.keys()) {
      keys.add(
          new JsonObject()
              .put("key", info.key().toString())
              .put("index", info.index())
              .put("bytes", info.bytes()));
    }
    Buffer page = JsonObject.of("keys", keys, "more", reply.more()).toBuffer().appendString("\n");
    responses.budget().admitResponse(page.length());
    request.response().putHeader(HttpHeaders.CONTENT_TYPE, "application/json");
    responses.bytes(request, 200, page);
    return "ok";
  }

  private String refused(HttpServerRequest request, KvReply reply) {
    if (reply.index() != 0) {
      request.response().putHeader(HttpHeaders.ETAG, Preconditions.etag(reply.index()));
    }
    responses.problem(
        request,
        switch (reply.status()) {
          case NOT_FOUND -> Problem.rejected(404, "key not found");
          case PRECONDITION_FAILED ->
              Problem.rejected(
                  412,
                  reply.index() == 0
                      ? "precondition failed: key not found"
                      : "precondition failed: the key's index is " + reply.index());
          case STORE_FULL -> Problem.rejected(507, storeFull);
          default -> Problem.rejected(500, "the state machine could not decode the command");
        });
    return reply.status().name().toLowerCase(Locale.ROOT);
  }
}
