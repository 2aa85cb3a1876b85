package io.vertxraft.runtime.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandStream;
import io.vertxraft.CommandStreamOptions;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftSession;
import io.vertxraft.RaftStatus;
import io.vertxraft.SessionOptions;
import io.vertxraft.impl.status.OwnAttributes;
import io.vertxraft.protocol.ForwardRequest;
import io.vertxraft.runtime.command.SlowGroup.Call;
import io.vertxraft.runtime.command.SlowGroup.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A group whose handler takes 20 ms, so that it can apply 50 writes a second. */
class OverloadTest {
  private static final List<String> MEMBERS = List.of("n1", "n2", "n3");
  private static final int WORK_MS = 20;

  private SlowGroup slow;

  /** Offers 252 writes a second for 20 s, and then 10 a second for 10 s. */
  private void flood(boolean inSessions) {
    slow.load =
        () -> {
          for (String id : slow.nowMs <= 20_000 ? MEMBERS : List.of("n2")) {
            if (slow.nowMs <= 30_000 && slow.isDue(slow.nowMs <= 20_000 ? 84 : 10)) {
              slow.send(
                  id,
                  WORK_MS,
                  inSessions ? slow.client(id)::apply : slow.group.nodes.get(id)::apply);
            }
          }
        };
    slow.run(65_000);
  }

  private void assertTargetsAreMet() {
    assertThat(slow.count(call -> call.succeeded() && call.endedAt <= 20_000))
        .isGreaterThanOrEqualTo(900);
    assertThat(slow.calls).allMatch(call -> call.succeeded() || call.wasRejectedAtOnce());
    assertThat(slow.handled).doesNotHaveDuplicates().hasSize((int) slow.count(Call::succeeded));
    assertThat(slow.calls)
        .filteredOn(call -> call.sentAt >= 22_000)
        .isNotEmpty()
        .allMatch(call -> call.succeeded() && call.tookMs() <= 100);
    assertThat(slow.group.nodes.values()).allMatch(node -> node.proposalsInFlight() == 0);
  }

  @ParameterizedTest
  @EnumSource
  void atFiveTimesTheCapacityTheAdmittedWritesOfSessionsSucceedAndTheGroupRecovers(Kind kind) {
    slow = new SlowGroup(kind);
    flood(true);
    assertTargetsAreMet();
  }

  @ParameterizedTest
  @EnumSource
  void soDoWritesWithoutASession(Kind kind) {
    slow = new SlowGroup(kind);
    flood(false);
    assertTargetsAreMet();
  }

  @ParameterizedTest
  @EnumSource
  void soDoThoseOfOneClientWhoseOwnLimitKeepsTheQueueBelowItsTimeout(Kind kind) {
    slow = new SlowGroup(kind);
    slow.load =
        () -> {
          int calls = slow.nowMs <= 20_000 ? 3 : slow.nowMs <= 30_000 && slow.isDue(10) ? 1 : 0;
          for (int i = 0; i < calls; i++) {
            slow.send("n2", WORK_MS);
          }
        };
    slow.run(40_000);
    assertTargetsAreMet();
  }

  @ParameterizedTest
  @EnumSource
  void anUnorderedStreamThatFillsItsClientStartsNoShedding(Kind kind) {
    slow = new SlowGroup(kind);
    CommandStream stream =
        slow.client("n2").commandStream(new CommandStreamOptions().setOrdered(false));
    List<Buffer> replies = new ArrayList<>();
    stream.handler(replies::add);
    IntStream.range(0, 1_000).forEach(i -> stream.write(Buffer.buffer(WORK_MS + " " + i)));
    slow.at(9_000, () -> IntStream.range(0, 50).forEach(i -> slow.send("n3", WORK_MS)));

    slow.run(30_000);

    assertThat(replies).hasSize(1_000);
    assertThat(slow.calls).hasSize(50).allMatch(Call::succeeded);
  }

