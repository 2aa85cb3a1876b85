package io.vertxraft.runtime.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Consistency;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftSession;
import io.vertxraft.SessionOptions;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.ReadIndexReply;
import io.vertxraft.runtime.DirectoryGroup;
import io.vertxraft.runtime.DirectoryGroup.Packet;
import io.vertxraft.runtime.ManualScheduler;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Restarts, leader changes and new disks do not disturb a group that has an intact quorum. */
class HealthyGroupTest {
  private final DirectoryGroup group = new DirectoryGroup("n1", "n2", "n3");
  private final List<Future<Buffer>> writes = new ArrayList<>();

  private void writeSteadily() {
    group.load = () -> writes.add(group.node("n1").apply(Buffer.buffer("+")));
  }

  private Future<Buffer> read(String id) {
    Future<Buffer> read = group.node(id).read(Consistency.LINEARIZABLE, Buffer.buffer());
    group.run();
    return read;
  }

  @Test
  void aRestartedMemberIsReadyOnlyWithTheWritesThatItHasMissed() {
    group.startAll().increment("n1");
    group.crash("n3");
    for (int i = 0; i < 5_000; i++) {
      group.submit("n1", "+");
    }
    ManualScheduler clock = group.directory("n3").scheduler;
    group.stateMachines =
        counter ->
            counter.delay = () -> Future.future(due -> clock.schedule(300_000_000, due::complete));
    group.start("n3");

    group.await(group.node("n3").whenReady());

    assertThat(group.counter("n3").count).isEqualTo(5_001);
  }

  @Test
  void aRestartedMemberWithSlowBatchesBecomesReadyUnderSteadyWrites() {
    group.startAll().increment("n1");
    group.crash("n3");
    ManualScheduler clock = group.directory("n3").scheduler;
    group.stateMachines =
        counter ->
            counter.delay = () -> Future.future(due -> clock.schedule(300_000_000, due::complete));
    writeSteadily();
    group.start("n3");
    Future<Void> ready = group.node("n3").whenReady();

    group.advance(2_000);

    assertThat(ready.succeeded()).isTrue();
    long acknowledged = group.counter("n1").count;
    assertThat(group.counter("n3").count).isLessThan(acknowledged);
    assertThat(group.await(read("n3")).getLong(0)).isGreaterThanOrEqualTo(acknowledged);
  }

  @Test
  void twoMembersWhoseLogsDifferAsInFigureEightElectALeader() {
    // Such a state machine restarts at its last command, which is an entry of the first term.
    group.stateMachines = counter -> counter.isDurable = true;
    group.startAll();
    group.drops =
        packet ->
            packet.from().equals("n1")
                || packet.to().equals("n1")
                || packet.message() instanceof AppendEntries;
    group.submit("n1", "old");
    group.until(() -> group.node("n2").core().isLeader());
    group.crash("n2");
    group.heal();
    group.until(() -> group.counter("n3").count == 1);
    assertThat(group.directory("n2").disk).extracting(LogEntry::term).endsWith(1L, 2L);
    assertThat(group.directory("n3").disk).extracting(LogEntry::term).endsWith(1L, 1L, 3L);

    group.crash("n1", "n3");
    group.forbid(RaftAlarm.OTHER_GROUP);
    group.start("n3", "n2");

    group.await(group.node("n3").whenReady());
    group.advance(3_000);
    assertThat(group.increment("n3")).isEqualTo(2);
  }

  /** Returns a read of n2 that waits behind a ReadIndex request, whose reply is held back. */
  private Future<Buffer> readBehind(List<Packet> held) {
    group.startAll().advance(200);
    group.drops = packet -> packet.message() instanceof ReadIndexReply && held.add(packet);
    read("n2");
    Future<Buffer> waiting = read("n2");
    assertThat(held).hasSize(1);
    return waiting;
  }

  @Test
  void aWaitingReadEndsAtOnceWhenItsMemberTakesOverTheLeadership() {
    List<Packet> held = new ArrayList<>();
    Future<Buffer> waiting = readBehind(held);
    group.await(group.node("n1").transferLeadership("n2"));

    held.forEach(group::deliver);
    group.run();

    assertThat(waiting.isComplete()).isTrue();
    assertThat(read("n2").succeeded()).isTrue();
  }

  @Test
  void aWaitingReadIsRejectedAtOnceWhenNoLeaderIsKnown() {
    List<Packet> held = new ArrayList<>();
    Future<Buffer> waiting = readBehind(held);
    group.crash("n1", "n3");
    group.directory("n2").receiver.gone("n1");
    group.run();

    held.forEach(group::deliver);
    group.run();

    assertThat(waiting.cause())
        .isInstanceOfSatisfying(
            Rejected.class,
            rejected -> assertThat(rejected.reason()).isNotEqualTo(Rejected.Reason.TIMEOUT));
  }

  @Test
  void replacingTheDiskOfAFollowerCausesNoElectionAndFailsNoWrite() {
    group.startAll().increment("n1");
    long term = group.node("n1").core().term();
    writeSteadily();
    group.advance(200);

    group.loseDisk("n3");
    group.start("n3");
    group.untilVotes("n3");
    group.advance(500);

    assertThat(group.node("n1").core().term()).isEqualTo(term);
    assertThat(writes).allMatch(Future::succeeded);
  }

  @Test
  void anIsolatedLeaderWithoutASuccessorExpiresNoSession() {
    group.options =
        options ->
            options.setMembers(
                options.getMembers().stream()
                    .map(member -> member.withPriority(member.getNodeId().equals("n1") ? 1 : 0))
                    .toList());
    group.startAll();
    RaftSession session =
        group.await(group.node("n2").session(new SessionOptions().setKeptMs(3_000)));
    group.await(session.apply(Buffer.buffer("+")));
    group.counter("n1").count += 1_000;
    group.await(group.node("n1").checkReplicas());
    group.until(() -> group.node("n1").core().eligibility().isIsolated());

    group.advance(6_000);
    assertThat(group.leaders()).containsExactly("n1");
    group.counter("n1").count -= 1_000;
    group.await(group.node("n1").checkReplicas());
    group.until(() -> !group.node("n1").core().eligibility().isIsolated());

    assertThat(group.await(session.apply(Buffer.buffer("+"))).getLong(0)).isEqualTo(2);
  }
}
