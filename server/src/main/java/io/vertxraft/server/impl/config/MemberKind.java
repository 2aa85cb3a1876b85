package io.vertxraft.server.impl.config;

/** The programs that run a member. */
public enum MemberKind {
  /** {@code raft-kv}, {@code raft-coordinator} or {@code raft-witness}. */
  SERVER("--certs", "--unprotected"),
  /** A {@code RaftApp}, or a node of {@code AppGroups}. */
  APPLICATION("certs (RAFT_CERTS)", "unprotected=true (RAFT_UNPROTECTED)"),
  /** A coordination voter inside an application. */
  VOTER("certs (VERTX_RAFT_CERTS)", "unprotected=true (VERTX_RAFT_UNPROTECTED)");

  private final String certs;
  private final String unprotected;

  MemberKind(String certs, String unprotected) {
    this.certs = certs;
    this.unprotected = unprotected;
  }

  /** Returns the name under which this program's users know the option of a flag. */
  public String option(String flag) {
    return switch (flag) {
      case "--certs" -> certs;
      case "--unprotected" -> unprotected;
      default -> this == SERVER ? flag : OptionKeys.BY_FLAG.get(flag);
    };
  }
}
