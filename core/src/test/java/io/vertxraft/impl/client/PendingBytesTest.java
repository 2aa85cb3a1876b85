package io.vertxraft.impl.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandStream;
import io.vertxraft.CommandStreamOptions;
import io.vertxraft.Consistency;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftCommands;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftSession;
import io.vertxraft.SessionOptions;
import io.vertxraft.runtime.ManualScheduler;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.HostChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients and sessions limit the bytes of their pending calls. */
class PendingBytesTest implements HostChannel {
  private static final Buffer LARGE = Buffer.buffer(new byte[10_000]);
  private static final int CALLS = 10;

  private final ManualScheduler scheduler = new ManualScheduler();
  private final SessionOptions options =
      new SessionOptions().setBytesInFlightMax((long) CALLS * LARGE.length());
  private final HostClient host = new HostClient(scheduler, options, this);
  private final RaftClient client = host.group("g");
  private final List<Promise<ClientReply>> unanswered = new ArrayList<>();
  private long sessions;

  @Override
  public Future<ClientReply> send(
      String node, String group, ClientRequest request, long timeoutMs) {
    if (request.kind() == ClientRequest.Kind.OPEN_SESSION) {
      return Future.succeededFuture(Replies.ok("n1", Buffer.buffer().appendLong(++sessions)));
    }
    Promise<ClientReply> reply = Promise.promise();
    unanswered.add(reply);
    return reply.future();
  }

  @Override
  public Future<Void> close() {
    return Future.succeededFuture();
  }

  private void answerAll(ClientReply reply) {
    scheduler.run();
    List<Promise<ClientReply>> due = List.copyOf(unanswered);
    unanswered.clear();
    due.forEach(call -> call.complete(reply));
    scheduler.run();
  }

  private void answerAll() {
    answerAll(Replies.ok("n1", Buffer.buffer("done")));
  }

  /** Returns how many calls are admitted before one fails at once. */
  private static int admitted(Supplier<Future<?>> call) {
    int count = 0;
    Future<?> last;
    while (!(last = call.get()).failed()) {
      count++;
    }
    assertThat(last.cause())
        .hasMessageContaining("bytesInFlightMax=100000")
        .isInstanceOfSatisfying(
            Rejected.class, e -> assertThat(e.reason()).isEqualTo(Rejected.Reason.OVERLOADED));
    return count;
  }

  private static int fill(RaftCommands target) {
    return admitted(() -> target.apply(LARGE));
  }

  private RaftSession session() {
    Future<RaftSession> session = client.session(options);
    scheduler.run();
    return session.result();
  }

  @Test
  void everyOutcomeReleasesTheBytes() {
    for (RaftCommands target : List.of(client, session())) {
      assertThat(fill(target)).isEqualTo(CALLS);
      answerAll();
      assertThat(fill(target)).isEqualTo(CALLS);
      answerAll(Replies.failed("n1", new Rejected(Rejected.Reason.READ_ONLY, "no", null)));
      assertThat(fill(target)).isEqualTo(CALLS);
      answerAll();
    }
  }

  @Test
  void aCallThatMovesToANewSessionStillCounts() {
    fill(client);
    answerAll(Replies.failed("n1", new Rejected(Rejected.Reason.SESSION_EXPIRED, "no", null)));

    assertThat(fill(client)).isZero();
    answerAll();
    assertThat(fill(client)).isEqualTo(CALLS);
  }

  @Test
  void aCallBeyondTheLimitIsAdmittedWheneverASmallOneIs() {
    client.apply(LARGE);
    Future<Buffer> huge = client.apply(Buffer.buffer(new byte[1_000_000]));
    answerAll();

    assertThat(huge.succeeded()).isTrue();
  }

  @Test
  void fortyGroupsShareTwiceTheLimitAndOneLeavesRoomForOthers() {
    assertThat(fill(client)).isEqualTo(CALLS);
    assertThat(fill(session())).isEqualTo(CALLS / 2);
    int total = CALLS + CALLS / 2;
    for (int i = 0; i < 40; i++) {
      total += fill(host.group("g" + i));
    }

    assertThat(total).isEqualTo(2 * CALLS);
    assertThat(client.read(Consistency.LINEARIZABLE, Buffer.buffer("small")).failed()).isFalse();
  }

  @Test
  void largeQueriesCount() {
    for (RaftCommands target : List.of(client, session(), client)) {
      assertThat(admitted(() -> target.read(Consistency.LINEARIZABLE, LARGE))).isEqualTo(CALLS);
      answerAll();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aStreamWaitsForTheBytesOfOtherGroups(boolean isOrdered) {
    for (int i = 0; i < 10; i++) {
      fill(host.group("g" + i));
    }
    CommandStream stream = client.commandStream(new CommandStreamOptions().setOrdered(isOrdered));
    List<Buffer> replies = new ArrayList<>();
    stream.handler(replies::add);
    for (int i = 0; i < 3 * CALLS; i++) {
      stream.write(LARGE);
    }

    for (int round = 0; round <= 3; round++) {
      assertThat(replies.size()).isLessThan(3 * CALLS);
      answerAll();
    }
    assertThat(replies).hasSize(3 * CALLS);
  }
}
