package io.vertxraft.runtime.health;

import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.AppendEntriesReply;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.HeartbeatReply;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.PreVoteReply;
import io.vertxraft.protocol.PreVoteRequest;
import io.vertxraft.protocol.VoteReply;
import io.vertxraft.protocol.VoteRequest;
import io.vertxraft.runtime.NodeFixture;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The other members of n1's group: while they are up they vote for it and follow it. */
final class Peers {
  private static final long STEP_NANOS = 10_000_000;

  private final NodeFixture fixture;

  /** Who answers. */
  final Set<String> up;

  Peers(NodeFixture fixture, String... up) {
    this.fixture = fixture;
    this.up = new TreeSet<>(List.of(up));
  }

  /** Lets time pass while they answer what they are asked. */
  void pass(long millis) {
    long end = fixture.scheduler.nanoTime() + millis * 1_000_000;
    while (fixture.scheduler.nanoTime() < end) {
      fixture.scheduler.advance(STEP_NANOS);
      answer();
    }
  }

  /** Answers until nothing is asked any more. */
  void answer() {
    answer(Integer.MAX_VALUE);
  }

  /** Answers the next few messages. */
  void answer(int count) {
    for (int i = 0; i < count && !fixture.outbox.isEmpty(); i++) {
      NodeFixture.Sent sent = fixture.outbox.remove(0);
      Message reply = up.contains(sent.to()) ? reply(sent.message()) : null;
      if (reply != null) {
        fixture.receiver.receive(sent.to(), reply);
        fixture.scheduler.run();
      }
    }
  }

  private Message reply(Message message) {
    if (message instanceof PreVoteRequest request) {
      return new PreVoteReply(0, request.term(), true);
    } else if (message instanceof VoteRequest request) {
      return new VoteReply(request.term(), true);
    } else if (message instanceof AppendEntries append) {
      return AppendEntriesReply.accepted(append.term(), append.lastIndex());
    } else if (message instanceof Heartbeat heartbeat) {
      return new HeartbeatReply(
          heartbeat.term(), heartbeat.sentAtNanos(), fixture.scheduler.nanoTime(), 0);
    }
    return null;
  }
}
