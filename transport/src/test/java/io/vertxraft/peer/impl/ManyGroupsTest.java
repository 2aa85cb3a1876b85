package io.vertxraft.peer.impl;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertxraft.peer.Outgoing;
import io.vertxraft.protocol.ForwardRequest;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.protocol.VoteRequest;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.PeerAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The tables and queues that thousands of groups share. */
class ManyGroupsTest {
  private static final int GROUPS = 10_000;
  private static final int INBOX_BYTES = 1_000_000;
  private static final PeerAddress N1 = new PeerAddress("n1", "localhost", 1);
  private static final PeerAddress N2 = new PeerAddress("n2", "localhost", 2);
  private static final Message VOTE = new VoteRequest(1, 1, 1, false);
  private static final Message SMALL = new ForwardRequest(1, 1, new byte[1]);
  private static final Message LARGE = new ForwardRequest(1, 1, new byte[100_000]);

  private final TransportParts parts =
      TransportParts.of(new PlainOptions(), System.getLogger("test"));
  private final GroupRegistry groups = parts.groups();
  private final InboundBudget budget = new InboundBudget(INBOX_BYTES);
  private final List<Message> received = new ArrayList<>();
  private final List<Runnable> stalled = new ArrayList<>();

  private JoinedGroup join(String id, Executor context) {
    JoinedGroup group =
        new JoinedGroup(
            new GroupIdentity("c", id, "n1"),
            List.of(N1, N2),
            null,
            context,
            (from, message) -> received.add(message),
            budget,
            parts.counters());
    groups.add(group);
    return group;
  }

  private static void deliver(JoinedGroup group, Message message, int times) {
    for (int i = 0; i < times; i++) {
      group.deliver("n2", Origin.NONE, message, MessageSizes.bytesMax(message));
    }
  }

  @Test
  void stalledGroupsShareOneBudgetAndCostOthersNoVote() {
    for (int i = 0; i < 100; i++) {
      deliver(join("stalled" + i, stalled::add), LARGE, 20);
    }

    deliver(join("healthy", Runnable::run), VOTE, 1);
    assertThat(received).containsExactly(VOTE);

    received.clear();
    stalled.forEach(Runnable::run);
    assertThat(received).as("twice the capacity of one inbox").hasSize(20);
  }

  @Test
  void oneStalledGroupLeavesSpaceForTheEntriesOfOthers() {
    JoinedGroup stuck = join("stuck", stalled::add);
    deliver(stuck, new ForwardRequest(1, 1, new byte[5 * INBOX_BYTES]), 3);

    deliver(join("healthy", Runnable::run), LARGE, 1);

    assertThat(received).containsExactly(LARGE);
  }

  @Test
  void aGroupThatLeavesReturnsItsBudget() {
    for (int i = 0; i < 100; i++) {
      JoinedGroup group = join("g" + i, task -> {});
      deliver(group, LARGE, 20);
      group.leave(() -> {});
    }

    deliver(join("last", stalled::add), LARGE, 20);

    stalled.forEach(Runnable::run);
    assertThat(received).hasSize(9);
  }

  @Test
  void allGroupsCanCampaignAtOnceAndAFullQueueStillTakesPings() {
    Vertx vertx = Vertx.vertx();
    try {
      SendQueue queue = queue(vertx.getOrCreateContext(), StreamKind.CONTROL);
      queue.attach(new Recording(true));
      for (int i = 0; i < GROUPS; i++) {
        join("g" + i, Runnable::run);
      }

      for (int i = 0; i < 2 * GROUPS; i++) {
        queue.offer("g", Origin.NONE, VOTE);
      }
      assertThat(parts.counters().snapshot().droppedQueueFull()).isZero();

      for (int i = 0; i < 10 * GROUPS; i++) {
        queue.offer("g", Origin.NONE, VOTE);
      }
      long dropped = parts.counters().snapshot().droppedQueueFull();
      assertThat(dropped).as("the queue is bounded").isPositive();
      assertThat(queue.offerHost(new byte[100])).isTrue();
      assertThat(parts.counters().snapshot().droppedQueueFull()).isEqualTo(dropped);
    } finally {
      TestNode.get(vertx.close());
    }
  }

  @Test
  void theEntriesOfOneTurnShareOneTaskAndVotesDoNotWait() {
    joinHost();
    Executor shared = stalled::add;
    List<JoinedGroup> all = IntStream.range(0, 64).mapToObj(i -> join("g" + i, shared)).toList();
    List<Integer> tasks = new ArrayList<>();

    inOneTurn(
        () -> {
          all.forEach(group -> read(group, SMALL));
          read(all.get(0), VOTE);
          tasks.add(stalled.size());
        });

    assertThat(tasks).as("tasks during the turn").containsExactly(1);
    assertThat(stalled).hasSize(2);
    stalled.forEach(Runnable::run);
    assertThat(received).hasSize(65);
  }

