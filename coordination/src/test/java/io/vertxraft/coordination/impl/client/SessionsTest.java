package io.vertxraft.coordination.impl.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Consistency;
import io.vertxraft.coordination.ConnectionState;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.coordination.impl.codec.Condition;
import io.vertxraft.coordination.impl.codec.Event;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Registration;
import io.vertxraft.coordination.impl.codec.Reply;
import io.vertxraft.coordination.impl.codec.Views;
import io.vertxraft.spi.ClientReply;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Joining, leaving and the calls that span sessions, in virtual time. */
class SessionsTest {
  private final SimGroup group = new SimGroup();

  @Test
  void aSessionTimeoutBelowThreeElectionTimeoutsIsRefused() {
    group.options.setSessionTimeoutMs(1_000);

    Future<Void> ready = group.launch("a").on(CoordinationClient::whenReady);

    assertThat(group.failure(ready, Reason.INVALID))
        .isEqualTo(
            "sessionTimeoutMs is 1000, but must be at least 3000: three election timeouts of the"
                + " group");
  }

  @Test
  void aFullSessionTableRefusesANewSessionUntilOneEnds() {
    group.raft.getSessions().setCountMax(1);
    SimGroup.Node a = group.join("a");
    Grant held = group.await(a.lock("l", 0));
    SimGroup.Node b = group.launch("b");

    assertThat(group.failure(b.on(CoordinationClient::whenReady), Reason.SESSIONS_FULL))
        .startsWith("the group serves sessions.countMax = 1 sessions");
    group.run(20_000);
    assertThat(held.isValid()).isTrue();
    group.await(a.on(CoordinationClient::close));

    group.await(b.lock("l", 5_000));
  }

  @Test
  void closingSendsPendingWritesAndFreesTheLocksAtOnce() {
    SimGroup.Node a = group.join("a");
    Grant held = group.await(a.lock("l", 0));
    Future<Grant> waiting = a.lock("l", LockRequest.FOREVER);

    group.await(a.on(client -> Future.all(client.submit(new Op.Add("c", 3)), client.close())));

    assertThat(held.isValid()).isFalse();
    group.failure(waiting, Reason.CLOSED);
    assertThat(group.read(new Query.Holders(null, null))).isEmpty();
    assertThat(group.read(new Query.Counter("default", "c"))).containsExactly(3L);
    group.failure(a.submit(new Op.Add("c", 1)), Reason.CLOSED);
    group.failure(a.lock("l", 0), Reason.CLOSED);
    group.await(a.on(CoordinationClient::close));
  }

  @Test
  void closingEndsWithoutAQuorum() {
    SimGroup.Node a = group.join("a");
    Grant held = group.await(a.lock("l", 0));
    a.requestsLost = true;
    Future<Reply> write = a.submit(new Op.Add("c", 1));

    assertThat(group.until(a.on(CoordinationClient::close)::succeeded)).isLessThan(13_100);

    assertThat(held.hasEnded()).isTrue();
    group.failure(write, Reason.OUTCOME_UNKNOWN);
    int sent = a.commands.size();
    group.run(10_000);
    assertThat(a.commands).as("no retries after closing").hasSize(sent);
  }

  @Test
  void callsTimeOutAndSayWhetherTheyMayHaveBeenApplied() {
    group.options.setCallTimeoutMs(3_000);
    SimGroup.Node a = group.join("a");
    a.requestsLost = true;
    List<Future<Reply>> writes = new ArrayList<>();
    for (int i = 0; i < 17; i++) {
      writes.add(a.submit(new Op.Add("c", 1)));
      group.run(1);
    }
    Query.Counter query = new Query.Counter("default", "c");

    group.failure(a.on(c -> c.read(Consistency.LINEARIZABLE, query, null)), Reason.UNAVAILABLE);
    group.failure(writes.get(15), Reason.OUTCOME_UNKNOWN);
    group.failure(writes.get(16), Reason.UNAVAILABLE);
    a.requestsLost = false;
    // One attempt timeout for the lost requests, and then all follow in one round.
    assertThat(group.until(() -> group.read(query).get(0) == 16)).isLessThan(2_500);
    assertThat(group.await(a.submit(new Op.Add("c", 0))).value()).isEqualTo(16);
  }

