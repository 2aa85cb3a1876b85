package io.vertxraft.compatibility;

import static io.vertxraft.compatibility.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftNode;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import java.time.Duration;

/** Client sessions as JSON, so that a later release can retry their last commands. */
final class Sessions {
  /** Log time stops with the group, so no test reaches this. */
  static final long KEPT_MS = Duration.ofDays(1).toMillis();

  private static final long TIMEOUT_MS = 20_000;

  private Sessions() {}

  static JsonObject open(RaftNode node) {
    long id = send(node, ClientRequest.openSession(KEPT_MS, TIMEOUT_MS)).getLong(0);
    return JsonObject.of("id", id, "sequence", 0);
  }

  /** Applies the session's next command, and notes it with its reply. */
  static Buffer apply(RaftNode node, JsonObject session, Buffer command) {
    session.put("sequence", session.getLong("sequence") + 1).put("command", command);
    Buffer reply = retry(node, session);
    session.put("reply", reply);
    return reply;
  }

  static Buffer retry(RaftNode node, JsonObject session) {
    long sequence = session.getLong("sequence");
    Buffer command = session.getBuffer("command");
    return send(
        node,
        ClientRequest.commands(
            false, session.getLong("id"), sequence, sequence, TIMEOUT_MS, command));
  }

  static void close(RaftNode node, JsonObject session) {
    send(node, ClientRequest.closeSession(session.getLong("id"), TIMEOUT_MS));
  }

  private static Buffer send(RaftNode node, ClientRequest request) {
    return Calls.retried(
        () -> {
          ClientReply reply = result(node.serve(request));
          assertThat(reply.outcome()).as(reply.message()).isEqualTo(ClientReply.Outcome.OK);
          return reply.body();
        });
  }
}
