package io.vertxraft.testkit.impl.sim;

import static io.vertxraft.impl.text.Text.format;

/** The messages that a simulated network has delivered and lost, by kind. */
public final class NetworkStatistics {
  private final long[] sent = new long[MessageKind.values().length];
  private final long[] sentBytes = new long[sent.length];
  private final long[] delivered = new long[sent.length];
  private final long[] dropped = new long[sent.length];

  NetworkStatistics() {}

  /** Returns the number of messages sent. */
  public long sent(MessageKind kind) {
    return sent[kind.ordinal()];
  }

  /** Returns the number of encoded bytes sent. */
  public long sentBytes(MessageKind kind) {
    return sentBytes[kind.ordinal()];
  }

  /** Returns the number of messages delivered, including duplicates. */
  public long delivered(MessageKind kind) {
    return delivered[kind.ordinal()];
  }

  /**
   * Returns the number of messages lost at random, to a cut, to a rule, or for lack of a receiver.
   */
  public long dropped(MessageKind kind) {
    return dropped[kind.ordinal()];
  }

  void countSent(MessageKind kind, int bytes) {
    sent[kind.ordinal()]++;
    sentBytes[kind.ordinal()] += bytes;
  }

  void countDelivered(MessageKind kind) {
    delivered[kind.ordinal()]++;
  }

  void countDropped(MessageKind kind) {
    dropped[kind.ordinal()]++;
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    for (MessageKind kind : MessageKind.values()) {
      if (sent(kind) > 0) {
        text.append(kind)
            .append(": ")
            .append(format("sent %d (%d B), ", sent(kind), sentBytes(kind)))
            .append(format("delivered %d, dropped %d%n", delivered(kind), dropped(kind)));
      }
    }
    return text.toString();
  }
}
