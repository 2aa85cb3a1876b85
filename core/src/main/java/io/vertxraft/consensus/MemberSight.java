package io.vertxraft.consensus;

/** What a leader sees of a member, itself included, when it decides who the members are next. */
interface MemberSight {
  /** Whether the member has answered within an election timeout. */
  boolean answers(String id);

  /** For how many nanoseconds nothing has been heard of the member. */
  long silence(String id);

  /**
   * Returns why the member cannot help to commit entries, as a phrase that follows its id, such as
   * "has a full disk"; null if no reason is known.
   */
  String hindrance(String id);

  /**
   * Whether the member is known to help commit entries: it has no hindrance, has stored the
   * configuration in force, and keeps up with the log.
   */
  boolean replicates(String id);

  /** Whether the member replicates, with a known incarnation, and so may become a voter. */
  boolean hasCaughtUp(String id);

  /** Whether the member's priority allows it to lead. */
  boolean mayLead(String id);

  /** Whether the member knows that the entry is committed which is in force. */
  boolean knowsInForce(String id);

  /** Incarnation of the directory that answers for the member; 0 if none has. */
  long incarnation(String id);

  /** Incarnation of the directory that has taken the place of the member's; 0 if none has. */
  long replacement(String id);

  /** What keeps messages from the member, in words; null if nothing is known. */
  String trouble(String id);

  /**
   * Why the member cannot take part in changes as it is, and what to do; null if nothing stands
   * against it.
   */
  String obstacle(String id);

  /** How much of the log the member has, in percent. */
  int percent(String id);

  /** Returns the nanoseconds since the change entered its current phase under this leader. */
  long phaseNanos();

  /** Returns the nanoseconds since a member that is behind last made progress in this phase. */
  long stalledNanos();
}
