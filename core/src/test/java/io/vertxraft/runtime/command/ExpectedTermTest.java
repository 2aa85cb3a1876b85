package io.vertxraft.runtime.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.ApplyOptions;
import io.vertxraft.CommandStreamException;
import io.vertxraft.CommandStreamOptions;
import io.vertxraft.RaftCommands;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftSession;
import io.vertxraft.protocol.ForwardReply;
import io.vertxraft.protocol.ForwardRequest;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.runtime.MemberGroup;
import io.vertxraft.runtime.NodeFixture;
import io.vertxraft.runtime.node.NodeRuntime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Stories of leaders that act on what they knew, and of what becomes of it when they lead no more.
 */
class ExpectedTermTest {
  private final MemberGroup group = new MemberGroup();

  private long term() {
    return group.nodes.get(group.leader()).core().term();
  }

  private static ApplyOptions in(long term) {
    return new ApplyOptions().setExpectedTerm(term);
  }

  private Future<Buffer> apply(RaftCommands commands, String command, long term) {
    Future<Buffer> outcome = commands.apply(Buffer.buffer(command), in(term));
    group.run();
    return outcome;
  }

  /** Another member leads. Gives the term that has ended. */
  private long moveOn() {
    long before = term();
    group.nodes.get(group.leader()).transferLeadership();
    group.advance(1_000);
    assertThat(term()).isGreaterThan(before);
    return before;
  }

  private static Rejected.Reason rejection(Future<?> outcome) {
    assertThat(outcome.cause()).isInstanceOf(Rejected.class);
    return ((Rejected) outcome.cause()).reason();
  }

  private void assertNowhere(String command) {
    group.advance(5_000);
    for (NodeFixture fixture : group.fixtures.values()) {
      assertThat(fixture.disk)
          .extracting(LogEntry::encoded)
          .noneMatch(
              entry ->
                  new String(entry, java.nio.charset.StandardCharsets.ISO_8859_1)
                      .contains(command));
    }
    assertThat(group.states.values()).noneMatch(state -> state.contains(command));
  }

  @Test
  void whileTheTermLastsAnyMemberTakesItsCommands() {
    for (NodeRuntime node : group.nodes.values()) {
      assertThat(apply(node, "now", term()).result()).hasToString("now");
    }
  }

  @Test
  void commandsOfAnEndedTermAreRejectedAndNeverLogged() {
    long ended = moveOn();

    for (NodeRuntime node : group.nodes.values()) {
      Future<Buffer> late = apply(node, "too late", ended);
      assertThat(rejection(late)).isEqualTo(Rejected.Reason.TERM_ENDED);
      assertThat(late.cause()).hasMessageContaining("term " + ended + " has ended");
    }
    assertNowhere("too late");
  }

  @Test
  void aFutureTermHasNoLeader() {
    Future<Buffer> early = apply(group.nodes.get(group.leader()), "too early", term() + 1);

    assertThat(rejection(early)).isEqualTo(Rejected.Reason.NOT_LEADER);
    assertThat(early.cause()).hasMessageContaining("knows of no leader of term " + (term() + 1));
    assertNowhere("too early");
  }

  @Test
  void severalCommandsAreTakenTogetherOrNotAtAll() {
    List<Buffer> both = List.of(Buffer.buffer("debit"), Buffer.buffer("credit"));
    NodeRuntime node = group.nodes.get("n2");
    Future<List<Buffer>> now = node.applyAll(both, in(term()));
    group.run();
    assertThat(now.result()).hasSize(2);

    Future<List<Buffer>> late = node.applyAll(both, in(moveOn()));
    group.run();

    assertThat(rejection(late)).isEqualTo(Rejected.Reason.TERM_ENDED);
  }

