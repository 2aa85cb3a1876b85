package io.vertxraft.impl.client;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;

/** Encodes requests and replies for the event bus: the body unchanged, other fields as headers. */
final class EventBusWire {
  private static final String AFTER = "after";
  private static final String TERM = "in-term";
  private static final String GROUP = "group-identity";

  /** The header that names the member that replies. */
  static final String NODE = "node";

  private EventBusWire() {}

  /** Returns the address that all members share. It is unambiguous because ids contain no slash. */
  static String address(String clusterId, String groupId) {
    return "vertx-raft/" + clusterId + "/" + groupId;
  }

  /** Returns the address of one member. */
  static String address(String clusterId, String groupId, String nodeId) {
    return address(clusterId, groupId) + "/" + nodeId;
  }

  static MultiMap headers(ClientRequest request) {
    MultiMap headers =
        MultiMap.caseInsensitiveMultiMap()
            .add("kind", request.kind().name())
            .add("session", Long.toString(request.sessionId()))
            .add("sequence", Long.toString(request.sequence()))
            .add("acknowledged", Long.toString(request.acknowledged()))
            .add("consistency", request.consistency())
            .add("timeout-ms", Long.toString(request.timeoutMs()));
    if (request.after() != 0) {
      headers.add(AFTER, Long.toString(request.after()));
    }
    if (request.term() != 0) {
      headers.add(TERM, Long.toString(request.term()));
    }
    if (request.group() != 0) {
      headers.add(GROUP, Long.toString(request.group()));
    }
    return headers;
  }

  /**
   * Reads a request.
   *
   * @throws IllegalArgumentException naming the header that is missing or wrong
   */
  static ClientRequest request(MultiMap headers, Buffer body) {
    return new ClientRequest(
        ClientRequest.Kind.valueOf(text(headers, "kind")),
        number(headers, "session"),
        number(headers, "sequence"),
        number(headers, "acknowledged"),
        text(headers, "consistency"),
        number(headers, "timeout-ms"),
        body == null ? Buffer.buffer() : body,
        headers.contains(AFTER) ? number(headers, AFTER) : 0,
        headers.contains(TERM) ? number(headers, TERM) : 0,
        headers.contains(GROUP) ? number(headers, GROUP) : 0);
  }

  static MultiMap headers(ClientReply reply) {
    MultiMap headers =
        MultiMap.caseInsensitiveMultiMap()
            .add("outcome", reply.outcome().name())
            .add("reason", reply.reason())
            .add("message", reply.message())
            .add("term", Long.toString(reply.term()))
            .add("index", Long.toString(reply.index()));
    if (reply.leaderId() != null) {
      headers.add("leader", reply.leaderId());
    }
    if (reply.group() != 0) {
      headers.add(GROUP, Long.toString(reply.group()));
    }
    return headers;
  }

  /**
   * Reads a reply.
   *
   * @throws IllegalArgumentException naming the header that is missing or wrong
   */
  static ClientReply reply(MultiMap headers, Buffer body) {
    return new ClientReply(
        ClientReply.Outcome.valueOf(text(headers, "outcome")),
        text(headers, "reason"),
        text(headers, "message"),
        headers.get("leader"),
        number(headers, "term"),
        number(headers, "index"),
        body == null ? Buffer.buffer() : body,
        headers.contains(GROUP) ? number(headers, GROUP) : 0);
  }

  private static String text(MultiMap headers, String name) {
    String value = headers.get(name);
    if (value == null) {
      throw new IllegalArgumentException("header '" + name + "' is missing");
    }
    return value;
  }

  private static long number(MultiMap headers, String name) {
    String value = text(headers, name);
    try {
      return Long.parseLong(value);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          format("header '%s' is '%s', not a number", name, value), e);
    }
  }
}
