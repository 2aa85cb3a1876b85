package io.vertxraft.runtime.apply;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.CommandRefusedException;
import java.util.List;

/**
 * The checksum of the state machine's replies since a log index. It does not depend on how commands
 * were batched. Members of different releases compare it, so the function must never change.
 */
public final class ReplyChecksum {
  /** Odd, so that each step is a bijection and a single difference cannot cancel out. */
  private static final long MULTIPLIER = 0x9e37_79b9_7f4a_7c15L;

  private final long afterIndex;
  private long value;
  private long outcomes;
  private boolean empty = true;

  ReplyChecksum(long afterIndex) {
    this.afterIndex = afterIndex;
  }

  /** Returns the index after which the checksum covers every reply. */
  public long afterIndex() {
    return afterIndex;
  }

  public long value() {
    return value;
  }

  /** Returns the checksum without the wording of refusals; {@link #value()} if there are none. */
  public long outcomes() {
    return outcomes;
  }

  /** Returns whether no command has been applied since {@link #afterIndex()}. */
  public boolean isEmpty() {
    return empty;
  }

  void add(List<Command> commands, List<Buffer> replies) {
    empty &= commands.isEmpty();
    int position = 0;
    for (Buffer reply : replies) {
      // The reply to a notification is discarded.
      if (!commands.get(position++).isNotification()) {
        Buffer outcome = outcome(reply);
        boolean isAlike = outcome == null && outcomes == value;
        value = add(value, reply);
        outcomes = isAlike ? value : add(outcomes, outcome == null ? reply : outcome);
      }
    }
  }

  /** Returns a refusal without its message and detail; null for any other reply. */
  static Buffer outcome(Buffer reply) {
    CommandRefusedException refusal = CommandRefusedException.in(reply);
    return refusal == null ? null : new CommandRefusedException(refusal.kind(), "").toReply();
  }

  static long add(long before, Buffer reply) {
    int length = reply == null ? 0 : reply.length();
    long sum = mix(before, length + 1L);
    int at = 0;
    for (; at <= length - Long.BYTES; at += Long.BYTES) {
      sum = mix(sum, reply.getLong(at));
    }
    for (; at < length; at++) {
      sum = mix(sum, reply.getByte(at));
    }
    return sum;
  }

  static long mix(long sum, long word) {
    return Long.rotateLeft((sum ^ word) * MULTIPLIER, 29);
  }
}
