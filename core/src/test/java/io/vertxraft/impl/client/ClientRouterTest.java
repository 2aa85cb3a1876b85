package io.vertxraft.impl.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.RaftException.Fatal;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.spi.ClientChannel;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientReply.Outcome;
import io.vertxraft.spi.ClientRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Whom a client asks next, as members of several versions answer. */
class ClientRouterTest implements ClientChannel {
  private static final ClientRequest READ = ClientRequest.read("local", 100, Buffer.buffer());

  private final List<String> asked = new ArrayList<>();
  private final ArrayDeque<ClientReply> replies = new ArrayDeque<>();
  private final ClientRouter router = new ClientRouter(this);

  @Override
  public Future<ClientReply> send(String nodeId, ClientRequest request, long timeoutMs) {
    asked.add(String.valueOf(nodeId));
    return Future.succeededFuture(replies.poll());
  }

  @Override
  public Future<Void> close() {
    return Future.succeededFuture();
  }

  private static ClientReply reply(Outcome outcome, String leaderId) {
    return new ClientReply(outcome, "", "No enum constant", leaderId, 0, 0, Buffer.buffer());
  }

  @Test
  void aFailedLeaderThatNamesItselfIsNotAskedAgain() {
    replies.add(Replies.ok("n1", Buffer.buffer()));
    replies.add(Replies.failed("n1", new Rejected(Rejected.Reason.OVERLOADED, "busy", null)));
    replies.add(Replies.failed("n1", new Fatal("disk failed", null)));
    replies.add(Replies.ok("n2", Buffer.buffer()));

    for (int i = 0; i < 4; i++) {
      router.execute(READ);
    }

    assertThat(asked).containsExactly("null", "n1", "n1", "null");
  }

  @Test
  void theClientIsPinnedToTheFirstGroupThatServesIt() {
    replies.add(ClientReply.refused("no leader").ofGroup(1));
    replies.add(Replies.ok("n1", Buffer.buffer()).ofGroup(2));
    replies.add(Replies.ok("n1", Buffer.buffer()).ofGroup(3));

    router.execute(READ);
    assertThat(router.execute(READ).succeeded()).isTrue();
    assertThat(router.execute(READ).cause())
        .hasMessageContaining("two different groups with the same name");
    assertThat(router.group()).isEqualTo(2);
  }
}
