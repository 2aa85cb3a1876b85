package io.vertxraft.tools.verification.explore;

import io.vertxraft.consensus.NodeLiveness;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.HeartbeatReply;
import io.vertxraft.protocol.Message;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The host of a {@link Node} that may quiesce: its opinion of the other nodes, which the search
 * changes at will, and the heartbeat rounds of its current process.
 *
 * <p>Quiescence and reads depend on the order of rounds, so a message keeps the identity of its
 * round. It is the term and the time since the term's first round, which does not depend on how
 * long the leader's process has run.
 */
final class IdleHost implements NodeLiveness {
  /** A violation of the rule for reads. */
  static final class UnconfirmedRead extends RuntimeException {
    private static final long serialVersionUID = 1;

    UnconfirmedRead() {
      super("a read is granted although no quorum has answered a later round");
    }
  }

  private static final long ROUNDS_PER_TERM = 100_000_000;

  private final Set<String> down = new TreeSet<>();
  private final Map<String, Long> epochs = new TreeMap<>();

  /** The followers that have answered a round that began after the pending read. */
  private final Set<String> confirmers = new TreeSet<>();

  private long firstRoundAt;
  private long newestRound;

  /** The newest round when the pending read arrived; 0 if no read is pending. */
  private long readAfter;

  @Override
  public State state(String nodeId) {
    return down.contains(nodeId) ? State.DOWN : State.UP;
  }

  @Override
  public long epoch(String nodeId) {
    return epochs.getOrDefault(nodeId, 0L);
  }

  @Override
  public long silence(String nodeId, long now) {
    return down.contains(nodeId) ? Long.MAX_VALUE : 0;
  }

  @Override
  public boolean isDraining(String nodeId) {
    return false;
  }

  /** Takes a node that seemed up for down, or the reverse. */
  void toggle(String nodeId) {
    if (!down.remove(nodeId)) {
      down.add(nodeId);
    }
  }

  /** Takes a node for restarted, and so for up. */
  void restarted(String nodeId) {
    down.remove(nodeId);
    epochs.merge(nodeId, 1L, Long::sum);
  }

  boolean seesAllUp() {
    return down.isEmpty();
  }

  /** Replaces the clock readings of an outgoing message by its round. */
  Message outgoing(Message message) {
    if (message instanceof Heartbeat beat) {
      if (beat.term() != newestRound / ROUNDS_PER_TERM) {
        firstRoundAt = beat.sentAtNanos();
      }
      newestRound = beat.term() * ROUNDS_PER_TERM + beat.sentAtNanos() - firstRoundAt;
      return Transmission.stamped(beat, newestRound);
    }
    return message instanceof HeartbeatReply reply
        ? Transmission.stamped(reply, reply.sentAtNanos())
        : message;
  }

  /** Replaces the round of an incoming reply by the time at which it was sent. */
  Message incoming(String from, Message message) {
    if (!(message instanceof HeartbeatReply reply)) {
      return message;
    }
    long round = reply.sentAtNanos();
    if (round / ROUNDS_PER_TERM != newestRound / ROUNDS_PER_TERM) {
      return Transmission.stamped(reply, firstRoundAt - 1);
    }
    if (readAfter != 0 && round > readAfter) {
      confirmers.add(from);
    }
    return Transmission.stamped(reply, firstRoundAt + round % ROUNDS_PER_TERM);
  }

  /** Records the arrival of a read; returns false if another one is pending. */
  boolean beginRead() {
    if (readAfter != 0) {
      return false;
    }
    readAfter = newestRound;
    return true;
  }

  /** Checks the result of the pending read. */
  void endRead(boolean isGranted, Scope scope) {
    if (isGranted && !scope.isInitialMajority(1 + confirmers.size())) {
      throw new UnconfirmedRead();
    }
    readAfter = 0;
    confirmers.clear();
  }
}
