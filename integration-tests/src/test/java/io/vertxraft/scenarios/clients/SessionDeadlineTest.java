package io.vertxraft.scenarios.clients;

import static io.vertxraft.SessionState.CONNECTED;
import static io.vertxraft.SessionState.EXPIRED;
import static io.vertxraft.SessionState.SUSPENDED;
import static io.vertxraft.spi.ClientRequest.Kind.KEEP_ALIVE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftSession;
import io.vertxraft.SessionOptions;
import io.vertxraft.SessionState;
import io.vertxraft.scenarios.ApplicationGroup;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SessionDeadlineTest {
  /** The certain lifetime is 10 s. */
  private final SessionOptions options = new SessionOptions().setKeptMs(11_000);

  private final ApplicationGroup group = new ApplicationGroup();
  private final ScriptedClient remote = new ScriptedClient(group);
  private final List<SessionState> states = new ArrayList<>();

  private RaftSession open() {
    group.startAll(id -> new Topics(1_000));
    return group.await(remote.connect(options).session(options)).stateHandler(states::add);
  }

  private static Future<ClientReply> silence() {
    return Promise.<ClientReply>promise().future();
  }

  @Test
  void countsFromTheSendingAndNotFromTheReply() {
    remote.replyDelayMs = 1_000;
    RaftSession session = open();
    assertThat(session.remainingMs()).isBetween(8_900L, 9_000L);
    remote.replyDelayMs = 2_000;
    group.await(session.apply(Buffer.buffer("a")));
    assertThat(session.remainingMs()).isBetween(7_900L, 8_000L);
  }

  @Test
  void aRetryRenewsTheSessionOnlyAsOfTheFirstAttemptWhoseReplyItMayGet() {
    RaftSession session = open();
    remote.server = (node, request) -> node.serve(request).compose(lost -> silence());
    Future<Buffer> reply = session.apply(Buffer.buffer("a"));
    group.run(4_900);
    remote.server =
        (node, request) -> request.kind() == KEEP_ALIVE ? silence() : node.serve(request);
    group.await(reply);
    assertThat(session.remainingMs()).isBetween(4_900L, 5_000L);

    remote.server = (node, request) -> silence();
    group.await(group.node("n1").session(new SessionOptions().setKeptMs(300)));
    group.until(() -> session.remainingMs() == 0);
    remote.server = RaftNode::serve;
    assertThat(group.await(session.apply(Buffer.buffer("b")))).hasToString("b");
  }

  @Test
  void isSuspendedWithoutAQuorumAndResumesWithIt() {
    RaftSession session = open();
    group.crash("n2");
    group.crash("n3");
    group.run(9_900);
    assertThat(states).containsExactly(CONNECTED);
    group.run(60_000);
    assertThat(states).containsExactly(CONNECTED, SUSPENDED);
    assertThat(session.remainingMs()).isZero();
    group.restart("n2", new Topics(1_000));
    group.until(() -> states.size() == 3);
    group.await(session.close());
    assertThat(states).containsExactly(CONNECTED, SUSPENDED, CONNECTED, EXPIRED);
    assertThat(session.remainingMs()).isZero();
  }

  @Test
  void aPartitionedClientIsSuspendedBeforeItLearnsOfTheExpiry() {
    RaftSession session = open();
    group.await(group.node("n1").session(new SessionOptions().setKeptMs(300)));
    remote.server = (node, request) -> silence();
    group.run(15_000);
    assertThat(states).containsExactly(CONNECTED, SUSPENDED);
    remote.server = RaftNode::serve;
    group.await(session.ended());
    group.run(1);
    assertThat(states).containsExactly(CONNECTED, SUSPENDED, EXPIRED);
  }

  @Test
  void aPauseOrSleepEndsTheDeadlineBeforeAnyTimerRuns() {
    RaftSession session = open();
    group.run(100);
    remote.pausedMs = 10_000;
    assertThat(session.remainingMs()).isZero();
    group.run(100);
    remote.epoch++;
    assertThat(session.state()).isEqualTo(SUSPENDED);
    group.run(100);
    assertThat(states).containsExactly(CONNECTED, SUSPENDED, CONNECTED, SUSPENDED, CONNECTED);
  }

  @Test
  void aReplyToAnAttemptFromBeforeASleepProvesNothing() {
    RaftSession session = open();
    remote.replyDelayMs = 500;
    Future<Buffer> reply = session.apply(Buffer.buffer("a"));
    group.run(100);
    remote.epoch++;
    group.await(reply);
    assertThat(session.remainingMs()).isZero();
  }

  @Test
  void keepAlivesFollowTheIntervalAndAreRetriedWithinIt() {
    options.setKeepAliveIntervalMs(1_000);
    open();
    group.run(10_500);
    assertThat(remote.count(KEEP_ALIVE)).isEqualTo(10);
    remote.server = (node, request) -> Future.succeededFuture(ClientReply.refused("not now"));
    group.run(1_400);
    assertThat(remote.count(KEEP_ALIVE)).isGreaterThan(14);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> options.setKeepAliveIntervalMs(6_000).validate())
        .withMessageContaining("at most half of keptMs");
  }

  @Test
  void keepAlivesBypassAFullSessionWhoseCommandsGetNoAnswer() {
    options.setInFlightMax(1).setAttemptTimeoutMs(500);
    RaftSession session = open();
    remote.server =
        (node, request) -> request.kind() == KEEP_ALIVE ? node.serve(request) : silence();
    group.failure(session.apply(Buffer.buffer("a")));
    assertThat(states).containsExactly(CONNECTED);
  }

  @Test
  void closingIsRetriedAcrossAFailoverButEndsWithoutAQuorum() {
    RaftSession session = open();
    RaftSession other = group.await(remote.connect(options).session(options));
    group.crash("n1");
    group.await(session.close());
    ClientRequest keepAlive = ClientRequest.keepAlive(session.id(), 0, 0);
    assertThat(group.await(group.node(group.leader()).serve(keepAlive)).reason())
        .isEqualTo("SESSION_EXPIRED");
    group.crash("n2");
    Future<Void> closed = other.close();
    group.run(11_500);
    assertThat(closed.succeeded()).isTrue();
  }

  @Test
  void anOverloadedMemberStillAcceptsKeepAlives() {
    group.options.setProposalsInFlightMax(1);
    RaftSession session = open();
    RaftNode leader = group.node("n1");
    leader.apply(Buffer.buffer("a"));
    Future<Buffer> excess = leader.apply(Buffer.buffer("b"));
    Future<ClientReply> renewed = leader.serve(ClientRequest.keepAlive(session.id(), 0, 0));
    assertThat(group.failure(excess)).hasMessageContaining("too many pending commands");
    assertThat(group.await(renewed).outcome()).isEqualTo(ClientReply.Outcome.OK);
  }
}
