package io.vertxraft.runtime.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.Consistency;
import io.vertxraft.LeaderLease;
import io.vertxraft.RaftOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.ReadIndexReply;
import io.vertxraft.protocol.ReadIndexRequest;
import io.vertxraft.runtime.NodeFixture;
import io.vertxraft.runtime.node.NodeRuntime;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The clock stands still while the machine sleeps, and others may lead meanwhile. */
class SleepingMachineTest {
  private final NodeFixture fixture = new NodeFixture();
  private final Peers peers = new Peers(fixture, "n2", "n3");

  SleepingMachineTest() {
    fixture.stateMachine =
        new StateMachine() {
          @Override
          public Future<List<Buffer>> apply(List<Command> batch) {
            return Future.succeededFuture(batch.stream().map(Command::payload).toList());
          }

          @Override
          public Future<Buffer> query(Buffer query) {
            return Future.succeededFuture(query);
          }
        };
  }

  private NodeRuntime leaderWithLease() {
    NodeRuntime node = fixture.start(NodeFixture.options(3));
    assertThat(node.leaderLease().valid()).as("the first to ask for it").isFalse();
    peers.pass(5_000);
    assertThat(node.core().isReady()).isTrue();
    assertThat(node.leaderLease().getState()).isEqualTo(LeaderLease.State.VALID);
    assertThat(fixture.read(node, Consistency.LEASE, "x").succeeded()).as("by lease").isTrue();
    assertThat(fixture.read(node, Consistency.bounded(5_000), "x").succeeded()).isTrue();
    return node;
  }

  @Test
  void a_leader_that_slept_answers_by_lease_only_after_a_quorum_has_followed_it_again() {
    NodeRuntime node = leaderWithLease();
    fixture.scheduler.sleep();
    assertThat(node.leaderLease().getState()).isEqualTo(LeaderLease.State.EXPIRED);

    Future<Buffer> read = fixture.read(node, Consistency.LEASE, "x");
    assertThat(read.isComplete()).as("somebody else may lead").isFalse();
    peers.pass(200);
    assertThat(read.succeeded()).isTrue();
    assertThat(node.leaderLease().getState()).isEqualTo(LeaderLease.State.VALID);
    assertThat(fixture.read(node, Consistency.LEASE, "x").succeeded()).isTrue();
  }

  @Test
  void answers_to_what_was_sent_before_the_sleep_give_no_lease() {
    NodeRuntime node = leaderWithLease();
    fixture.scheduler.advance(100_000_000);
    int askedBefore = fixture.outbox.size();
    assertThat(askedBefore).as("a round is under way").isPositive();

    fixture.scheduler.sleep();
    Future<Buffer> read = fixture.read(node, Consistency.LEASE, "x");
    peers.answer(askedBefore);
    assertThat(read.isComplete()).isFalse();
    assertThat(node.leaderLease().getState()).isEqualTo(LeaderLease.State.EXPIRED);

    peers.answer();
    assertThat(read.succeeded()).isTrue();
    assertThat(node.leaderLease().getState()).isEqualTo(LeaderLease.State.VALID);
  }

  @Test
  void a_leaders_contact_before_a_sleep_is_too_old_for_a_bounded_read() {
    NodeRuntime node = leaderWithLease();
    fixture.scheduler.sleep();
    Future<Buffer> read = fixture.read(node, Consistency.bounded(5_000), "x");
    assertThat(read.isComplete()).isFalse();
    peers.pass(200);
    assertThat(read.succeeded()).isTrue();
  }

  @Test
  void a_followers_read_index_before_a_sleep_is_too_old_for_a_bounded_read() {
    NodeRuntime node = fixture.start(NodeFixture.options(3));
    fixture.receiver.receive("n2", new AppendEntries(1, 0, 0, 0, List.of()));
    fixture.receiver.receive(
        "n2",
        new AppendEntries(
            1,
            0,
            0,
            1,
            List.of(
                new EntryCodec(RaftOptions.DEFAULT_GROUP_ID)
                    .encode(1, 1, EntryType.NO_OP, new byte[0]))));
    fixture.scheduler.run();
    fixture.read(node, Consistency.LINEARIZABLE, "x");
    fixture.receiver.receive(
        "n2", new ReadIndexReply(questions().get(0).requestId(), true, 1, null));
    fixture.scheduler.run();
    assertThat(fixture.read(node, Consistency.bounded(5_000), "x").succeeded()).isTrue();

    fixture.scheduler.sleep();
    assertThat(fixture.read(node, Consistency.bounded(5_000), "x").isComplete()).isFalse();
    assertThat(questions()).hasSize(2);
  }

  private List<ReadIndexRequest> questions() {
    return fixture.sent.stream()
        .filter(ReadIndexRequest.class::isInstance)
        .map(ReadIndexRequest.class::cast)
        .toList();
  }

  @Test
  void the_only_member_of_a_group_keeps_its_lease() {
    NodeRuntime node = fixture.lead(NodeFixture.options(1));
    fixture.scheduler.sleep();
    assertThat(fixture.read(node, Consistency.LEASE, "x").succeeded()).isTrue();
    assertThat(node.leaderLease().getState()).isEqualTo(LeaderLease.State.VALID);
  }
}