  @ParameterizedTest
  @EnumSource
  void membersThatStateNoTimeoutAreServedToo(Kind kind) {
    slow = new SlowGroup(kind);
    slow.group.network =
        (from, message) ->
            message instanceof ForwardRequest request
                ? new ForwardRequest(
                    request.requestId(), request.term(), request.type(), request.command())
                : message;

    flood(true);

    assertThat(slow.count(Call::isUnknown)).isZero();
    assertThat(slow.handled).doesNotHaveDuplicates().hasSize((int) slow.count(Call::succeeded));
    assertThat(slow.count(call -> call.succeeded() && call.member.equals("n3"))).isGreaterThan(100);
  }

  @ParameterizedTest
  @EnumSource
  void aBusyMemberDoesNotStarveTheOthers(Kind kind) {
    slow = new SlowGroup(kind);
    slow.load =
        () -> {
          for (int i = 0; i < 3 && slow.nowMs < 40_000; i++) {
            slow.send("n1", WORK_MS, slow.group.nodes.get("n1")::apply);
          }
          if (slow.nowMs < 40_000 && slow.isDue(8)) {
            slow.send("n2", WORK_MS);
          }
        };

    slow.run(50_000);

    assertThat(slow.calls).filteredOn(call -> call.member.equals("n2")).allMatch(Call::succeeded);
    assertThat(slow.count(call -> call.succeeded() && call.endedAt <= 40_000))
        .isGreaterThanOrEqualTo(1_800);
  }

  @ParameterizedTest
  @EnumSource
  void aBusyClientDoesNotStarveTheOthersOfItsMember(Kind kind) {
    slow = new SlowGroup(kind);
    RaftClient modest = slow.group.nodes.get("n1").client(new SessionOptions());
    List<Call> calls = new ArrayList<>();
    slow.load =
        () -> {
          for (int i = 0; i < 3 && slow.nowMs < 30_000; i++) {
            slow.send("n1", WORK_MS);
          }
          if (slow.nowMs < 30_000 && slow.isDue(4)) {
            calls.add(slow.send("n1", WORK_MS, modest::apply));
          }
        };

    slow.run(32_000);

    assertThat(calls).hasSizeGreaterThan(100).allMatch(Call::succeeded);
    assertThat(slow.calls).allMatch(call -> call.succeeded() || call.wasRejectedAtOnce());
  }

  @ParameterizedTest
  @EnumSource
  void aFewSlowWritesAmongQuickOnesCauseNoRejections(Kind kind) {
    slow = new SlowGroup(kind);
    slow.load =
        () -> {
          if (slow.nowMs < 6_000) {
            slow.send("n2", 0);
          }
        };
    slow.at(1_000, () -> IntStream.range(0, 10).forEach(i -> slow.send("n1", 300)));

    slow.run(10_000);

    assertThat(slow.calls).allMatch(Call::succeeded);
  }

  @ParameterizedTest
  @EnumSource
  void sheddingEndsWhenTheHandlersBecomeFast(Kind kind) {
    slow = new SlowGroup(kind);
    slow.load =
        () -> {
          for (int i = 0; i < (slow.nowMs < 15_000 ? 3 : 60) && slow.nowMs < 19_000; i++) {
            slow.send("n1", slow.nowMs < 15_000 ? WORK_MS : 0, slow.group.nodes.get("n1")::apply);
          }
        };

    slow.run(20_000);

    assertThat(slow.calls).filteredOn(call -> call.sentAt > 17_000).allMatch(Call::succeeded);
  }

  @ParameterizedTest
  @EnumSource
  void aBurstIsQueuedAndItsRetriesJoinTheirFirstAttempts(Kind kind) {
    slow = new SlowGroup(kind);
    long lastIndex = slow.group.fixtures.get("n1").diskLast();
    slow.load =
        () -> {
          for (int i = 0; i < 10 && slow.nowMs <= 400; i++) {
            slow.send("n1", 30);
            slow.send("n2", 30);
          }
        };

    slow.run(40_000);

    assertThat(slow.calls).hasSize(800).allMatch(call -> call.succeeded() && call.endedAt < 26_000);
    assertThat(slow.handled).hasSize(800);
    // Only keep-alives are added; no retry has an entry of its own.
    assertThat(slow.group.fixtures.get("n1").diskLast() - lastIndex).isBetween(800L, 830L);
    assertThat(slow.group.nodes.values()).allMatch(node -> node.proposalsInFlight() == 0);
  }

