package io.vertxraft.runtime.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Codec;
import io.vertxraft.Command;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.CommandStream;
import io.vertxraft.Consistency;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftSession;
import io.vertxraft.SessionOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.TypedStateMachine;
import io.vertxraft.impl.client.NetworkClient;
import io.vertxraft.runtime.MemberGroup;
import io.vertxraft.runtime.SnapshotFixture;
import io.vertxraft.spi.ClientChannel;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An application refuses a command: its caller is told, and everything else goes on. */
class RefusedCommandTest {
  private static final Codec<String> TEXT = Codec.string();

  /** Ten pieces, sold one by one or several at a time. */
  private static final class Stock implements TypedStateMachine<String, String> {
    int left = 10;

    @Override
    public String apply(String wanted, long index) {
      int pieces = Integer.parseInt(wanted);
      if (pieces > left) {
        throw new CommandRefusedException(
            "SOLD_OUT", left + " are left", Buffer.buffer().appendInt(left));
      }
      left -= pieces;
      return "sold";
    }

    @Override
    public String query(String place) {
      throw new CommandRefusedException("NO_SUCH_PLACE", place + " is no place");
    }
  }

  private final SnapshotFixture fixture = new SnapshotFixture();
  private final Stock stock = new Stock();

  private void lead() {
    fixture.base.stateMachine = StateMachine.typed(TEXT, TEXT, stock);
    fixture.lead();
  }

  private void assertRefused(Future<?> result) {
    assertThat(result.cause()).isInstanceOf(CommandRefusedException.class).hasMessage("7 are left");
    CommandRefusedException refusal = (CommandRefusedException) result.cause();
    assertThat(refusal.kind()).isEqualTo("SOLD_OUT");
    assertThat(refusal.detail().getInt(0)).isEqualTo(7);
  }

  @Test
  void itsCallerGetsTheRefusalAndTheNextCommandIsApplied() {
    lead();
    fixture.base.apply(fixture.node, "3");
    Future<String> typed = fixture.node.typed(TEXT, TEXT).apply("8");
    Future<Buffer> plain = fixture.base.apply(fixture.node, "9");
    assertRefused(typed);
    assertRefused(plain);

    assertThat(fixture.base.apply(fixture.node, "7").result()).hasToString("sold");
    assertThat(fixture.node.hasFailed()).isFalse();
  }

  @Test
  void aStateMachineOfBatchesGivesTheRefusalAsAReply() {
    fixture.base.stateMachine =
        batch -> {
          List<Buffer> replies = new ArrayList<>();
          for (Command command : batch) {
            boolean known = command.payload().length() == 1;
            replies.add(
                known
                    ? command.payload()
                    : new CommandRefusedException("UNKNOWN", "what is that?").toReply());
          }
          return Future.succeededFuture(replies);
        };
    fixture.lead();
    Future<List<Buffer>> together =
        fixture.node.applyAll(List.of(Buffer.buffer("a"), Buffer.buffer("xyz")));
    fixture.run();

    assertThat(fixture.base.apply(fixture.node, "xyz").cause()).hasMessage("what is that?");
    assertThat(CommandRefusedException.in(together.result().get(0))).isNull();
    assertThat(CommandRefusedException.in(together.result().get(1)).kind()).isEqualTo("UNKNOWN");
  }

  @Test
  void aFollowerPassesTheRefusalOn() {
    MemberGroup group = new MemberGroup();
    group.behaviour =
        id ->
            command -> {
              throw new CommandRefusedException("NO", "never");
            };
    List.of("n1", "n2", "n3").forEach(group::restart);
    group.advance(5_000);
    String follower = group.leader().equals("n1") ? "n2" : "n1";

    assertThat(group.apply(follower, "x").cause())
        .isInstanceOf(CommandRefusedException.class)
        .hasMessage("never");
  }

  /** The client has not heard the answer, and asks again when other commands have been applied. */
  @Test
  void aRetriedSessionCommandGetsTheSameRefusal() {
    lead();
    fixture.base.apply(fixture.node, "3");
    Future<ClientReply> opened = fixture.node.serve(ClientRequest.openSession(60_000, 0));
    fixture.run();
    long session = opened.result().body().getLong(0);
    ClientRequest request = ClientRequest.commands(false, session, 1, 1, 0, Buffer.buffer("8"));
    Future<ClientReply> first = fixture.node.serve(request);
    fixture.run();
    fixture.base.apply(fixture.node, "5");
    Future<ClientReply> again = fixture.node.serve(request);
    fixture.run();

    assertThat(first.result().outcome()).isEqualTo(ClientReply.Outcome.OK);
    assertThat(again.result().body()).isEqualTo(first.result().body());
    assertThat(CommandRefusedException.in(again.result().body())).hasMessage("7 are left");
  }

  @Test
  void sessionsAndRemoteClientsGetTheSameRefusal() {
    lead();
    fixture.base.apply(fixture.node, "3");
    Future<RaftSession> session = fixture.node.session(new SessionOptions());
    fixture.run();
    Future<Buffer> inSession = session.result().apply(Buffer.buffer("8"));
    RaftClient client =
        new NetworkClient(fixture.base.scheduler, new SessionOptions(), new ToNode());
    Future<Buffer> farAway = client.apply(Buffer.buffer("9"));
    Future<Buffer> query = client.read(Consistency.LOCAL, Buffer.buffer("there"));
    fixture.run();

    assertRefused(inSession);
    assertRefused(farAway);
    assertThat(query.cause())
        .isInstanceOf(CommandRefusedException.class)
        .hasMessage("there is no place");
  }

  /** A network that loses nothing. */
  private final class ToNode implements ClientChannel {
    @Override
    public Future<ClientReply> send(String nodeId, ClientRequest request, long timeoutMs) {
      return fixture.node.serve(request);
    }

    @Override
    public Future<Void> close() {
      return Future.succeededFuture();
    }
  }

  @Test
  void aStreamContinuesAfterIt() {
    lead();
    Future<RaftSession> session = fixture.node.session(new SessionOptions());
    fixture.run();
    for (CommandStream stream :
        List.of(fixture.node.commandStream(), session.result().commandStream())) {
      stock.left = 10;
      List<String> replies = new ArrayList<>();
      stream.handler(
          reply -> {
            CommandRefusedException refusal = CommandRefusedException.in(reply);
            replies.add(refusal == null ? reply.toString() : refusal.getMessage());
          });
      stream.write(Buffer.buffer("3"));
      Future<Void> refused = stream.write(Buffer.buffer("8"));
      stream.write(Buffer.buffer("7"));
      Future<Void> ended = stream.end();
      fixture.run();

      assertThat(replies).containsExactly("sold", "7 are left", "sold");
      assertThat(refused.succeeded()).as("a pipe into the stream goes on").isTrue();
      assertThat(ended.succeeded()).isTrue();
    }
  }
}
