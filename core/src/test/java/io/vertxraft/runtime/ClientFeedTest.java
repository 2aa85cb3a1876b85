package io.vertxraft.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;
import io.vertxraft.Command;
import io.vertxraft.LogCompactedException;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.SessionOptions;
import io.vertxraft.StateUpdate;
import io.vertxraft.impl.client.NetworkClient;
import io.vertxraft.impl.client.Replies;
import io.vertxraft.runtime.feed.FeedCodec;
import io.vertxraft.runtime.node.NodeRuntime;
import io.vertxraft.spi.ClientChannel;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Stories of clients that follow a group from outside, whichever members there are. */
class ClientFeedTest {
  private final MemberGroup group = new MemberGroup();
  private final Way way = new Way();
  private final NetworkClient client =
      new NetworkClient(
          group.scheduler,
          new SessionOptions().setApplyTimeoutMs(5_000).setAttemptTimeoutMs(400),
          way);
  private final List<String> seen = new ArrayList<>();
  private final List<Throwable> failures = new ArrayList<>();

  /** Reaches the members that run; any other request is lost. */
  private final class Way implements ClientChannel {
    private int turn;
    private int feeds;

    /** What all members say, if they are of another version. */
    private ClientReply instead;

    /** Changes requests on their way. */
    private UnaryOperator<ClientRequest> filter = UnaryOperator.identity();

    private int answerBytesMax;

    @Override
    public Future<ClientReply> send(String nodeId, ClientRequest request, long timeoutMs) {
      feeds += request.kind() == ClientRequest.Kind.FEED ? 1 : 0;
      Promise<ClientReply> answer = Promise.promise();
      NodeRuntime member = group.nodes.get(nodeId == null ? "n" + (1 + turn++ % 3) : nodeId);
      if (instead != null) {
        answer.complete(instead);
      } else if (!member.hasStopped()) {
        member
            .serve(filter.apply(request))
            .onSuccess(
                reply -> {
                  answerBytesMax = Math.max(answerBytesMax, reply.body().length());
                  answer.tryComplete(reply);
                });
      }
      group.scheduler.schedule(
          TimeUnit.MILLISECONDS.toNanos(timeoutMs),
          () -> answer.tryFail(new Unknown(Unknown.Reason.FORWARD_LOST, "no answer", null)));
      return answer.future();
    }

    @Override
    public Future<Void> close() {
      return Future.succeededFuture();
    }
  }

  private void read(ReadStream<Command> feed) {
    feed.exceptionHandler(failures::add)
        .endHandler(ended -> seen.add("end"))
        .handler(command -> seen.add(command.payload().toString()));
    group.run();
  }

  private void commands(int from, int to) {
    for (int i = from; i <= to; i++) {
      client.apply(Buffer.buffer("c" + i));
      group.advance(10);
    }
    group.advance(1_000);
  }

  private static List<String> named(int from, int to) {
    return IntStream.rangeClosed(from, to).mapToObj(i -> "c" + i).toList();
  }

  @Test
  void aClientReceivesStoredAndNewCommandsFromAnIndex() {
    commands(1, 3);
    read(client.committed(1));
    commands(4, 6);

    assertThat(seen).isEqualTo(named(1, 6));
    assertThat(failures).isEmpty();
  }

  @Test
  void aFeedFailsOverWithoutGapsOrDuplicates() {
    read(client.committed(1));
    for (int round = 0; round < 4; round++) {
      String leader = group.leader();
      Future<Void> closed = group.nodes.get(leader).close();
      commands(round * 20 + 1, round * 20 + 20);
      assertThat(closed.succeeded()).isTrue();
      group.start(leader);
      group.advance(3_000);
    }

    assertThat(seen).isEqualTo(named(1, 80));
    assertThat(failures).isEmpty();
  }

  /** No page is asked for that nobody reads. */
  @Test
  void aReaderThatPausesCostsTheMembersNothing() {
    commands(1, 5);
    ReadStream<Command> feed = client.committed(1).pause();
    read(feed);
    group.advance(5_000);
    assertThat(way.feeds).isZero();

    feed.fetch(2);
    group.advance(5_000);
    assertThat(way.feeds).isEqualTo(1);
    assertThat(seen).containsExactly("c1", "c2");

    feed.resume();
    group.advance(100);
    assertThat(seen).isEqualTo(named(1, 5));
  }