  @ParameterizedTest
  @EnumSource
  void theReplyOfAnEarlierAttemptRenewsASessionOnlyAsOfThatAttempt(Kind kind) {
    slow = new SlowGroup(kind);
    Future<RaftSession> opening =
        slow.group.nodes.get("n2").session(new SessionOptions().setKeptMs(600_000));
    slow.run(100);
    RaftSession session = opening.result();
    long lifeMs = session.remainingMs() + 100;

    Call call = slow.send("n2", 12_000, session::apply);
    slow.run(12_100);

    assertThat(call.succeeded()).isTrue();
    assertThat(session.remainingMs()).isBetween(1L, lifeMs - 12_000);
  }

  @ParameterizedTest
  @EnumSource
  void waitingWritesSurviveAFailoverAndFreeTheirBudget(Kind kind) {
    slow = new SlowGroup(kind);
    slow.load =
        () -> {
          for (int i = 0; i < 5 && slow.nowMs <= 900; i++) {
            slow.send("n1", WORK_MS);
          }
        };
    slow.at(7_000, () -> slow.group.cutOff = "n1");
    slow.at(13_000, () -> slow.group.cutOff = null);

    slow.run(45_000);

    assertThat(slow.calls).hasSize(450).allMatch(Call::succeeded);
    assertThat(slow.group.states.get("n2")).doesNotHaveDuplicates().hasSize(453);
    assertThat(slow.group.nodes.values()).allMatch(node -> node.proposalsInFlight() == 0);
  }

  @ParameterizedTest
  @EnumSource
  void callersThatWaitForTheirRepliesAreNeverRejected(Kind kind) {
    slow = new SlowGroup(kind);
    IntStream.range(0, 500).forEach(lane -> sendUntil(40_000));

    slow.run(60_000);

    assertThat(slow.calls).hasSizeGreaterThan(1_900).allMatch(Call::succeeded);
  }

  private void sendUntil(long endMs) {
    if (slow.nowMs < endMs) {
      slow.send("n2", WORK_MS).outcome.onSuccess(reply -> sendUntil(endMs));
    }
  }

  @ParameterizedTest
  @EnumSource
  void slowWritesAndPausesCauseNoRejections(Kind kind) {
    slow = new SlowGroup(kind);
    slow.load =
        () -> {
          for (int i = 0; i < 5 && slow.nowMs < 20_000; i++) {
            slow.send("n2", 0, slow.group.nodes.get("n2")::apply);
          }
        };
    slow.at(2_000, () -> slow.send("n1", 6_000));
    slow.run(12_000);

    slow.sleep(4_000);
    slow.run(10_000);

    assertThat(slow.calls).allMatch(Call::succeeded);
  }

  @ParameterizedTest
  @EnumSource
  void aBatchCountsAsItsWrites(Kind kind) {
    slow = new SlowGroup(kind);
    List<Buffer> batch = new ArrayList<>(Collections.nCopies(999, Buffer.buffer("0 row")));
    batch.add(Buffer.buffer("300 row"));
    List<Future<List<Buffer>>> batches = new ArrayList<>();
    slow.load =
        () -> {
          if (slow.nowMs <= 2_000 && slow.isDue(10)) {
            batches.add(slow.client("n1").applyAll(batch));
          } else if (slow.nowMs <= 3_000) {
            slow.send("n2", 0);
          }
        };

    slow.run(15_000);

    assertThat(batches).hasSize(20).allMatch(Future::succeeded);
    assertThat(slow.calls).allMatch(Call::succeeded);
  }

