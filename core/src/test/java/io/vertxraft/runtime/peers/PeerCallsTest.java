package io.vertxraft.runtime.peers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.StatusReply;
import io.vertxraft.protocol.StatusRequest;
import io.vertxraft.runtime.ManualScheduler;
import io.vertxraft.spi.Transport;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PeerCallsTest {
  private static final long TIMEOUT_MS = 1_000;

  private final ManualScheduler scheduler = new ManualScheduler();
  private final List<Message> sent = new ArrayList<>();
  private final Transport.Endpoint endpoint =
      new Transport.Endpoint() {
        @Override
        public void send(String to, Message message) {
          sent.add(message);
        }

        @Override
        public Future<Void> close() {
          return Future.succeededFuture();
        }
      };
  private final PeerCalls calls = new PeerCalls(scheduler, Long.MAX_VALUE / 2, 0);

  @BeforeEach
  void bind() {
    calls.bind(endpoint);
  }

  private void pass(long ms) {
    scheduler.advance(TimeUnit.MILLISECONDS.toNanos(ms));
  }

  @Test
  void aRequestForAStatusThatIsLostIsRepeatedUntilItIsAnswered() {
    Future<StatusReply> status = calls.status("n2", TIMEOUT_MS);
    pass(TIMEOUT_MS / 2);
    assertThat(sent).hasSizeGreaterThan(1).containsOnly(sent.get(0));

    long id = ((StatusRequest) sent.get(0)).requestId();
    calls.answered("n2", new StatusReply(id, new byte[0]));
    int asked = sent.size();
    pass(TIMEOUT_MS);
    assertThat(status.succeeded()).isTrue();
    assertThat(sent).hasSize(asked);
  }

  private void answerLast(String json) {
    long id = ((StatusRequest) sent.get(sent.size() - 1)).requestId();
    calls.answered("n2", new StatusReply(id, json.getBytes(UTF_8)));
  }

  @Test
  void aClockIsReadFromTheMemberListOrElseFromTheStatus() {
    Future<Long> current = PeerClocks.ask(calls, "n2", TIMEOUT_MS);
    answerLast("{\"timeMs\":7}");
    Future<Long> earlier = PeerClocks.ask(calls, "n2", TIMEOUT_MS);
    answerLast("{}");
    answerLast("{\"timeMs\":8}");

    assertThat(List.of(current.result(), earlier.result())).containsExactly(7L, 8L);
    assertThat(sent)
        .extracting(request -> ((StatusRequest) request).membersOnly())
        .containsExactly(true, true, false);
  }

  @Test
  void aSilentPeerIsQueriedOnlyWhileACallerWaits() {
    Future<StatusReply> status = calls.status("n2", TIMEOUT_MS);
    pass(2 * TIMEOUT_MS);
    assertThat(status.cause()).hasMessage("n2 does not answer within 1000 ms");
    assertThat(scheduler.pending()).isZero();
  }
}
