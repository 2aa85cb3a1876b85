package io.vertxraft.consensus;

/** The leader's view of the members, including itself, from which it decides membership steps. */
interface MemberView {
  /** Returns whether the member has answered within an election timeout. */
  boolean answers(String id);

  /** Returns the nanoseconds since the last contact with the member. */
  long silence(String id);

  /**
   * Returns why the member cannot help to commit entries, as a phrase that follows its id, such as
   * "has a full disk"; null if no reason is known.
   */
  String hindrance(String id);

  /**
   * Returns whether the member is known to help commit entries: it has no hindrance, has stored the
   * configuration in force, and keeps up with the log.
   */
  boolean replicates(String id);

  /** Returns whether the member replicates with a known incarnation, and so may become a voter. */
  boolean hasCaughtUp(String id);

  /**
   * Returns whether a member that is being added or promoted has caught up, and its state machine
   * has replayed its log, including the entries before the configuration in force.
   */
  boolean hasJoined(String id);

  /** Returns whether another member is {@linkplain Progress#isReplaying replaying}. */
  boolean isReplaying(String id);

  /** Describes the failure of the member's state machine; null if none is known. */
  String failure(String id);

  /** Returns the priority that elections use for the member, which may differ from the log's. */
  int priority(String id);

  /** Describes why the member could not lead as a voter; null if it could. */
  String obstacleToLeading(String id);

  /** Returns whether the member knows that the configuration in force is committed. */
  boolean knowsInForce(String id);

  /** Returns the incarnation of the directory that answers for the member; 0 if none has. */
  long incarnation(String id);

  /** Returns the incarnation of a directory that has replaced the member's; 0 if none has. */
  long replacement(String id);

  /** Describes why the member is unreachable; null if no cause is known. */
  String trouble(String id);

  /** Describes why the member cannot take part in changes, with a remedy; null if it can. */
  String obstacle(String id);

  /** Returns the percentage of the log that the member holds. */
  int percent(String id);

  /** Returns the nanoseconds since the change entered its current phase under this leader. */
  long phaseNanos();

  /** Returns the nanoseconds since a member that is behind last made progress in this phase. */
  long stalledNanos();

  /** Returns why a member is not known to support a group with a witness, or null. */
  default String obstacleToWitnesses(String id) {
    return null;
  }
}