  @ParameterizedTest
  @EnumSource
  void aStreamWaitsInsteadOfFailing(Kind kind) {
    slow = new SlowGroup(kind);
    CommandStream stream = slow.client("n2").commandStream(new CommandStreamOptions());
    List<String> replies = new ArrayList<>();
    stream.handler(reply -> replies.add(reply.toString()));
    List<String> written = new ArrayList<>();
    slow.load =
        () -> {
          for (int i = 0; i < 3 && slow.nowMs < 10_000; i++) {
            slow.send("n1", WORK_MS, slow.group.nodes.get("n1")::apply);
          }
          if (slow.nowMs > 4_000 && written.size() < 200) {
            written.add(WORK_MS + " streamed " + written.size());
            stream.write(Buffer.buffer(written.get(written.size() - 1)));
          }
        };

    slow.run(40_000);

    assertThat(replies).hasSize(200).isEqualTo(written);
  }

  @ParameterizedTest
  @EnumSource
  void anOrderedStreamCompletesWhileItsMemberIsShed(Kind kind) {
    slow = new SlowGroup(kind);
    CommandStream stream =
        slow.group
            .nodes
            .get("n1")
            .client(new SessionOptions())
            .commandStream(new CommandStreamOptions());
    List<String> replies = new ArrayList<>();
    stream.handler(reply -> replies.add(reply.toString()));
    List<String> written = IntStream.range(0, 200).mapToObj(i -> "1 streamed " + i).toList();
    slow.load = () -> slow.send("n1", WORK_MS, slow.group.nodes.get("n1")::apply);
    slow.at(25_000, () -> written.forEach(command -> stream.write(Buffer.buffer(command))));

    slow.run(40_000);

    assertThat(replies).isEqualTo(written);
  }

  @ParameterizedTest
  @EnumSource
  void behindTimersOnlyWritesThatCanFinishAreAdmittedAndTheStatusSaysWhy(Kind kind) {
    slow = new SlowGroup(kind);
    slow.send("n2", 0);
    slow.run(50);
    slow.storm(4_000);
    Call first = slow.send("n2", 0);
    slow.load =
        () -> {
          if (slow.nowMs >= 2_000 && slow.nowMs <= 45_000 && slow.isDue(2)) {
            slow.send("n3", 0);
          }
        };
    List<RaftStatus> during = new ArrayList<>();
    slow.at(10_000, () -> during.add(slow.group.status("n1")));

    slow.run(55_000);

    assertThat(slow.calls).filteredOn(Call::isUnknown).containsExactly(first);
    assertThat(slow.calls)
        .filteredOn(call -> call.member.equals("n3") && call.sentAt < 15_000)
        .allMatch(Call::wasRejectedAtOnce)
        .allMatch(call -> call.outcome.cause().getMessage().contains(" overdue timers"));
    assertThat(slow.calls).filteredOn(call -> call.sentAt > 18_000).allMatch(Call::succeeded);
    assertThat(during.get(0).getAttributes()).containsKey(OwnAttributes.STALLED);
    assertThat(during.get(0).getAttributes().get(OwnAttributes.BACKLOG))
        .matches("1 pending write and 3,0\\d\\d overdue timers");
    assertThat(during.get(0).getAlarms())
        .filteredOn(alarm -> alarm.getCode().equals(RaftAlarm.BACKLOG))
        .singleElement()
        .matches(alarm -> alarm.getText().contains("overdue timers"));
    assertThat(slow.group.status("n1").getAlarms()).isEmpty();
    assertThat(slow.group.status("n1").getAttributes()).doesNotContainKey(OwnAttributes.BACKLOG);
  }

  @ParameterizedTest
  @EnumSource
  void theAlarmLastsWhileWritesAreShed(Kind kind) {
    slow = new SlowGroup(kind);
    List<RaftStatus> during = new ArrayList<>();
    slow.at(19_000, () -> during.add(slow.group.status("n1")));

    flood(false);

    assertThat(during.get(0).getAlarms())
        .extracting(RaftAlarm::getCode)
        .contains(RaftAlarm.BACKLOG);
    assertThat(during.get(0).getAttributes()).doesNotContainKey(OwnAttributes.STALLED);
    assertThat(slow.group.status("n1").getAlarms()).isEmpty();
  }
}