  /** It waits behind a write; what counts is the moment at which it would enter the log. */
  @Test
  void aCommandThatWaitsWhileAnotherMemberIsElectedIsRejected() {
    String deposed = group.leader();
    long ended = term();
    group.fixtures.get(deposed).diskIsStuck = true;
    Future<Buffer> underWay = apply(group.nodes.get(deposed), "under way", ended);
    Future<Buffer> waiting = apply(group.nodes.get(deposed), "waiting", ended);
    group.cutOff = deposed;
    group.advance(3_000);
    assertThat(waiting.isComplete()).isFalse();

    group.cutOff = null;
    group.fixtures.get(deposed).diskIsStuck = false;
    group.fixtures.get(deposed).sync();
    group.advance(3_000);

    assertThat(rejection(waiting)).isEqualTo(Rejected.Reason.TERM_ENDED);
    assertThat(underWay.succeeded()).as("the others had it, and it was committed").isTrue();
    assertNowhere("waiting");
  }

  // --- sessions and streams ---------------------------------------------------------------------

  private RaftSession session(String node) {
    Future<RaftSession> session = group.nodes.get(node).session();
    group.run();
    return session.result();
  }

  @Test
  void aSessionDoesNotRetryACommandOfAnEndedTerm() {
    RaftSession session = session("n3");
    assertThat(apply(session, "now", term()).result()).hasToString("now");

    Future<Buffer> late = apply(session, "too late", moveOn());

    assertThat(rejection(late)).isEqualTo(Rejected.Reason.TERM_ENDED);
    assertNowhere("too late");
    assertThat(apply(session, "again", term()).result()).hasToString("again");
  }

  @Test
  void aStreamEndsAtTheFirstCommandThatComesTooLate() {
    for (RaftCommands commands : List.of(group.nodes.get("n1"), session("n2"))) {
      List<Throwable> failures = new ArrayList<>();
      List<String> replies = new ArrayList<>();
      var stream =
          commands
              .commandStream(new CommandStreamOptions().setExpectedTerm(term()))
              .exceptionHandler(failures::add)
              .handler(reply -> replies.add(reply.toString()));
      stream.write(Buffer.buffer("now"));
      group.run();
      moveOn();
      stream.write(Buffer.buffer("too late"));
      group.run();

      assertThat(replies).containsExactly("now");
      assertThat(failures).singleElement().isInstanceOf(CommandStreamException.class);
      assertThat(((Rejected) failures.get(0).getCause()).reason())
          .isEqualTo(Rejected.Reason.TERM_ENDED);
    }
    assertNowhere("too late");
  }

  // --- members of earlier versions --------------------------------------------------------------

  /**
   * A command is passed on to the leader of a term, and members of all versions append it in that
   * term only. So those that know of no expected terms keep to them, too.
   */
  @Test
  void itIsForwardedToTheLeaderOfThatTermWhoseRefusalMeansThatTheTermIsOver() {
    NodeFixture fixture = new NodeFixture();
    NodeRuntime node = fixture.start(NodeFixture.options(3));
    fixture.receiver.receive("n2", new Heartbeat(3, 0, 0, 0, 0));
    fixture.scheduler.run();
    Future<Buffer> outcome = node.apply(Buffer.buffer("x"), in(3));
    fixture.scheduler.run();

    ForwardRequest request = (ForwardRequest) fixture.sent.get(fixture.sent.size() - 1);
    assertThat(request.term()).isEqualTo(3);
    fixture.receiver.receive(
        "n2",
        new ForwardReply(
            request.requestId(),
            ForwardReply.Outcome.REJECTED,
            "NOT_LEADER",
            "n2 does not lead",
            null,
            new byte[0]));
    fixture.scheduler.run();

    assertThat(rejection(outcome)).isEqualTo(Rejected.Reason.TERM_ENDED);
  }

  @Test
  void aTermIsANumberThatIsNotNegative() {
    assertThatThrownBy(() -> new ApplyOptions().setExpectedTerm(-1))
        .hasMessageContaining("expectedTerm is -1");
    assertThatThrownBy(
            () ->
                group.nodes.get("n1").commandStream(new CommandStreamOptions().setExpectedTerm(-1)))
        .hasMessageContaining("expectedTerm is -1");
  }
}
