package io.vertxraft.impl.quorum;

import static java.util.stream.Collectors.toMap;

import java.util.Arrays;
import java.util.Map;

/** The condition of a member. Only a voter that is {@link #UP} counts for the quorum. */
public enum MemberCondition {
  /** Reachable and in sync. */
  UP,
  /** Keeps up with the log, but cannot serve until it has loaded and replayed its state. */
  RECOVERING,
  /** Lagging, and the lag is not growing. */
  CATCHING_UP,
  /** Lagging, and not catching up. */
  BEHIND,
  /** Rejects entries because of low disk space. */
  DISK_FULL,
  /**
   * Is a witness that rejects entries, because its log has reached its limit or filled its disk.
   */
  WITNESS_FULL,
  /** Has lost entries or its whole directory. */
  DATA_LOST,
  /** Its storage or state machine has failed, or it is fenced. */
  FAILED,
  /** Is opening its storage. */
  STARTING,
  /** Is in sync and still acknowledges entries, but has begun to shut down. */
  STOPPING,
  /** Waits to be added to a group. */
  WAITING,
  /** Has learned of its removal. */
  REMOVED,
  /** Is closed, or connections to it are refused. */
  DOWN,
  /** Does not respond, but may be running. */
  UNREACHABLE,
  /** No reporting member has ever heard from it. */
  NEVER_CONNECTED,
  /** Has the data of another group of the same name, so its messages are ignored. */
  OTHER_GROUP,
  /** The reports do not reveal its condition. */
  UNKNOWN;

  private static final Map<String, MemberCondition> BY_NAME =
      Arrays.stream(values()).collect(toMap(MemberCondition::name, condition -> condition));

  /** Returns the condition with a name; {@link #UNKNOWN} for null or one of a later release. */
  public static MemberCondition parse(String name) {
    return name == null ? UNKNOWN : BY_NAME.getOrDefault(name, UNKNOWN);
  }

  /** Returns whether the member is known to be out of contact. */
  public boolean isAbsent() {
    return this == DOWN || this == UNREACHABLE || this == NEVER_CONNECTED || this == OTHER_GROUP;
  }

  /** Returns whether the member responds to the leader but lacks entries. */
  public boolean isLagging() {
    return this == CATCHING_UP || this == BEHIND;
  }

  /** Returns whether the member might be in sync with a leader that the observer cannot see. */
  boolean isUncertain() {
    return this == UNREACHABLE || this == NEVER_CONNECTED || this == OTHER_GROUP || this == UNKNOWN;
  }
}