  @Test
  void writesAreAppliedOnceAndInOrderAcrossLostRepliesAndAFailover() {
    SimGroup.Node a = group.join("a");
    List<Future<Reply>> writes = new ArrayList<>();
    for (int i = 0; i < 60; i++) {
      a.repliesLost = i % 7 == 3;
      a.requestsLost = i % 11 == 5;
      if (i == 30) {
        group.crash(group.leader().nodeId());
      }
      writes.add(a.submit(new Op.Add("c", 1)));
      group.run(200);
    }
    a.repliesLost = false;

    for (int i = 0; i < writes.size(); i++) {
      assertThat(group.await(writes.get(i)).value()).isEqualTo(i + 1);
    }
  }

  @Test
  void aNodeLeavesAndReturnsUnderTheSameIdWithoutItsRegistrations() {
    SimGroup.Node observer = group.join("observer");
    List<String> seen = new ArrayList<>();
    observer.client.addListener(
        new ClientListener() {
          @Override
          public void event(Event event) {
            seen.add(event.getClass().getSimpleName());
          }
        });
    SimGroup.Node a = group.join("a");
    group.await(a.submit(new Op.Register(List.of(new Registration("news", 1)))));
    assertThat(group.read(new Query.Address("default", "news")))
        .containsExactly(new Views.Subscriber("a", 1));

    a.pause(20_000);
    group.until(() -> seen.size() == 4);

    assertThat(seen).containsExactly("NodeChanged", "Registered", "NodeLeft", "NodeChanged");
    assertThat(group.read(new Query.Address("default", "news"))).isEmpty();
  }

  @Test
  void aTtlNeitherEndsEarlyNorRestartsWithALeader() {
    SimGroup.Node a = group.join("a");
    Query.Get get = new Query.Get("default", "m", Bytes.EMPTY);
    group.await(
        a.submit(new Op.Put("m", Bytes.EMPTY, Bytes.EMPTY, 20_000, Condition.ALWAYS, false)));
    long start = group.nowMs();

    group.run(15_000);
    group.crash(group.leader().nodeId());
    group.run(19_900 - (group.nowMs() - start));
    assertThat(group.read(get)).hasSize(1);
    group.run(6_000);

    assertThat(group.read(get)).isEmpty();
  }

  @Test
  void aListenerTellsASuspensionFromALoss() {
    SimGroup.Node a = group.join("a");
    List<ConnectionState> seen = new ArrayList<>();
    a.client.states().listen(seen::add, Promise.promise().future());
    group.pauseVoters(12_000);
    group.run(20_000);
    a.requestsLost = true;
    group.run(20_000);
    a.requestsLost = false;
    group.run(5_000);
    assertThat(seen).hasToString("[CONNECTED, SUSPENDED, CONNECTED, SUSPENDED, LOST, CONNECTED]");
  }

  @Test
  void aRemovalStopsWaitingWhenSingletonsAreToldToStop() {
    SimGroup.Node node = group.join("a");
    node.requestsLost = true;

    group.await(node.on(client -> client.unlessStopping(client.submit(new Op.Unlock(0)), false)));

    assertThat(node.client.hasTimeToStop()).isFalse();
    assertThat(node.client.isSuspended()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"SESSION_EXPIRED, true", "SKIPPED, false"})
  void aWriteWithAnUnknownOutcomeIsNotCalledUnapplied(String rejection, boolean isRetry) {
    SimGroup.Node a = group.join("a");
    ClientReply rejected =
        new ClientReply(
            ClientReply.Outcome.REJECTED, rejection, "not applied", null, 0, 0, Buffer.buffer());
    a.repliesLost = isRetry;
    a.nextReply = isRetry ? null : rejected;
    Future<Reply> write = a.submit(new Op.Add("c", 1));
    group.run(100);
    a.repliesLost = false;
    a.nextReply = isRetry ? rejected : null;

    assertThat(group.failure(write, Reason.OUTCOME_UNKNOWN))
        .contains(isRetry ? "an earlier attempt" : rejection)
        .doesNotContain("not applied");
  }
}
