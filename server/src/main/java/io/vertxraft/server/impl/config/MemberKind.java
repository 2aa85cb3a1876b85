package io.vertxraft.server.impl.config;

/** The programs that run a member. */
public enum MemberKind {
  /** {@code raft-kv}, {@code raft-coordinator} or {@code raft-witness}. */
  SERVER,
  /** A {@code RaftApp}, or a node of {@code AppGroups}. */
  APPLICATION,
  /** A coordination voter inside an application. */
  VOTER;

  /** Returns the name under which this program's users know the option of a flag. */
  public String option(String flag) {
    return this == SERVER ? flag : OptionKeys.BY_FLAG.get(flag);
  }
}