  @Test
  void theEntriesOfOneTurnShareOneWrite() {
    joinHost();
    join("a", Runnable::run);
    join("b", Runnable::run);
    Vertx vertx = Vertx.vertx();
    try {
      Context connection = EventLoops.newContext(vertx);
      SendQueue queue = queue(connection, StreamKind.BULK);
      Recording stream = new Recording(false);
      queue.attach(stream);

      inOneTurn(
          () -> {
            queue.offer("a", Origin.NONE, SMALL);
            // The connection's thread gets every chance to write the first message alone.
            awaitTurn(connection);
            queue.offer("b", Origin.NONE, SMALL);
          });

      awaitTurn(connection);
      assertThat(stream.batches).containsExactly(2);
    } finally {
      TestNode.get(vertx.close());
    }
  }

  private SendQueue queue(Context context, StreamKind kind) {
    SendQueue.Limits limits = SendQueue.Limits.of(parts.options(), kind);
    return new SendQueue(context, limits, Bandwidth.unlimited(), parts, "n2");
  }

  private void joinHost() {
    List<PeerAddress> nodes = List.of(N1, N2);
    groups.add(
        new JoinedHost(
            "c", "n1", nodes, Runnable::run, (from, bytes) -> {}, budget, parts.counters()),
        nodes);
  }

  private void read(JoinedGroup group, Message message) {
    new FrameReader(parts, "n2", StreamKind.of(message), false, (to, origin, any) -> true)
        .read(group.identity().groupId(), entries -> message);
  }

  /** Runs a task on an event loop of its own, and waits for the tasks that it queues there. */
  private static void inOneTurn(Runnable task) {
    Vertx vertx = Vertx.vertx();
    try {
      Context loop = EventLoops.newContext(vertx);
      loop.runOnContext(v -> task.run());
      awaitTurn(loop);
      awaitTurn(loop);
    } finally {
      TestNode.get(vertx.close());
    }
  }

  private static void awaitTurn(Context context) {
    Promise<Void> ran = Promise.promise();
    context.runOnContext(v -> ran.complete());
    TestNode.get(ran.future());
  }

  @Test
  void aPeerIsListedUntilItsLastGroupDropsIt() {
    PeerAddress moved = new PeerAddress("n2", "localhost", 3);
    JoinedGroup first = join("first", Runnable::run);
    JoinedGroup second = join("second", Runnable::run);

    groups.members(first, List.of(N1, moved));
    assertThat(groups.addresses("n2")).containsExactly(moved, N2);
    groups.remove(second);
    assertThat(groups.addresses("n2")).containsExactly(moved);
    groups.members(second, List.of(N1, N2));
    groups.members(first, List.of(N1));

    assertThat(groups.hasPeer("n2")).isFalse();
    assertThat(groups.isMemberId("n2")).isTrue();
  }

  @Test
  void groupsThatComeAndGoAreForgottenAndTheNextOneConfirmsThePeer() {
    PeerProcess peer = new PeerProcess(groups, 1);
    for (int i = 0; i < GROUPS; i++) {
      JoinedGroup group = join("g" + i, Runnable::run);
      groups.announce(group, new Origin(7, 1));
      peer.stated("g" + i, 7);
      assertThat(peer.isConfirmed() && groups.hasIdentity()).isTrue();
      groups.remove(group);
    }

    assertThat(groups.hasIdentity()).isFalse();
    assertThat(groups.hasLeft("g0")).isFalse();
    assertThat(groups.hasLeft("g" + (GROUPS - 1))).isTrue();
    groups.announce(join("g0", Runnable::run), new Origin(7, 1));
    assertThat(peer.isConfirmed()).as("what it stated long ago").isFalse();
  }

  /** A stream that records the size of each write. */
  private static final class Recording implements Outlet {
    final List<Integer> batches = new ArrayList<>();
    private final boolean isFull;

    Recording(boolean isFull) {
      this.isFull = isFull;
    }

    @Override
    public int batchBytes() {
      return 64 * 1024;
    }

    @Override
    public boolean isFull() {
      return isFull;
    }

    @Override
    public void whenDrained(Runnable task) {}

    @Override
    public void write(List<Outgoing> batch) {
      batches.add(batch.size());
    }
  }
}