  @Test
  void aRemoteCacheGetsTheStateAndStaysCurrent() {
    group.fixtures.values().forEach(fixture -> fixture.stateMachine = new Ledger());
    commands(1, 3);
    client
        .follow(Buffer.buffer("all"))
        .exceptionHandler(failures::add)
        .handler((StateUpdate update) -> seen.add(shown(update)));
    group.advance(100);
    commands(4, 5);

    assertThat(failures).isEmpty();
    assertThat(seen).containsExactly("c1,c2,c3", "c4", "c5");
  }

  /** Applies ten commands of 1,000 bytes, and returns the state that they make. */
  private String largeState() {
    group.fixtures.values().forEach(fixture -> fixture.stateMachine = new Ledger());
    List<String> commands = IntStream.range(0, 10).mapToObj(i -> ("" + i).repeat(1_000)).toList();
    commands.forEach(command -> group.apply("n1", command));
    group.advance(500);
    return String.join(",", commands);
  }

  private void follow() {
    client
        .follow(Buffer.buffer("all"))
        .exceptionHandler(failures::add)
        .handler(update -> seen.add(shown(update)));
    group.advance(2_000);
  }

  @Test
  void aLargeStateComesInChunksFromOneMemberAlthoughAnotherLeads() {
    List<Long> offsets = new ArrayList<>();
    way.turn = 1;
    way.filter =
        request -> {
          if (request.kind() == ClientRequest.Kind.FEED && request.sequence() == 0) {
            offsets.add(request.after());
          }
          return request.withPageBytesMax(4_000);
        };
    String state = largeState();
    follow();
    group.apply("n1", "next");
    group.advance(500);

    assertThat(seen).containsExactly(state, "next");
    assertThat(offsets).containsExactly(0L, 4_000L, 8_000L);
  }

  @Test
  void aTransferStartsAgainAtAnotherMemberWhenItsMemberStops() {
    String state = largeState();
    way.turn = 1;
    way.filter =
        request -> {
          if (request.after() == 2_000 && !group.nodes.get("n2").hasEnded()) {
            group.nodes.get("n1").apply(Buffer.buffer("meanwhile"));
            group.nodes.get("n2").close();
          }
          return request.withPageBytesMax(2_000);
        };
    follow();

    assertThat(failures).isEmpty();
    assertThat(seen).containsExactly(state + ",meanwhile");
  }

  @Test
  void aTransferThatIsAlwaysInterruptedFails() {
    largeState();
    way.filter = request -> ClientRequest.feed(0, 400, request.body()).withPageBytesMax(2_000);
    follow();

    assertThat(failures).singleElement().asString().contains("was interrupted 17 times");
  }

  @Test
  void pagesOfCommandsKeepToTheClientsLimit() {
    String state = largeState();
    way.filter = request -> request.withPageBytesMax(2_500);
    read(client.committed(1));

    assertThat(String.join(",", seen)).isEqualTo(state);
    assertThat(way.answerBytesMax).isBetween(2_000, 2_500);
  }

  private static String shown(StateUpdate update) {
    return (update.isState() ? update.state() : update.command().payload()).toString();
  }

  @Test
  void compactedEntriesAreReportedAsSuch() {
    way.instead = Replies.ok("n1", FeedCodec.gone(new LogCompactedException("n2", 3, 70)));

    read(client.committed(3));

    assertThat(failures.get(0))
        .isInstanceOfSatisfying(
            LogCompactedException.class, gone -> assertThat(gone.firstIndex()).isEqualTo(70))
        .hasMessageContaining("the log of n2 starts at index 70; index 3 was compacted");
  }

  @Test
  void theFeedFailsWhenNoMemberAnswers() {
    read(client.committed(1));
    group.nodes.values().forEach(NodeRuntime::close);
    group.advance(10_000);

    assertThat(failures).hasSize(1);
  }

  @Test
  void itEndsAsSoonAsTheClientIsClosed() {
    read(client.committed(1));
    client.close();
    group.run();

    assertThat(seen).containsExactly("end");
    assertThat(failures).isEmpty();
  }
}
