package io.vertxraft.runtime.peers;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.protocol.StatusReply;

/**
 * Reads a peer's wall clock from its member list, which costs far less than its status. A new
 * leader waits for these replies.
 */
public final class PeerClocks {
  /** The status has the same field. */
  private static final String TIME = "timeMs";

  private PeerClocks() {}

  /** Adds this member's time to the answer with its member list. */
  public static JsonObject addTo(JsonObject answer, long wallMs) {
    return answer.put(TIME, wallMs);
  }

  /** Requests a peer's time. A peer of release 0.0.10 has it only in its status. */
  public static Future<Long> ask(PeerCalls calls, String peer, long timeoutMs) {
    return calls
        .membersRetried(peer, timeoutMs)
        .map(PeerClocks::timeIn)
        .compose(
            timeMs ->
                timeMs == null
                    ? calls.status(peer, timeoutMs).map(status -> timeIn(status).longValue())
                    : Future.succeededFuture(timeMs));
  }

  private static Long timeIn(StatusReply reply) {
    return new JsonObject(Buffer.buffer(reply.json())).getLong(TIME);
  }
}
