package io.vertxraft.tools.verification.explore;

/** An event at one {@link Node}, and the budget that it uses. */
enum NodeEvent {
  TIME_OUT("election timeout", Limit.TIMEOUTS),
  AGE("a long time passes", null),
  HEARTBEATS("round of heartbeats", null),
  TICK("heartbeat timer", null),
  PROPOSE("client command", Limit.VALUES),
  HANDSHAKE("startup handshake", Limit.HANDSHAKES),
  RESTART("restart", Limit.RESTARTS),
  /** The argument is the number of committed entries that the state machine lacks. */
  RESTART_APPLIED("restart with a durable state machine", Limit.RESTARTS),
  LOSE_DISK("restart with an empty disk", Limit.DISK_LOSSES),
  /** The argument is the position of the request in the scope, counting its setup first. */
  CHANGE("membership request", Limit.CHANGES),
  /** The argument is the number of the message. */
  RECEIVE("delayed message arrives", null),
  /** The timer of a leader that may quiesce, with its round of heartbeats. */
  ROUND("heartbeat timer", Limit.ROUNDS),
  /** The argument is the position of the other node. */
  TOGGLE("changes its opinion whether this node is up:", Limit.OPINIONS),
  /** The argument is the position of the other node. */
  SUSPECT_RESTART("sees a restart of", Limit.OPINIONS),
  PAUSE("presumes its followers alive after a pause", Limit.OPINIONS),
  WAKE("wake-up", Limit.WAKES),
  READ("read", Limit.READS),
  /** The node audits its own replica, answers the audits of the others, and requests replicas. */
  AUDIT("audit", null),
  DESTROY("terminal entry", Limit.DESTROYS);

  private static final NodeEvent[] ALL = values();
  private static final int BITS = 5;

  private final String text;
  private final Limit limit;

  NodeEvent(String text, Limit limit) {
    this.text = text;
    this.limit = limit;
  }

  /** Packs this event and its argument into one number. */
  int code(int argument) {
    return (argument << BITS) | ordinal();
  }

  int code() {
    return code(0);
  }

  static NodeEvent of(int code) {
    return ALL[code & ((1 << BITS) - 1)];
  }

  static int argument(int code) {
    return code >>> BITS;
  }

  String text() {
    return text;
  }

  /** Returns the budget that the event uses, or null if it may happen any number of times. */
  Limit limit() {
    return limit;
  }

  boolean isRestart() {
    return this == RESTART || this == RESTART_APPLIED || this == LOSE_DISK;
  }
}
